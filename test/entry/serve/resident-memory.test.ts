import { expect, test, vi } from 'vitest'
import {
  busyGrowthPercent,
  busyGrowthPercentMin,
  growthPercent,
  keepMemorySmall,
  largeHeapBytes,
  manyChangesMin,
  pauseMs,
  restingActiveMsMax,
  restingPausesMin,
} from '../../../src-main/entry/serve/resident-memory.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

test('no collection is forced while somebody types, and one in the first pause', () => {
  const clock = new ManualClock()
  const collect = vi.fn()
  const changed = keepMemorySmall(clock, collect)
  for (let key = 0; key < 20; key++) {
    changed()
    clock.advance(pauseMs - 1)
  }
  expect(collect).toHaveBeenCalledTimes(0)
  clock.advance(10 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(1)
})

test('after many changes, the startup garbage collection also waits until the process is idle', () => {
  const clock = new ManualClock()
  const collect = vi.fn()
  let isBusy = true
  const changed = keepMemorySmall(clock, collect, () => (isBusy ? clock.now() : 0))
  for (let change = 0; change < manyChangesMin; change++) changed()
  clock.advance(20 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(0)
  isBusy = false
  clock.advance(20 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(1)
})

test('heap growth is limited only for a large heap, and only while the process is busy', () => {
  expect(growthPercent(true, largeHeapBytes)).toBe(0)
  expect(growthPercent(true, largeHeapBytes + 1)).toBe(busyGrowthPercent)
  expect(growthPercent(false, largeHeapBytes + 1)).toBe(0)
})

test.each([
  [manyChangesMin - 1, 0],
  [manyChangesMin, 1],
  [5 * manyChangesMin, 1],
])('%i changes in a row are followed by %i collections when idle', (changes, collections) => {
  const clock = new ManualClock()
  const collect = vi.fn()
  let activeMs = 0
  const changed = keepMemorySmall(clock, collect, () => activeMs)
  const work = (pauses: number, msEach: number) => {
    for (let pause = 0; pause < pauses; pause++) {
      activeMs += msEach
      clock.advance(pauseMs)
    }
  }
  work(100, 0)
  collect.mockClear()
  for (let change = 0; change < changes; change++) changed()
  work(20, restingActiveMsMax + 1)
  work(restingPausesMin - 1, restingActiveMsMax)
  expect(collect).toHaveBeenCalledTimes(0)
  work(1, restingActiveMsMax)
  expect(collect).toHaveBeenCalledTimes(collections)
  work(100, 0)
  expect(collect).toHaveBeenCalledTimes(collections)
})

test('a larger heap gathers no more garbage, until that would take too many collections', () => {
  expect(growthPercent(true, 2 * largeHeapBytes)).toBe(busyGrowthPercent / 2)
  expect(growthPercent(true, 20 * largeHeapBytes)).toBe(busyGrowthPercentMin)
})
