import { expect, test } from 'vitest'
import { canMount, cannotMount } from '../support/small-disks.ts'
import { newSeeds } from '../support/volume.ts'
import { tortureProcesses } from './processes.ts'
import { runShort } from './short-run.ts'

test('[scenario 50] real devices that are killed, stopped, cut off and filled lose nothing, and their reads are linearizable', async ({
  skip,
}) => {
  const counts = await runShort('processes', tortureProcesses, 1)
  expect(counts).toMatchObject({ lost: 0, linearizable: true })
  expect(counts['acknowledged writes']).toBeGreaterThan(10)
  expect(counts['linearizable reads']).toBeGreaterThan(10)
  for (const fault of ['kills', 'stops', 'partitions']) expect(counts[fault]).toBeGreaterThan(0)
  skip(!canMount(), `no disk was filled: ${cannotMount}`)
  expect(counts['full disks']).toBeGreaterThan(0)
})

test.each(newSeeds(2))('new seed %i: real devices with faults lose nothing', async (seed) => {
  await runShort('processes', tortureProcesses, seed)
})
