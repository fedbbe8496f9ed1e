/** A view's rows and groups as the lines of a grid, from top to bottom. */

import type { Cell, ViewResult } from '../../../../src-shared/ipc/views.ts'
import { isEmpty, isList } from '../cells/cell-text.ts'

export type Line =
  /** The headings of a table's columns, and the summaries of all its rows. */
  | { readonly kind: 'head' | 'foot' }
  | { readonly kind: 'group'; readonly group: number; readonly isCollapsed: boolean }
  | { readonly kind: 'summary'; readonly group: number }
  /** The rows at `from` and after it. Cards stand several to a line. */
  | { readonly kind: 'rows'; readonly from: number; readonly count: number }

/** Equal for the same group in two results. A list is the set of its items, and links to one note are one value. */
export function groupKey(value: Cell): string {
  const keyOf = (item: Cell): string =>
    JSON.stringify(item, (_, part) =>
      part?.kind === 'link'
        ? { link: part.target?.id ?? part.target?.path ?? part.name.toLowerCase() }
        : part,
    )
  const items = (isList(value) ? value : [value]).filter((item) => !isEmpty(item))
  return items.map(keyOf).sort().join()
}

export function linesOf(
  {
    layout,
    groups,
    total,
    summaries,
  }: Pick<ViewResult, 'layout' | 'groups' | 'total' | 'summaries'>,
  collapsed: ReadonlySet<string>,
  perLine: number,
): readonly Line[] {
  const isTable = layout === 'table'
  const hasSummaries = isTable && total > 0 && summaries.some(Boolean)
  const lines: Line[] = isTable ? [{ kind: 'head' }] : []
  const addRows = (start: number, end: number): void => {
    for (let from = start; from < end; from += perLine)
      lines.push({ kind: 'rows', from, count: Math.min(perLine, end - from) })
  }
  if (groups.length === 0) addRows(0, total)
  for (const [group, { value, offset, count }] of groups.entries()) {
    const isCollapsed = collapsed.size > 0 && collapsed.has(groupKey(value))
    lines.push({ kind: 'group', group, isCollapsed })
    if (!isCollapsed) addRows(offset, offset + count)
    if (hasSummaries) lines.push({ kind: 'summary', group })
  }
  if (hasSummaries) lines.push({ kind: 'foot' })
  return lines
}

/** The line that holds a row; -1 if its group is collapsed. */
export function lineOfRow(lines: readonly Line[], row: number): number {
  return lines.findIndex(
    (line) => line.kind === 'rows' && row >= line.from && row < line.from + line.count,
  )
}

export interface GridPosition {
  readonly line: number
  readonly column: number
}

interface GridSize {
  readonly lines: number
  readonly pageLines: number
  columnsIn(line: number): number
}

/**
 * The position that a key moves to; null for other keys. A position keeps its column on a line with fewer cells, such as a group's
 * heading, so that going down a column does not leave it.
 */
export function positionAfter(
  key: string,
  isFar: boolean,
  { line, column }: GridPosition,
  { lines, pageLines, columnsIn }: GridSize,
): GridPosition | null {
  const last = columnsIn(line) - 1
  const down = (step: number) => ({ line: Math.max(0, Math.min(lines - 1, line + step)), column })
  const across = (step: number) => ({
    line,
    column: Math.max(0, Math.min(last, Math.min(column, last) + step)),
  })
  const step = isFar ? Number.POSITIVE_INFINITY : 1
  switch (key) {
    case 'ArrowDown':
      return down(step)
    case 'ArrowUp':
      return down(-step)
    case 'PageDown':
      return down(pageLines)
    case 'PageUp':
      return down(-pageLines)
    case 'ArrowRight':
      return across(step)
    case 'ArrowLeft':
      return across(-step)
    case 'Home':
      return { line: isFar ? 0 : line, column: 0 }
    case 'End':
      return isFar ? { line: lines - 1, column: columnsIn(lines - 1) - 1 } : { line, column: last }
    default:
      return null
  }
}
