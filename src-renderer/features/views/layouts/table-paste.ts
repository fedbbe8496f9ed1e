/** Where the cells of a pasted block go. */

import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewColumn } from '../../../../src-shared/ipc/views.ts'
import type { Block } from '../cells/cell-block.ts'
import type { CellEditing, EditableCell } from '../cells/use-cell-editing.tsx'
import type { Grid } from './use-grid.ts'

/** Each is a change of a note. */
export const pastedCellsMax = 500

/** From the cursor on, past group headings and collapsed groups. An error says why none of the block can be pasted. */
export function pasteTargets(
  block: Block,
  { cursor, lines, rowAt }: Pick<Grid, 'cursor' | 'lines' | 'rowAt'>,
  columns: readonly ViewColumn[],
  editable: CellEditing['editable'],
): Outcome<readonly (readonly [EditableCell, string])[], string> {
  if (block.flat().length > pastedCellsMax)
    return fail(t('Paste at most {count, number} cells at a time.', { count: pastedCellsMax }))
  const below = lines.flatMap(({ kind }, at) => (kind === 'rows' && at >= cursor.line ? at : []))
  const targets: (readonly [EditableCell, string])[] = []
  for (const [down, texts] of block.entries()) {
    for (const [right, text] of texts.entries()) {
      const line = below[down]
      const at = cursor.column + right
      const column = columns[at]
      if (line === undefined || column === undefined) {
        const size = { rows: block.length, columns: texts.length }
        return fail(t('Nothing was pasted: {rows} × {columns} cells don’t fit here.', size))
      }
      const row = rowAt({ line, column: at })
      if (row === undefined)
        return fail(t('Paste at most {count, number} cells at a time.', { count: targets.length }))
      const cell = editable(row, column, row.cells[at] ?? null)
      if (cell === null) {
        const names = { column: column.title, name: row.name }
        return fail(t('Nothing was pasted: “{column}” of “{name}” can’t be edited.', names))
      }
      targets.push([cell, text])
    }
  }
  return ok(targets)
}
