/** Invariant: each entry that a device adds stands whole and once, with its own source, whatever lines it shares with others. */
import { expect, test } from 'vitest'
import { mergeEdit } from '../../../src-main/logic/edits/merge-edit.ts'
import { copiedWordsMin } from '../../../src-shared/merging/check/copies.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { diaryOf, faultsOf } from './diaries.ts'

const note = (...paragraphs: string[]) => `${paragraphs.join('\n\n')}\n`
const pill = (day: string) => `- [x] pill\n- ${day}`
const monday = pill('Monday')
const tuesday = pill('Tuesday')
const wednesday = pill('Wednesday')
const thursday = pill('Thursday')

function expectMerge(base: string, committed: string, ours: string, text: string): void {
  for (const lineBreak of ['\n', '\r\n']) {
    const [result, ...texts] = [text, base, committed, ours].map((each) =>
      each.replaceAll('\n', lineBreak),
    )
    expect(merge(...texts)).toEqual({ text: result, conflicts: [] })
  }
}

test('seeded diaries, in each order of arrival', () => {
  for (const seed of [730_118, ...seedRange(60)]) {
    const diary = diaryOf(seededRandom(seed))
    const rotations = diary.sides.map((_, at, all) => [...all.slice(at), ...all.slice(0, at)])
    const reversed = rotations.length > 2 ? rotations.map((each) => each.toReversed()) : []
    for (const sides of [...rotations, ...reversed]) {
      const merged = sides.reduce((committed, ours) => {
        const { text, conflicts } = mergeEdit([diary.base, committed, ours], {
          kind: null,
          rewrites: [],
        })
        expect(conflicts, `seed ${seed}`).toEqual([])
        return text
      })
      expect(faultsOf(diary, merged), `seed ${seed}`).toEqual([])
    }
  }
})

test.each([
  ['at the end', [monday], [monday, tuesday], [monday, wednesday], [monday, tuesday, wednesday]],
  ['at the top', [monday], [tuesday, monday], [wednesday, monday], [tuesday, wednesday, monday]],
  [
    'as the first ones',
    ['# Log'],
    ['# Log', monday],
    ['# Log', tuesday],
    ['# Log', monday, tuesday],
  ],
  [
    'one of them on both sides',
    [monday],
    [monday, tuesday, wednesday],
    [monday, thursday, tuesday],
    [monday, tuesday, wednesday, thursday],
  ],
  [
    'one of them begun on both sides',
    [monday],
    [monday, tuesday],
    [monday, `${tuesday}\n- rain`],
    [monday, `${tuesday}\n- rain`],
  ],
  [
    'below the same new heading',
    [monday],
    [monday, '## May', tuesday, thursday],
    [monday, '## May', wednesday],
    [monday, '## May', tuesday, thursday, wednesday],
  ],
  [
    'beside an edit',
    [monday],
    [`${monday}\n- rain`, tuesday],
    [monday.replace('[x]', '[ ]'), wednesday],
    [`${monday.replace('[x]', '[ ]')}\n- rain`, tuesday, wednesday],
  ],
  [
    'while an older one is deleted',
    [monday, thursday],
    [thursday, tuesday],
    [monday, thursday, wednesday],
    [thursday, tuesday, wednesday],
  ],
  [
    'made only of old lines',
    ['- milk\n- eggs\n- tea'],
    ['- milk\n- eggs\n- tea', '- milk\n- eggs'],
    ['- milk\n- eggs\n- tea', '- milk\n- tea'],
    ['- milk\n- eggs\n- tea', '- milk\n- eggs', '- milk\n- tea'],
  ],
])('entries that begin alike, %s', (_, ...texts) =>
  expectMerge(...texts.map((each) => note(...each))),
)

test('entries within one quote', () => {
  const quote = (...days: string[]) => days.map((day) => `> pill\n> ${day}\n`).join('>\n')
  expectMerge(
    quote('Monday'),
    quote('Monday', 'Tuesday'),
    quote('Monday', 'Friday'),
    quote('Monday', 'Tuesday', 'Friday'),
  )
})

test('entries at both ends of a long diary', () => {
  const days = Array.from({ length: 2_000 }, (_, at) => pill(`day ${at}`))
  expectMerge(
    note(...days),
    note(monday, ...days, wednesday),
    note(tuesday, ...days, thursday),
    note(monday, tuesday, ...days, wednesday, thursday),
  )
})

test('the lists that both begin for one day are one', () => {
  const diary = (...today: string[]) =>
    note('## 2 May', '- [x] pill\n- [ ] walk', '## 3 May', ...today)
  expectMerge(
    diary(),
    diary('- [x] pill\n- [ ] walk'),
    diary('- [ ] pill\n- [x] walk'),
    diary('- [x] pill\n- [x] walk'),
  )
})

const starts = ['', '---\ntags: [log]\n---\n', '---\ntags: [log]\n---\n\n', '# Log\n']

test.each([
  ['We left early.', 'Ann called.'],
  ['We left early', 'Ann called'],
  ['> Less is more.', '> Time flies.'],
  ['> [!note] Keys\n> In the box', '> [!tip] Wifi\n> On the fridge'],
  ['We left early.', '> Time flies.'],
  ['> Less is more.', 'Ann called.'],
  ['- [x] tea\n- figs', '- [x] tea\n- rice'],
  ['- tea\n- figs', 'Ann called.'],
  ['```\nmake\n```', '```\nls\n```'],
  ['| a |\n| - |\n| 1 |', '| b |\n| - |\n| 2 |'],
])('two paragraphs at the start stay two: %j and %j', (one, other) => {
  for (const start of starts) {
    const text = (...added: string[]) => start + note(...added, 'Old text.')
    expectMerge(text(), text(one), text(other), text(one, other))
  }
})

test.each([
  ['We left early.', 'Ann called.'],
  ['> Less is more.', '> Time flies.'],
])('two paragraphs directly above the first heading stay two: %j and %j', (one, other) =>
  expectMerge('# Log\n', `${one}\n# Log\n`, `${other}\n# Log\n`, `${one}\n\n${other}\n# Log\n`),
)

const same = 'Bring the tent.'

test.each([
  [
    ['Old.', same, 'Ann drives.'],
    ['Old.', 'Bob cooks.', same],
  ],
  [
    ['Old.', 'Ann drives.', same],
    ['Old.', 'Bob cooks.', same],
  ],
  [
    ['Old.', 'Ann drives.', same, 'Eve sings.'],
    ['Old.', 'Bob cooks.', same, 'Max runs.'],
  ],
  [
    [same, 'Old.'],
    ['Old.', same],
  ],
  [
    ['Old.', `> ${same}`, 'Ann drives.'],
    ['Old.', 'Bob cooks.', `> ${same}`],
  ],
])('the same paragraph beside different others is a conflict: %j and %j', (one, other) => {
  const { text, conflicts } = merge(note('Old.'), note(...one), note(...other))
  expect(text.trim().split('\n\n').sort()).toEqual(
    [...one, ...other.filter((each) => each !== 'Old.')].sort(),
  )
  expect(conflicts.map(({ merged }) => text.slice(merged.from, merged.to))).toEqual([
    expect.stringContaining(same),
  ])
})

test('the same paragraph before different others, or alone, stands once', () => {
  expectMerge(
    note('Old.'),
    note('Old.', same, 'Ann drives.'),
    note('Old.', same, 'Bob cooks.'),
    note('Old.', same, 'Ann drives.', 'Bob cooks.'),
  )
  expectMerge(
    note('Old.'),
    note('Old.', same),
    note('Old.', 'Bob cooks.', same),
    note('Old.', 'Bob cooks.', same),
  )
})

test.each([
  [copiedWordsMin - 1, 0],
  [copiedWordsMin, 1],
])('a paragraph of %i words under two headings gives %i conflicts', (length, count) => {
  const words = 'we pack the tent and all its pegs today'.split(' ').slice(0, length).join(' ')
  const { conflicts } = merge(
    note('Old.'),
    note('Old.', '## Ann', words),
    note('Old.', '## Bob', words),
  )
  expect(conflicts).toHaveLength(count)
})
