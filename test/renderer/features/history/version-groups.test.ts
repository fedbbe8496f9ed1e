import { expect, test } from 'vitest'
import { extentOf } from '../../../../src-main/features/history/replacements.ts'
import {
  groupVersions,
  largeDeletionMin,
  pauseMs,
  togetherMs,
  wipedLengthMin,
  wipedShareMin,
} from '../../../../src-renderer/features/history/version-groups.ts'
import type { NoteVersion } from '../../../../src-shared/ipc/history.ts'
import { replacing } from '../../../../src-shared/notes/replicated/splice.ts'

const start = Date.parse('2026-01-01T10:00:00.000Z')

interface Written {
  readonly after: number
  readonly by?: string
  readonly shrank?: number
}

/** One after the other, each so many ms after the one before; newest first. */
function history(...written: readonly Written[]): readonly NoteVersion[] {
  let at = start
  return written
    .map(({ after, by = '1', shrank = 0 }, n): NoteVersion => {
      at += after
      const metadata = { rev: n + 1, index: n + 1, term: 1 }
      return { ...metadata, deviceId: by, at: new Date(at).toISOString(), shrank }
    })
    .toReversed()
}

const revs = (versions: readonly NoteVersion[]) =>
  groupVersions(versions).map(({ newest, oldest }) => [oldest.rev, newest.rev])

test('an hour of writing with short breaks is one version group, and a long pause ends it', () => {
  const hour = Array.from({ length: 60 }, () => ({ after: 60_000 }))
  expect(revs(history(...hour))).toEqual([[1, 60]])
  expect(revs(history({ after: 0 }, { after: pauseMs }, { after: pauseMs + 1 }))).toEqual([
    [3, 3],
    [1, 2],
  ])
})

test('another device starts a new group, and simultaneous writers share one', () => {
  expect(revs(history({ after: 0 }, { after: 1_000 }, { after: 1_000, by: '2' }))).toEqual([
    [3, 3],
    [1, 2],
  ])
  const typing = Array.from({ length: 25 }, (_, n) => ({ after: 700, by: String(1 + (n % 2)) }))
  const versions = history(...typing)
  // The very first words were one device's alone.
  expect(groupVersions(versions).length).toBeLessThanOrEqual(2)
  expect(groupVersions(versions)[0]?.devices).toEqual(['1', '2'])
  const turns = history({ after: 0 }, { after: togetherMs, by: '2' }, { after: togetherMs })
  expect(revs(turns)).toHaveLength(3)
})

test('a large deletion starts a new group, whether made at once or key by key', () => {
  const typed = [{ after: 0 }, { after: 500 }]
  expect(revs(history(...typed, { after: 500, shrank: largeDeletionMin }, { after: 500 }))).toEqual(
    [
      [3, 4],
      [1, 2],
    ],
  )
  const keys = Array.from({ length: largeDeletionMin }, () => ({ after: 30, shrank: 1 }))
  expect(revs(history(...typed, ...keys))).toEqual([
    [3, 2 + largeDeletionMin],
    [1, 2],
  ])
  expect(revs(history(...typed, ...keys.slice(1)))).toHaveLength(1)
})

/** A note is created with `length` units. Each edit then replaces so many at its end by so many new ones. */
function edited(length: number, ...edits: [removed: number, added: number][]): NoteVersion[] {
  const [created, ...later] = history({ after: 0 }, ...edits.map(() => ({ after: 1 }))).toReversed()
  let end = length
  const versions = edits.map(([removed, added], at) => {
    const extent = extentOf(replacing(end, end - removed, end, 'x'.repeat(added)))
    end += added - removed
    return { ...later[at], extent, shrank: Math.max(0, removed - added) }
  })
  return [created, ...versions].toReversed()
}

test('wiping a short note starts a new group: by a key, by a paste or by holding Backspace', () => {
  const keys = Array.from({ length: 9 }, (): [number, number] => [1, 0])
  expect(revs(edited(8, [0, 1], [9, 1], [0, 1])).at(-1)).toEqual([1, 2])
  expect(revs(edited(10, [1, 0], [9, 50])).at(-1)).toEqual([1, 2])
  expect(revs(edited(8, [0, 1], ...keys))).toEqual([
    [3, 11],
    [1, 2],
  ])
})

test('a deletion below `wipedShareMin` or `wipedLengthMin` stays in its group', () => {
  const counts = [
    edited(40, [40 * wipedShareMin, 0]),
    edited(40, [40 * wipedShareMin - 1, 0]),
    edited(wipedLengthMin, [wipedLengthMin, 0]),
    edited(wipedLengthMin - 1, [wipedLengthMin - 1, 0]),
  ].map((versions) => revs(versions).length)
  expect(counts).toEqual([2, 1, 2, 1])
})

test('a missing version ends a group', () => {
  const [newest, , oldest] = history({ after: 0 }, { after: 1 }, { after: 1 })
  expect(groupVersions([newest, oldest] as NoteVersion[])).toHaveLength(2)
})

test('a clock set back does not join distant versions', () => {
  expect(revs(history({ after: 0 }, { after: -pauseMs - 1 }))).toHaveLength(2)
})

test('an import is a group of its own', () => {
  const versions = history({ after: 0 }, { after: 1 }, { after: 1 })
  expect(
    revs(versions.map((each) => (each.rev === 1 ? { ...each, isImported: true } : each))),
  ).toEqual([
    [2, 3],
    [1, 1],
  ])
})
