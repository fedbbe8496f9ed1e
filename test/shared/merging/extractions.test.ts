/** [M8] One side extracts a passage to a note of its own while the other edits the old note. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { remerge } from '../../../src-main/features/history/remerge.ts'
import { splitText } from '../../../src-main/features/links/composing/split-text.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { cases } from '../../support/volume.ts'

const section = '## Food\n\nBring 2 eggs.\nBring bread.\n\nWe cook at six.'
const trip = `# Trip\n\nLeave at 9.\n\n${section}\n\n## Maps\n\nAsk Ann.\n`
const extracted = trip.replace(section, '[[Food]]')

function conflictCounts(base: string, one: string, other: string): number[] {
  const merges = [merge(base, one, other, null), merge(base, other, one, null)]
  return merges.map(({ conflicts }) => conflicts.length)
}

test.each([
  ['a changed word', '2 eggs', '12 eggs', 1],
  ['an added line', 'eggs.\n', 'eggs.\nBring salt.\n', 1],
  ['a deleted line', 'Bring bread.\n', '', 1],
  ['words at its end', 'at six.', 'at six. Or later.', 1],
  ['an edit above it', 'at 9', 'at 10', 0],
  ['a section below it', '## Maps', '## Tents\n\nTwo.\n\n## Maps', 0],
])('an extracted passage and %s', (_, from, to, count) => {
  expect(conflictCounts(trip, extracted, trip.replace(from, to))).toEqual([count, count])
})

test('an extracted sentence and an edit of the next one are no conflict', () => {
  const line = 'Bring two eggs and bread. We meet in May.\n'
  const linked = line.replace('two eggs and bread', '[[Food]]')
  expect(conflictCounts(line, linked, line.replace('May', 'June'))).toEqual([0, 0])
})

test.each(['Bring all that is in [[Shopping]]', '[[Shopping]] has all that we need'])(
  'an extracted passage with a link at its edge: %s',
  (passage) => {
    const base = trip.replace(section, passage)
    expect(conflictCounts(base, extracted, base.replace('all', 'nearly all'))).toEqual([1, 1])
  },
)

const cited = [
  '# Trip',
  'Leave at 9.[^train]',
  'Bring eggs[^eggs] and [bread][shop].',
  'Ask Ann.',
  '[^train]: From platform 2.',
  '[^eggs]: Two for each.[^size]',
  '[^size]: Large ones.',
  '[shop]: https://example.org/bakery\n',
].join('\n\n')

test.each([
  ['its footnote', 'Two for', 'Three for', 1],
  ['a line added to its footnote', 'each.[^size]', 'each.[^size]\n    And salt.', 1],
  ['a footnote of its footnote', 'Large', 'Small', 1],
  ['its link definition', 'bakery', 'market', 1],
  ['a footnote that stays', 'platform 2', 'platform 3', 0],
])('an extracted passage and an edit of %s', (_, from, to, count) => {
  for (const base of [cited, cited.replace('Ask Ann.', 'Ask Ann.[^eggs]')]) {
    const selection = { from: base.indexOf('Bring'), to: base.indexOf('\n\nAsk') }
    const { rest } = splitText(base, selection, '[[Food]]').value
    const edited = base.replace(from, to)
    expect(conflictCounts(base, rest, edited)).toEqual([count, count])
    expect(merge(base, rest, edited, null).text).toContain(to)
  }
})

test('an extracted passage with a long text typed beside its link', () => {
  const typed =
    'Carla says that she knows a farm near the lake, where we can get all of it cheaply.'
  const edits = [
    ['2 eggs', '12 eggs'],
    ['eggs.\n', 'eggs.\nBring salt.\n'],
    ['at six', 'at seven'],
    ['## Food', '## Good food'],
  ]
  const places = ['[[Food]] §', '[[Food]]\n§', '[[Food]]\n\n§', '§ [[Food]]', '§\n\n[[Food]]']
  const silent = places.flatMap((place) => {
    const continued = trip.replace(section, place.replace('§', typed))
    return edits
      .filter(([from, to]) => conflictCounts(trip, continued, trip.replace(from, to)).includes(0))
      .map(([, to]) => [place, to])
  })
  expect(silent).toEqual([])
})

test('a link that is typed into a list, and an item added between two changed ones, are no conflict', () => {
  const list = '- Ask Ann about the tents\n- Bring two eggs and some bread\n'
  const linked = list.replace('tents', 'tents for [[Camp]]').replace('bread', 'bread rolls')
  expect(conflictCounts(list, linked, list.replace('\n', '\n- Maps\n'))).toEqual([0, 0])
})

test('the review shows the link and the edit', () => {
  const edited = trip.replace('2 eggs', '12 eggs')
  const { text } = merge(trip, extracted, edited, null)
  expect(remerge(trip, extracted, diff(trip, edited), text, []).conflicts).toMatchObject([
    { theirs: '[[Food]]', mine: expect.stringContaining('Bring 12 eggs.') },
  ])
})

test('[M8] an edit of any line of an extracted passage stays, with a conflict', async () => {
  const line = fc.constantFrom('- milk', '- [ ] call Ann', '## Monday', 'We meet at six.', 'Rain.')
  const lines = (minLength: number) => fc.array(line, { minLength, maxLength: 4 })
  const gaps = fc.constantFrom('\n', '\n\n')
  const links = fc.constantFrom(
    '[[Plan]]',
    '[[Plan]] has all that Carla and I have thought of so far.',
  )
  const holds = (above, passage, below, at: number, gap: string, link: string) => {
    const note = (middle: string[]) => `${[...above, ...middle, ...below].join(gap)}\n`
    const changed = at % passage.length
    const edited = note(passage.with(changed, `${passage[changed]} tomorrow`))
    const { text, conflicts } = merge(note(passage), note([link]), edited, null)
    expect(text).toContain('tomorrow')
    expect(conflicts).not.toEqual([])
  }
  await fc.assert(
    fc.property(lines(0), lines(1), lines(0), fc.nat(), gaps, links, holds),
    cases(150),
  )
})
