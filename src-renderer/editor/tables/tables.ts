import { type Extension, Prec } from '@codemirror/state'
import { EditorView, keymap } from '@codemirror/view'
import { cellGuard } from './cell-guard.ts'
import { activeCell } from './find-table.ts'
import { grids } from './grid.ts'
import { tableGuard } from './table-guard.ts'
import { tableHandles } from './table-handles.ts'
import { tableKeys } from './table-keys.ts'
import { tablePointer } from './table-pointer.ts'
import './tables.css'

/** A cell's padding and frame lie below its cursor, and must be in view with it. In pixels. */
const cellMargin = { bottom: 16 }

/** Tables as grids that are edited in their cells. */
export const tables: Extension = [
  grids,
  cellGuard,
  tableGuard,
  tablePointer,
  tableHandles,
  EditorView.scrollMargins.of(({ state }) => (activeCell(state) === null ? null : cellMargin)),
  Prec.high(keymap.of(tableKeys)),
]
