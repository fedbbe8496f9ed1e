import { expect, test } from 'vitest'
import { tortureCrashImages } from './crash-images.ts'

test('[scenarios 26 to 30] every disk state that a power cut may leave holds all acknowledged writes', async () => {
  const result = await tortureCrashImages({
    seed: 7,
    effort: 'short',
    print: () => undefined,
  })
  expect(result.failures).toEqual([])
  expect(result.counts.lost).toBe(0)
})
