import { expect, test } from 'vitest'
import { tortureWal } from './wal.ts'

test('any damage to a closed directory gives either all data or an error, never silent loss', async () => {
  const said: string[] = []
  const result = await tortureWal({ seed: 7, effort: 'short', say: (line) => said.push(line) })
  expect(result.failures).toEqual([])
  expect(result.counts.silent).toBe(0)
  for (const line of said) if (line.includes('not tried')) console.log(line)
})
