import { expect, test } from 'vitest'
import { canMount, cannotMount } from '../support/small-disks.ts'
import { newSeeds } from '../support/volume.ts'
import { tortureEnospc } from './enospc.ts'
import { runShort } from './short-run.ts'

test('[scenario 33] running out of space at any byte acknowledges nothing, loses nothing, and can be resumed', async ({
  skip,
}) => {
  const counts = await runShort('enospc', tortureEnospc, 7)
  expect(counts.lost).toBe(0)
  expect(counts.positions).toBeGreaterThanOrEqual(400)
  skip(!canMount(), `only the simulated disk was filled: ${cannotMount}`)
  expect(counts['tmpfs rounds']).toBe(3)
})

test.each(newSeeds(10))('new seed %i: running out of space loses nothing', async (seed) => {
  await runShort('enospc', tortureEnospc, seed)
})
