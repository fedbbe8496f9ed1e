/** Two people who keep typing in one line. Each case holds in either order of arrival. */
import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'

const inBothOrders = (base: string, one: string, other: string) => [
  merge(base, one, other),
  merge(base, other, one),
]

test.each([
  ['We like lemu| They like new|', 'rs and mangos.', 'ts and olives.'],
  ['# Zoo\n\nWine. We like lemu| They like new|\n\nThe end.\n', 'rs and mangos.', 'ts'],
  ['We like lemu| They like new|\r\nThe end.\r\n', 'rs and', 'ts and'],
  ['We like| They like|', ' The Beatles and', ' newts'],
  ['Da| No|\n', 'ily from the laptop.', 'tes of the trip.'],
  ['we meet at 1| they come at 2|', '0:30.', '2:15.'],
  ['- tent\n  - We like lemu| They like new|\n', 'rs.', 'ts.\n- stove'],
  ['我们喜欢狐|他们喜欢蝾|', '猴。', '螈。'],
])('two half-typed sentences are continued without a conflict: %j', (text, one, other) => {
  const typed = (first: string, second: string) => text.replace('|', first).replace('|', second)
  for (const merged of inBothOrders(typed('', ''), typed(one, ''), typed('', other)))
    expect(merged).toEqual({ text: typed(one, other), conflicts: [] })
})

test('a conflict after two half-typed sentences names the right text', () => {
  const base = 'We like lemu They like new\n\nTake 5 mg\n'
  const one = 'We like lemurs. They like new\n\nTake 15 mg\n'
  const other = 'We like lemu They like newts a lot.\n\nTake 50 mg\n'
  const { text, conflicts } = merge(base, one, other)
  expect(text).toBe('We like lemurs. They like newts a lot.\n\nTake 15 mg\nTake 50 mg\n')
  const quoted = conflicts.map((each) => [
    base.slice(each.base.from, each.base.to),
    one.slice(each.committed.from, each.committed.to),
    other.slice(each.ours.from, each.ours.to),
  ])
  expect(quoted).toEqual([['Take 5 mg', 'Take 15 mg', 'Take 50 mg']])
})

test.each([
  ['Take 5 mg', 'Take 15 mg', 'Take 50 mg'],
  ['Take 5', 'Take 15', 'Take 50'],
  ['Take 15', 'Take 1.5', 'Take 150'],
  ['We meet at 1:30', 'We meet at 11:30', 'We meet at 1:300'],
  ['Buy a cat', 'Buy a coat', 'Buy a cats'],
  ['- [ ] pay $5', '- [ ] pay $15', '- [ ] pay $50'],
])('insertions into one word or number keep both versions: %j', (base, one, other) => {
  for (const { text, conflicts } of inBothOrders(base, one, other)) {
    expect(text.split('\n').sort()).toEqual([one, other].sort())
    expect(conflicts).toHaveLength(1)
  }
})

test.each([
  ['Take 5 mg', 'Take 50 mg', 'Take 5 mg twice'],
  ['Take 5 IU', 'Take 50 IU', 'Take 5 IU twice'],
  ['We meet Ann.', 'We meet with Ann.', 'We meet Ann today.'],
  ['---\nnote: We go Th\n---\n', '---\nnote: We go on. Th\n---\n', '---\nnote: We go Then\n---\n'],
  ['---\ndose: 5\n---\n', '---\ndose: 15\n---\n', '---\ndose: 50\n---\n'],
])('insertions into one sentence or property are listed: %j', (base, one, other) => {
  for (const { conflicts } of inBothOrders(base, one, other)) expect(conflicts).toHaveLength(1)
})

test.each([
  ['We meet', 'We meet.', 'We meet at six', 'We meet at six.'],
  ['We meet\n', 'We meet?\n', 'We meet at six\n', 'We meet at six?\n'],
  ['We meet', 'We meet...', 'We meet at six', 'We meet at six...'],
  ['We meet', 'We meet:', 'We meet at six', 'We meet at six:'],
  ['We meet', 'We meet.', 'We meet at six!', 'We meet at six!'],
  ['We meet', 'We meet!', 'We meet at six!', 'We meet at six!'],
  ['We meet', 'We meet.', 'We meet, then eat', 'We meet, then eat.'],
  ['We meet', 'We meet at six.', 'We meet at six sharp', 'We meet at six sharp.'],
  ['We meet', 'We meet. Bring tea.', 'We meet at six', 'We meet at six. Bring tea.'],
  [
    'Hello. We meet\n\nBye',
    'Hello. We meet.\n\nBye',
    'Hello. We meet at 6\n\nBye',
    'Hello. We meet at 6.\n\nBye',
  ],
  [
    '- [ ] We meet\n- tea',
    '- [ ] We meet.\n- tea',
    '- [ ] We meet at six\n- tea',
    '- [ ] We meet at six.\n- tea',
  ],
  ['- a\n  - We meet', '- a\n  - We meet.', '- a\n  - We meet at six', '- a\n  - We meet at six.'],
  ['Hello.\n', 'Hello.\nWe meet.\n', 'Hello.\nWe meet at six\n', 'Hello.\nWe meet at six.\n'],
  ['我们见面', '我们见面。', '我们见面吃饭', '我们见面吃饭。'],
])('final punctuation follows the other side’s words: %j, %j, %j', (base, one, other, result) => {
  expect(inBothOrders(base, one, other).map(({ text }) => text)).toEqual([result, result])
})

test('a question mark is not replaced by a period', () => {
  for (const { text, conflicts } of inBothOrders('We meet', 'We meet?', 'We meet at six.')) {
    expect(text.split('\n').sort()).toEqual(['We meet at six.', 'We meet?'])
    expect(conflicts).toHaveLength(1)
  }
})

test.each([
  ['It rains.|', ' Take a coat.', ' Stay here. Take a coat.'],
  ['It rains.|\n\nThe end.\n', ' Take a coat.', ' Stay here. Take a coat.'],
  ['It rains.| The end.\n', ' Take a coat!', ' Stay here? Take a coat!'],
  ['It rains.|', ' Take a coat.', ' Stay here. Take a coat. Call Ann.'],
  ['It rains.|', ' Listen. Take a coat.', ' Listen. Stay here. Take a coat.'],
  ['It rains.|\n', '\nTake a coat.', '\nStay here.\nTake a coat.'],
  ['It rains.|\n', '\n\nTake a coat.', '\n\nStay here.\n\nTake a coat.'],
  ['It rains.|\n', '\n\nTake a coat.', '\n\nStay here. Take a coat.'],
  ['|It rains.', 'Take a coat. ', 'Stay here. Take a coat. '],
  ['- It rains.|\n- tea\n', ' Take a coat.', ' Stay here. Take a coat.'],
  ['> It rains.|\n', ' Take a coat.', ' Stay here. Take a coat.'],
  ['> It rains.|\n', '\n> Take a coat.', '\n> Stay here.\n> Take a coat.'],
  ['- It rains.|\n', '\n- Take a coat.', '\n- Stay here.\n- Take a coat.'],
  ['下雨了。|', '带上外套。', '待在这里。带上外套。'],
  ['- 下雨了。|', '带上外套。', '待在这里。带上外套。'],
])('a sentence that both added appears once: %j, %j, %j', (text, one, other) => {
  const [base, short, long] = ['', one, other].map((added) => text.replace('|', added))
  for (const merged of inBothOrders(base, short, long))
    expect(merged).toEqual({ text: long, conflicts: [] })
})

test.each([
  ['Call Tom today', 'Call Tom', 'Call Tom today urgent'],
  ['- [ ] Call Tom today', '- [ ] Call Tom', '- [ ] Call Tom urgent today'],
  ['Call Tom today.', 'Call Tom.', 'Call Tom today or tomorrow.'],
  ['Call Tom on Monday', 'Call Tom', 'Call Tom on Tuesday'],
  ['Do not call Tom', 'Do call Tom', 'Do not ever call Tom'],
  ['Please call Tom', 'call Tom', 'Now Please call Tom'],
])('words beside a deletion do not undo it: %j, %j and %j', (base, one, other) => {
  for (const { text, conflicts } of inBothOrders(base, one, other)) {
    expect(text.split('\n').sort()).toEqual([one, other].sort())
    expect(conflicts).toHaveLength(1)
  }
})

test.each([
  ['Invite Ann, Bob', 'Invite Ann', 'Invite Ann, Bob, Eve', 'Invite Ann, Eve'],
  ['Call #home #now', 'Call #home', 'Call #home #now #tom', 'Call #home #tom'],
])('a name or tag stays removed beside a new one: %j', (base, one, other, merged) => {
  for (const { text } of inBothOrders(base, one, other)) expect(text).toBe(merged)
})

test.each([
  ['Call Tom', 'Call Tom today', 'Call Tom today urgent'],
  ['Call Tom tod', 'Call Tom today', 'Call Tom today urgent'],
  ['Call Tom today', 'Call Tom', 'Call Tom tomorrow'],
  ['Call Tom today', 'Call Tom at', 'Call Tom at six'],
])('a side that is only behind makes no conflict: %j, %j and %j', (base, behind, ahead) => {
  for (const merged of inBothOrders(base, behind, ahead))
    expect(merged).toEqual({ text: ahead, conflicts: [] })
})
