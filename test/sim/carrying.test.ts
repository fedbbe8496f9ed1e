import { expect, test } from 'vitest'
import { newSeeds, scaled, scaledList } from '../support/volume.ts'
import { runCarrying } from './carrying.ts'
import { assertNoFaults, expectKinds, withCommand } from './seeds.ts'
import { hasPausesInLongRun } from './wall-clock.ts'

/** They catch the mutants that name this file, and have every kind of fault. */
const seeds = [1, 2, 4, 3, 5, 8, 12, 14, 16, 18, 20, 24]

function play(seed: number, hasPauses = false): Promise<Record<string, number>> {
  return withCommand(`carrying --seed ${seed} --runs 1 --pauses ${hasPauses}`, async () => {
    const { counts, failed } = await runCarrying(1, seed, null, () => hasPauses)
    assertNoFaults(failed)
    return counts
  })
}

test('worlds of devices that meet in pairs: every acknowledged word is kept exactly once', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length))) runs.push(await play(seed))
  // Guards against a vacuous pass: the simulation must really have carried edits and injected each kind of fault.
  expect(runs.reduce((sum, { carried }) => sum + carried, 0)).toBeGreaterThan(scaled(1_000))
  expectKinds(['crashes', 'destroyed', 'removed', 'restored', 'snapshots'], runs)
  expectKinds(['aliased', 'retyped', 'equalChanges', 'takenBack'], runs)
  expectKinds(['rescues', 'returnsByLog', 'returnsBySnapshot'], runs)
})

const namedSeeds: [number, string, boolean][] = [
  [1, 'devices that carry many versions keep every word too', true],
  [2, 'devices that carry many versions keep every word too', true],
  [
    5_900_194,
    'a deleted item stays deleted when the parcels before its deletion are committed out of order',
    false,
  ],
]

test.each(scaledList(namedSeeds))('seed %i: %s', async (seed, _, hasPauses) => {
  await play(seed, hasPauses)
})

test.each(newSeeds(25))(
  'new seed %i: every acknowledged word is kept exactly once',
  async (seed) => {
    await play(seed, hasPausesInLongRun(seed))
  },
)
