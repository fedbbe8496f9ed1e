import {
  ArrowDown,
  ArrowUp,
  Calendar,
  Clock,
  FileText,
  Hash,
  Info,
  List,
  type LucideIcon,
  SquareCheck,
  SquareFunction,
  Tags,
  TextAlignStart,
} from 'lucide-react'
import { type PointerEvent, useState } from 'react'
import type { ValueType, ViewColumn, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { classes } from '../../../ui/button.tsx'
import { dragFrom, scrollNearEdge } from '../../../ui/drag.ts'
import { clampWidth } from './column-widths.ts'
import type { Grid } from './use-grid.ts'
import type { ViewActions } from './view-actions.ts'

const typeIcons: Readonly<Record<ValueType, LucideIcon>> = {
  text: TextAlignStart,
  list: List,
  number: Hash,
  checkbox: SquareCheck,
  date: Calendar,
  datetime: Clock,
}

function iconOf({ id, type }: ViewColumn): LucideIcon {
  if (id === 'file.name' || id === 'file.basename') return FileText
  if (/^(?:note|file)\.tags$/i.test(id)) return Tags
  if (id.startsWith('formula.')) return SquareFunction
  return id.startsWith('file.') && type === 'text' ? Info : typeIcons[type]
}

interface HeadCellsProps {
  readonly grid: Grid
  readonly result: ViewResult
  readonly actions: ViewActions | null
  readonly onPreview: (column: ViewColumn, px: number | null) => void
}

/** The headings of a table's columns. One is dragged to move its column, and its edge to resize it. */
export function HeadCells({ grid, result, actions, onPreview }: HeadCellsProps) {
  const { columns, sort } = result
  const [dragged, setDragged] = useState<{ from: number; to: number } | null>(null)
  const boxOf = (column: number) => grid.cellAt({ line: 0, column })?.getBoundingClientRect()

  const resize = (press: PointerEvent, column: ViewColumn, at: number): void => {
    press.stopPropagation()
    const before = boxOf(at)?.width ?? 0
    let px = before
    dragFrom(press, () => ({
      move: (x) => {
        px = clampWidth(before + x - press.clientX)
        onPreview(column, px)
      },
      end: (isDropped) =>
        isDropped ? actions?.resizeColumn(column.id, px) : onPreview(column, null),
    }))
  }
  const move = (press: PointerEvent, { id }: ViewColumn, from: number): void => {
    // A finger scrolls, and has the menu.
    if (actions === null || press.pointerType === 'touch') return
    let to = from
    dragFrom(press, () => ({
      move: (x) => {
        if (grid.element.current !== null) scrollNearEdge(grid.element.current, x)
        to = Math.max(
          0,
          columns.findLastIndex((_, at) => (boxOf(at)?.left ?? 0) <= x),
        )
        setDragged((old) => (old?.to === to ? old : { from, to }))
      },
      end: (isDropped) => {
        setDragged(null)
        if (!isDropped || to === from) return
        actions.moveColumn(id, to)
        grid.moveTo({ line: 0, column: to }, false)
      },
    }))
  }
  return columns.map((column, at) => {
    const Icon = iconOf(column)
    const sorted = sort.find(({ id }) => id === column.id)
    const Arrow = sorted?.isDescending ? ArrowDown : ArrowUp
    const direction = sorted?.isDescending ? 'descending' : 'ascending'
    const isTarget = dragged?.to === at && dragged.from !== at
    return (
      // biome-ignore lint/a11y: the grid has the focus and the keys
      <div
        key={column.key}
        id={grid.cellId({ line: 0, column: at })}
        role="columnheader"
        aria-sort={sorted !== undefined && sorted === sort[0] ? direction : undefined}
        aria-haspopup={actions === null ? undefined : 'menu'}
        className={classes(
          'table-cell',
          grid.cursor.line === 0 && grid.cursor.column === at && 'is-cursor',
          dragged?.from === at && 'is-dragged',
          isTarget && (dragged.from < at ? 'drops-after' : 'drops-before'),
        )}
        title={column.title}
        onPointerDown={(press) => move(press, column, at)}
      >
        <Icon size={14} aria-hidden />
        <span className="table-title truncated" dir="auto">
          {column.title}
        </span>
        {sorted === undefined ? null : <Arrow className="table-sort" size={13} aria-hidden />}
        {actions === null ? null : (
          <span
            className="table-resizer"
            aria-hidden
            onPointerDown={(press) => resize(press, column, at)}
            onClick={(event) => event.stopPropagation()}
          />
        )}
      </div>
    )
  })
}
