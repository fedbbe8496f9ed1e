/**
 * Handles tables in which a side added, moved or deleted a column. All three versions get the columns of the merged table, with
 * empty cells where needed. Then the rows are merged as usual.
 */
import { linksBetween } from './correspondence.ts'
import type { TextVersions } from './fragments.ts'
import { mergeWords } from './merge-words.ts'
import { isHeadOfTable, type Segment } from './segments.ts'
import { countsOf } from './stray-words.ts'

/** Wider tables are merged as they are. */
export const columnsMax = 200

interface Table {
  /** Index of its first row. */
  readonly from: number
  readonly rows: readonly Segment[]
  readonly cells: readonly (readonly string[])[]
}

/** A base column is identified by its index, a new column by its name. */
type Column = number | string

interface Version {
  readonly table: Table
  readonly columns: readonly Column[]
}

export function withSameColumns(versions: TextVersions): TextVersions {
  const tables = tablesIn(versions.base.segments)
  if (tables.length === 0) return versions
  const committed = tablesFrom(tables, tablesIn(versions.committed.segments))
  const ours = tablesFrom(tables, tablesIn(versions.ours.segments))
  const segments = {
    base: [...versions.base.segments],
    committed: [...versions.committed.segments],
    ours: [...versions.ours.segments],
  }
  tables.forEach((table, at) => {
    const [one, other] = [committed.get(at), ours.get(at)]
    if (one === undefined || other === undefined || isSame(table, one) || isSame(table, other))
      return
    const base = { table, columns: (table.cells[0] ?? []).map((_, column) => column) }
    const sides = { base, committed: versionOf(table, one), ours: versionOf(table, other) }
    const all = columnsOfBoth(base, sides.committed, sides.ours)
    const areSame = Object.values(sides).every(({ columns }) => columns.join() === all.join())
    if (areSame || all.length > columnsMax) return
    for (const side of ['base', 'committed', 'ours'] as const) {
      const rows = rowsWith(all, sides[side], [base, sides.committed, sides.ours])
      rows.forEach((row, index) => {
        segments[side][sides[side].table.from + index] = row
      })
    }
  })
  const version = (side: keyof TextVersions) => ({ ...versions[side], segments: segments[side] })
  return { base: version('base'), committed: version('committed'), ours: version('ours') }
}

/**
 * Merges cell by cell; null on a conflict. A table can have only one header, so a conflict there is resolved in favour of `ours`,
 * the later edit.
 */
export function mergeRows(
  base: string,
  committed: string,
  ours: string,
  isHead: boolean,
): string | null {
  const [before, there, here] = [base, committed, ours].map(cellsIn) as [Row, Row, Row]
  const isSameWidth = ({ cells }: Row) => cells.length === here.cells.length
  if (!isSameWidth(before) || !isSameWidth(there))
    return mergeWords(base, committed, ours) ?? (isHead ? ours : null)
  const merged = here.cells.map((cell, at) => {
    const [old, other] = [before.cells[at] as string, there.cells[at] as string]
    if (other === old || cell === old) return other === old ? cell : other
    return isRule(cell) ? cell : (mergeWords(old, other, cell) ?? (isHead ? cell : null))
  })
  const cells = merged.filter((cell) => cell !== null)
  return cells.length < merged.length ? null : textOf({ ...here, cells })
}

/** Whether the cell belongs to the delimiter row under the header. */
function isRule(cell: string): boolean {
  return /^\s*:?-+:?\s*$/.test(cell)
}

function tablesIn(segments: readonly Segment[]): readonly Table[] {
  const tables: Table[] = []
  segments.forEach((_, from) => {
    if (!isHeadOfTable(segments, from)) return
    let to = from + 1
    while (segments[to]?.form === 'row' && segments[to]?.head === from) to++
    const rows = segments.slice(from, to)
    tables.push({ from, rows, cells: rows.map(({ text }) => cellsIn(text).cells) })
  })
  return tables
}

/** Maps the index of each base table to its counterpart in `others`. */
function tablesFrom(
  tables: readonly Table[],
  others: readonly Table[],
): ReadonlyMap<number, Table> {
  const heads = (all: readonly Table[]) => all.flatMap(({ rows }) => rows.slice(0, 1))
  return new Map(
    linksBetween(heads(tables), heads(others)).flatMap(({ from, to, otherFrom, otherTo }) => {
      const other = others[otherFrom]
      const isOne = to - from === 1 && otherTo - otherFrom === 1
      return isOne && other !== undefined ? [[from, other] as const] : []
    }),
  )
}

function isSame(one: Table, other: Table): boolean {
  return (
    one.rows.length === other.rows.length &&
    one.rows.every(({ text }, at) => text === other.rows[at]?.text)
  )
}

/** The base column of each column that has at least half of its cells. An equal header counts for more than one cell. */
function columnsByCells(base: Table, table: Table): ReadonlyMap<number, number> {
  const columnsOf = ({ cells }: Table) =>
    (cells[0] ?? []).slice(0, columnsMax).map((name, at) => ({
      name: trimmed(name),
      counts: countsOf(cells.slice(2).map((row) => trimmed(row[at] ?? ''))),
    }))
  const columns = columnsOf(table)
  const rowCount = Math.min(base.rows.length, table.rows.length) - 2
  const pairs = columnsOf(base).flatMap((old, column) =>
    columns.flatMap(({ name, counts }, at) => {
      let shared = 0
      for (const [cell, count] of counts)
        if (cell !== '') shared += Math.min(count, old.counts.get(cell) ?? 0)
      if (name === old.name) return { column, at, score: shared + 1.5 }
      return shared > 0 && 2 * shared >= rowCount ? { column, at, score: shared } : []
    }),
  )
  const [found, used] = [new Map<number, number>(), new Set<number>()]
  for (const { column, at } of pairs.sort((a, b) => b.score - a.score)) {
    if (found.has(at) || used.has(column)) continue
    found.set(at, column)
    used.add(column)
  }
  return found
}

/** A column is known by its cells and its header. Otherwise a new name at the position of a missing base column counts as a rename. */
function versionOf(base: Table, table: Table): Version {
  const [names, newNames] = [base, table].map(({ cells }) => (cells[0] ?? []).map(trimmed))
  const left = new Map((names ?? []).map((name, column) => [column, name]))
  const columns: Column[] = []
  const byCells = columnsByCells(base, table)
  for (const column of byCells.values()) left.delete(column)
  for (const [at, name] of (newNames ?? []).entries()) {
    const same = byCells.get(at) ?? [...left].find(([, each]) => each === name)?.[0]
    if (same !== undefined) left.delete(same)
    const count = newNames?.slice(0, at).filter((each) => each === name).length
    columns.push(same ?? `${name} ${count}`)
  }
  for (const [at, column] of columns.entries()) {
    const last = at === 0 ? -1 : columns[at - 1]
    if (typeof column === 'string' && typeof last === 'number' && left.delete(last + 1))
      columns[at] = last + 1
  }
  return { table, columns }
}

/** Uses the committed order, unless only the own side moved columns. The other side's extra columns follow their predecessors. */
function columnsOfBoth(base: Version, committed: Version, ours: Version): readonly Column[] {
  const isRetained = (column: Column) =>
    typeof column === 'string' ||
    [committed, ours].every(
      (side, _, [one, other]) =>
        side.columns.includes(column) ||
        isWrittenIn(column, base, (side === one ? other : one) as Version),
    )
  const isOurOrder = isInOrder(committed) && !isInOrder(ours)
  const [first, second] = isOurOrder ? [ours, committed] : [committed, ours]
  const all = first.columns.filter(isRetained)
  let position = 0
  for (const column of second.columns) {
    const known = all.indexOf(column)
    if (known >= 0) position = known + 1
    else if (isRetained(column)) {
      while (typeof all[position] === 'string' && !second.columns.includes(all[position] as Column))
        position++
      all.splice(position++, 0, column)
    }
  }
  // Together the sides deleted every column, but a table needs at least one.
  return all.length > 0 ? all : base.columns
}

function isInOrder({ columns }: Version): boolean {
  const old = columns.filter((column) => typeof column === 'number')
  return old.every((column, at) => at === 0 || column > (old[at - 1] as number))
}

/** Whether `side` wrote new content into the column. Such an edit wins over the other side's deletion. */
function isWrittenIn(column: number, base: Version, side: Version): boolean {
  const cellsOf = ({ table, columns }: Version) => {
    const at = columns.indexOf(column)
    return at < 0 ? [] : table.cells.toSpliced(1, 1).map((cells) => trimmed(cells[at] ?? ''))
  }
  const counts = new Map<string, number>()
  for (const cell of cellsOf(base)) counts.set(cell, (counts.get(cell) ?? 0) + 1)
  return cellsOf(side).some((cell) => {
    const count = counts.get(cell) ?? 0
    counts.set(cell, count - 1)
    return cell !== '' && count <= 0
  })
}

/** Rewrites the rows with the columns `all`. A deleted column that is kept gets its cells from the base. */
function rowsWith(
  all: readonly Column[],
  side: Version,
  versions: readonly [Version, Version, Version],
): readonly Segment[] {
  const [base] = versions
  const baseRows = new Map<number, number>()
  if (side !== base) {
    for (const { from, otherFrom } of linksBetween(base.table.rows, side.table.rows))
      baseRows.set(otherFrom, from)
  }
  const added = (column: Column, row: number) => {
    const isHead = row < 2
    const from = versions.find(({ columns }) => columns.includes(column)) as Version
    const known = isHead ? row : from === base ? baseRows.get(row) : undefined
    return from.table.cells[known ?? -1]?.[from.columns.indexOf(column)] ?? '  '
  }
  return side.table.rows.map((segment, row) => {
    const { cells, indentation } = cellsIn(segment.text)
    const cellOf = (column: Column) => {
      const at = side.columns.indexOf(column)
      return at < 0 ? added(column, row) : (cells[at] ?? '  ')
    }
    const further = cells.slice(side.columns.length)
    return { ...segment, text: textOf({ indentation, cells: [...all.map(cellOf), ...further] }) }
  })
}

interface Row {
  readonly indentation: string
  readonly cells: readonly string[]
}

function cellsIn(text: string): Row {
  const row = text.trimStart()
  const open = row.startsWith('|') ? row.slice(1) : ` ${row}`
  const inner = /(?<!\\)\|$/.test(open) ? open.slice(0, -1) : `${open} `
  const indentation = text.slice(0, text.length - row.length)
  return { indentation, cells: inner.split(/(?<!\\)\|/) }
}

function textOf({ indentation, cells }: Row): string {
  return `${indentation}|${cells.join('|')}|`
}

function trimmed(cell: string): string {
  return cell.trim()
}
