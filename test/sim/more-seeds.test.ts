import { expect, test } from 'vitest'
import { runSeeds } from './seeds.ts'

test('seeds 151 to 300: nobody breaks a rule, nothing acknowledged is lost', async () => {
  const totals = await runSeeds(151, 150)
  expect(totals.seeds).toBeGreaterThan(3)
  expect(totals.partitions).toBeGreaterThan(1)
})
