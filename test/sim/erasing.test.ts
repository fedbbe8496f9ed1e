import { test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { playErasing } from './erasing/story.ts'
import { expectKinds, withCommand } from './seeds.ts'

const seeds = [26, 3, 4, 5, 1, 2, 6, 7]

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`erasing --seed ${seed} --runs 1`, () => playErasing(seed))
}

test('[ER1] [ER2] erasing leaves no deleted word and costs no other, however it is cut short', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length, 4))) runs.push(await play(seed))
  expectKinds(['delete', 'slip', 'erased', 'cut short', 'no-room', 'leave', 'left alone'], runs)
})

test('a history file that a kill has left unfinished is erased too', async () => {
  await play(910267)
})

test('a word that is added as the deletion arrives is rescued', async () => {
  await play(1893597595)
})

test.each(newSeeds(60))('new seed %i: erasing costs no other word', async (seed) => {
  await play(seed)
})
