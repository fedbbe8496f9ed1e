import { expect, test, vi } from 'vitest'
import { keepMemorySmall, pauseMs } from '../../../src-main/entry/serve/resident-memory.ts'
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
