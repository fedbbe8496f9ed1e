import { Fragment, type ReactNode, useEffect } from 'react'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { subjectOf } from '../../../../src-shared/ipc/link-origin.ts'
import type { Cell } from '../../../../src-shared/ipc/views.ts'
import { provideCellPorts, useNewCellPorts } from '../cells/cell-ports.ts'
import { isEmpty, isList } from '../cells/cell-text.ts'
import { CellValue, shownLengthMax } from '../cells/cell-value.tsx'
import { useView } from '../use-view.ts'
import type { Mount } from './view-element.ts'

interface InlineValueProps extends Pick<Mount, 'editor'> {
  readonly source: string
  readonly note: NoteId | null
}

/** The value of an inline query. One that fails stays code, with the cause as its tooltip. */
export function InlineValue({ source, note, editor }: InlineValueProps) {
  const ports = useNewCellPorts()
  const subject = note === null ? undefined : subjectOf(note)
  const { result, error, rowAt } = useView({ source, language: 'inline', this: subject })
  // The value may change where its line wraps.
  useEffect(() => editor?.requestMeasure())
  const row = rowAt(0)
  if (row !== undefined) return provideCellPorts(ports)(drawCell(row.cells[0] ?? null, note))
  const cause = result?.failure ? errorText(result.failure) : error
  if (cause === null) return '…'
  return (
    <code className="md-code md-inline-query" title={cause}>
      ={source}
    </code>
  )
}

function drawCell(cell: Cell, from: NoteId | null): ReactNode {
  if (cell !== '' && isEmpty(cell)) return '–'
  if (typeof cell === 'string' && cell.length > shownLengthMax) return cell
  if (!isList(cell)) return <CellValue cell={cell} from={from} />
  return cell.map((item, at) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: items may be equal
    <Fragment key={at}>
      {at === 0 ? null : ', '}
      {drawCell(item, from)}
    </Fragment>
  ))
}
