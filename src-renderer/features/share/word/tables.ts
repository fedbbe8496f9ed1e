/** Without widths, several word processors draw a table's columns a letter wide. */
import { element } from '../../../markdown/element.ts'
import type { AddRemark } from '../remarks.ts'

/** Word refuses to open a document with a wider table. */
export const tableColumnsMax = 63

/** These are in CSS pixels. A letter is a generous one of the tables' font. */
const letterWidth = 7.5
const cellPadding = 16
/** A longer word may be broken, and a longer text wraps anyway. */
const wordWidthMax = 150
const textWidthMax = 450

/** Returns the room in each cell, in CSS pixels. */
export function adaptTables(
  page: HTMLElement,
  pageWidth: number,
  remark: AddRemark,
): ReadonlyMap<Element, number> {
  const rooms = new Map<Element, number>()
  for (const table of page.querySelectorAll('table')) {
    const rows = [...table.rows].map((row) => [...row.cells])
    const spans = rows.map((cells) => cells.reduce((sum, cell) => sum + cell.colSpan, 0))
    const count = spans.reduce((most, each) => Math.max(most, each), 0)
    if (count > tableColumnsMax || table.closest('[role="doc-footnote"]') !== null) {
      remark('table', rows[0]?.map((cell) => cell.textContent).join(' | ') ?? '')
      table.replaceWith(...(table.caption?.childNodes ?? []), ...rows.map(lineOf))
      continue
    }
    const room = rooms.get(table.closest('td, th') ?? page) ?? pageWidth - indentOf(table)
    const widths = columnWidths(rows, count, room)
    for (const cells of rows) {
      for (const { cell, column } of placed(cells)) {
        const width = sum(widths.slice(column, column + cell.colSpan))
        rooms.set(cell, Math.max(cellPadding, width - cellPadding))
      }
    }
    for (const group of table.querySelectorAll(':scope > colgroup')) group.remove()
    const columns = widths.map((width) => Object.assign(element('col'), { width: `${width}` }))
    table.prepend(element('colgroup', '', columns))
    table.style.width = `${room}px`
    // Word joins tables that touch.
    const box = table.closest('.rendered-table') ?? table
    if (box.nextElementSibling?.matches('table, .rendered-table')) box.after(element('p'))
  }
  return rooms
}

/** How far lists and quotes indent it, in CSS pixels. Deeper ones get no less room. */
export function indentOf(inner: Element): number {
  const stepWidth = 48
  const stepsMax = 6
  const around = inner.parentElement?.closest('li, blockquote, dd')
  return around ? Math.min(stepsMax * stepWidth, stepWidth + indentOf(around)) : 0
}

function lineOf(cells: readonly Element[]): HTMLElement {
  const parts = cells.flatMap((cell, at) => [at === 0 ? '' : ' | ', ...cell.childNodes])
  return element('div', '', parts)
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0)
}

function* placed(cells: readonly HTMLTableCellElement[]) {
  let column = 0
  for (const cell of cells) {
    yield { cell, column }
    column += cell.colSpan
  }
}

/** As a browser does it: each column gets its longest word, and the rest is shared by the length of the texts. */
function columnWidths(
  rows: readonly (readonly HTMLTableCellElement[])[],
  count: number,
  room: number,
): readonly number[] {
  const least = new Array<number>(count).fill(letterWidth + cellPadding)
  const wanted = [...least]
  for (const { cell, column } of rows.flatMap((cells) => [...placed(cells)])) {
    if (cell.colSpan > 1) continue
    const text = cell.textContent ?? ''
    const letters = text.split(/\s/).reduce((most, word) => Math.max(most, word.length), 0)
    const word = Math.min(wordWidthMax, letters * letterWidth)
    const whole = cell.querySelector('img') ? textWidthMax : text.length * letterWidth
    least[column] = Math.max(least[column] ?? 0, word + cellPadding)
    wanted[column] = Math.max(wanted[column] ?? 0, Math.min(textWidthMax, whole) + cellPadding)
  }
  const spare = room - sum(least)
  return least.map((width, column) =>
    Math.floor(
      spare < 0
        ? (width * room) / sum(least)
        : width + (spare * (wanted[column] ?? 0)) / sum(wanted),
    ),
  )
}
