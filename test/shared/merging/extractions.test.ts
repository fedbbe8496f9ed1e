/** [M8] One side extracts a passage to a note of its own while the other edits the old note. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { remerge } from '../../../src-main/features/history/remerge.ts'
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
  const holds = (above: string[], passage: string[], below: string[], at: number, gap: string) => {
    const note = (middle: string[]) => `${[...above, ...middle, ...below].join(gap)}\n`
    const changed = at % passage.length
    const edited = note(passage.with(changed, `${passage[changed]} tomorrow`))
    const { text, conflicts } = merge(note(passage), note(['[[Plan]]']), edited, null)
    expect(text).toContain('tomorrow')
    expect(conflicts).not.toEqual([])
  }
  await fc.assert(fc.property(lines(0), lines(1), lines(0), fc.nat(), gaps, holds), cases(150))
})
