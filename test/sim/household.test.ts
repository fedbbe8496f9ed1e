import { expect, test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { runYear } from './household/run.ts'

/** A seed fixes the household and its events. What must have happened guards against a year in which nothing does. */
const years: readonly (readonly [story: string, seed: number, happened: readonly string[]])[] = [
  ['a server is replaced, and put back', 3, ['codes through the port', 'restores']],
  ['a laptop is replaced twice', 20, ['waiting additions', 'replacements', 'relinks']],
  ['a desktop loses power on one side of a fork', 24, ['restores', 'forks']],
  ['a laptop is put back between two majorities', 9, ['restores', 'fourth devices']],
  ['computers are put back and die, behind a name', 4, ['codes through the port', 'deaths']],
  ['a server names its public address', 17, ['fourth devices', 'changes of address']],
  ['the desktop at work adds a server through a tunnel', 45, ['codes through the tunnel']],
  ['a fourth device is bought, and a computer dies', 23, ['fourth devices', 'deaths']],
  ['notes are deleted, and a group is recovered', 1001, ['purges', 'restores', 'recoveries']],
  ['notes are deleted, and a backup forks the group', 1008, ['purges', 'restores', 'forks']],
  ['a desktop never learns of a commit that the carrier forgets', 18, ['last moments', 'forks']],
  ['the same desktop then loses its vote, and meets no majority', 12, ['last moments', 'forks']],
  ['a desktop with offline edits catches up to a change of members', 942751610, ['meetings']],
  ['two groups commit a carried note, one after a rename', 593755126, ['recoveries', 'renames']],
]

async function play(seed: number) {
  const { violations, counts = {} } = await runYear(seed)
  expect(violations, `npm run sim -- traveling --seed ${seed} --trace`).toEqual([])
  return counts
}

test.each(years.slice(0, scaled(years.length, 2)))(
  '%s: seed %i',
  async (_story, seed, happened) => {
    const counts = await play(seed)
    expect(Object.keys(counts)).toEqual(expect.arrayContaining([...happened, 'sentences']))
    expect((counts.purges ?? 0) + (counts.renames ?? 0)).toBeGreaterThan(0)
  },
)

test.each(newSeeds(20))('a household lasts a year: seed %i', async (seed) => {
  expect((await play(seed)).sentences).toBeGreaterThan(0)
})
