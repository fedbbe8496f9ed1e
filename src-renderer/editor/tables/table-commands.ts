/** What can be done to a table: one row for each command, shared by the keys and the menu. */

import { EditorSelection, type StateCommand } from '@codemirror/state'
import { t } from '../../../src-shared/i18n/translate.ts'
import { asOneUndoStep } from '../../session/undo-groups.ts'
import { modeOf } from '../preview/mode.ts'
import { tableAt } from './find-table.ts'
import {
  addColumn,
  addRowAbove,
  addRowBelow,
  alignColumn,
  deleteColumn,
  deleteRow,
  moveColumn,
  moveRow,
  sortRows,
  type TableOperation,
} from './table-edits.ts'
import { addressAt, cellOf, rowOf } from './table-model.ts'

/** Applies an operation at the cursor, as one undo step. With `isSelected`, the cell that it leads to is selected. */
export function tableCommand(operation: TableOperation, isSelected = false): StateCommand {
  return (target) => {
    const { state } = target
    const { head } = state.selection.main
    const table = state.readOnly || modeOf(state) === 'source' ? null : tableAt(state, head)
    if (table === null) return false
    const done = operation(table, addressAt(table, head))
    if (done === null) return true
    const cell =
      cellOf(done.table, done.address) ?? rowOf(done.table, done.address.row).cells.at(-1)
    const start = cell?.start ?? head
    const end = cell?.end ?? head
    const selection = EditorSelection.single(isSelected ? start : end, end)
    const apply: StateCommand = ({ dispatch }) => {
      dispatch(state.update({ changes: done.changes, selection, scrollIntoView: true }))
      return true
    }
    return done.changes.empty ? apply(target) : asOneUndoStep(apply)(target)
  }
}

const deleteTable: StateCommand = asOneUndoStep(({ state, dispatch }) => {
  const table = state.readOnly ? null : tableAt(state, state.selection.main.head)
  if (table === null) return false
  const from = table.from + table.indent
  const to = rowOf(table, table.rowCount - 1).to
  const end = table.rowCount === 1 ? table.to : to
  dispatch(state.update({ changes: { from, to: end }, selection: { anchor: from } }))
  return true
})

export interface TableCommand {
  readonly label: string
  readonly group: 'row' | 'column' | 'alignment' | 'sort' | 'table'
  /** In CodeMirror's syntax. `Table-` stands for Alt-Shift, and for Control-Shift on macOS, where Option types characters. */
  readonly key: string | null
  readonly run: StateCommand
}

function entry(
  group: TableCommand['group'],
  label: string,
  key: string | null,
  operation: TableOperation,
): TableCommand {
  return { group, label, key, run: tableCommand(operation) }
}

export const tableCommands: readonly TableCommand[] = [
  entry('row', t('Add row above'), 'Table-ArrowUp', addRowAbove),
  entry('row', t('Add row below'), 'Table-ArrowDown', addRowBelow),
  entry('row', t('Move row up'), 'Alt-ArrowUp', moveRow(-1)),
  entry('row', t('Move row down'), 'Alt-ArrowDown', moveRow(1)),
  entry('row', t('Delete row'), 'Table-Backspace', deleteRow),
  entry('column', t('Add column before'), 'Table-ArrowLeft', addColumn('before')),
  entry('column', t('Add column after'), 'Table-ArrowRight', addColumn('after')),
  entry('column', t('Move column left'), 'Table-,', moveColumn(-1)),
  entry('column', t('Move column right'), 'Table-.', moveColumn(1)),
  entry('column', t('Delete column'), 'Table-Delete', deleteColumn),
  entry('alignment', t('Align left'), 'Table-l', alignColumn('left')),
  entry('alignment', t('Align center'), 'Table-c', alignColumn('center')),
  entry('alignment', t('Align right'), 'Table-r', alignColumn('right')),
  entry('sort', t('Sort ascending'), null, sortRows(1)),
  entry('sort', t('Sort descending'), null, sortRows(-1)),
  { group: 'table', label: t('Delete table'), key: null, run: deleteTable },
]

export function keyOn(key: string, isApple: boolean): string {
  return key.replace('Table-', isApple ? 'Ctrl-Shift-' : 'Alt-Shift-')
}
