import { ensureSyntaxTree } from '@codemirror/language'
import { EditorState, type Transaction } from '@codemirror/state'
import type { DecorationSet } from '@codemirror/view'
import * as fc from 'fast-check'
import { beforeEach, expect, test, vi } from 'vitest'
import { boundedMarkdown } from '../../../src-renderer/editor/bounded-markdown.ts'
import { blockBuilder } from '../../../src-renderer/editor/preview/block-builder.ts'
import {
  editedBlock,
  editedBlockLengthMax,
} from '../../../src-renderer/editor/preview/edited-block.ts'
import { drawEdited, drawVisible } from '../../../src-renderer/editor/preview/inline-builder.ts'
import { livePreview } from '../../../src-renderer/editor/preview/live-preview.ts'
import { redraw, setFocused } from '../../../src-renderer/editor/preview/revealing.ts'
import { sessionNote } from '../../../src-renderer/session/note-of.ts'
import { cases, expectedAtLeast, runCount } from '../../support/volume.ts'

const preview = [EditorState.lineSeparator.of('\n'), boundedMarkdown(), livePreview()]

// The parser never runs out of time.
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date'] })
  return () => vi.useRealTimers()
})

function stateOf(doc: string, anchor = doc.length, extensions = preview): EditorState {
  const state = EditorState.create({ doc, extensions, selection: { anchor } })
  ensureSyntaxTree(state, doc.length)
  return state.update({ effects: setFocused.of(true) }).state
}

function viewOf(state: EditorState) {
  const viewport = { from: 0, to: state.doc.length }
  const lineBlockAt = (at: number) => state.doc.lineAt(at)
  return { state, viewport, visibleRanges: [viewport], lineBlockAt }
}

/** An empty key is Backspace. */
function press(state: EditorState, key: string): Transaction {
  const to = state.selection.main.head
  const from = key === '' ? Math.max(0, to - 1) : to
  return state.update({
    changes: { from, to, insert: key },
    selection: { anchor: from + key.length },
  })
}

/** In order, which decides how marks of the same range nest. */
function listed(set: DecorationSet): string[] {
  const found: string[] = []
  for (const each = set.iter(); each.value; each.next())
    found.push(`${each.from} ${each.to} ${JSON.stringify(each.value.spec)}`)
  return found
}

const pieces = [
  ...['\n', '\n', '\n\n', '\n\n', '\n\n', '\n\n', '\r\n', '  ', 'rye', 'rye 12 g'],
  ...['# ', '> ', '- ', '9. ', '- [x] ', '> [!tip]- a\n> b', '---\n', '===', 'a: b\n', '```'],
  ...[
    '**rye**',
    '*a*',
    '`a`',
    '==a==',
    '#tag',
    '[[Rye]]',
    '[a]',
    '[b](https://example.org)',
    ' ^id',
  ],
  ...['[a]: b', '[^1]', '[^1]: a', '^[a]', '$$', '$x$', '%%', '<b>a</b>', '<div>', '<!-- a -->'],
  ...['| a |\n|---|\n| b |', '$$\nx\n$$\n', '```mermaid\npie\n```\n', '```ad-tip\na\n```\n'],
]
const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 30, size: 'max' })
const keys = fc.array(fc.constantFrom('', '', '', '', ...'aaa1  \n*`[]^:$%#->=|'))

test('drawing only the edited block equals drawing everything', async () => {
  let shortcuts = 0
  const property = fc.property(texts, fc.nat(), keys, (parts, at, typed) => {
    const doc = parts.join('')
    let state = stateOf(doc, at % (doc.length + 1))
    let drawn = drawVisible(viewOf(state))
    for (const key of typed) {
      const transaction = press(state, key)
      state = transaction.state
      const all = drawVisible(viewOf(state))
      drawn = drawEdited(viewOf(state), drawn, transaction) ?? all
      if (drawn === all) continue
      shortcuts++
      expect(listed(drawn.decorations)).toEqual(listed(all.decorations))
      expect(listed(drawn.atomic)).toEqual(listed(all.atomic))
      const redrawn = state.update({ effects: redraw.of(null) }).state
      expect(listed(state.field(blockBuilder).decorations)).toEqual(
        listed(redrawn.field(blockBuilder).decorations),
      )
    }
  })
  await fc.assert(property, cases(500))
  expect(shortcuts).toBeGreaterThan(expectedAtLeast(0.6, runCount(500)))
})

test('a block counts as edited alone up to `editedBlockLengthMax`', () => {
  const isAlone = (length: number) =>
    editedBlock(press(stateOf('```\n'.padEnd(length - 1, 'rye flour\n')), 'a')) !== null
  expect([isAlone(editedBlockLengthMax), isAlone(editedBlockLengthMax + 1)]).toEqual([true, false])
})

test('everything is drawn again once a tentative note has become a real one', () => {
  let id: string | null = null
  const state = stateOf('$$\nx\n$$\n\nRye', undefined, [preview, sessionNote.of(() => id)])
  const drawn = drawVisible(viewOf(state))
  const formulaIn = (each: EditorState) => each.field(blockBuilder).decorations.iter().value
  const kept = () => {
    const key = press(state, 'a')
    return {
      inline: drawEdited(viewOf(key.state), drawn, key) !== null,
      blocks: formulaIn(key.state) === formulaIn(state),
    }
  }
  expect(kept()).toEqual({ inline: true, blocks: true })
  id = 'a'.repeat(32)
  expect(kept()).toEqual({ inline: false, blocks: false })
})
