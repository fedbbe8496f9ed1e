import { Pencil, TriangleAlert } from 'lucide-react'
import { memo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, Summary, ViewColumn, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { classes } from '../../../ui/button.tsx'
import { draftOf } from '../cells/cell-draft.ts'
import { CellValue, Checkbox, noteIn } from '../cells/cell-value.tsx'
import type { UnsavedCells } from '../cells/cell-writes.ts'
import { unsavedIn } from '../cells/use-cell-editing.tsx'
import { summaryLabel } from './column-menu.ts'
import { ConflictMark } from './conflict-mark.tsx'

interface LineProps {
  /** A cell's id is this and its column. */
  readonly idStart: string
  readonly columns: readonly ViewColumn[]
  /** The cursor's column; -1 if it is on another line. */
  readonly cursor: number
}

interface RowCellsProps extends LineProps {
  /** Undefined while it loads. */
  readonly row: ViewRow | undefined
  readonly unsaved: UnsavedCells
}

export const RowCells = memo(({ idStart, columns, cursor, row, unsaved }: RowCellsProps) =>
  columns.map((column, at) => {
    const from = row === undefined ? null : noteIn(row)
    const waiting = row && unsavedIn(unsaved, row, column)
    const cell = waiting === undefined ? (row?.cells[at] ?? null) : waiting.shown
    const type = from === null || column.property === null ? null : draftOf(cell, column)?.type
    const error = waiting?.error ? t('Not saved. {reason}', { reason: waiting.error }) : undefined
    return (
      // biome-ignore lint/a11y: the grid has the focus and the keys
      <div
        key={column.key}
        id={idStart + at}
        role="gridcell"
        aria-readonly={!type}
        aria-busy={row === undefined || waiting?.error === null || undefined}
        aria-invalid={error === undefined ? undefined : true}
        className={classes('table-cell', cursor === at && 'is-cursor', type ? `is-${type}` : '')}
        title={error}
      >
        {at === 0 ? <ConflictMark id={from} /> : null}
        {error && (
          <TriangleAlert className="table-unsaved" size={13} role="img" aria-label={error} />
        )}
        {type === 'checkbox' ? (
          <Checkbox isChecked={cell === true} />
        ) : (
          <CellValue cell={cell} from={from} />
        )}
        {type === 'list' || type === 'text' ? (
          <Pencil className="table-pencil" size={22} aria-hidden />
        ) : null}
      </div>
    )
  }),
)

/** An average's many digits would hide the figure. */
function roundCell(value: Cell): Cell {
  if (typeof value !== 'number') return value
  return Number(Math.abs(value) < 1 ? value.toPrecision(3) : value.toFixed(2))
}

export function SummaryCells(props: LineProps & { readonly summaries: readonly Summary[] }) {
  const { idStart, columns, cursor, summaries } = props
  return columns.map(({ key }, at) => {
    const summary = summaries[at] ?? null
    return (
      // biome-ignore lint/a11y: the grid has the focus and the keys
      <div
        key={key}
        id={idStart + at}
        role="gridcell"
        aria-readonly
        className={classes('table-cell', cursor === at && 'is-cursor')}
      >
        {summary === null ? null : (
          <>
            <span className="table-title truncated">{summaryLabel(summary.name)}</span>
            <CellValue cell={roundCell(summary.value) ?? '–'} from={null} />
          </>
        )}
      </div>
    )
  })
}
