/** Keeps folded lines out of the selection: it ends before them, or else they open. Only Select all leaves them folded. */
import {
  EditorSelection,
  EditorState,
  type Extension,
  Prec,
  type SelectionRange,
  type StateCommand,
  StateEffect,
  StateField,
  Transaction,
} from '@codemirror/state'
import { type Hidden, hiddenIn, reachesInto } from './hidden-text.ts'

/** CodeMirror's own command cannot be told from other keys that happen to select everything. */
export const selectEverything: StateCommand = ({ state, dispatch }) => {
  const selection = { anchor: 0, head: state.doc.length }
  dispatch(state.update({ selection, userEvent: 'select.all' }))
  return true
}

function leavesAllSelected(transaction: Transaction): boolean {
  const { startState, selection } = transaction
  if (transaction.isUserEvent('select.all')) return true
  const isKept = selection === undefined && !transaction.newSelection.main.empty
  return isKept && isAllSelected(startState)
}

const allSelected = StateField.define<boolean>({
  create: () => false,
  update: (_was, transaction) => leavesAllSelected(transaction),
})

export function isAllSelected(state: EditorState): boolean {
  return state.field(allSelected, false) === true
}

/** The outermost fold whose last line ends at this position. */
function foldEndingAt(state: EditorState, at: number): Hidden | undefined {
  const end = state.sliceDoc(at - 1, at + 1) === '\r\n' ? at - 1 : at
  return hiddenIn(state, end, end, 'folded').find(({ to }) => to === end)
}

/** On the screen, the end of a fold is the end of the line before it. Whoever goes there means that line. */
function onVisibleLine(range: SelectionRange, transaction: Transaction): SelectionRange {
  const { startState: state, scrollIntoView } = transaction
  const { doc } = state
  const isByPointer = transaction.isUserEvent('select.pointer')
  // A triple click takes the line end too.
  const isRow = isByPointer && !range.empty && doc.lineAt(range.to).from === range.to
  const fold = foldEndingAt(state, isRow ? range.to - 1 : range.to)
  if (fold === undefined) return range
  const line = doc.lineAt(fold.from)
  const startsAtFold = !isRow && range.anchor === range.to
  if (range.from < line.from && !startsAtFold) return range
  if (range.from > fold.from && range.from < fold.to) return range
  // Whoever jumps to the end of the note from elsewhere wants to write there.
  const isJump = scrollIntoView && !isByPointer && range.goalColumn === undefined
  if (isJump && range.head === doc.length && state.selection.main.head < line.from) return range
  const anchor = Math.min(range.anchor, fold.from)
  const head = Math.min(range.head, fold.from)
  return anchor === head
    ? EditorSelection.cursor(head, -1, undefined, range.goalColumn)
    : EditorSelection.range(anchor, head, range.goalColumn)
}

const endBeforeFolds = EditorState.transactionFilter.of((transaction) => {
  const { selection, docChanged } = transaction
  const event = transaction.annotation(Transaction.userEvent)
  const isMove = event === 'select' || event === 'select.pointer'
  if (selection === undefined || docChanged || !isMove) return transaction
  const ranges = selection.ranges.map((range) => onVisibleLine(range, transaction))
  if (ranges.every((range, index) => range === selection.ranges[index])) return transaction
  return [transaction, { selection: EditorSelection.create(ranges, selection.mainIndex) }]
})

/** An extender, because undo and the edits of other devices bypass filters, and may move the selection too. */
const openReachedFolds = EditorState.transactionExtender.of((transaction) => {
  const { startState, changes, selection, docChanged } = transaction
  if ((selection === undefined && !docChanged) || leavesAllSelected(transaction)) return null
  const back = changes.invertedDesc
  const effects = transaction.newSelection.ranges.flatMap((range) =>
    hiddenIn(startState, back.mapPos(range.from, -1), back.mapPos(range.to, 1), 'folded')
      .filter(({ from, to }) =>
        reachesInto(range, { from: changes.mapPos(from, 1), to: changes.mapPos(to, -1) }),
      )
      .map(({ show }) => show),
  )
  return effects.length === 0 ? null : { effects: StateEffect.mapEffects(effects, changes) }
})

/** The filter runs first: the others would move a cursor at a fold's end into a hidden table or view. */
export const selecting: Extension = [allSelected, Prec.lowest(endBeforeFolds), openReachedFolds]
