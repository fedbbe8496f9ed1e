import { expect, test } from 'vitest'
import { canMount, cannotMount } from '../support/small-disks.ts'
import { tortureProcesses } from './processes.ts'

test('[scenario 50] real devices that are killed, stopped, cut off and filled lose nothing, and their reads are linearizable', async ({
  skip,
}) => {
  const printed: string[] = []
  const { counts, failures } = await tortureProcesses({
    seed: 1,
    effort: 'short',
    print: (line) => printed.push(line),
  })
  expect(failures, printed.join('\n')).toEqual([])
  expect(counts).toMatchObject({ lost: 0, linearizable: true })
  expect(counts['acknowledged writes']).toBeGreaterThan(10)
  expect(counts['linearizable reads']).toBeGreaterThan(10)
  for (const fault of ['kills', 'stops', 'partitions']) expect(counts[fault]).toBeGreaterThan(0)
  skip(!canMount(), `no disk was filled: ${cannotMount}`)
  expect(counts['full disks']).toBeGreaterThan(0)
})
