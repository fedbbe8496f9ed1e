import { expect, test } from 'vitest'
import { NotesByIndex } from '../../../../src-main/core/cluster/replication/notes-by-index.ts'
import type { OpenNote } from '../../../../src-main/core/notes/documents/open-note.ts'
import {
  DebouncedStatus,
  debounceMs,
} from '../../../../src-main/core/notes/reading/debounced-status.ts'

const note = 'a'.repeat(32)

/** A clock and an index in the test's hands. */
function scene() {
  const byIndex = new NotesByIndex()
  const reported: string[] = []
  const now = { at: 5_000, index: 0, pending: [] as OpenNote[], counts: [1, 0], statuses: 0 }
  const group = { inReach: ['1', '2', '3'] }
  const debounced = new DebouncedStatus({
    clock: { now: () => now.at } as never,
    byIndex,
    inReach: () => group.inReach,
    applied: () => now.index,
    pending: () => now.pending,
    notes: (ids) => reported.push(...ids),
    counts: () => now.counts,
    status: () => now.statuses++,
  })
  const pass = (ms: number): void => {
    for (let left = ms; left > 0; left -= 100) {
      now.at += 100
      debounced.tick()
    }
  }
  return { debounced, byIndex, reported, now, group, pass }
}

const pending = (since: number) =>
  ({
    document: { noteId: note, pending: { commands: [{}] } },
    editTimes: [{ seq: 1, at: since }],
  }) as unknown as OpenNote

test('the debounced index is unlimited for the first second, then lags by a second', () => {
  const { debounced, byIndex, reported, now, pass } = scene()
  now.index = 7
  debounced.tick()
  expect(debounced.index).toBe(Number.POSITIVE_INFINITY)
  pass(debounceMs)
  expect(debounced.index).toBe(7)
  now.index = 8
  byIndex.touch(note, 8)
  pass(debounceMs - 100)
  expect(debounced.index).toBe(7)
  expect(reported).toEqual([])
  pass(200)
  expect(debounced.index).toBe(8)
  expect(reported).toEqual([note])
})

test('during typing the index lags by a second and keeps advancing', () => {
  const { debounced, now, pass } = scene()
  debounced.tick()
  for (let key = 1; key <= 100; key++) {
    now.index = key
    pass(100)
  }
  expect(debounced.index).toBeGreaterThanOrEqual(100 - debounceMs / 100 - 1)
  expect(debounced.index).toBeLessThan(100)
})

test('an edit pending for a second is reported as waiting, once', () => {
  const { debounced, reported, now, pass } = scene()
  debounced.tick()
  now.pending = [pending(now.at)]
  pass(debounceMs - 100)
  expect(debounced.waiting).toBe(0)
  pass(2 * debounceMs)
  expect(debounced.waiting).toBe(1)
  expect(reported).toEqual([note])
})

test('while edits wait, each change of their counts is reported, once', () => {
  const { now, pass } = scene()
  now.pending = [pending(now.at)]
  pass(debounceMs - 100)
  now.statuses = 0
  pass(debounceMs)
  expect(now.statuses).toBe(1)
  now.counts = [2, 0]
  pass(debounceMs)
  expect(now.statuses).toBe(2)
  now.counts = [2, 2]
  pass(debounceMs)
  expect(now.statuses).toBe(3)
})

test('only a member in reach has a second to get a change', () => {
  const { debounced, now, group, pass } = scene()
  now.index = 7
  pass(2 * debounceMs)
  group.inReach = ['1', '2']
  const required = (index: number, isPending: boolean) =>
    ['2', '3'].map((member) => debounced.requiredIndex(member, index, isPending))
  expect(required(5, false)).toEqual([5, 5])
  expect(required(8, false)).toEqual([7, 8])
  expect(required(5, true)).toEqual([5, null])
})

test('an edit that cannot be committed waits at once', () => {
  const { debounced, now, group } = scene()
  now.pending = [pending(now.at)]
  expect(debounced.waiting).toBe(0)
  group.inReach = []
  expect(debounced.waiting).toBe(1)
})

test('when a member leaves, the next tick reports the notes with young changes, and no others', () => {
  const { byIndex, reported, now, group, pass } = scene()
  byIndex.touch('old', ++now.index)
  pass(2 * debounceMs)
  byIndex.touch('young', ++now.index)
  now.pending = [pending(now.at)]
  pass(100)
  expect([reported, now.statuses]).toEqual([[], 1])
  group.inReach = ['1', '2']
  pass(200)
  expect([reported, now.statuses]).toEqual([['young', note], 2])
})
