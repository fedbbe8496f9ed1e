import { Fragment, memo } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { CellValue, noteIn } from '../cells/cell-value.tsx'
import { fieldsOf, type RowProps } from './card.tsx'
import { ConflictMark } from './conflict-mark.tsx'

/** `number` counts from 1 in each group. */
export const ListItemContent = memo((props: RowProps & { readonly number: number }) => {
  const { row, columns, options, number } = props
  const [first, ...others] = fieldsOf(row, columns)
  const from = noteIn(row)
  return (
    <>
      {options.markers === 'none' ? null : (
        <span className="list-marker" aria-hidden>
          {options.markers === 'number' ? `${number}.` : '•'}
        </span>
      )}
      <div className="list-values">
        <ConflictMark id={from} />
        <CellValue cell={first?.cell ?? (row.name || t('Untitled'))} from={from} />
        {others.map(({ column, cell }) =>
          options.indentProperties ? (
            <div key={column.key} className="list-property">
              <span className="card-label">{column.title}</span>
              <CellValue cell={cell} from={from} />
            </div>
          ) : (
            <Fragment key={column.key}>
              <span className="list-separator">{options.separator}</span>
              <CellValue cell={cell} from={from} />
            </Fragment>
          ),
        )}
      </div>
    </>
  )
})
