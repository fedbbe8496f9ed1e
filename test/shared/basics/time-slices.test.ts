import { expect, test } from 'vitest'
import { runSlice, timeSlices } from '../../../src-shared/basics/time-slices.ts'

test('a loop pauses when its slice is over, and the pause does not count towards the next', async () => {
  let now = 0
  const pausedAt: number[] = []
  const slice = timeSlices({ now: () => now }, 8, async () => {
    pausedAt.push(now)
    now += 100
  })
  for (let step = 0; step < 5; step++) {
    now += 4
    await slice()
  }
  expect(pausedAt).toEqual([8, 116])
  expect(slice()).toBeNull()
})

test('a slice runs at least one step, and ends with its time or with the work', () => {
  let now = 0
  const run = (ms: number) => [runSlice({ now: () => now }, ms, () => ++now === 6), now]
  expect([run(0), run(3), run(100)]).toEqual([
    [false, 1],
    [false, 4],
    [true, 6],
  ])
})
