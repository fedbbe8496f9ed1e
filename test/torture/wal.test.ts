import { expect, test } from 'vitest'
import { tortureWal } from './wal.ts'

test('any damage to a closed directory gives either all data or an error, never silent loss', async () => {
  const result = await tortureWal({ seed: 7, effort: 'short', print: () => undefined })
  expect(result.failures).toEqual([])
  expect(result.counts.silent).toBe(0)
})
