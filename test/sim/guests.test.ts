import { expect, test } from 'vitest'
import { newSeeds, scaledList } from '../support/volume.ts'
import { runEpisodes } from './guests/run.ts'
import { expectKinds, runWorld } from './seeds.ts'

test('worlds of phones and their host: every word stands once, and no badge claims too much', async () => {
  const runs: Record<string, number>[] = []
  const scripts = [
    ['evict', 'join', 'trip', 'purge', 'recover'],
    ['revoke', 'crash', 'join', 'rejoin'],
    ['put-back'],
  ] as const
  for (const [at, script] of scaledList([...scripts.entries()])) {
    const { violations, counts } = await runEpisodes(1 + at, script)
    expect(violations, script.join()).toEqual([])
    runs.push(counts)
  }
  // The worlds are not kinder than meant.
  const meant = ['synced', 'refusals', 'purges', 'putBacks']
  const changes = ['recoveries', 'joins', 'rejoins', 'moves', 'revocations', 'evictions']
  expectKinds([...meant, ...changes], runs)
})

test('a join renames an attachment whose name the new group has, and its link follows', async () => {
  await runWorld('guests', 14100063)
})

test.each(newSeeds(12))('new seed %i: every word of a phone stands once', async (seed) => {
  await runWorld('guests', seed)
})
