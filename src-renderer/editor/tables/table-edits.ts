/**
 * Changes to a table's structure. None reformats the table or touches a cell that it need not, so that another device can go on
 * typing in it.
 */
import { ChangeSet, type ChangeSpec } from '@codemirror/state'
import { lineEndOf } from '../changes.ts'
import { sortCells } from './cell-order.ts'
import {
  type Alignment,
  type CellAddress,
  delimiterRow,
  escapeCell,
  type Row,
  readTable,
  rowOf,
  rowPrefix,
  type Table,
  textOf,
} from './table-model.ts'

export interface TableEdit {
  readonly changes: ChangeSet
  /** The table after the changes. */
  readonly table: Table
  /** Where the cursor goes. */
  readonly address: CellAddress
}

/** Null: the operation is not possible at this cell. */
export type TableOperation = (table: Table, at: CellAddress) => TableEdit | null

function edit(table: Table, spec: ChangeSpec, address: CellAddress): TableEdit {
  const changes = ChangeSet.of(spec, table.doc.length, '\n')
  const doc = changes.apply(table.doc)
  const after = readTable(doc, table.from + table.indent, changes.mapPos(table.to, 1))
  return { changes, table: after, address }
}

function andThen(first: TableEdit, next: (table: Table) => TableEdit): TableEdit {
  const second = next(first.table)
  return { ...second, changes: first.changes.compose(second.changes) }
}

/** With the delimiter row, which is second. */
function allRows(table: Table): readonly Row[] {
  const body = Array.from({ length: table.rowCount - 1 }, (_, at) => rowOf(table, at + 1))
  return [rowOf(table, 0), delimiterRow(table), ...body]
}

/** Adds the outer pipes and the cells that rows may leave out. */
function complete(table: Table, rows: readonly Row[], address: CellAddress): TableEdit {
  const changes = rows.flatMap(({ start, to, cells, hasLeadingPipe, hasTrailingPipe }) => {
    const missing = '  |'.repeat(Math.max(0, table.alignments.length - cells.length))
    return [
      { from: start, insert: hasLeadingPipe ? '' : '| ' },
      { from: to, insert: (hasTrailingPipe ? '' : ' |') + missing },
    ]
  })
  return edit(table, changes, address)
}

/** Goes to a cell. Changes the text only if the row is too short to have it. */
export function reachCell(table: Table, address: CellAddress): TableEdit {
  const row = rowOf(table, address.row)
  return complete(table, address.column < row.cells.length ? [] : [row], address)
}

function emptyRow(table: Table): string {
  return `|${'  |'.repeat(table.alignments.length)}`
}

function appendRows(table: Table, after: number, count: number, address: CellAddress): TableEdit {
  const { to } = after === 0 ? delimiterRow(table) : rowOf(table, after)
  const insert = (
    lineEndOf(table.doc.line(table.firstLine)) +
    rowPrefix(table) +
    emptyRow(table)
  ).repeat(count)
  return edit(table, { from: to, insert }, address)
}

export const addRowBelow: TableOperation = (table, { row, column }) =>
  appendRows(table, row, 1, { row: row + 1, column: Math.min(column, table.alignments.length - 1) })

/** Above the header, the new row becomes the header. */
export const addRowAbove: TableOperation = (table, { row, column }) =>
  row > 0
    ? addRowBelow(table, { row: row - 1, column })
    : andThen(appendRows(table, 0, 1, { row, column }), (longer) =>
        swapRows(longer, 0, 1, { row, column }),
      )

function rowText(table: Table, { start, to }: Row): string {
  return table.doc.sliceString(start, to)
}

/** Moves the other row past the row `anchor`, whose text stays untouched unless one of the two is the header. */
function swapRows(table: Table, anchor: number, other: number, address: CellAddress): TableEdit {
  if (Math.min(anchor, other) === 0) return swapHeader(table, address)
  const stays = rowOf(table, anchor)
  const moves = rowOf(table, other)
  const line = table.doc.sliceString(moves.from, moves.to)
  const end = lineEndOf(table.doc.line(table.firstLine))
  const changes =
    other < anchor
      ? [
          { from: moves.from, to: stays.from },
          { from: stays.to, insert: end + line },
        ]
      : [
          { from: stays.from, insert: line + end },
          { from: stays.to, to: moves.to },
        ]
  return edit(table, changes, address)
}

function swapHeader(table: Table, address: CellAddress): TableEdit {
  // A header must have exactly as many cells as the delimiter row.
  const widened = widen(table, rowOf(table, 1).cells.length, address)
  return andThen(widened, (wide) =>
    andThen(complete(wide, [rowOf(wide, 1)], address), (whole) => {
      const header = rowOf(whole, 0)
      const first = rowOf(whole, 1)
      const changes = [
        { from: header.start, to: header.to, insert: rowText(whole, first) },
        { from: first.start, to: first.to, insert: rowText(whole, header) },
      ]
      return edit(whole, changes, address)
    }),
  )
}

/** Gives the table at least this many columns. */
function widen(table: Table, columns: number, address: CellAddress): TableEdit {
  if (columns <= table.alignments.length) return edit(table, [], address)
  return editColumns(table, address, ({ to, cells }, isDelimiter) => ({
    from: to,
    insert: (isDelimiter ? ' --- |' : '  |').repeat(Math.max(0, columns - cells.length)),
  }))
}

export function moveRow(step: 1 | -1): TableOperation {
  return (table, { row, column }) => {
    const other = row + step
    if (other < 0 || other >= table.rowCount) return null
    return swapRows(table, row, other, { row: other, column })
  }
}

/** Sorts the rows below the header by the cursor's column. The cursor follows its row. */
export function sortRows(direction: 1 | -1): TableOperation {
  return (table, { row, column }) => {
    const rows = allRows(table).slice(2)
    const cells = rows.map(({ cells }) => cells[column])
    const order = sortCells(
      cells.map((cell) => (cell ? textOf(table, cell) : '')),
      direction,
    )
    const changes = rows.flatMap(({ start, to }, at) => {
      const moved = rows[order[at] ?? at] as Row
      return order[at] === at ? [] : { from: start, to, insert: rowText(table, moved) }
    })
    return edit(table, changes, { row: order.indexOf(row - 1) + 1, column })
  }
}

/** Without its header, the table's next row becomes the header. */
export const deleteRow: TableOperation = (table, { row, column }) => {
  if (table.rowCount === 1) return null
  const address = { row: Math.min(row, table.rowCount - 2), column }
  const remove = (from: Table, at: number): TableEdit => {
    const before = at === 1 ? delimiterRow(from) : rowOf(from, at - 1)
    return edit(from, { from: before.to, to: rowOf(from, at).to }, address)
  }
  return row > 0 ? remove(table, row) : andThen(swapHeader(table, address), (t) => remove(t, 1))
}

/** Applies a change to every row, after completing the rows. */
function editColumns(
  table: Table,
  address: CellAddress,
  change: (row: Row, isDelimiter: boolean, table: Table) => ChangeSpec,
): TableEdit {
  return andThen(complete(table, allRows(table), address), (whole) => {
    const changes = allRows(whole).map((row, at) => change(row, at === 1, whole))
    return edit(whole, changes, address)
  })
}

export function addColumn(side: 'before' | 'after'): TableOperation {
  return (table, { row, column }) => {
    const beside = Math.min(column, table.alignments.length - 1)
    const address = { row, column: side === 'after' ? beside + 1 : beside }
    return editColumns(table, address, ({ cells }, isDelimiter) => {
      const cell = cells[beside]
      if (cell === undefined) return []
      const from = side === 'after' ? cell.to + 1 : cell.from
      return { from, insert: isDelimiter ? ' --- |' : '  |' }
    })
  }
}

export const deleteColumn: TableOperation = (table, { row, column }) => {
  const columns = table.alignments.length
  if (columns === 1 && column === 0) return null
  const address = { row, column: Math.max(0, Math.min(column, columns - 2)) }
  return editColumns(table, address, ({ cells }) => {
    const cell = cells[column]
    return cell === undefined ? [] : { from: cell.from, to: cell.to + 1 }
  })
}

/** Moves the neighboring column past this one, whose text stays untouched. */
export function moveColumn(step: 1 | -1): TableOperation {
  return (table, { row, column }) => {
    const other = column + step
    if (other < 0 || Math.max(column, other) >= table.alignments.length) return null
    return editColumns(table, { row, column: other }, ({ cells }, _isDelimiter, { doc }) => {
      const stays = cells[column]
      const moves = cells[other]
      if (stays === undefined || moves === undefined) return []
      const insert = doc.sliceString(moves.from, moves.to + 1)
      return [
        { from: moves.from, to: moves.to + 1 },
        { from: step === 1 ? stays.from : stays.to + 1, insert },
      ]
    })
  }
}

export function alignColumn(alignment: Alignment): TableOperation {
  return (table, address) => {
    const cell = delimiterRow(table).cells[address.column]
    if (cell === undefined) return null
    const left = alignment === 'left' || alignment === 'center' ? ':' : ''
    const right = alignment === 'right' || alignment === 'center' ? ':' : ''
    // Keeps the width, for tables whose pipes are lined up.
    const dashes = Math.max(1, textOf(table, cell).length - left.length - right.length)
    const insert = left + '-'.repeat(dashes) + right
    return edit(table, { from: cell.start, to: cell.end, insert }, address)
  }
}

/** How many cells lose their text when `fillCells` writes these. */
export function countReplaced(
  table: Table,
  { row, column }: CellAddress,
  values: readonly (readonly string[])[],
): number {
  const width = widthOf(values)
  const replaced = values.slice(0, table.rowCount - row).flatMap((written, down) =>
    rowOf(table, row + down)
      .cells.slice(column, column + width)
      .map((cell) => textOf(table, cell))
      .filter((text, across) => text !== '' && text !== escapeCell(written[across] ?? '').trim()),
  )
  return replaced.length
}

function widthOf(values: readonly (readonly string[])[]): number {
  return values.reduce((widest, each) => Math.max(widest, each.length), 1)
}

/** Writes a block of cells from the address on, and grows the table to hold it. */
export function fillCells(values: readonly (readonly string[])[]): TableOperation {
  return (table, { row, column }) => {
    const width = widthOf(values)
    const address = { row: row + values.length - 1, column: column + width - 1 }
    const moreRows = Math.max(0, row + values.length - table.rowCount)
    const longer = appendRows(table, table.rowCount - 1, moreRows, address)
    const wider = andThen(longer, (each) => widen(each, column + width, address))
    const rowsOf = (each: Table) => values.map((_, at) => rowOf(each, row + at))
    const whole = andThen(wider, (each) => complete(each, rowsOf(each), address))
    return andThen(whole, (each) => {
      const changes = rowsOf(each).flatMap(({ cells }, down) =>
        cells.slice(column, column + width).map(({ from, to }, across) => ({
          from,
          to,
          insert: ` ${escapeCell(values[down]?.[across] ?? '')} `,
        })),
      )
      return edit(each, changes, address)
    })
  }
}
