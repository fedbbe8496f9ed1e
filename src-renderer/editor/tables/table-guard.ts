/** The last filter on the user's edits: it rejects one that would split a grid, or turn it into plain text. */
import { EditorState, type Extension, Prec, type Transaction } from '@codemirror/state'
import type { Edit } from '../../../src-shared/markdown/edits.ts'
import { editsOf } from '../changes.ts'
import { gridAt, tableAt } from './find-table.ts'
import type { Table } from './table-model.ts'

/** Edits without a user event, such as those of other devices or a restored version, are never held back. */
const guardedEvents = ['input', 'delete', 'move', 'indent', 'comment']

/** Runs after the other filters. */
export const tableGuard: Extension = Prec.highest(
  EditorState.transactionFilter.of((transaction) => (breaksTable(transaction) ? [] : transaction)),
)

function breaksTable(transaction: Transaction): boolean {
  if (!transaction.docChanged || transaction.isUserEvent('input.replace')) return false
  if (!guardedEvents.some((event) => transaction.isUserEvent(event))) return false
  const { startState: state } = transaction
  const edits = editsOf(transaction.changes)
  const isWithinLine = ({ from, to, insert }: Edit): boolean =>
    !insert.includes('\n') && to <= state.doc.lineAt(from).to
  if (transaction.isUserEvent('input.type') && edits.every(isWithinLine)) return false
  const tables = new Map<number, Table>()
  for (const at of edits.flatMap(({ from, to }) => [from, to])) {
    const table = gridAt(state, at)
    if (table !== null) tables.set(table.from, table)
  }
  // Who selects past the edge of a table and types or deletes means just that.
  const isChosen = (table: Table): boolean =>
    state.selection.ranges.some(
      ({ from, to }) =>
        from < to &&
        (from < table.from || to > table.to) &&
        edits.some((edit) => edit.from === from && edit.to === to),
    )
  return [...tables.values()].some((table) => !isChosen(table) && !isWhole(table, transaction))
}

/** Whether what is left of the table's text is in one table. */
function isWhole(table: Table, { changes, newDoc, state }: Transaction): boolean {
  const from = changes.mapPos(table.from + table.indent, 1)
  const left = newDoc.sliceString(from, Math.max(from, changes.mapPos(table.to, -1)))
  const first = left.search(/[^\s>]/)
  if (first < 0) return true
  let length = left.length
  while (/[\s>]/.test(left.charAt(length - 1))) length--
  const after = tableAt(state, from + length)
  return after !== null && after.from <= from + first
}
