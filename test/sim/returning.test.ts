import { expect, test } from 'vitest'
import { runReturning } from './returning/run.ts'

/** Together they have each kind of absence, and up to three recoveries. `npm run sim -- returning` tries new ones. */
test.each([1, 2, 3, 4, 5, 6])(
  '[E24] [E25] a device that comes back undoes nothing: seed %i',
  async (seed) => {
    expect((await runReturning(seed)).violations).toEqual([])
  },
)
