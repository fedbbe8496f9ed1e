/** `SEED` is the seed of the first generated case and `RUNS` the number of cases of each test. */
import { expect, test } from 'vitest'
import { comparedSegments } from '../../../src-shared/merging/check/compared.ts'
import { withDisorderListed } from '../../../src-shared/merging/check/order.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { outlineOf } from '../../../src-shared/merging/outline.ts'
import { mapThree, type Three } from '../../../src-shared/merging/three.ts'
import { seededRandom } from '../../support/seeded-random.ts'
import { seedRange } from '../../support/volume.ts'
import { neighbors } from './neighbors.ts'
import { editsApart, editsSideBySide, movedAndReworded } from './planned-edits.ts'

const seeds = seedRange(150)

const inBothOrders = (base: string, one: string, other: string) => [
  merge(base, one, other),
  merge(base, other, one),
]

const variants: Record<string, (text: string) => string> = {
  'as written': (text) => text,
  'with CRLF': (text) => text.replaceAll('\n', '\r\n'),
  'without the final line end': (text) => text.slice(0, -1),
  'under front matter': (text) => `---\nstatus: open\n---\n${text}`,
}

test.each(neighbors)('$name', ({ base, one, other, is: [expected] }) => {
  for (const [name, vary] of Object.entries(variants)) {
    for (const merged of inBothOrders(vary(base), vary(one), vary(other)))
      expect(merged, name).toEqual({ text: vary(expected), conflicts: [] })
  }
})

test('[M3] changes with an unchanged line between them are applied byte for byte', () => {
  for (const seed of seeds) {
    const { base, one, other, expected } = editsApart(seededRandom(seed))
    for (const merged of inBothOrders(base, one, other))
      expect(merged, `seed ${seed}`).toEqual({ text: expected, conflicts: [] })
  }
})

test('[M4] new and reworded lines stay with their neighbors, or a conflict is listed', () => {
  const linesOf = (text: string) => text.split(/[\r\n]+/)
  let listed = 0
  for (const seed of seeds) {
    const { base, one, other, expected } = editsSideBySide(seededRandom(seed))
    for (const { text, conflicts } of inBothOrders(base, one, other)) {
      if (conflicts.length > 0) listed++
      else expect(linesOf(text), `seed ${seed}`).toEqual(linesOf(expected))
    }
  }
  // A merge that lists a conflict every time would pass otherwise.
  expect(listed).toBeLessThanOrEqual(2 * Math.ceil(seeds.length / 20))
})

test('a line that one side moved and the other reworded whole has only its new wording, or a conflict is listed', () => {
  const linesOf = (text: string) => text.match(/[a-z].*/g).sort()
  let listed = 0
  for (const seed of seeds) {
    const { base, one, other } = movedAndReworded(seededRandom(seed))
    for (const { text, conflicts } of inBothOrders(base, one, other)) {
      if (conflicts.length > 0) listed++
      else expect(linesOf(text), `seed ${seed}`).toEqual(linesOf(other))
    }
  }
  expect(listed).toBeLessThanOrEqual(seeds.length)
})

// Each word is a line, and `#` makes it a heading.
test.each<[string, Three<string>, string, string, string]>([
  [
    'unmoved lines that changed places',
    ['a b c d', 'x a b c d', 'a b c d y'],
    'x a b c d y',
    'x a c b d y',
    'c b',
  ],
  [
    'reworded lines that changed places',
    ['a b c d', 'a x c d', 'a b y d'],
    'a x y d',
    'a y x d',
    'y x',
  ],
  [
    'a new line between other lines',
    ['a b c d', 'a x b c d', 'a b c d y'],
    'a x b c d y',
    'a b c x d y',
    'b c x',
  ],
  [
    'a reworded line that its neighbors left',
    ['a b c d e f', 'a x c d e f', 'd e f a b c'],
    'd e f a x c',
    'x d e f a c',
    'x d e f a c',
  ],
  [
    'a last line that its section left',
    ['#a b #c d', '#a b #c d x', '#c d #a b'],
    '#c d x #a b',
    '#c d #a b x',
    '#c d #a b x',
  ],
])('the last check lists %s', (_, texts, right, wrong, passage) => {
  const textOf = (words: string) => words.replaceAll(' ', '\n').replaceAll('#', '# ')
  const versions = mapThree(texts, (words) => outlineOf(textOf(words)))
  const listedIn = (text: string) =>
    withDisorderListed(comparedSegments(outlineOf(text), versions), []).map(({ merged }) =>
      text.slice(merged.from, merged.to),
    )
  expect(listedIn(textOf(right))).toEqual([])
  expect(listedIn(textOf(wrong))).toEqual([textOf(passage)])
})

test('a conflict of order quotes the same passage of both sides', () => {
  const note = (passage: string) => `Trees\n${passage}\n- yew\n`
  const added = '- silver birch\n- oak\n- elm\n- ash\n- copper beech\n- horse chestnut'
  const moved = '- ash\n- silver birch\n- copper beech\n- horse chestnut\n- oak'
  const { text, conflicts } = merge(note(added.replace('- elm\n', '')), note(added), note(moved))
  expect(text).toBe(note(moved.replace('- copper', '- elm\n- copper')))
  const quoted = conflicts.map(({ committed, ours }) => [
    note(added).slice(committed.from, committed.to),
    note(moved).slice(ours.from, ours.to),
  ])
  expect(quoted).toEqual([[added, moved]])
})
