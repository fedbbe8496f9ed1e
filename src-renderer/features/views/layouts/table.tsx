import type { CSSProperties, ReactNode } from 'react'
import { classes } from '../../../ui/button.tsx'
import { useCellEditing } from '../cells/use-cell-editing.tsx'
import { useColumnWidths } from './column-widths.ts'
import { GridRows } from './grid-rows.tsx'
import { GroupCell } from './group-line.tsx'
import type { LayoutProps } from './layout-props.ts'
import type { Line } from './lines.ts'
import { RowCells, SummaryCells } from './table-cells.tsx'
import { HeadCells } from './table-head.tsx'
import { useTableInput } from './table-input.ts'
import { useGrid } from './use-grid.ts'
import { useWantedWidth } from './use-wanted-width.ts'
import './table.css'

const textLines = { short: 1, medium: 2, tall: 4, extra: 7 }
const scrollBarWidth = 16

export function Table(props: LayoutProps) {
  const { view, result, actions, writes } = props
  const { columns } = result
  const lines = textLines[result.options.rowHeight]
  // As in table.css.
  const grid = useGrid({ view, result, perLine: null, rowHeight: 22 * lines + 11 })
  const editing = useCellEditing(view, writes)
  const input = useTableInput(grid, props, editing)
  const { widths, preview, isResizing } = useColumnWidths(result)
  // The edge that is dragged must stay under the pointer.
  useWantedWidth(
    grid.props.ref,
    isResizing ? 0 : widths.reduce((sum, { most }) => sum + most, scrollBarWidth),
  )

  const cellsOf = (line: Line, at: number): ReactNode => {
    const shared = {
      columns,
      idStart: grid.cellId({ line: at, column: 0 }).slice(0, -1),
      cursor: grid.cursor.line === at ? grid.cursor.column : -1,
    }
    switch (line.kind) {
      case 'head':
        return <HeadCells grid={grid} result={result} actions={actions} onPreview={preview} />
      case 'group':
        return <GroupCell grid={grid} at={at} result={result} actions={actions} />
      case 'rows':
        return <RowCells {...shared} row={view.rowAt(line.from)} unsaved={editing.unsaved} />
      case 'summary':
        return <SummaryCells {...shared} summaries={result.groups[line.group]?.summaries ?? []} />
      case 'foot':
        return <SummaryCells {...shared} summaries={result.summaries} />
    }
  }
  // The last column takes the room that is left.
  const tracks = widths.map(
    ({ least, most }, at) => `minmax(${least}px, ${at < widths.length - 1 ? `${most}px` : '1fr'})`,
  )
  const isNamed = /^file\.(?:base)?name$/.test(columns[0]?.id ?? '')
  const style = {
    minWidth: widths.reduce((sum, { least }) => sum + least, 0),
    '--columns': tracks.join(' '),
    '--row-lines': lines,
  } as CSSProperties
  return (
    <div
      {...grid.props}
      {...input}
      className={classes(
        'rows-scroller rows-table',
        `is-${result.options.rowHeight}`,
        isNamed && 'is-named',
      )}
      style={{ '--name-width': `${widths[0]?.least ?? 0}px` } as CSSProperties}
    >
      <GridRows grid={grid} style={style}>
        {cellsOf}
      </GridRows>
    </div>
  )
}
