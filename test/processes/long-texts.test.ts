import { expect, test } from 'vitest'
import { longMerge } from '../bench/editing/long-merge.ts'
import { longNote } from '../bench/editing/long-note.ts'

test('a long note that both changed in every line is merged in a thread of its own', {
  timeout: 600_000,
}, async () => {
  const { logs } = await longMerge(100_000)
  expect(logs).toContain('advance ran in a thread')
  expect(logs).not.toContain('holds up all other calls')
})

test('a long note is compared, encoded, applied and stored in a thread', async () => {
  const { logs } = await longNote(700_000)
  const works = ['diff', 'writeJson', 'encodeCommand', 'assemble', 'encodeFrames', 'encodeRecord']
  for (const work of works) expect(logs).toMatch(new RegExp(`${work}\\S* ran in a thread`))
  expect(logs).not.toContain('holds up all other calls')
})
