import { expect } from 'vitest'
import { isInstalled, testIf } from '../support/skipping.ts'
import { newSeeds } from '../support/volume.ts'
import { tortureKillPoints } from './kill-points.ts'
import { runShort } from './short-run.ts'

const test = testIf(
  process.platform === 'linux' && isInstalled('cc'),
  'it needs Linux and a C compiler',
)

test('[scenarios 29 to 31] a process that is killed at any write, sync or rename loses nothing it acknowledged', async () => {
  const counts = await runShort('kill-points', tortureKillPoints, 7)
  expect(counts.lost).toBe(0)
  for (const deed of ['killed before', 'killed within', 'failed with EIO'])
    expect(counts[deed], deed).toBeGreaterThan(0)
})

for (const seed of newSeeds(8)) {
  test(`new seed ${seed}: a killed process loses nothing it acknowledged`, async () => {
    await runShort('kill-points', tortureKillPoints, seed)
  })
}
