import { test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { playFullDisk } from './full-disks/run.ts'
import { playSkipping } from './full-disks/skipping.ts'
import { expectKinds, withCommand } from './seeds.ts'

/** Together they have every kind of ending. */
const seeds = [1, 2, 3, 4]

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`full-disks --seed ${seed} --runs 1`, () => playFullDisk(seed))
}

test('[P19] a small disk keeps its reserve and its contents through kills, and both devices say what it lacks', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length, 2))) runs.push(await play(seed))
  const meant = ['added', 'refused', 'filled', 'removed', 'freed', 'crashes']
  expectKinds(meant, runs)
})

test.each(newSeeds(60))(
  'new seed %i: a small disk keeps its reserve and its contents',
  async (seed) => {
    await play(seed)
  },
)

function playWithLimit(seed: number): Promise<Record<string, number>> {
  return withCommand(`full-disks --skipping --seed ${seed} --runs 1`, () => playSkipping(seed))
}

test('[P23] a device that takes no large attachments counts as no holder of them, and fetches what too few others hold', async () => {
  const runs = [await playWithLimit(3), await playWithLimit(8)]
  expectKinds(['added', 'badgesWithoutSmall', 'exported', 'lost'], runs)
})

test.each(newSeeds(20))('new seed %i: a device takes no large attachments', async (seed) => {
  await playWithLimit(seed)
})
