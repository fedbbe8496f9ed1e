import { type CSSProperties, Fragment, memo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { Cell, ViewColumn, ViewOptions, ViewRow } from '../../../../src-shared/ipc/views.ts'
import { CellImage } from '../cells/cell-image.tsx'
import { cellText, isEmpty } from '../cells/cell-text.ts'
import { CellValue, noteIn } from '../cells/cell-value.tsx'
import { ConflictMark } from './conflict-mark.tsx'
import './card.css'

export interface RowProps {
  readonly row: ViewRow
  readonly columns: readonly ViewColumn[]
  readonly options: ViewOptions
}

interface Field {
  readonly column: ViewColumn
  readonly cell: Cell
}

/** The values of a row that are not empty. */
export function fieldsOf(row: ViewRow, columns: readonly ViewColumn[]): readonly Field[] {
  return columns
    .map((column, at) => ({ column, cell: row.cells[at] ?? null }))
    .filter(({ cell }) => !isEmpty(cell))
}

function Cover({ row: { image }, options }: Omit<RowProps, 'columns'>) {
  const style = {
    aspectRatio: 1 / options.imageAspectRatio,
    backgroundColor: typeof image === 'string' ? image : undefined,
    '--fit': options.imageFit,
  } as CSSProperties
  return (
    <div className="card-cover" style={style}>
      {typeof image === 'object' && image !== null ? <CellImage image={image} /> : null}
    </div>
  )
}

interface CardContentProps extends RowProps {
  /** The id of a column that is left out, because the card stands under its value. */
  readonly without?: string | undefined
}

/** A card is named by its file, wherever that column stands. */
export const CardContent = memo(({ row, columns, options, without }: CardContentProps) => {
  const fields = fieldsOf(row, columns).filter(
    ({ column: { id } }) => id !== 'file.name' && id !== without,
  )
  const hasName = columns.some(({ id }) => id === 'file.name')
  const hasCover = options.image !== null && (without === undefined || row.image !== null)
  // A gallery of pictures may do without any text.
  const isPictureOnly = hasCover && row.image !== null && !hasName && fields.length === 0
  const first = columns[0] === fields[0]?.column && !hasName ? fields[0] : undefined
  const title = first === undefined ? row.name : cellText(first.cell)
  return (
    <>
      {hasCover ? <Cover row={row} options={options} /> : null}
      <div className={isPictureOnly ? 'visually-hidden' : 'card-text'}>
        <span className="cell-text card-title" dir="auto">
          <ConflictMark id={noteIn(row)} />
          {title || t('Untitled')}
        </span>
        {fields.slice(first === undefined ? 0 : 1).map(({ column, cell }) => (
          <Fragment key={column.key}>
            <span className="card-label truncated">{column.title}</span>
            <CellValue cell={cell} from={noteIn(row)} />
          </Fragment>
        ))}
      </div>
    </>
  )
})
