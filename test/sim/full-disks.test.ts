import { expect, test } from 'vitest'
import { playFullDisk } from './full-disks/run.ts'

/** Together they have every kind of ending. `npm run sim -- full-disks` tries new ones. */
const seeds = [1, 2, 3, 4]

test('[P19] a small disk keeps its reserve and its contents through kills, and both devices say what it lacks', async () => {
  const seen = new Set<string>()
  for (const seed of seeds) {
    const counts = await playFullDisk(seed).catch((cause) => {
      throw new Error(`npm run sim -- full-disks --seed ${seed} --trace`, { cause })
    })
    for (const [name, count] of Object.entries(counts)) if (count > 0) seen.add(name)
  }
  const meant = ['added', 'refused', 'filled', 'removed', 'freed', 'crashes']
  expect(meant.filter((name) => !seen.has(name))).toEqual([])
})
