import { expect, test } from 'vitest'
import {
  burstPauseMs,
  burstsMax,
  burstsOf,
  momentOf,
  positionAt,
  type Stamps,
  sweepNotesMin,
  sweepPauseMs,
} from '../../../../src-main/features/history/past/moments.ts'
import { listedBurstTime } from '../../../../src-renderer/features/history/past/burst-wording.ts'

/** One letter for the note of each entry, and its time. Positions count from 1. */
function log(...entries: (readonly [string, number])[]): Stamps[] {
  return [...new Set(entries.map(([id]) => id))].map((id) => ({
    id,
    indexes: entries.flatMap(([each], at) => (each === id ? at + 1 : [])),
    times: entries.flatMap(([each, time]) => (each === id ? time : [])),
    actions: entries.flatMap(([each]) => (each === id ? 'edited' : [])),
  }))
}

const now = 1_000

test('[H12] a moment ends before the first change that is dated later', () => {
  const notes = log(['a', 10], ['b', 20], ['a', 30])
  expect([9, 10, 29, 30, 5_000].map((time) => positionAt(notes, time, now))).toEqual([
    0, 1, 2, 3, 3,
  ])
  expect(momentOf(notes, 2)).toEqual({ index: 2, at: new Date(20).toISOString() })
  expect(momentOf(notes, 0)).toEqual({ index: 0, at: null })
})

test('[H12] an offline edit counts from when it synced, and brings no later change with it', () => {
  const notes = log(['a', 10], ['a', 40], ['b', 20], ['a', 50])
  expect([30, 40].map((time) => positionAt(notes, time, now))).toEqual([1, 3])
})

test('[H12] a clock that is set to the future does not hide the changes after its own', () => {
  const notes = log(['a', 10], ['b', 9_999], ['a', 30], ['b', 9_999])
  expect([20, 30, now].map((time) => positionAt(notes, time, now))).toEqual([1, 3, 3])
})

test('a pause ends a burst, in whichever notes the changes are', () => {
  const short = burstPauseMs - 1
  const notes = log(['a', 0], ['b', short], ['a', 2 * short], ['b', 2 * short + burstPauseMs])
  expect(burstsOf(notes)).toMatchObject([
    { before: 3, notes: 1, firstNote: 'b' },
    { before: 0, notes: 2, from: new Date(0).toISOString(), to: new Date(2 * short).toISOString() },
  ])
})

test('a change of several notes at once is listed apart from the typing around it', () => {
  const startsOf = (count: number, gap: number) => {
    const swept = Array.from({ length: count }, (_, at) => [`n${at}`, 9_000 + at * gap] as const)
    const notes = log(['n0', 0], ['b', 5_000], ...swept, ['n0', 20_000], ['b', 25_000])
    return burstsOf(notes).map(({ before }) => before)
  }
  expect(startsOf(sweepNotesMin, sweepPauseMs - 1)).toEqual([2 + sweepNotesMin, 2, 0])
  expect(startsOf(sweepNotesMin, sweepPauseMs)).toEqual([0])
  expect(startsOf(sweepNotesMin - 1, 0)).toEqual([0])
})

test('an import with pauses is one change, and another or a repeated one is not part of it', () => {
  const part = (first: number, time: number, source = 'Vault'): Stamps[] =>
    [first, first + 1, first + 2].map((index) => ({
      id: `n${index}`,
      source,
      indexes: [index],
      times: [time],
      actions: ['imported'],
    }))
  const sizesOf = (...parts: Stamps[][]) => burstsOf(parts.flat()).map(({ notes }) => notes)
  const short = burstPauseMs - 1
  expect(sizesOf(part(1, 0), part(4, short), part(7, 2 * short).slice(0, 1))).toEqual([7])
  expect(sizesOf(part(1, 0), part(4, burstPauseMs))).toEqual([3, 3])
  expect(sizesOf(part(1, 0), part(4, short, 'Other'))).toEqual([3, 3])
  const [note, ...rest] = part(1, 0)
  const editedAt = (time: number): Stamps[] => [
    { ...note, indexes: [1, 4], times: [0, time], actions: ['imported', 'edited'] },
  ]
  expect(sizesOf(editedAt(short), rest, part(5, short)), 'repeated').toEqual([4, 3])
  expect(sizesOf(editedAt(9_000), rest, part(5, short)), 'typing between').toEqual([3, 1, 3])
})

test('only the latest bursts are listed', () => {
  const entries = Array.from(
    { length: burstsMax + 1 },
    (_, at) => ['a', at * burstPauseMs] as const,
  )
  const bursts = burstsOf(log(...entries))
  expect([bursts.length, bursts.at(-1)?.before]).toEqual([burstsMax, 1])
})

test('a burst that is listed above a newer one says that it synced later', () => {
  const bursts = burstsOf(log(['a', 0], ['a', 500_000], ['b', 200_000], ['a', 900_000]))
  const areLate = (time: number) =>
    bursts.map((burst, at) =>
      listedBurstTime(burst, bursts.slice(at + 1), new Date(time).toISOString()).endsWith(
        'synced later',
      ),
    )
  expect(areLate(900_000)).toEqual([false, true, false, false])
  expect(areLate(300_000), 'a clock in the future').toEqual([false, false, false, false])
})
