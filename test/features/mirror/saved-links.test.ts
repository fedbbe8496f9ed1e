import { expect, test } from 'vitest'
import { SavedLinks, unseenMsMax } from '../../../src-main/features/mirror/saved-links.ts'

const modifiedAt = '2027-01-04T10:00:00.000Z'

/** What `[[Plan]]` in a saved file means, if the mirror has placed Plan.md this long after the save. If it is not among `paths`, it was removed then. */
async function meaningOf(laterMs: number, paths: readonly string[]) {
  const at = Date.parse(modifiedAt) + laterMs
  const isThere = paths.includes('Plan.md')
  const declared = []
  const links = new SavedLinks({
    records: {
      contents: new Map(paths.map((path) => [path, { noteId: path }])),
      placedAt: new Map(isThere ? [['Plan.md', at]] : []),
      pasts: new Map(
        isThere ? [] : [['Plan.md', [{ noteId: 'Plan.md', until: at, isRemoved: true }]]],
      ),
    },
    layout: { files: new Map() },
    notes: { declareLinks: (_id, found) => declared.push(...found) },
  })
  const text = 'See [[Plan]].'
  await links.declare('1', 'Agenda.md', null, { inFile: text, inNote: text, base: '', modifiedAt })
  return declared.map(({ target }) => target)
}

test.for([
  [0, 'Plan.md'],
  [1, 'Work/Plan.md'],
  [unseenMsMax, 'Work/Plan.md'],
  [unseenMsMax + 1, 'Plan.md'],
] as const)('with a namesake placed %i ms after the save, a link means %s', async ([ms, meant]) => {
  expect(await meaningOf(ms, ['Plan.md', 'Work/Plan.md'])).toEqual([meant])
})

test('a link that found no file at the save comes alive with the new one', async () => {
  expect(await meaningOf(1, ['Plan.md'])).toEqual(['Plan.md'])
})

test.for([
  [0, 'Work/Plan.md'],
  [1, 'Plan.md'],
  [unseenMsMax, 'Plan.md'],
  [unseenMsMax + 1, 'Work/Plan.md'],
] as const)('with its file removed %i ms after the save, a link means %s', async ([ms, meant]) => {
  expect(await meaningOf(ms, ['Work/Plan.md'])).toEqual([meant])
})
