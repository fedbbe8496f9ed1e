import { useRef, useState } from 'react'
import type { Cell, ViewColumn, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { cellText, isList } from '../cells/cell-text.ts'

/** In CSS pixels. */
export const columnWidthMin = 56
export const columnWidthMax = 1_200
const fittedMin = 84
const fittedMax = 260
/** If the table has room to spare. */
const roomyMax = 560
const characterWidth = 7

export function clampWidth(px: number): number {
  return Math.round(Math.max(columnWidthMin, Math.min(columnWidthMax, px)))
}

function widthOf(cell: Cell): number {
  if (isList(cell)) return cell.reduce<number>((sum, item) => sum + widthOf(item) + 20, 0)
  if (typeof cell === 'boolean' || (typeof cell === 'object' && cell?.kind === 'image')) return 90
  // Chinese and Japanese characters are twice as wide.
  return (
    cellText(cell)
      .slice(0, 80)
      .replace(/[\u2e80-\uffff]/g, 'mm').length * characterWidth
  )
}

/** Wide enough for the heading and for nine cells in ten. */
function fitWidth({ title, type }: ViewColumn, cells: readonly Cell[]): number {
  const widths = cells
    .map(widthOf)
    .filter(Boolean)
    .sort((a, b) => a - b)
  const usual = widths[Math.floor(widths.length * 0.9)] ?? (type === 'number' ? 0 : 100)
  return Math.min(roomyMax, Math.max(fittedMin, widthOf(title) + 58, usual + 24))
}

interface Resized {
  readonly px: number
  /** The width in the view spec at the time. When that changes, it counts again. */
  readonly stored: number | null
}

/** A column without a width in the view spec is fitted to its first rows once, so that edits do not move the columns. */
export function useColumnWidths({ columns, rows, summaries }: ViewResult) {
  const fitted = useRef(new Map<string, number>())
  const [resized, setResized] = useState<ReadonlyMap<string, Resized>>(new Map())
  const current = [...resized].filter(([id, { stored }]) =>
    columns.some((column) => column.id === id && column.width === stored),
  )
  if (current.length < resized.size) setResized(new Map(current))
  const widths = columns.map((column, at): { least: number; most: number } => {
    const chosen = resized.get(column.id)?.px ?? column.width
    if (chosen !== null) return { least: clampWidth(chosen), most: clampWidth(chosen) }
    const width =
      fitted.current.get(column.id) ??
      fitWidth(
        column,
        rows.map(({ cells }) => cells[at] ?? null),
      )
    if (rows.length > 0) fitted.current.set(column.id, width)
    const summary = summaries[at] ?? null
    // Its label and its figure, with room for that to grow.
    const least = Math.max(
      Math.min(width, fittedMax),
      summary === null ? 0 : widthOf(summary.name) + 90,
    )
    return { least, most: Math.max(least, width) }
  })
  /** Shows a width until the view spec has it. Null: the former one. */
  const preview = ({ id, width }: ViewColumn, px: number | null): void =>
    setResized((old) => {
      if (old.get(id)?.px === px) return old
      const others = [...old].filter(([each]) => each !== id)
      return new Map(px === null ? others : [...others, [id, { px, stored: width }]])
    })
  return { widths, preview, isResizing: current.length > 0 }
}
