import { test } from 'vitest'
import { newSeeds, scaled } from '../support/volume.ts'
import { playTwice } from './alone/run.ts'
import { expectKinds, withCommand } from './seeds.ts'

/** Together they have every kind of action and of ending. */
const seeds = [1, 2, 3, 4, 5, 6]

function play(seed: number): Promise<Record<string, number>> {
  return withCommand(`alone --part story --seed ${seed} --runs 1`, () => playTwice(seed))
}

test('a story gives the same notes, files, searches and deleted text alone as on a single device', async () => {
  const runs: Record<string, number>[] = []
  for (const seed of seeds.slice(0, scaled(seeds.length))) runs.push(await play(seed))
  // Guards against a vacuous pass: both devices could have refused an action.
  const meant = [
    ...['create', 'type', 'put', 'reword', 'replace-all', 'delete-paragraph', 'rename-note'],
    ...['create-canvas', 'add-card', 'reword-card', 'delete-card', 'import'],
    ...['attach', 'link-file', 'rename-file', 'trash-file', 'restore-file'],
    ...['pause', 'sleep', 'restart', 'kill', 'power-cut'],
    ...['reunion', 'recover', 'join', 'found'],
  ]
  expectKinds(meant, runs)
})

test('seed 7047: versions that a killed run wrote outlast a later power cut', async () => {
  await play(7047)
})

test('seed 593755133: a first line that is retyped to another note’s name takes none of its links', async () => {
  await play(593755133)
})

test.each(newSeeds(25))(
  'new seed %i: a story gives the same alone as on a single device',
  async (seed) => {
    await play(seed)
  },
)
