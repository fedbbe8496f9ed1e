/** A line is never duplicated without a listed conflict. */
import { expect, test } from 'vitest'
import { remerge } from '../../../src-main/features/history/remerge.ts'
import { doubledWordsMax } from '../../../src-shared/merging/check/doubles.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'

function quotedConflicts(base: string, committed: string, ours: string): string[][] {
  const { text, conflicts } = merge(base, committed, ours)
  const texts = { base, committed, ours, merged: text }
  return conflicts.map((conflict) =>
    Object.entries(texts).map(([name, whole]) =>
      whole.slice(conflict[name].from, conflict[name].to),
    ),
  )
}

const rest = 'Thanks, Ann\n- call Bob\n- water all the plants on the balcony\n'

test.each([
  [
    '- buy apples and pears and plums',
    '- buy figs or some dates and pears and plums',
    '- buy apples and lemons and pears and limes',
  ],
  ['Take 5 mg at 8:00.', 'Take 15 mg at 8:00.', 'Take 50 mg at 8:00.'],
  ['- [ ] 5 tickets', '- [ ] 2 tickets', '- [x] 5 tickets'],
  ['- 6 tea', '- 2 tea', '- 6 tea bags'],
  ['![[Garden.png]]', '![[Garden.jpg]]', '![[Garden.png]] in May'],
  ['## Monday', '## Monday at home', '## Busy Monday'],
  ['明天在车站见面。', '后天在车站见面。', '明天在车站门口见面。'],
])('a line that one side moved and reworded, and the other edited: %j', (line, moved, edited) => {
  const base = `# Plan\n${line}\n${rest}`
  const one = `# Plan\n${rest}${moved}\n`
  const other = `# Plan\n${edited}\n${rest}`
  expect(merge(base, one, other).text).toBe(`${other}${moved}\n`)
  expect(quotedConflicts(base, one, other)).toEqual([[line, moved, edited, edited]])
  expect(quotedConflicts(base, other, one)).toEqual([[line, edited, moved, moved]])
})

test('choosing one version of a moved line removes the other', () => {
  const base = `- take 5 mg\n${rest}`
  const theirs = `${rest}- take 15 mg\n`
  const mine = `- take 50 mg\n${rest}`
  const { text } = merge(base, theirs, mine)
  expect(remerge(base, theirs, diff(base, mine), text, []).conflicts).toMatchObject([
    {
      placements: {
        mine: { slot: { from: text.indexOf('- take 50 mg'), text: '- take 50 mg' } },
        theirs: { slot: { from: text.indexOf('- take 15 mg'), text: '- take 15 mg' } },
      },
    },
  ])
})

test('a line that both moved and reworded is listed', () => {
  const base = `Take 5 mg at 8:00.\n${rest}`
  const one = `${rest}Take 15 mg at 8:00.\n`
  const other = rest.replace('- call', 'Take 50 mg at 8:00.\n- call')
  expect(quotedConflicts(base, one, other)).toHaveLength(1)
})

test('a line that both reworded alike, and one moved, appears once', () => {
  const base = `- take 5 mg\n${rest}`
  const moved = `${rest}- take 15 mg\n`
  const edited = `- take 15 mg\n${rest}`
  expect(merge(base, moved, edited)).toEqual({ text: moved, conflicts: [] })
  expect(merge(base, edited, moved)).toEqual({ text: moved, conflicts: [] })
})

test('a moved item of a numbered list takes the other side’s edit along, whatever its number', () => {
  const base = '1. green tea\n2. call Mia at 9:30\n3. pay Tom the rent\n'
  const moved = '2. call Mia at 9:30\n3. pay Tom the rent\n1. green tea\n'
  const { text } = merge(base, moved, base.replace('tea', 'tea bags'))
  expect(text).toBe(moved.replace('tea', 'tea bags'))
})

test('a line that both added, and that also looks moved, is listed', () => {
  const base = '- [ ] milk\n- [ ] bread\n\n- eggs\n  - large\n- soap\n'
  const one = `- [ ] soap\n${base.replace('bread', 'rolls')}`
  const other = `- [ ] soap\n${base.replace('soap', 'tea')}`
  expect(quotedConflicts(base, one, other)).toEqual([
    ['', '- [ ] soap', '- [ ] soap', '- [ ] soap'],
  ])
})

test('edits of two equal lines are no conflict', () => {
  const diary = (monday: number, tuesday: number) =>
    `## Monday\n- take ${monday} mg\n\n## Tuesday\n- take ${tuesday} mg\n`
  expect(merge(diary(5, 5), diary(15, 5), diary(5, 50))).toEqual({
    text: diary(15, 50),
    conflicts: [],
  })
})

test('both sides add words at one place of a line, among other new lines', () => {
  const note = (words: string, end = '') =>
    `# List\n\nFirst ${words}w3x came.\n\n- milk\n- bread\n${end}`
  const one = note('w44x and ', 'The sea was calm and w21x and w12x\nWe took the train to w22x\n')
  expect(quotedConflicts(note(''), one, note('w33x and '))).toHaveLength(1)
})

const shopping = '- milk\n- tea\n'

test.each([
  ['a flat list', '\n- soap\n- rice\n', '- figs\n', '- figs\n\n- soap\n- rice\n'],
  ['a loose list', '\n- soap\n', '- figs\n', '- figs\n\n- soap\n'],
  ['a list with equal items', '\n- milk\n- rice\n', '- figs\n', '- figs\n\n- milk\n- rice\n'],
  ['a nested list', '\n- soap\n  - mild\n', '- figs\n', '- figs\n\n- soap\n  - mild\n'],
  [
    'a list that both continued',
    '- oil\n\n- milk\n- rice\n',
    '- figs\n- jam\n',
    '- oil\n- figs\n- jam\n\n- milk\n- rice\n',
  ],
  [
    'entries that begin like the old one',
    '\n- milk\n- oil\n\n- milk\n- rice\n',
    '\n- milk\n- figs\n',
    '\n- milk\n- oil\n\n- milk\n- rice\n\n- milk\n- figs\n',
  ],
])(
  'an item stays above the other side’s new entry, and stands once if two devices bring it: %s',
  (_, entry, items, both) => {
    const once = shopping + both
    const brought = shopping + items
    expect(merge(shopping, shopping + entry, brought)).toEqual({ text: once, conflicts: [] })
    expect(merge(shopping, once, brought)).toEqual({ text: once, conflicts: [] })
    expect(merge(shopping, brought, once).text.match(/figs/g)).toHaveLength(1)
  },
)

test('a limited number of doubled lines is listed', () => {
  const listedOf = (length: number) => {
    const lines = (dose: number) =>
      Array.from({ length }, (_, at) => `- patient${at} ${dose} mg\n`).join('')
    const stays = Array.from({ length: 2 * length }, (_, at) => `A line that stays ${at}\n`).join(
      '',
    )
    return merge(lines(5) + stays, stays + lines(15), lines(50) + stays).conflicts.length
  }
  expect([listedOf(doubledWordsMax), listedOf(doubledWordsMax + 1)]).toEqual([
    doubledWordsMax,
    doubledWordsMax,
  ])
})
