/** Keeps the cursor in a cell, and keeps typing, pasting and deleting from breaking a grid whose pipes cannot be seen. */
import {
  EditorSelection,
  EditorState,
  type Extension,
  Prec,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { editsOf } from '../changes.ts'
import { gridAt, isTypingSource } from './find-table.ts'
import { visiblePart } from './grid.ts'
import {
  addressAt,
  type Cell,
  endsInEscape,
  escapeCell,
  type Row,
  rowIndexAt,
  rowOf,
  type Table,
} from './table-model.ts'

/** Runs before the filter for CR LF line ends, which then sees the final edit. */
export const cellGuard: Extension = Prec.low(
  EditorState.transactionFilter.of((transaction) => {
    if (!transaction.docChanged) return withCursorInCell(transaction)
    const isAny = (...events: string[]) => events.some((event) => transaction.isUserEvent(event))
    const isByHand =
      isAny('input', 'delete', 'move.drop', 'move.character') &&
      !isAny('input.format', 'input.paste.block', 'input.complete.block')
    return isByHand ? (withinCells(transaction) ?? transaction) : transaction
  }),
)

function withCursorInCell(transaction: Transaction): TransactionSpec | readonly TransactionSpec[] {
  const { selection, startState } = transaction
  if (selection === undefined || selection.ranges.length > 1 || !selection.main.empty) {
    return transaction
  }
  const { head } = selection.main
  const table = gridAt(startState, head)
  if (table === null) return transaction
  const before = transaction.isUserEvent('select.pointer') ? head : startState.selection.main.head
  const at = cursorPosition(table, head, before)
  return at === head ? transaction : [transaction, { selection: EditorSelection.cursor(at) }]
}

/** Where a cursor that has moved from `before` to `at` comes to rest. */
function cursorPosition(table: Table, at: number, before: number): number {
  const index = rowIndexAt(table, at)
  const isForward = at > before
  const firstOf = (row: number) => rowOf(table, row).cells[0]?.start ?? at
  const lastOf = (row: number) => rowOf(table, row).cells.at(-1)?.end ?? at
  const { doc } = table
  if (index === null) {
    if (!isForward) return lastOf(0)
    return table.rowCount > 1 ? firstOf(1) : table.to < doc.length ? table.to + 1 : lastOf(0)
  }
  const { cells, from, to } = rowOf(table, index)
  const cell = cells[addressAt(table, at).column]
  if (cell === undefined || (at === before && at >= cell.from && at <= cell.to)) return at
  const nearest = Math.min(Math.max(at, cell.start), cell.end)
  const wasInRow = before >= from && before <= to
  if (nearest === at || at === before || !wasInRow) return nearest
  if (isForward) {
    const next = cells.find(({ start }) => start >= at)?.start
    if (next !== undefined || before < nearest) return next ?? nearest
    if (index + 1 < table.rowCount) return firstOf(index + 1)
    return table.to < doc.length ? table.to + 1 : nearest
  }
  const previous = cells.findLast(({ end }) => end <= at)?.end
  if (previous !== undefined || before > nearest) return previous ?? nearest
  if (index > 0) return lastOf(index - 1)
  return table.from > 0 ? table.from - 1 : nearest
}

/** The edit confined to cells; null if it needs no change. */
function withinCells(transaction: Transaction): TransactionSpec | null {
  const { startState: state } = transaction
  const edits = editsOf(transaction.changes)
  const repairs = edits.map((edit) => repair(state, edit))
  const last = edits.at(-1)
  if (last === undefined || repairs.every((each) => each === null)) return null
  const { from, length } = repairs.at(-1) ?? { from: last.from, length: last.insert.length }
  const set = state.changes(edits.map((edit, index) => repairs[index]?.changes ?? edit))
  return {
    changes: set,
    selection: EditorSelection.cursor(set.mapPos(from, -1) + length),
    effects: transaction.effects,
    scrollIntoView: transaction.scrollIntoView,
    userEvent: transaction.annotation(Transaction.userEvent),
  }
}

interface RepairedEdit {
  readonly changes: readonly Edit[]
  /** The cursor goes `length` units behind what was at `from`. */
  readonly from: number
  readonly length: number
}

function repair(state: EditorState, change: Edit): RepairedEdit | null {
  const { doc } = state
  const table = gridAt(state, change.from)
  if (table === null) return belowTable(state, change)
  if (change.to > table.to) return null
  const first = doc.lineAt(change.from)
  const last = doc.lineAt(change.to)
  // Whole lines, as cut without a selection or edited with Vim keys.
  const isFromEdge = change.from === first.from || change.from === first.to
  const isToEdge = change.to === last.from || change.to === last.to
  if (first.number !== last.number && isFromEdge && isToEdge) return null
  if (isFromEdge && change.from === change.to && /^\n|\n$/.test(change.insert)) {
    const row = rowIndexAt(table, change.from)
    if (row === null || rowOf(table, row).hasLeadingPipe) return null
  }
  // Deleting a word or to the end of the line stops at the edge of the cursor's cell.
  const { empty, head } = state.selection.main
  const isAtCursor = empty && (head === change.from || head === change.to)
  const [home, ...others] = touchedCells(
    table,
    isAtCursor ? { ...change, from: head, to: head } : change,
  )
  if (home === undefined) return null
  const inHome = inCell(state, home, change)
  const cleared = others.flatMap((each) => inCell(state, each, { ...change, insert: '' }).changes)
  const [only] = inHome.changes
  const isSame =
    only?.from === change.from && only.to === change.to && only.insert === change.insert
  if (isSame && inHome.changes.length === 1 && others.length === 0) return null
  return { ...inHome, changes: [...inHome.changes, ...cleared] }
}

/** Words typed on the empty line under a table would become a row, so they go one line further. */
function belowTable(state: EditorState, change: Edit): RepairedEdit | null {
  const line = state.doc.lineAt(change.from)
  if (line.number === 1 || change.to > line.to || !/^\r?$/.test(line.text)) return null
  if (/^[\s|]|^$/.test(change.insert) && !change.insert.includes('|\n')) return null
  const table = state.field(isTypingSource) ? null : gridAt(state, line.from - 1)
  if (table === null) return null
  const insert = `\n${change.insert}`
  return { changes: [{ ...change, insert }], from: change.from, length: insert.length }
}

interface CellInRow {
  readonly row: Row
  readonly cell: Cell
}

function touchedCells(table: Table, { from, to }: Edit): readonly CellInRow[] {
  const first = addressAt(table, from)
  const last = addressAt(table, to)
  const touched: CellInRow[] = []
  for (let index = first.row; index <= last.row; index++) {
    const row = rowOf(table, index)
    const begin = index === first.row ? first.column : 0
    const end = index === last.row ? last.column + 1 : row.cells.length
    touched.push(...row.cells.slice(begin, end).map((cell) => ({ row, cell })))
  }
  return touched
}

function inCell(
  { doc, selection }: EditorState,
  { row, cell }: CellInRow,
  change: Edit,
): RepairedEdit {
  const { start, end } = visiblePart(cell, selection.main.empty ? selection.main.head : -1)
  // The browser may report a typed space as inserted on the other side of the padding.
  const isPlainInsert =
    change.from === change.to && change.from >= cell.from && change.to <= cell.to
  const clamp = (at: number) => (isPlainInsert ? at : Math.min(Math.max(at, start), end))
  let from = clamp(change.from)
  let to = clamp(change.to)
  // An escaped pipe is one character.
  const splitsPipe = (at: number) =>
    at < cell.to &&
    doc.sliceString(at, at + 1) === '|' &&
    endsInEscape(doc.sliceString(cell.from, at))
  if (splitsPipe(from)) from -= 1
  if (splitsPipe(to)) to += from === to - 1 && change.from === change.to ? -1 : 1
  const before = doc.sliceString(cell.from, from)
  const after = doc.sliceString(to, cell.to)
  const text = escapeCell(change.insert.replace(/\r?\n$/, ''), before)
  const mayEscapePipe = /^(?:\\\||$)/.test(after) && endsInEscape(before + text)
  let insert = mayEscapePipe ? `${text} ` : text
  let length = text.length
  // A row without outer pipes would lose its first or last cell once that is empty.
  if ((before + text + after).trim() === '') {
    if (cell === row.cells.at(-1) && !row.hasTrailingPipe) insert += ' |'
    if (cell === row.cells[0] && !row.hasLeadingPipe) {
      insert = `| ${insert}`
      length += 2
    }
  }
  return { changes: [{ from, to, insert }], from, length }
}
