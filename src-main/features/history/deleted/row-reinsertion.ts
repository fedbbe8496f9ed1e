/** Fits deleted rows of a Markdown table to the columns that the table has now, before they are put back [H9]. */

import { lineBreakOf } from '../../../../src-shared/basics/line-break.ts'
import type { Span } from '../../../../src-shared/markdown/span.ts'
import { isHeadOfTable, type Segment, segmentsOf } from '../../../../src-shared/merging/segments.ts'
import { rowOf } from '../../../../src-shared/merging/structures/table-readings.ts'

interface Table {
  readonly names: readonly string[]
  readonly delimiter: Segment
  readonly rows: readonly Segment[]
}

/** The table that `at` is in, or that ends on the line above. */
function tableAt(text: string, at: number): Table | null {
  const segments = segmentsOf(text)
  const index = segments.findLastIndex(({ form, from }) => form === 'row' && from <= at)
  const row = segments[index]
  if (row === undefined || !/^[ \t\r]*\n?$/.test(text.slice(row.to, Math.max(row.to, at)))) {
    return null
  }
  const head = isHeadOfTable(segments, index) ? index : row.head
  if (!isHeadOfTable(segments, head)) return null
  const [delimiter, ...rows] = segments.filter((each) => each.head === head && each.form === 'row')
  const names = rowOf(segments[head]?.text ?? '').cells.map((cell) => cell.trim())
  return delimiter === undefined ? null : { names, delimiter, rows }
}

/** Maps each old column to its position today, or to -1. If its name is gone and a new column stands in its place, it was renamed. */
function columnsOf(old: readonly string[], today: readonly string[]): readonly number[] {
  const taken = new Set<number>()
  const take = (at: number): number => {
    taken.add(at)
    return at
  }
  const found = old.map((name) =>
    take(today.findIndex((each, at) => each === name && !taken.has(at))),
  )
  for (const [at, column] of found.entries()) {
    const next = at === 0 ? 0 : (found[at - 1] ?? -1) + 1
    if (column < 0 && next < today.length && !taken.has(next)) found[at] = take(next)
  }
  return found
}

/**
 * Returns the insertion of the rows that `deleted` touches in `old`, into the table at `at` in `today`. Returns null if they are not
 * table rows or the columns are unchanged, so that the caller inserts them as they were.
 */
export function reinsertRows(
  old: string,
  deleted: Span,
  today: string,
  at: number,
): { readonly at: number; readonly insert: string } | null {
  if (!old.slice(deleted.from, deleted.to).includes('|')) return null
  const before = tableAt(old, deleted.from)
  const now = tableAt(today, at)
  if (before === null || now === null) return null
  if (deleted.from < before.delimiter.to || deleted.to > (before.rows.at(-1)?.to ?? 0)) return null
  const columns = columnsOf(before.names, now.names)
  if (now.names.length === columns.length && columns.every((each, index) => each === index)) {
    return null
  }
  const lineBreak = lineBreakOf(today)
  const indent = /^\s*/.exec(now.delimiter.text)?.[0] ?? ''
  const lines = before.rows
    .filter(({ from, to }) => from < deleted.to && deleted.from < to)
    .map(({ text }) => {
      const { cells } = rowOf(text)
      const placed = now.names.map((_, column) => cells[columns.indexOf(column)] ?? '  ')
      // The values of deleted columns stay in the source, behind the last column.
      const surplus = cells.filter((cell, index) => (columns[index] ?? -1) < 0 && cell.trim())
      return `${lineBreak}${indent}|${[...placed, ...surplus].join('|')}|`
    })
  const above = now.rows.findLast(({ to }) => to <= at) ?? now.delimiter
  return { at: above.to, insert: lines.join('') }
}
