import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { add, noTotals } from './group.ts'
import { faultsOf } from './minimize.ts'
import { quietProfile } from './profile.ts'
import { profileOf } from './run.ts'
import { runWorld } from './seeds.ts'

/** A few that have every kind of fault between them. */
const seeds = [1, 2, 3, 4, 5, 6, 13, 18, 153, 154, 159, 161, 167]

test('each setting of the profile is used by one of the seeds', () => {
  const used = seeds.flatMap((seed) => Object.keys(faultsOf(profileOf(seed))))
  expect(Object.keys(quietProfile).filter((name) => !used.includes(name))).toEqual([])
})

test('groups with faults violate no invariant and lose nothing acknowledged', {
  timeout: 3_600_000,
}, async () => {
  const totals = noTotals()
  for (const seed of seeds.slice(0, scaled(seeds.length)))
    add(totals, await runWorld('group', seed))
  expect(totals.partitions).toBeGreaterThan(1)
  expect(totals.crashRestarts).toBeGreaterThan(scaled(10))
  expect(totals.acknowledged).toBeGreaterThan(scaled(50))
})

test('the same seed gives the same run, and another seed a different one', async () => {
  const hashes: number[] = []
  for (const seed of [7, 7, 8, 8]) hashes.push((await runWorld('group', seed)).hash)
  expect(hashes[0]).toBe(hashes[1])
  expect(hashes[2]).toBe(hashes[3])
  expect(hashes[0]).not.toBe(hashes[2])
})

test.each(newSeeds(20))('new seed %i: a group with faults violates no invariant', async (seed) => {
  await runWorld('group', seed)
})
