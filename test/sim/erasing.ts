/** `npm run sim -- erasing --runs N [--seed N] [--trace]` */
import { playErasing } from './erasing/story.ts'
import { playSeeds } from './play-seeds.ts'

export function erasing(options: ReadonlyMap<string, string>): Promise<number> {
  return playSeeds('erasing', playErasing, options)
}
