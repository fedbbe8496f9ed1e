import { expect, test, vi } from 'vitest'
import {
  keepMemorySmall,
  manyChangesMin,
  pauseMs,
} from '../../../src-main/entry/serve/resident-memory.ts'
import { ManualClock } from '../../network/net/manual-clock.ts'

test('no collection is forced while somebody types, and one in the first pause', () => {
  const [clock, collect] = [new ManualClock(), vi.fn()]
  const changed = keepMemorySmall(clock, collect)
  for (let key = 0; key < 20; key++) {
    changed()
    clock.advance(pauseMs - 1)
  }
  expect(collect).toHaveBeenCalledTimes(0)
  clock.advance(10 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(1)
})

test.each([
  [manyChangesMin - 1, 0],
  [manyChangesMin, 3],
  [5 * manyChangesMin, 3],
])('%i changes in a row are followed by %i collections', (changes, collections) => {
  const [clock, collect] = [new ManualClock(), vi.fn()]
  const changed = keepMemorySmall(clock, collect)
  clock.advance(100 * pauseMs)
  collect.mockClear()
  for (let change = 0; change < changes; change++) {
    changed()
    clock.advance(10)
  }
  expect(collect).toHaveBeenCalledTimes(0)
  clock.advance(100 * pauseMs)
  expect(collect).toHaveBeenCalledTimes(collections)
})
