/** Reads a table's lines, and finds the base's columns and rows in a side's table. */
import { countsOf, memoize } from '../../basics/collections.ts'
import { likeness, sharedCount } from '../likeness.ts'
import { lowerCaseWordsIn } from '../tokens.ts'
import { ascending } from './order.ts'
import { type Pairs, pairsOf, type Reading, readingsOf } from './pairing.ts'

export interface Row {
  readonly line: string
  /** With their padding. */
  readonly cells: readonly string[]
  /** Without it. */
  readonly values: readonly string[]
}

export interface Table {
  readonly head: Row
  readonly rule: Row
  readonly rows: readonly Row[]
}

export function rowOf(line: string): Row {
  const row = line.trim()
  const open = row.startsWith('|') ? row.slice(1) : ` ${row}`
  const inner = /(?<!\\)\|$/.test(open) ? open.slice(0, -1) : `${open} `
  const cells = inner.split(/(?<!\\)\|/)
  return { line, cells, values: cells.map((cell) => cell.trim()) }
}

export function tableOf([head = '', rule = '', ...rows]: readonly string[]): Table {
  return { head: rowOf(head), rule: rowOf(rule), rows: rows.map(rowOf) }
}

export interface TableReading extends Reading {
  readonly columns: Pairs
  readonly rows: Pairs
}

export function tableReadings(
  base: Table,
  side: Table,
): readonly [TableReading, ...TableReading[]] {
  const words = memoize(lowerCaseWordsIn)
  const alike = (one: string, other: string) => {
    if (one === other) return 1
    return isDigits(one) && isDigits(other) ? 0 : 0.9 * likeness(words(one), words(other))
  }
  const size = base.rows.length + side.rows.length + base.head.cells.length
  return readingsOf(size, (banned) => {
    const columns = pairColumns(base, side, banned, alike)
    const cellsOf = ({ rows }: Table, positions: readonly number[]) =>
      rows.map(({ values }) => positions.map((at) => values[at] ?? ''))
    const order = [...columns].sort(([one], [other]) => one - other)
    const olds = cellsOf(
      base,
      order.map(([old]) => old),
    )
    const news = cellsOf(
      side,
      order.map(([, now]) => now),
    )
    const rows = pairRows(olds, news, banned, alike)
    const isRenamed = ([old, now]: readonly [number, number]) =>
      base.head.values[old] !== side.head.values[now]
    const renamed = order.filter(isRenamed)
    // A column does not become another one by having all of its cells changed.
    const isDropped = (name: string, at: number) =>
      !columns.has(at) &&
      side.head.values.some((each, now) => each === name && !order.some((pair) => pair[1] === now))
    const cost =
      rows.cost +
      renamed.length +
      costOfPositions(columns, base.head.cells.length, side.head.cells.length) +
      size * base.head.values.filter(isDropped).length
    const doubted = renamed.length > 0 || rows.cost > 0 ? order : []
    const doubts = [
      ...(order.some(([old, now]) => isAgainstHeaders(base, side, old, now)) ? ['headers'] : []),
      ...doubted.map(([old, now]) => `column ${old} ${now}`),
      ...rows.doubts,
    ]
    return { columns, rows: rows.pairs, cost, doubts }
  })
}

/** Two different numbers have nothing in common. A table of numbers asks that of every pair of rows, so this avoids a pattern. */
function isDigits(cell: string): boolean {
  for (let at = 0; at < cell.length; at++) {
    const code = cell.charCodeAt(at)
    if (code < 0x30 || code > 0x39) return false
  }
  return true
}

type Alike = (one: string, other: string) => number

/** One for each part that was deleted, added or moved. */
function costOfPositions(pairs: Pairs, count: number, otherCount: number): number {
  const inOrder = [...pairs].sort(([one], [other]) => one - other).map(([, now]) => now)
  return count + otherCount - pairs.size - ascending(inOrder).size
}

/**
 * Whether two columns differ in their headers although one of these stands in both tables. Columns with equal cells are mistaken for
 * each other in a circle, so all such pairs are doubted at once, as `headers`.
 */
function isAgainstHeaders({ head }: Table, side: Table, old: number, now: number): boolean {
  const name = head.values[old] as string
  const other = side.head.values[now] as string
  return name !== other && (side.head.values.includes(name) || head.values.includes(other))
}

/** A column is known by its cells and its header. An equal header counts for more than one cell. */
function pairColumns(base: Table, side: Table, banned: ReadonlySet<string>, alike: Alike): Pairs {
  const columnsOf = ({ head, rows }: Table) =>
    head.values.map((name, at) => ({
      name,
      cells: rows.map(({ values }) => values[at] ?? '').filter((cell) => cell !== ''),
    }))
  const olds = columnsOf(base)
  const news = columnsOf(side)
  const keysOf = (all: readonly Column[]) =>
    all.map(({ name, cells }) => [name, ...cells].join('|'))
  return pairsOf(keysOf(olds), keysOf(news), (old, now) => {
    if (banned.has(`column ${old} ${now}`)) return 0
    if (banned.has('headers') && isAgainstHeaders(base, side, old, now)) return 0
    const one = olds[old] as Column
    const other = news[now] as Column
    const isEmpty = one.cells.length === 0 || other.cells.length === 0
    return (
      sharedCount(one.cells, other.cells) + 1.5 * alike(one.name, other.name) + (isEmpty ? 0.1 : 0)
    )
  })
}

interface Column {
  readonly name: string
  readonly cells: readonly string[]
}

type Cells = readonly (readonly string[])[]

/** Up to here every changed row is compared with every other. */
export const comparedRowsMax = 50

/** In a long table a row is first looked for by its name: its first cell with a letter, unless that repeats. A number may be a rank. */
function namesOf(olds: Cells, news: Cells): readonly (readonly (string | undefined)[])[] {
  if (olds.length <= comparedRowsMax) return []
  const all = [olds, news].map((rows) =>
    rows.map((row) => row.find((cell) => /\p{L}/u.test(cell)) ?? ''),
  )
  const counts = all.map(countsOf)
  const isName = (cell: string) => cell !== '' && counts.every((each) => (each.get(cell) ?? 0) < 2)
  return all.map((cells) => cells.map((cell) => (isName(cell) ? cell : undefined)))
}

/** A row is known by half of its cells, or by its first. */
function pairRows(olds: Cells, news: Cells, banned: ReadonlySet<string>, alike: Alike) {
  const keys = olds.map((row) => row.join('|'))
  const otherKeys = news.map((row) => row.join('|'))
  const names = namesOf(olds, news)
  const applyNames = (all: readonly string[], side: 0 | 1) =>
    all.map((key, at) => names[side]?.[at] ?? key)
  const pairs = pairsOf(applyNames(keys, 0), applyNames(otherKeys, 1), (old, now) => {
    if (banned.size > 0 && banned.has(`row ${old} ${now}`)) return 0
    if (olds[old]?.length === 0) return 0
    const one = olds[old] as string[]
    const other = news[now] as string[]
    const shares = one.map((cell, at) => alike(cell, other[at] as string))
    const share = shares.reduce((sum, each) => sum + each, 0) / one.length
    const isNamed = one[0] !== '' && (shares[0] as number) > 0.5
    return isNamed ? share + 0.1 : share >= 0.5 ? share : 0
  })
  const counts = [countsOf(keys), countsOf(otherKeys)]
  let cost = costOfPositions(pairs, olds.length, news.length)
  const edited: string[] = []
  const repeated: string[] = []
  for (const [old, now] of pairs) {
    const one = olds[old] as string[]
    const other = news[now] as string[]
    const changes = one.filter((cell, at) => cell !== other[at]).length
    // Changing every cell is no dearer than deleting the row and adding another.
    cost += Math.min(changes, one[0] === other[0] ? 1.75 : 2)
    if (changes > 0) edited.push(`row ${old} ${now}`)
    else if (counts.some((each) => (each.get(keys[old] as string) ?? 0) > 1))
      repeated.push(`row ${old} ${now}`)
  }
  return { pairs, cost, doubts: cost === 0 ? [] : [...edited, ...repeated] }
}
