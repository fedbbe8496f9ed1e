import { type Extension, Prec } from '@codemirror/state'
import { keymap } from '@codemirror/view'
import { cellGuard } from './cell-guard.ts'
import { grids } from './grid.ts'
import { tableGuard } from './table-guard.ts'
import { tableHandles } from './table-handles.ts'
import { tableKeys } from './table-keys.ts'
import { tablePointer } from './table-pointer.ts'
import './tables.css'

/** Tables as grids that are edited in their cells. */
export const tables: Extension = [
  grids,
  cellGuard,
  tableGuard,
  tablePointer,
  tableHandles,
  Prec.high(keymap.of(tableKeys)),
]
