import { expect, test } from 'vitest'
import { expectedAtLeast, seedRange } from '../support/volume.ts'
import { encryptMachines } from './joining/encrypting.ts'
import { playJoining } from './joining/run.ts'
import { JoiningWorld } from './joining/world.ts'

test('[LK6] [LK7] devices that are converted amid joins and power cuts lose no word, and show none', {
  timeout: 3_600_000,
}, async () => {
  const seeds = seedRange(30)
  const totals = { conversions: 0, scans: 0 }
  for (const seed of seeds) {
    const world = new JoiningWorld(seed)
    const { counts, scanAll } = encryptMachines(world)
    await playJoining(world)
    await scanAll()
    expect.soft(world.violations, `seed ${seed}`).toEqual([])
    totals.conversions += counts.conversions
    totals.scans += counts.scans
  }
  console.info(totals)
  for (const total of Object.values(totals))
    expect(total).toBeGreaterThanOrEqual(expectedAtLeast(1, seeds.length))
})
