/** Puts the pieces of text on a page into lines, in reading order. */
import {
  type DrawnText,
  withAccentsOnLetters,
  withoutFillers,
} from '../../../src-shared/files/pdf-accents.ts'

export interface TextPiece extends DrawnText {
  readonly dir?: string
}

/** A stretch of a line without a wide gap. */
interface Run {
  readonly x: number
  text: string
}

/** In font heights. A space between words is narrower, even in a justified line. */
const gutterMin = 1
/** In points. The lines of a column start this close to each other, the indent of a paragraph included. */
const indentMax = 24
const columnLinesMin = 3
/** Shorter runs are the cells of a table, which is read by rows. */
const columnLengthMin = 16

/**
 * Most programs draw one column after the other, and that order is kept. Columns that are drawn across, line by line, are taken
 * apart.
 */
export function linesOf(pieces: readonly TextPiece[]): string[] {
  const lines: string[] = []
  let block: Run[][] = []
  const endBlock = (): void => {
    for (const line of readingOrder(block)) lines.push(line)
    block = []
  }
  const accented = withAccentsOnLetters(pieces).map((piece) => ({
    ...piece,
    str: withoutFillers(piece.str),
  }))
  for (const row of rowsOf(rightToLeftJoined(accented))) {
    const first = block[0] ?? row
    const isAligned = (run: Run, at: number) => Math.abs(run.x - (first[at] as Run).x) <= indentMax
    if (row.length !== first.length || !row.every(isAligned)) endBlock()
    block.push(row)
  }
  endBlock()
  return lines
}

function readingOrder(block: readonly (readonly Run[])[]): string[] {
  const columns = (block[0] ?? []).map((_, at) => block.map((row) => (row[at] as Run).text))
  const isProse = (column: string[]) => column.join('').length >= columnLengthMin * column.length
  return block.length >= columnLinesMin && columns.every(isProse)
    ? columns.flat()
    : block.map((row) => row.map(({ text }) => text).join(' '))
}

/** Some programs draw Arabic and Hebrew from the left, a letter or a word at a time. Such pieces become one, in reading order. */
function* rightToLeftJoined(pieces: readonly TextPiece[]): Iterable<TextPiece> {
  const xOf = ({ transform }: TextPiece): number => transform[4] ?? 0
  for (let from = 0; from < pieces.length;) {
    const first = pieces[from] as TextPiece
    let last = first
    let to = from + 1
    for (let at = to; first.dir === 'rtl' && pieces[at - 1]?.hasEOL === false; at++) {
      const next = pieces[at]
      if (next === undefined || (next.dir !== 'rtl' && /[\p{L}\p{N}]/u.test(next.str))) break
      if (next.dir !== 'rtl') continue
      const gap = xOf(next) - xOf(last) - last.width
      if (xOf(next) < xOf(last) || gap > gutterMin * next.height) break
      last = next
      to = at + 1
    }
    const str = pieces.slice(from, to).reduce((text, piece) => piece.str + text, '')
    yield { ...first, str, hasEOL: last.hasEOL, width: xOf(last) + last.width - xOf(first) }
    from = to
  }
}

function* rowsOf(pieces: Iterable<TextPiece>): Iterable<Run[]> {
  let row: Run[] = []
  let end = 0
  for (const { str, hasEOL, transform, width, height } of pieces) {
    const [x = 0] = transform.slice(4)
    const isBlank = str.trim() === ''
    const last = row.at(-1)
    if (last !== undefined && (isBlank || x - end <= gutterMin * height)) last.text += str
    else if (!isBlank) row.push({ x, text: str })
    if (!isBlank) end = x + width
    if (hasEOL && row.length > 0) {
      yield row
      row = []
    }
  }
  if (row.length > 0) yield row
}
