import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { extentOf } from '../../../../src-main/features/history/replacements.ts'
import {
  changePauseMsMax,
  changesOf,
  jumpMax,
  ownDeletionMin,
  wholeChange,
} from '../../../../src-renderer/features/history/old-changes.ts'
import { type Changes, replacing } from '../../../../src-shared/notes/replicated/splice.ts'
import { cases } from '../../../support/volume.ts'

type Edit = readonly [at: number, removed: number, added: number, afterMs?: number, by?: string]

/** The edits are the revisions from 2 on. */
function groupOf(edits: readonly Edit[]) {
  let time = 0
  const versions = edits.map(([at, removed, added, afterMs = 100, deviceId = '1'], n) => {
    time += afterMs
    const extent = extentOf(replacing(1_000, at, at + removed, 'x'.repeat(added)))
    const shrank = Math.max(0, removed - added)
    return { rev: n + 2, at: new Date(time).toISOString(), deviceId, shrank, extent }
  })
  return { versions: versions.toReversed() }
}

/** The number of edits in each change, oldest first. */
const sizes = (...edits: Edit[]) =>
  changesOf(groupOf(edits), 1)
    .map(({ from, to }) => to - from)
    .reverse()

test('a pause, a jump and another device each end a change', () => {
  expect(sizes([0, 0, 1], [1, 0, 1, changePauseMsMax], [2, 0, 1, changePauseMsMax + 1])).toEqual([
    2, 1,
  ])
  expect(sizes([0, 0, 1], [1 + jumpMax, 0, 1], [3 + 2 * jumpMax, 0, 1])).toEqual([2, 1])
  expect(sizes([50, 0, 1], [50 - jumpMax, 0, 1], [49 - 2 * jumpMax, 0, 1])).toEqual([2, 1])
  expect(sizes([0, 0, 1], [1, 0, 1, 100, '2'])).toEqual([1, 1])
})

test('an edit in many places is a separate change, but renumbering a list is part of typing', () => {
  const count = (...edits: Changes[]) => {
    const versions = edits.map((changes, n) => ({
      ...groupOf([[0, 0, 1]]).versions[0],
      rev: n + 2,
      extent: extentOf(changes),
    }))
    return changesOf({ versions: versions.toReversed() }, 1).length
  }
  const replaceAll = (gap: number): Changes => [10, [6, 'color'], gap, [6, 'color'], 10]
  const typing = replacing(100, 16, 16, 'x')
  expect(count(typing, replaceAll(jumpMax + 1), typing)).toBe(3)
  expect(count(typing, replaceAll(jumpMax), typing)).toBe(1)
  expect(count(typing, [17, [0, '\n2. '], 30, [1, '3'], 9], replacing(100, 21, 21, 'x'))).toBe(1)
  expect(count([9, [0, 'a'], 30, [0, 'a']], [10, [0, 'b'], 31, [0, 'b']])).toBe(1)
})

test('a large deletion is a separate change, at once or key by key, and a correction is not', () => {
  const keys = (count: number) => Array.from({ length: count }, (_, n): Edit => [50 - n, 1, 0])
  expect(sizes([50, 0, 1], [51, ownDeletionMin, 0], [51, 0, 1])).toEqual([1, 1, 1])
  expect(sizes([50, 0, 1], ...keys(ownDeletionMin), [31, 0, 1])).toEqual([1, ownDeletionMin, 1])
  expect(sizes([50, 0, 1], ...keys(ownDeletionMin - 1), [32, 0, 1])).toHaveLength(1)
  expect(sizes([50, 0, 1], [51, ownDeletionMin + 1, 1], [52, 0, 1])).toEqual([1, 2])
})

test('the changes cover each revision after the oldest that is kept exactly once', async () => {
  const edit = fc.tuple(fc.nat(60), fc.nat(30), fc.nat(2), fc.nat(40_000))
  await fc.assert(
    fc.property(fc.array(edit), fc.integer({ min: 1, max: 5 }), (edits, oldest) => {
      const group = groupOf(edits)
      const revs = changesOf(group, oldest).flatMap(({ from, to }) =>
        Array.from({ length: to - from }, (_, n) => to - n),
      )
      expect(revs).toEqual(group.versions.map(({ rev }) => rev).filter((rev) => rev > oldest))
      expect(wholeChange(group, oldest)?.to).toBe(revs[0])
    }),
    cases(100),
  )
})
