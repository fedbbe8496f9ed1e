/** `npm run sim -- alone --runs N [--seed N] [--trace]`: stories on a single device, and on one of two with the other off. */
import { playTwice } from './alone/run.ts'
import { playSeeds } from './play-seeds.ts'

export function alone(options: ReadonlyMap<string, string>): Promise<number> {
  return playSeeds('alone', playTwice, options)
}
