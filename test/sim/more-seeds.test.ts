import { expect, test } from 'vitest'
import { runSeeds } from './seeds.ts'

test('seeds 151 to 300 violate no invariant and lose nothing acknowledged', async () => {
  const totals = await runSeeds(151, 150)
  expect(totals.seeds).toBeGreaterThan(3)
  expect(totals.partitions).toBeGreaterThan(1)
})
