/** Recognizes the usual key: an edit that can change the look of only one top-level block. */
import { syntaxTree } from '@codemirror/language'
import type { EditorState, Transaction } from '@codemirror/state'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { isRedrawRequested, revealingRanges } from './revealing.ts'

/** A longer block is not searched for `farReaching` marks, and counts as having one. In UTF-16 units. */
export const editedBlockLengthMax = 16_384

/** Definitions, footnotes, and the marks of math and comments have effects in other blocks. */
const farReaching = /\]:|\[\^|\^\[|\$\$|%%/

/** The block's whole lines, in the texts before and after the edit. */
interface EditedBlock {
  readonly before: Span
  readonly after: Span
}

/** Null unless the changes and the cursors stay within one block, which keeps its kind and its bounds. */
export function editedBlock(transaction: Transaction): EditedBlock | null {
  const { startState, state, changes, effects, docChanged } = transaction
  if (!docChanged || effects.length > 0 || isRedrawRequested(transaction)) return null
  const before = blockOfCursors(startState)
  const after = blockOfCursors(state)
  if (before === null || after === null || before.name !== after.name) return null
  let isWithin =
    before.from === after.from && changes.length - before.to === changes.newLength - after.to
  changes.iterChangedRanges((from, to) => {
    isWithin &&= before.from <= from && to <= before.to
  })
  return isWithin ? { before, after } : null
}

function blockOfCursors(state: EditorState): (Span & { readonly name: string }) | null {
  const { doc, selection } = state
  const tree = syntaxTree(state)
  const block = tree.topNode.childBefore(doc.lineAt(selection.main.head).to)
  if (block === null) return null
  const { from } = doc.lineAt(block.from)
  const { to } = doc.lineAt(block.to)
  const isWhole = tree.length === doc.length || block.nextSibling !== null
  if (!isWhole || to - from > editedBlockLengthMax) return null
  if (revealingRanges(state).some((range) => range.from < from || range.to > to)) return null
  return farReaching.test(doc.sliceString(from, to)) ? null : { name: block.name, from, to }
}
