import { expect, test } from 'vitest'
import { runSeed } from './run.ts'
import { runSeeds } from './seeds.ts'

// The other half is in more-seeds.test.ts, so that two can run at once.
test('seeds 1 to 20 violate no invariant and lose nothing acknowledged', {
  timeout: 900_000,
}, async () => {
  const totals = await runSeeds(1, 20)
  expect(totals.seeds).toBe(20)
  expect(totals.crashRestarts).toBeGreaterThan(10)
  expect(totals.acknowledged).toBeGreaterThan(50)
})

test('the same seed gives the same run, and another seed a different one', async () => {
  const hashes: number[] = []
  for (const seed of [7, 7, 8, 8]) hashes.push((await runSeed(seed)).hash)
  expect(hashes[0]).toBe(hashes[1])
  expect(hashes[2]).toBe(hashes[3])
  expect(hashes[0]).not.toBe(hashes[2])
})
