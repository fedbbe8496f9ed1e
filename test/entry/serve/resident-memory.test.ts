import { expect, test, vi } from 'vitest'
import {
  busyGrowthPercent,
  busyGrowthPercentMin,
  grownBytesMin,
  growthPercent,
  keepMemorySmall,
  largeHeapBytes,
  manyChangesMin,
  pauseMs,
  restingActiveMsMax,
  restingPausesMin,
  returnFreedMemory,
} from '../../../src-main/entry/serve/resident-memory.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const steady = () => 0

test('no collection is forced while somebody types, and one in the first pause', () => {
  const clock = new ManualClock()
  const collect = vi.fn()
  const changed = keepMemorySmall(clock, collect, () => 0, steady)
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
  const changed = keepMemorySmall(clock, collect, () => (isBusy ? clock.now() : 0), steady)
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
  const changed = keepMemorySmall(clock, collect, () => activeMs, steady)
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

test.each([
  [grownBytesMin - 1, 0],
  [grownBytesMin, 1],
])('work that leaves the process %i bytes larger is followed by %i collections', (grown, count) => {
  const clock = new ManualClock()
  const collect = vi.fn()
  let activeMs = 0
  let bytes = 0
  keepMemorySmall(
    clock,
    collect,
    () => activeMs,
    () => bytes,
  )
  clock.advance(100 * pauseMs)
  collect.mockClear()
  bytes += grown
  activeMs += restingActiveMsMax + 1
  clock.advance(restingPausesMin * pauseMs)
  expect(collect).toHaveBeenCalledTimes(0)
  // Also if the collection frees nothing.
  clock.advance(100 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(count)
})

test.runIf('glibcVersionRuntime' in process.report.getReport().header)(
  'freed memory is returned to the system without a warning',
  () => {
    const warn = vi.spyOn(process, 'emitWarning')
    expect(returnFreedMemory()).toBe(true)
    expect([warn.mock.calls, process.emitWarning]).toEqual([[], warn])
    warn.mockRestore()
  },
)
