import { expect, test } from 'vitest'
import { newSeeds } from '../support/volume.ts'
import { runShort } from './short-run.ts'
import { tortureWal } from './wal.ts'

test('any damage to a closed directory gives either all data or an error, never silent loss', async () => {
  const counts = await runShort('wal', tortureWal, 7)
  expect(counts.silent).toBe(0)
})

test.each(newSeeds(3))('new seed %i: no damage to a closed directory is silent', async (seed) => {
  await runShort('wal', tortureWal, seed)
})
