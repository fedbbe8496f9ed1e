import { markdown } from '@codemirror/lang-markdown'
import { ensureSyntaxTree } from '@codemirror/language'
import { EditorState, Text } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  chunkLengthMax,
  countDocument,
  countSelection,
  countWords,
} from '../../../../src-renderer/features/outline/count-words.ts'

test.each([
  ['---\nkind: plan\n---\n# One **two** - [three](https://example.org/a) %%no%%', 3],
  ['- [x] don’t stop—go', 3],
  ['| a | b |\n| - | - |\n| c | |', 3],
  ['日本語 and مرحبا بك', 6],
  ['Shelf\n\n```base\nfilters: pages > 1\n```\n\n```\nsome code\n```', 3],
  ['', 0],
])('%j has %i words', (text, words) => {
  expect(countWords(text).words).toBe(words)
})

test.each([
  ['1. |one\n2. two\n3. three|', 3],
  ['1. one|\n2. two\n3|. three', 1],
  ['[one |two](https://example.org/a) three|', 2],
  ['%%one |two%% three|', 1],
  [`1. |one\n${'2. two\n'.repeat(chunkLengthMax / 4)}|`, 1 + chunkLengthMax / 4],
])('a selection counts no marks that the note does not count (%#)', async (marked, words) => {
  const selection = { anchor: marked.indexOf('|'), head: marked.lastIndexOf('|') - 1 }
  const state = EditorState.create({ doc: marked.replaceAll('|', ''), extensions: markdown() })
  ensureSyntaxTree(state, state.doc.length, 60_000)
  const counts = await countSelection(
    state.update({ selection }).state,
    new AbortController().signal,
  )
  expect(counts?.words).toBe(words)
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
