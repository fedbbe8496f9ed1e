import { expect, test } from 'vitest'
import { sealed } from '../support/sealed.ts'
import { firstSeed, newSeeds } from '../support/volume.ts'
import { tortureCrashImages } from './crash-images.ts'
import { runShort } from './short-run.ts'

test('[scenarios 26 to 30] every disk state that a power cut may leave holds all acknowledged writes', async () => {
  const counts = await runShort('crash-images', tortureCrashImages, 7)
  expect(counts.lost).toBe(0)
})

test('[LK3] so does every state of a sealed disk', async () => {
  const options = { seed: firstSeed(7), effort: 'short', print: () => undefined } as const
  expect((await tortureCrashImages(options, sealed)).failures).toEqual([])
})

test.each(newSeeds(10))(
  'new seed %i: every disk state after a power cut holds all acknowledged writes',
  async (seed) => {
    await runShort('crash-images', tortureCrashImages, seed)
  },
)
