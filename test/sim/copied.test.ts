import { expect, test } from 'vitest'
import { runCopied } from './joining/copied.ts'

/** `npm run sim -- copied` tries new seeds. */
test.each([1, 3, 4, 21, 22])(
  'seed %i: both machines of a copied folder come back with every word',
  async (seed) => {
    const { violations, acknowledged } = await runCopied(seed)
    expect(violations).toEqual([])
    expect(acknowledged).toBeGreaterThan(3)
  },
)
