import { expect, test } from 'vitest'
import { canMount, cannotMount } from '../support/small-disks.ts'
import { tortureEnospc } from './enospc.ts'

test('[scenario 33] running out of space at any byte acknowledges nothing, loses nothing, and can be resumed', async ({
  skip,
}) => {
  const result = await tortureEnospc({
    seed: 7,
    effort: 'short',
    print: () => undefined,
  })
  expect(result.failures).toEqual([])
  expect(result.counts.lost).toBe(0)
  expect(result.counts.positions).toBeGreaterThanOrEqual(400)
  skip(!canMount(), `only the simulated disk was filled: ${cannotMount}`)
  expect(result.counts['tmpfs rounds']).toBe(3)
})
