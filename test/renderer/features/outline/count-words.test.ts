import { Text } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  chunkLengthMax,
  countDocument,
  countWords,
} from '../../../../src-renderer/features/outline/count-words.ts'

test.each([
  ['---\nkind: plan\n---\n# One **two** - [three](https://example.org/a) %%no%%', 3],
  ['- [x] don’t stop—go', 3],
  ['| a | b |\n| - | - |\n| c | |', 3],
  ['日本語 and مرحبا بك', 6],
  ['', 0],
])('%j has %i words', (text, words) => {
  expect(countWords(text).words).toBe(words)
})

test('a long note is counted whole, before and after an edit, unless the count is aborted', async () => {
  const lines = [...Array(3_000).fill('the same four words'), 'word '.repeat(chunkLengthMax)]
  const doc = Text.of(lines)
  const { signal } = new AbortController()
  expect(await countDocument(doc, AbortSignal.abort())).toBeNull()
  expect((await countDocument(doc, signal))?.words).toBe(12_000 + chunkLengthMax)
  expect((await countDocument(doc.replace(0, 0, Text.of(['one '])), signal))?.words).toBe(
    12_001 + chunkLengthMax,
  )
})
