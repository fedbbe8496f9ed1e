import { ensureSyntaxTree, syntaxTree } from '@codemirror/language'
import { EditorState } from '@codemirror/state'
import { expect, onTestFinished, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { openingTagDistanceMax } from '../../../src-renderer/editor/preview/inline-builder.ts'
import { livePreview } from '../../../src-renderer/editor/preview/live-preview.ts'
import { setMode } from '../../../src-renderer/editor/preview/mode.ts'
import { setFocused } from '../../../src-renderer/editor/preview/revealing.ts'

const extensions = [EditorState.lineSeparator.of('\n'), boundedMarkdown(), livePreview()]

/** Selects from the first `‸` to the second, or puts the cursor at the only one. Returns the text with the selection that results. */
function select(marked: string, { userEvent = 'select.pointer', before = {} } = {}): string {
  const doc = marked.replaceAll('‸', '')
  const anchor = marked.indexOf('‸')
  const head = Math.max(anchor, marked.lastIndexOf('‸') - 1)
  const created = EditorState.create({ doc, extensions })
  ensureSyntaxTree(created, doc.length, 60_000)
  const { state } = created.update(before)
  const { from, to } = state.update({ selection: { anchor, head }, userEvent }).state.selection.main
  return `${doc.slice(0, from)}‸${from < to ? `${doc.slice(from, to)}‸` : ''}${doc.slice(to)}`
}

test.each([
  ['[[', ']]'],
  ['[[Anna Smith|', ']]'],
  ['[[#', ']]'],
  ['**', '**'],
  ['_', '_'],
  ['***', '***'],
  ['~~', '~~'],
  ['==', '=='],
  ['==🔴', '=='],
  ['`', '`'],
  ['[', '](https://example.org)'],
  ['**[[', ']]**'],
  ['[`', '`](Anna.md)'],
  ['<u>', '</u>'],
  ['<u>**', '**</u>'],
])('the cursor leaves %sAnna%s at both edges of a line', (open, close) => {
  for (const end of ['', '\nmore', '\r\nmore']) {
    expect(select(`see ${open}Anna‸${close}${end}`)).toBe(`see ${open}Anna${close}‸${end}`)
  }
  for (const lead of ['', '- [ ] ', '> ', '## ']) {
    expect(select(`${lead}${open}‸Anna${close} came`)).toBe(`${lead}‸${open}Anna${close} came`)
  }
})

test.each([
  ['see <https://example.org‸>', 'see <https://example.org>‸'],
  ['see %%later‸%%', 'see %%later%%‸'],
  ['see **[[Anna]]‸**', 'see **[[Anna]]**‸'],
  ['**see [[Anna‸]]**', '**see [[Anna]]**‸'],
  ['| a |\n|---|\n| **b‸** |', '| a |\n|---|\n| **b**‸ |'],
  ['| a |\n|---|\n| **‸b** |', '| a |\n|---|\n| ‸**b** |'],
  ['we ‸see [[Anna‸]]', 'we ‸see [[Anna]]‸'],
  ['**‸a** and **b‸**', '‸**a** and **b**‸'],
])('%j becomes %j', (marked, expected) => {
  expect(select(marked)).toBe(expected)
})

test.each([
  'see **An‸na**',
  'see **Anna‸** today',
  'see **‸Anna**',
  '**‸Anna‸**',
  '## Anna ‸##',
  'Anna‸\\\nBen',
  '```\n**Anna‸**\n```',
])('the selection of %j stays', (marked) => {
  expect(select(marked)).toBe(marked)
})

test('marks that show, source mode and search matches are left alone', () => {
  const marked = 'see **Anna‸**'
  const shown = { selection: { anchor: 8 }, effects: setFocused.of(true) }
  expect(select(marked, { before: shown })).toBe(marked)
  expect(select(marked, { before: { effects: setMode.of('source') } })).toBe(marked)
  expect(select(marked, { userEvent: 'select.search' })).toBe(marked)
})

test('an opening tag is found up to the limit', () => {
  const behind = (length: number) => select(`see <u>${'a'.repeat(length)}‸</u>`).slice(-5)
  expect(behind(openingTagDistanceMax)).toBe('</u>‸')
  expect(behind(openingTagDistanceMax + 1)).toBe('‸</u>')
})

test('the cursor leaves the marks of a line that the parser has not reached', () => {
  // Without time passing, no parse gives up on a busy machine.
  vi.spyOn(Date, 'now').mockReturnValue(0)
  onTestFinished(() => vi.restoreAllMocks())
  const doc = `${'A line.\n\n'.repeat(500)}- buy **milk**`
  const state = EditorState.create({ doc, extensions })
  expect(syntaxTree(state).length).toBeLessThan(doc.length - 100)
  const clicked = state.update({
    selection: { anchor: doc.length - 2 },
    userEvent: 'select.pointer',
  })
  expect(clicked.state.selection.main.head).toBe(doc.length)
})
