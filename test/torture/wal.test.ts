import { expect, test } from 'vitest'
import { tortureWal } from './wal.ts'

test('any damage to a closed directory gives either all data or an error, never silent loss', async () => {
  const printed: string[] = []
  const result = await tortureWal({ seed: 7, effort: 'short', print: (line) => printed.push(line) })
  expect(result.failures).toEqual([])
  expect(result.counts.silent).toBe(0)
  for (const line of printed) if (line.includes('not tried')) console.log(line)
})
