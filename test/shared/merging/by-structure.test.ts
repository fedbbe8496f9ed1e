import { expect, test } from 'vitest'
import { merge } from '../../../src-shared/merging/merge.ts'
import { comparedRowsMax } from '../../../src-shared/merging/structures/table-readings.ts'

const matter = (keys: string) => `---\n${keys}\n---\nText\n`
const ann = '- Ann\n  - [ ] pay\n'
const bob = '- Bob\n  - [ ] pay\n'
const paid = (block: string) => block.replace('[ ]', '[x]')
const prices = '| Item | Qty | Price |\n|-|-|-|\n| Pear | 2 | 30 |\n'

test.each([
  [
    'a new key and a new list item',
    ...['a:\n  - x', 'a:\n  - x\nb: 1', 'a:\n  - x\n  - y', 'a:\n  - x\n  - y\nb: 1'].map(matter),
  ],
  [
    'a list that changes its style',
    ...['a: [x, y]', 'a:\n  - y', 'a: [x, y, z]', 'a:\n  - y\n  - z'].map(matter),
  ],
  ['a renamed key', ...['a: 1', 'b: 1', 'a: 2', 'b: 2'].map(matter)],
  [
    'a mapping',
    ...['a:\n  x: 1', 'a:\n  x: 2', 'a:\n  x: 1\n  y: 1', 'a:\n  x: 2\n  y: 1'].map(matter),
  ],
  [
    'new front matter stays first',
    'Text\n',
    matter('a: 1'),
    'Top\nText\n',
    '---\na: 1\n---\nTop\nText\n',
  ],
  ['a tick stays under its parent', ann + bob, bob + ann, paid(ann) + bob, bob + paid(ann)],
  ['a tick moves with its parent', ann + bob, bob + ann, ann + paid(bob), paid(bob) + ann],
  [
    'a renamed column beside a deleted one',
    prices,
    '| Item | Cost |\n|-|-|\n| Pear | 30 |\n',
    `${prices}| Fig | 9 | 40 |\n`,
    `${prices.replace('Price', 'Cost')}| Fig | 9 | 40 |\n`,
  ],
  [
    'a renamed list whose items both change',
    ...['a: [x, y]', 'b: [x, y, z]', 'a: [y]', 'b: [y, z]'].map(matter),
  ],
  [
    'a tick and a new item follow their parent into another list',
    `# Now\n${ann + bob}\n# Later\n- Eve\n`,
    `# Now\n${ann}\n# Later\n- Eve\n${bob}`,
    `# Now\n${ann + paid(bob)}  - call\n\n# Later\n- Eve\n`,
    `# Now\n${ann}\n# Later\n- Eve\n${paid(bob)}  - call\n`,
  ],
  [
    'an item that is indented keeps its parent beside a new item',
    '- tent\n- pegs\n',
    '- tent\n  - pegs\n',
    '- tent\n- stove\n- pegs\n',
    '- tent\n  - pegs\n- stove\n',
  ],
  [
    'a new row follows a table that moved and has a renamed column',
    `${prices}\nBuy these.\n`,
    `Buy these.\n\n${prices.replace('Price', 'Cost')}`,
    `${prices}| Fig | 9 | 40 |\n\nBuy these.\n`,
    `Buy these.\n\n${prices.replace('Price', 'Cost')}| Fig | 9 | 40 |\n`,
  ],
  [
    'columns with equal cells are known by their headers when a column and a row move',
    ...[
      'Item Qty Price When, Ann 30 30 Bob, 40 Bob Bob 30',
      'Item Qty When Price, Pear Bob Bob Plum, 40 Bob 30 Bob, Ann 30 Bob 30',
      'Item Qty Price When, Ann 30 30 Bob, 40 Bob Ann 30',
      'Item Qty When Price, Pear Bob Bob Plum, 40 Bob 30 Ann, Ann 30 Bob 30',
    ].map((rows) => {
      const lines = rows.split(', ').toSpliced(1, 0, '- - - -')
      return lines.map((line) => `| ${line.replaceAll(' ', ' | ')} |\n`).join('')
    }),
  ],
])('%s', (_, base, one, other, text) => {
  expect(merge(base, one, other).text).toBe(text)
  expect(merge(base, other, one).text).toBe(text)
})

test('the later scalar wins whole, and the other is in the conflict', () => {
  const [base, there, here] = ['a: Ann Lee', 'a: Eve Lee', 'a: Ann Fox'].map(matter)
  const { text, conflicts } = merge(base, there, here)
  expect(text).toBe(here)
  expect(conflicts.map(({ committed }) => there.slice(committed.from, committed.to))).toEqual([
    'a: Eve Lee',
  ])
})

test('two changes of one link target are not combined', () => {
  const { text } = merge('See [[Old big plan]]', 'See [[New big plan]]', 'See [[Old big map]]')
  expect(text).toBe('See [[New big plan]]\nSee [[Old big map]]')
})

test.each([comparedRowsMax + 1, 600])(
  'an edit finds its row among %i that the other side reverses and ranks again',
  (length) => {
    const names = Array.from({ length }, (_, at) => `fruit${at}`)
    const tableOf = (all: readonly string[], edited = '') => {
      const rows = all.map((name, at) => `| ${at} | ${name} | ${name === edited ? 9 : 2} | kg |\n`)
      return `| Rank | Item | Qty | Unit |\n|-|-|-|-|\n${rows.join('')}`
    }
    const base = tableOf(names)
    const edited = tableOf(names, 'fruit7')
    const reversed = names.toReversed()
    expect(merge(base, tableOf(reversed), edited).text).toBe(tableOf(reversed, 'fruit7'))
  },
)

test('a conflict in the body is located in each text, whatever the length of its front matter', () => {
  const note = (keys: string, line: string) => `---\n${keys}\n---\nList\n\n${line}\n`
  const base = note('a: 1', 'Meet at 9')
  const there = note('a: 1\nb: 2', 'Meet at 10')
  const here = note('a: 1\nplace: Paris', 'Meet at 11')
  const [conflict, ...others] = merge(base, there, here).conflicts
  const passage = (text: string, { from, to }) => text.slice(from, to)
  expect(others).toEqual([])
  expect(passage(base, conflict.base)).toBe('Meet at 9')
  expect(passage(there, conflict.committed)).toBe('Meet at 10')
  expect(passage(here, conflict.ours)).toBe('Meet at 11')
})
