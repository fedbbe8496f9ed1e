/**
 * Both sides of a hidden mark are one place on the screen, and the browser picks the inner one. At the edge of a line or a cell the
 * user means the outer one: typing behind `see [[Anna]]` must not change the link.
 */
import {
  EditorSelection,
  EditorState,
  type Extension,
  type SelectionRange,
} from '@codemirror/state'
import { lineMarks } from '../line-marks.ts'
import { enclosuresAround } from './inline-builder.ts'
import { modeOf } from './mode.ts'
import { isPressedOnMarkedText } from './revealing.ts'

/** Moves one end of a selection out of the hidden marks at an edge. It stays within marks that also hold the selection's other end. */
function leaveMarks(state: EditorState, at: number, otherEnd: number): number {
  let start = at
  let end = at
  for (const { outer, inner } of enclosuresAround(state, at)) {
    if (otherEnd !== at && otherEnd > outer.from && otherEnd < outer.to) break
    if (start <= inner.from) start = outer.from
    if (end >= inner.to) end = outer.to
  }
  const line = state.doc.lineAt(at)
  if (end > at && /^\s*(?:\||$)/.test(state.sliceDoc(end, line.to))) return end
  if (start === at) return at
  const before = state.sliceDoc(lineMarks(state, line).textFrom, start).trimEnd()
  return before === '' || before.endsWith('|') ? start : at
}

function adjustRange(state: EditorState, range: SelectionRange): SelectionRange {
  const head = leaveMarks(state, range.head, range.anchor)
  const anchor = range.empty ? head : leaveMarks(state, range.anchor, range.head)
  const isSame = anchor === range.anchor && head === range.head
  return isSame ? range : EditorSelection.range(anchor, head, range.goalColumn)
}

export const lineEdges: Extension = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, selection, docChanged } = transaction
  const isMove = transaction.isUserEvent('select') && !transaction.isUserEvent('select.search')
  if (selection === undefined || docChanged || !isMove) return transaction
  // A click on the last letter of a bold word continues that word.
  const isOnLetter = selection.main.empty && isPressedOnMarkedText(state)
  if (modeOf(state) !== 'live' || isOnLetter) return transaction
  const main = adjustRange(state, selection.main)
  return main === selection.main
    ? transaction
    : [transaction, { selection: selection.replaceRange(main) }]
})
