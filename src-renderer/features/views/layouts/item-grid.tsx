/** Cards and lists: grids in which a cell is a whole row of the view, and opens it. */

import {
  type CSSProperties,
  Fragment,
  type KeyboardEvent,
  type MouseEvent,
  memo,
  type ReactNode,
  useLayoutEffect,
  useState,
} from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import type { ViewRow } from '../../../../src-shared/ipc/views.ts'
import { classes } from '../../../ui/button.tsx'
import { whereFor, whereForLink } from '../../../workspace/open-options.ts'
import { useCellPorts } from '../cells/cell-ports.ts'
import { rowKey } from '../cells/cell-text.ts'
import { CellValue, noteIn } from '../cells/cell-value.tsx'
import { CardContent, fieldsOf, type RowProps } from './card.tsx'
import { ConflictMark } from './conflict-mark.tsx'
import { GridRows } from './grid-rows.tsx'
import { GroupCell, groupItems } from './group-line.tsx'
import type { LayoutProps } from './layout-props.ts'
import type { Line } from './lines.ts'
import { isMenuKey, linkItems, openingItems, showSections } from './row-menu.ts'
import { TaskItem, useTaskTicks } from './task-item.tsx'
import { type Grid, useGrid } from './use-grid.ts'
import { useNoteItems } from './use-note-items.tsx'

/** In CSS pixels, as in card.css. */
const cardGap = 12

export function Cards(props: LayoutProps) {
  const { view, result } = props
  const { columns, options } = result
  const [width, setWidth] = useState(0)
  // Cards may be a little narrower than asked, rather than much wider.
  const perLine = Math.max(1, Math.round((width + cardGap) / (options.cardSize + cardGap)))
  const cover = options.image === null ? 0 : options.cardSize * options.imageAspectRatio
  const rowHeight = Math.round(cover + 42 * columns.length + cardGap)
  const grid = useGrid({ view, result, perLine, rowHeight })
  useLayoutEffect(() => {
    const box = grid.element.current
    if (box === null) return
    // With the scroll bar, which would otherwise come and go with the number of columns.
    const measure = (): void => setWidth((old) => box.offsetWidth || old)
    const resizes = new ResizeObserver(measure)
    resizes.observe(box)
    measure()
    return () => resizes.disconnect()
  }, [grid.element])
  return (
    <ItemGrid {...props} grid={grid} perLine={perLine} className="card">
      {(row) => <CardContent row={row} columns={columns} options={options} />}
    </ItemGrid>
  )
}

export function List(props: LayoutProps) {
  const { view, result } = props
  const { columns, options, groups } = result
  const rowHeight = 8 + 20 * (options.indentProperties ? columns.length : 1)
  const grid = useGrid({ view, result, perLine: 1, rowHeight })
  const ticks = useTaskTicks(view)
  const numberOf = (index: number): number =>
    index + 1 - (groups.findLast(({ offset }) => offset <= index)?.offset ?? 0)
  return (
    <ItemGrid {...props} grid={grid} perLine={1} className="list-entry" onTick={ticks.toggle}>
      {(row, index) =>
        row.task !== undefined ? (
          <TaskItem row={row} ticks={ticks} />
        ) : (
          <ListItemContent row={row} columns={columns} options={options} number={numberOf(index)} />
        )
      }
    </ItemGrid>
  )
}

interface ItemGridProps extends LayoutProps {
  readonly grid: Grid
  readonly perLine: number
  /** Of an item. */
  readonly className: string
  /** The space bar was pressed on a task. */
  readonly onTick?: (row: ViewRow) => void
  readonly children: (row: ViewRow, index: number) => ReactNode
}

function ItemGrid(props: ItemGridProps) {
  const { view, result, actions, grid, perLine, className, onTick, children } = props
  const ports = useCellPorts()
  const noteItems = useNoteItems(view)
  const { cursor, row } = grid
  const showMenu = (point?: MouseEvent): void => {
    const near = grid.cellAt(cursor)
    if (near === null) return
    const sections = row ? [openingItems(ports, row), linkItems(near, row), noteItems(row)] : []
    showSections(near, [groupItems(grid, result, actions), ...sections], point)
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (isMenuKey(event)) showMenu()
    else if (event.key === 'Enter' && row !== undefined) ports.open(row.target, whereFor(event))
    else if (event.key === ' ' && row?.task !== undefined) onTick?.(row)
    else if (!grid.handleKey(event)) return
    event.preventDefault()
    event.stopPropagation()
  }
  const open = (event: MouseEvent): void => {
    const position = grid.positionOf(event)
    const clicked = position === null || event.button > 1 ? undefined : grid.rowAt(position)
    if (clicked !== undefined) ports.open(clicked.target, whereForLink(event.nativeEvent))
  }
  const itemsOf = (
    { from, count }: Extract<Line, { kind: 'rows' }>,
    line: number,
    height: number,
  ) =>
    Array.from({ length: count }, (_, column) => {
      const shown = view.rowAt(from + column)
      const id = grid.cellId({ line, column })
      return (
        // biome-ignore lint/a11y: the grid has the focus and the keys
        <div
          key={id}
          id={id}
          role="gridcell"
          data-entry={shown && rowKey(shown)}
          aria-busy={shown === undefined || undefined}
          className={classes(className, id === grid.cellId(cursor) && 'is-cursor')}
          // A line that loads keeps its height.
          style={shown ? undefined : { height: height - (className === 'card' ? cardGap : 0) }}
        >
          {shown && children(shown, from + column)}
        </div>
      )
    })
  return (
    // biome-ignore lint/a11y: `grid.props` has its role
    <div
      {...grid.props}
      className={`rows-scroller rows-${result.layout}`}
      aria-readonly
      onKeyDown={onKeyDown}
      onClick={open}
      onAuxClick={open}
      onContextMenu={(event) => {
        event.preventDefault()
        if (grid.positionOf(event) !== null) showMenu(event)
      }}
    >
      <GridRows grid={grid} style={{ '--per-line': perLine } as CSSProperties}>
        {(line, index, height) =>
          line.kind === 'rows' ? (
            itemsOf(line, index, height)
          ) : (
            <GroupCell grid={grid} result={result} actions={actions} at={index} />
          )
        }
      </GridRows>
    </div>
  )
}

/** `number` counts from 1 in each group. */
const ListItemContent = memo((props: RowProps & { readonly number: number }) => {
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
              <span className="card-label truncated">{column.title}</span>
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
