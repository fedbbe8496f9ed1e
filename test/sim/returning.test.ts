import { test } from 'vitest'
import { newSeeds, scaledList } from '../support/volume.ts'
import { runWorld } from './seeds.ts'

/** Together they have each kind of absence, and up to three recoveries. */
const seeds = [1, 2, 3, 4, 5, 6]

test.each([...scaledList(seeds, 3), ...newSeeds(50)])(
  '[E24] [E25] a device that comes back undoes nothing: seed %i',
  async (seed) => {
    await runWorld('returning', seed)
  },
)
