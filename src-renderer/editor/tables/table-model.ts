/** Reads the rows and cells of a table from the note's lines. Rows are read on demand, so a key costs the same in a table of any length. */
import type { Text } from '@codemirror/state'

export type Alignment = 'left' | 'center' | 'right' | null

export interface Table {
  readonly doc: Text
  /** From the start of the header's line to the end of the last row's line. */
  readonly from: number
  readonly to: number
  readonly firstLine: number
  /** The header is row 0. The delimiter row is not counted. */
  readonly rowCount: number
  readonly alignments: readonly Alignment[]
  /** The length of the quote and list marks before the header. */
  readonly indent: number
}

export interface Cell {
  /** Everything between the pipes. */
  readonly from: number
  readonly to: number
  /** The content, without padding. In an empty cell, where typing begins. */
  readonly start: number
  readonly end: number
}

export interface Row {
  /** The line, without the CR of a CR LF. */
  readonly from: number
  readonly to: number
  /** After the quote and list marks. */
  readonly start: number
  readonly cells: readonly Cell[]
  readonly hasLeadingPipe: boolean
  readonly hasTrailingPipe: boolean
}

export interface CellAddress {
  readonly row: number
  readonly column: number
}

/** `from` is where the header begins, behind any quote or list marks. */
export function readTable(doc: Text, from: number, to: number): Table {
  const first = doc.lineAt(from)
  const end = doc.lineAt(to)
  // A block id directly under a table names it, though the parser reads it as a row.
  const last = /^[\s>]*\^[a-z\d-]+\s*$/i.test(end.text) ? doc.line(end.number - 1) : end
  const bare: Table = {
    doc,
    from: first.from,
    to: last.to,
    firstLine: first.number,
    rowCount: last.number - first.number,
    alignments: [],
    indent: from - first.from,
  }
  const alignments = delimiterRow(bare).cells.map((cell) => alignmentOf(textOf(bare, cell)))
  return { ...bare, alignments }
}

export function alignmentOf(dashes: string): Alignment {
  if (dashes.endsWith(':')) return dashes.startsWith(':') ? 'center' : 'right'
  return dashes.startsWith(':') ? 'left' : null
}

export function rowOf(table: Table, row: number): Row {
  return readRow(table, table.firstLine + (row === 0 ? 0 : row + 1))
}

export function delimiterRow(table: Table): Row {
  return readRow(table, table.firstLine + 1)
}

/** The end of the last line, before the CR of a CR LF. */
export function endOf(table: Table): number {
  return readRow(table, table.firstLine + table.rowCount).to
}

/** The row at a position; null on the delimiter row. */
export function rowIndexAt(table: Table, at: number): number | null {
  const line = table.doc.lineAt(at).number - table.firstLine
  return line === 1 ? null : Math.max(0, line - 1)
}

/** The cell at a position, or the nearest one in its row. */
export function addressAt(table: Table, at: number): CellAddress {
  const row = rowIndexAt(table, at) ?? 0
  const { cells } = rowOf(table, row)
  const column = cells.findIndex((cell) => at <= cell.to)
  return { row, column: column < 0 ? cells.length - 1 : column }
}

/** Undefined if the row is shorter. */
export function cellOf(table: Table, { row, column }: CellAddress): Cell | undefined {
  return rowOf(table, row).cells[column]
}

export function textOf({ doc }: Table, { start, end }: Cell): string {
  return doc.sliceString(start, end)
}

/** What a new row begins with, to stay in the table's quote or list item. */
export function rowPrefix(table: Table): string {
  const { from, start } = delimiterRow(table)
  return table.doc.sliceString(from, start)
}

function readRow({ doc, firstLine, indent }: Table, number: number): Row {
  const line = doc.line(number)
  const text = line.text.endsWith('\r') ? line.text.slice(0, -1) : line.text
  const start = number === firstLine ? indent : (/^[ \t>]*/.exec(text)?.[0].length ?? 0)
  const hasLeadingPipe = text[start] === '|'
  const cells: Cell[] = []
  let from = hasLeadingPipe ? start + 1 : start
  for (let at = from; at < text.length; at++) {
    if (text[at] === '\\') at++
    else if (text[at] === '|') {
      cells.push(readCell(text.slice(from, at), line.from + from))
      from = at + 1
    }
  }
  const hasTrailingPipe = cells.length > 0 && !/[^ \t]/.test(text.slice(from))
  if (!hasTrailingPipe) cells.push(readCell(text.slice(from), line.from + from))
  const to = line.from + text.length
  return { from: line.from, to, start: line.from + start, cells, hasLeadingPipe, hasTrailingPipe }
}

function readCell(text: string, from: number): Cell {
  const to = from + text.length
  const first = text.search(/[^ \t]/)
  if (first < 0) return { from, to, start: Math.min(from + 1, to), end: Math.min(from + 1, to) }
  let last = text.length
  while (text[last - 1] === ' ' || text[last - 1] === '\t') last--
  return { from, to, start: from + first, end: from + last }
}

/** Text as it can stand in one cell. `before` is the cell's text in front of it, which may end in a backslash. */
export function escapeCell(text: string, before = ''): string {
  const lead = endsInEscape(before) ? '\\' : ''
  const oneLine = text.replace(/[ \t]*(?:\r?\n)+/g, '<br>')
  return (lead + oneLine)
    .replace(/\\.|\|/gs, (found) => (found === '|' ? '\\|' : found))
    .slice(lead.length)
}

/** Whether the text ends in a backslash that escapes the next character. */
export function endsInEscape(text: string): boolean {
  let count = 0
  while (text[text.length - 1 - count] === '\\') count++
  return count % 2 === 1
}
