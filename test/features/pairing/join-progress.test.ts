import { expect, test } from 'vitest'
import {
  progressIntervalMs,
  reportJoinProgress,
} from '../../../src-main/features/pairing/join-progress.ts'
import type { JoiningProgress } from '../../../src-shared/ipc/devices.ts'
import { formatJoinProgress } from '../../../src-shared/ipc/join-progress.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const idleMs = 60_000
const total = 100

function scene() {
  const clock = new ManualClock()
  const reported: JoiningProgress[] = []
  let now: JoiningProgress | null = null
  let end: boolean | null = null
  let join: () => void = () => undefined
  const joined = new Promise<void>((resolve) => {
    join = resolve
  })
  const emit = (progress: JoiningProgress) => reported.push(progress)
  void reportJoinProgress({ clock, over: joined, idleMs, progress: () => now, emit }).then(
    (isHere) => {
      end = isHere
    },
  )
  return {
    clock,
    reported,
    join,
    comes: (done: number) => {
      now = { unit: 'bytes', done, total }
    },
    ended: async () => {
      for (let turn = 0; turn < 10; turn++) await Promise.resolve()
      return end
    },
  }
}

test('a slow join never times out while it progresses, and each step is reported once', async () => {
  const { clock, reported, comes, ended, join } = scene()
  for (let done = 1; done <= 5; done++) {
    comes(done)
    clock.advance(idleMs - progressIntervalMs)
  }
  expect(reported.map(({ done }) => done)).toEqual([1, 2, 3, 4, 5])
  expect(await ended()).toBe(null)
  join()
  expect(await ended()).toBe(true)
  expect(clock.alarms).toBe(0)
})

test('a join is abandoned after a minute without progress, at the start or midway', async () => {
  for (const before of [0, 3]) {
    const { clock, comes, ended } = scene()
    if (before > 0) comes(before)
    clock.advance(progressIntervalMs)
    clock.advance(idleMs - progressIntervalMs * 2)
    expect(await ended()).toBe(null)
    clock.advance(progressIntervalMs * 2)
    expect(await ended()).toBe(false)
    expect(clock.alarms).toBe(0)
  }
})

test('join progress is formatted as readable text', () => {
  const labelOf = (unit: JoiningProgress['unit'], done: number, all: number) =>
    formatJoinProgress({ unit, done, total: all })
  expect(labelOf('changes', 1_204, 10_000)).toBe('1,204 of 10,000 changes')
  expect(labelOf('bytes', 12_345_678, 23_000_000)).toBe('12.3 of 23.0 MB')
  expect(labelOf('bytes', 0, 999_999)).toBe('0 of 1,000 KB')
  expect(labelOf('bytes', 250_000, 1_000_000)).toBe('0.3 of 1.0 MB')
})
