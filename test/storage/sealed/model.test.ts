import { expect, test } from 'vitest'
import { seedRange } from '../../support/volume.ts'
import { Story } from './model.ts'

test('[LK1] [LK2] [LK3] a sealed file keeps what a plain one would, under every fault', async () => {
  const seen = new Set()
  for (const seed of seedRange(60)) {
    const counts = await new Story(seed).play().catch((error) => {
      throw Object.assign(error, { message: `seed ${seed}: ${error.message}` })
    })
    for (const [what, count] of Object.entries(counts)) if (count > 0) seen.add(what)
  }
  expect([...seen].sort()).toEqual(['cuts', 'failures', 'flips', 'kills', 'sizeRecords', 'zeros'])
})
