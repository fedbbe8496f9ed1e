import { expect, test } from 'vitest'
import { runSeeds } from './seeds.ts'

test('seeds 151 to 170 violate no invariant and lose nothing acknowledged', {
  timeout: 900_000,
}, async () => {
  const totals = await runSeeds(151, 20)
  expect(totals.seeds).toBe(20)
  expect(totals.partitions).toBeGreaterThan(1)
})
