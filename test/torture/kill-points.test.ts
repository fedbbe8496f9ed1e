import { expect } from 'vitest'
import { isInstalled, testIf } from '../support/skipping.ts'
import { tortureKillPoints } from './kill-points.ts'

const test = testIf(
  process.platform === 'linux' && isInstalled('cc'),
  'it needs Linux and a C compiler',
)

test('[scenarios 29 to 31] a process that is killed at any write, sync or rename loses nothing it acknowledged', async () => {
  const result = await tortureKillPoints({
    seed: 7,
    effort: 'short',
    print: () => undefined,
  })
  expect(result.failures).toEqual([])
  expect(result.counts.lost).toBe(0)
  for (const deed of ['killed before', 'killed within', 'failed with EIO'])
    expect(result.counts[deed], deed).toBeGreaterThan(0)
})
