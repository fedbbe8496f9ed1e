import { expect, test } from 'vitest'
import { runEpisodes } from './guests/run.ts'

// `npm run sim -- guests --seeds N` runs as many as there is time for.
test('worlds of phones and their host: every word stands once, and no badge claims too much', async () => {
  const seen = new Set<string>()
  const scripts = [
    ['evict', 'join', 'trip', 'purge', 'recover'],
    ['revoke', 'crash', 'join', 'rejoin'],
    ['put-back'],
  ] as const
  for (const [at, script] of scripts.entries()) {
    const { violations, counts } = await runEpisodes(1 + at, script)
    expect(violations, script.join()).toEqual([])
    for (const [name, count] of Object.entries(counts)) if (count > 0) seen.add(name)
  }
  // The worlds are not kinder than meant.
  const meant = ['synced', 'refusals', 'purges', 'putBacks']
  const changes = ['recoveries', 'joins', 'rejoins', 'moves', 'revocations', 'evictions']
  expect([...meant, ...changes].filter((name) => !seen.has(name))).toEqual([])
})
