import { expect, test } from 'vitest'
import { countRestarts, workersMax, workersWithinMs } from '../../../src-renderer/phone/restarts.ts'

test.each([
  [workersWithinMs - 1, true],
  [workersWithinMs, false],
])('one worker too many, %i ms after the others, counts as failing: %s', (laterMs, isFailing) => {
  let now = 0
  const restarts = countRestarts(() => now)
  for (let count = 0; count < workersMax; count++) restarts.add()
  expect(restarts.isFailing.get()).toBe(false)
  now = laterMs
  restarts.add()
  expect(restarts.isFailing.get()).toBe(isFailing)
})
