/** Rows of cells as CSV, and as aligned columns for a terminal. */
import { printableField } from './printable.ts'

export type GridCell = string | number

/** A spreadsheet runs a cell that starts with one of these, also after spaces and in their full-width forms. */
const formulaStart = /^(?:[\s\p{Cc}\p{Cf}]*[=+\-@＝＋－＠]|[\t\r\n])/u

/** RFC 4180, with LF for CRLF. A text that would be taken for a formula gets an apostrophe before it; a number stays one. */
export function csvLine(cells: readonly GridCell[]): string {
  const fields = cells.map((cell) => {
    if (typeof cell === 'number') return String(cell)
    const text = formulaStart.test(cell) ? `'${cell}` : cell
    return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
  })
  // Readers skip an empty line.
  return fields.join(',') || '""'
}

const wide =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u303f\u30fc\uff01-\uff60]/u

function widthOf(text: string): number {
  if (!/[^ -~]/.test(text)) return text.length
  let width = 0
  for (const letter of text) width += /[\p{M}\p{Cf}]/u.test(letter) ? 0 : wide.test(letter) ? 2 : 1
  return width
}

function cut(text: string, width: number): string {
  if (widthOf(text) <= width) return text
  let kept = ''
  let used = 1
  for (const letter of text) {
    used += widthOf(letter)
    if (used > width) break
    kept += letter
  }
  return `${kept}…`
}

const gap = '  '
/** A column is not narrowed further, even if the lines then wrap. */
const columnWidthMin = 8

/** One line for each row. The widest columns shrink until a line fits. Numbers are aligned to the right, and never cut. */
export function alignGrid(rows: readonly (readonly GridCell[])[], lineWidth: number): string[] {
  const texts = rows.map((row) => row.map((cell) => printableField(String(cell))))
  const widest = (at: number, isCounted: (cell: GridCell | undefined) => boolean): number =>
    texts.reduce(
      (most, row, line) =>
        isCounted(rows[line]?.[at]) ? Math.max(most, widthOf(row[at] ?? '')) : most,
      0,
    )
  const columns = (rows[0] ?? []).map((_, at) => ({
    whole: widest(at, () => true),
    numbers: widest(at, (cell) => typeof cell === 'number'),
  }))
  const widthsAt = (most: number) =>
    columns.map(({ whole, numbers }) => Math.max(numbers, Math.min(whole, most)))
  let most = lineWidth
  const total = () => widthsAt(most).reduce((sum, width) => sum + width + gap.length, -gap.length)
  while (most > columnWidthMin && total() > lineWidth) most--
  const widths = widthsAt(most)
  return texts.map((row) => {
    const fields = row.map((text, at) => {
      const shown = cut(text, widths[at] ?? 0)
      const padding = ' '.repeat(Math.max(0, (widths[at] ?? 0) - widthOf(shown)))
      return columns[at]?.numbers ? padding + shown : shown + padding
    })
    return fields.join(gap).trimEnd()
  })
}
