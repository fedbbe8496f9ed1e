import { expect, test } from 'vitest'
import { newSeeds, scaledList } from '../support/volume.ts'
import { runWorld } from './seeds.ts'

test.each(scaledList([1, 3, 4, 21, 22], 3))(
  'seed %i: both machines of a copied folder come back with every word',
  async (seed) => {
    const { acknowledged } = await runWorld('copied', seed)
    expect(acknowledged).toBeGreaterThan(3)
  },
)

test('the original stays writable if it was the leader, and was killed just as its copy turned up', async () => {
  await runWorld('copied', 1492501005)
})

test.each(newSeeds(60))('new seed %i: both machines of a copied folder come back', async (seed) => {
  await runWorld('copied', seed)
})
