/** Merges three versions of a table by columns, rows and cells. */
import { mergeWords } from '../merge-words.ts'
import { areAllDifferent, mapThree, pickChanged, pickChangedOrKept, type Three } from '../three.ts'
import { findReplaced, type Id, idsOf, isReplacementSplit } from './ids.ts'
import type { LineConflict, MergedLines } from './merged-lines.ts'
import { findMoved, orderOf } from './order.ts'
import { byReadings } from './pairing.ts'
import {
  type Row,
  type Table,
  type TableReading,
  tableOf,
  tableReadings,
} from './table-readings.ts'

/** Wider tables are merged line by line. */
export const columnsMax = 200

interface Version extends Table {
  readonly columnIds: readonly Id[]
  readonly rowIds: readonly Id[]
  /** The position of each column and row. */
  readonly columnAt: ReadonlyMap<Id, number>
  readonly rowAt: ReadonlyMap<Id, number>
}

/** Null: it has too many columns. */
export function mergeTable(lines: Three<readonly string[]>): MergedLines | null {
  const tables = mapThree(lines, tableOf)
  const [base, committed, ours] = tables
  if (tables.some(({ head }) => head.cells.length > columnsMax)) return null
  return byReadings(tableReadings(base, committed), tableReadings(base, ours), (one, other) =>
    mergeVersions(versionsOf(tables, one, other)),
  )
}

function versionsOf(tables: Three<Table>, one: TableReading, other: TableReading): Three<Version> {
  const shared = [...one.columns.keys()].filter((column) => other.columns.has(column))
  return mapThree(tables, (table, side) => {
    const { head, rows } = table
    const reading = [undefined, one, other][side]
    const same = (all: readonly unknown[]) => new Map(all.map((_, at) => [at, at]))
    const columns = reading?.columns ?? same(head.cells)
    const columnIds = idsOf(head.cells.length, columns, (at) => head.values[at] as string)
    const rowIds = idsOf(rows.length, reading?.rows ?? same(rows), (at) => {
      const values = shared.map((column) => rows[at]?.values[columns.get(column) as number] ?? '')
      // Both sides may add the same row, but rows without content never count as the same.
      return values.join('') === '' ? `${side}|` : values.join('|').toLowerCase()
    })
    const positions = (ids: readonly Id[]) => new Map(ids.map((id, at) => [id, at]))
    return { ...table, columnIds, rowIds, columnAt: positions(columnIds), rowAt: positions(rowIds) }
  })
}

const rowIn = ({ rows, rowAt }: Version, id: Id) => rows[rowAt.get(id) ?? -1]

/** Undefined if the version lacks the row or the column. */
function cellIn({ columnAt }: Version, row: Row | undefined, column: Id): string | undefined {
  const at = columnAt.get(column)
  return row === undefined || at === undefined ? undefined : (row.cells[at] ?? '  ')
}

/** Whether the side put something new into the cell. Such an edit wins over the deletion of its row or column. */
function isWritten(base: Version, side: Version, row: Id, column: Id): boolean {
  const [old, now] = [base, side].map(
    (each) => cellIn(each, rowIn(each, row), column)?.trim() ?? '',
  )
  return now !== '' && now !== old
}

function mergeVersions(versions: Three<Version>): MergedLines {
  const [base, committed, ours] = versions
  const sides = [committed, ours]
  const nameIn = (side: Version, id: Id) => cellIn(side, side.head, id)?.trim()
  const columns = selectKept(
    mapThree(versions, (each) => each.columnIds),
    (id, side) =>
      nameIn(versions[side], id) !== nameIn(base, id) ||
      versions[side].rowIds.some((row) => isWritten(base, versions[side], row, id)),
  )
  const rows = selectKept(
    mapThree(versions, (each) => each.rowIds),
    (id, side) =>
      versions[side].columnIds.some((column) => isWritten(base, versions[side], id, column)) ||
      surplusOf(versions[side], rowIn(versions[side], id)) !== surplusOf(base, rowIn(base, id)),
  )
  // Together the sides deleted every column, but a table needs one.
  if (columns.ids.length === 0) Object.assign(columns, { ids: base.columnIds, isAmbiguous: true })
  const lines: string[] = []
  const conflicts: LineConflict[] = []
  const add = (each: Three<Row | undefined>, positions: Three<number | undefined>) => {
    const row = mergeRow(versions, each, columns.ids, lines.length)
    const sides = mapThree(positions, (at) =>
      at === undefined ? ([0, 0] as const) : ([at, at + 1] as const),
    )
    if (row.isConflict)
      conflicts.push({ sides, merged: [lines.length, lines.length + row.lines.length] })
    lines.push(...row.lines)
  }
  add(
    mapThree(versions, ({ head }) => head),
    [0, 0, 0],
  )
  add(
    mapThree(versions, ({ rule }) => rule),
    [1, 1, 1],
  )
  for (const id of rows.ids) {
    const positions = mapThree(versions, ({ rowAt }) =>
      rowAt.has(id) ? (rowAt.get(id) as number) + 2 : undefined,
    )
    add(
      mapThree(versions, (each) => rowIn(each, id)),
      positions,
    )
  }
  // In a review, one side's row can replace a merged row only if both have the same columns.
  const isReshaped = sides.some(({ columnIds }) => columnIds.join('|') !== columns.ids.join('|'))
  // A rewritten row looks like a new one, whose cells bring back a deleted column. Likewise a rewritten column.
  const isRestoredInDoubt =
    rows.replacers.some((side) => columns.restorers.has(side)) ||
    columns.replacers.some((side) => rows.restorers.has(side))
  const isAmbiguous =
    columns.isAmbiguous ||
    rows.isAmbiguous ||
    isRestoredInDoubt ||
    (isReshaped && conflicts.length > 0)
  return { lines, conflicts, isAmbiguous }
}

/** The rows or columns of the result. It is ambiguous if a side may have rewritten one that the other side changed, moved or rewrote. */
function selectKept(ids: Three<readonly Id[]>, isEdited: (id: Id, side: 1 | 2) => boolean) {
  const [base, committed, ours] = ids
  const has = mapThree(ids, (each) => new Set(each))
  const restorerOf = (id: Id) =>
    ([1, 2] as const).find(
      (side) => has[side].has(id) && !has[side === 1 ? 2 : 1].has(id) && isEdited(id, side),
    )
  const isKept = (id: Id) =>
    !has[0].has(id) || (has[1].has(id) && has[2].has(id)) || restorerOf(id) !== undefined
  const kept = orderOf(ids).filter(isKept)
  const replaced = [findReplaced(base, committed), findReplaced(base, ours)] as const
  const touched = new Set([...kept, ...findMoved(base, committed), ...findMoved(base, ours)])
  const hasNew = mapThree(ids, (each) => each.some((id) => !has[0].has(id)))
  const mayBeRewritten = (id: Id, side: 1 | 2) => !has[side].has(id) && hasNew[side]
  const isAmbiguous =
    isReplacementSplit(ids) ||
    base.some((id) =>
      touched.has(id)
        ? mayBeRewritten(id, 1) || mayBeRewritten(id, 2)
        : replaced.every((each) => each.has(id)),
    )
  const restorers = new Set(base.flatMap((id) => restorerOf(id) ?? []))
  const replacers = ([1, 2] as const).filter((side) => base.some((id) => mayBeRewritten(id, side)))
  return { ids: kept, isAmbiguous, restorers, replacers }
}

/** The cells behind the last column, which no reader sees. */
function surplusOf({ head }: Version, row: Row | undefined): string {
  return (row?.cells ?? [])
    .slice(head.cells.length)
    .map((cell) => `${cell}|`)
    .join('')
}

/** Both versions if a cell cannot be merged. A table has only one header and one delimiter row, so there ours, the later edit, wins. */
function mergeRow(
  versions: Three<Version>,
  rows: Three<Row | undefined>,
  columns: readonly Id[],
  position: number,
): { readonly lines: readonly string[]; readonly isConflict: boolean } {
  const all = columns.map((id) => mapThree(versions, (each, side) => cellIn(each, rows[side], id)))
  const surplus = mapThree(versions, (each, side) => rows[side] && surplusOf(each, rows[side]))
  const lineOf = (cells: readonly string[], rest = '') => {
    const text = `${cells.join('|')}|${rest}`
    const same = mapThree(rows, (row, side) =>
      row && standsFor(row, versions[side], text) ? row.line : undefined,
    )
    return pickChangedOrKept(same) ?? `|${text}`
  }
  const cells = all.map((each) =>
    position === 1 ? (pickChangedOrKept(each) ?? '-') : mergeCell(each),
  )
  const own = (side: 1 | 2) => all.map((each, at) => each[side] ?? cells[at] ?? '  ')
  const isWhole =
    !cells.includes(null) &&
    (surplus.includes(undefined) ? !surplus[1] || !surplus[2] : !areAllDifferent(surplus))
  if (!isWhole && position >= 2)
    return { lines: [lineOf(own(1), surplus[1]), lineOf(own(2), surplus[2])], isConflict: true }
  const result = cells.map((cell, at) => cell ?? (all[at]?.[2] as string))
  const isOf = (side: 1 | 2) =>
    all.every(
      (each, at) => each[0] === undefined || (each[side] ?? each[0]).trim() === result[at]?.trim(),
    )
  const isMixed = position !== 1 && !isOf(1) && !isOf(2)
  return { lines: [lineOf(result, pickChangedOrKept(surplus))], isConflict: !isWhole || isMixed }
}

/** Whether a row says the same as `cells`, which are joined by bars. A short row stays short. */
function standsFor(row: Row, { head }: Table, cells: string): boolean {
  const missing = Math.max(0, head.cells.length - row.cells.length)
  return `${row.cells.join('|')}|${'  |'.repeat(missing)}` === cells
}

/** Null on a conflict. */
export function mergeCell([old, there, here]: Three<string | undefined>): string | null {
  const base = old ?? '  '
  const cells = [base, there ?? base, here ?? base] as const
  const values = mapThree(cells, (cell) => cell.trim())
  if (values[1] === values[2]) return pickChanged(cells)
  if (!areAllDifferent(values)) return values[2] === values[0] ? cells[1] : cells[2]
  const isAddedTwice = values[0] === '' && values[1].toLowerCase() === values[2].toLowerCase()
  return isAddedTwice ? cells[1] : mergeWords(...cells)
}
