/** `npm run sim -- full-disks --runs N [--seed N] [--skipping] [--trace]`: groups in which one device has a small disk. */

import { playFullDisk } from './full-disks/run.ts'
import { playSkipping } from './full-disks/skipping.ts'
import { playSeeds } from './play-seeds.ts'

export function fullDisks(options: ReadonlyMap<string, string>): Promise<number> {
  return playSeeds('full-disks', options.has('skipping') ? playSkipping : playFullDisk, options)
}
