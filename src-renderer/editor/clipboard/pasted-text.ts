/** Decides what pasted text is. */

/** Longer HTML is pasted as plain text: converting cannot be interrupted. UTF-16 units. */
export const htmlLengthMax = 4_000_000

const structure =
  /<(?:p|h[1-6]|a|b|strong|i|em|u|s|del|ins|mark|sub|sup|ul|ol|li|table|tr|img|pre|code|blockquote|hr|math|m:oMath)[\s/>]|font-weight:\s*(?:bold|[6-9]00)|font-style:\s*italic|line-through/i

/**
 * Terminals and text editors wrap their text in HTML without meaningful formatting. Converting it would only escape the text's own
 * Markdown.
 */
export function isWorthConverting(html: string): boolean {
  if (html.length > htmlLengthMax || !structure.test(html)) return false
  const isOneCell =
    countCells(html) === 1 &&
    /urn:schemas-microsoft-com:office:excel|google-sheets|LibreOffice/i.test(html)
  return !isOneCell
}

export function countCells(html: string): number {
  return html.match(/<t[dh][\s>]/gi)?.length ?? 0
}

const quotedLengthMax = 100_000

/** The cells of a spreadsheet's plain text. Null unless all rows have the same two or more columns. */
export function cellsIn(text: string): readonly (readonly string[])[] | null {
  if (!text.includes('\t')) return null
  const bare = text.replace(/\n$/, '')
  const isQuoted = bare.includes('"') && bare.length <= quotedLengthMax
  const rows = isQuoted ? parseQuotedRows(bare) : bare.split('\n').map((line) => line.split('\t'))
  const width = rows[0]?.length ?? 0
  if (width < 2 || rows.some((row) => row.length !== width)) return null
  // Indented lines, and lists whose marks are followed by a tab.
  return rows.every(([first = '']) => /^\s*(?:[-*+•◦▪]|\d+[.)])?$/.test(first)) ? null : rows
}

/** Longer lines are prose. */
const cellLengthMax = 120

/**
 * The plain text of a spreadsheet's column: several lines that each hold a number or nothing, or short ones that all end with
 * a line end, as a spreadsheet's rows do.
 */
export function columnIn(text: string): readonly (readonly string[])[] | null {
  if (text.includes('\t')) return null
  const bare = text.replace(/\n$/, '')
  const isQuoted = bare.includes('"') && bare.length <= quotedLengthMax
  const lines = isQuoted ? parseQuotedRows(bare).flat() : bare.split('\n')
  const isNumber = (line: string) => /\d/.test(line) && /^[\d\p{Sc}\p{Zs}.,:/%()+−-]+$/u.test(line)
  const isWords = (line: string) =>
    bare !== text && line.length <= cellLengthMax && !/^\s/.test(line) && !opensBlock.test(line)
  const cells = lines.filter((line) => line !== '')
  const isColumn = cells.length > 1 && cells.every((line) => isNumber(line) || isWords(line))
  return isColumn ? lines.map((line) => [line]) : null
}

/** One number, with its sign and its unit. A phone number has more parts, or starts with a zero or a plus. */
const amount = /^[-−(]?\p{Sc}? ?(?!0\d)\d+(?:[.,'’\u00a0\u202f]\d+)*\p{Zs}?[\p{Sc}%)]?$/u

/**
 * The cells that a text fills in a table. Null for plain lines, which go into one cell. Only the HTML beside it tells a column of
 * words from an address or a poem, so without that a column must be of numbers.
 */
export function cellsToFill(text: string, html: string): readonly (readonly string[])[] | null {
  const column = columnIn(text)
  const isAmounts = column?.every(([cell = '']) => cell === '' || amount.test(cell))
  return cellsIn(text) ?? (isAmounts || countCells(html) > 1 ? column : null)
}

/** Plain lines as they go into one cell: without empty lines around them, and without a spreadsheet's quotation marks. */
export function linesForCell(text: string, html: string): string {
  const lines = text.replace(/^\s*\n/, '').trimEnd()
  const isQuoted = /google-sheets/.test(html) || countCells(html) === 1
  const cells = isQuoted && lines.length <= quotedLengthMax ? parseQuotedRows(lines).flat() : []
  return cells.length === 1 ? (cells[0] ?? lines) : lines
}

/** A cell with a line break, a tab or a quotation mark stands in quotation marks. */
function parseQuotedRows(text: string): string[][] {
  const rows: string[][] = [[]]
  for (let at = 0; ;) {
    const quoted = text[at] === '"' ? closingQuote(text, at) : -1
    const length = quoted < 0 ? text.slice(at).search(/[\t\n]|$/) : quoted + 1 - at
    const written = text.slice(at, at + length)
    const isEscaped = quoted >= 0 && /[\t\n"]/.test(written.slice(1, -1))
    rows.at(-1)?.push(isEscaped ? written.slice(1, -1).replaceAll('""', '"') : written)
    at += length + 1
    if (at > text.length) return rows
    if (text[at - 1] === '\n') rows.push([])
  }
}

/** -1 unless the quotation mark that closes the one at `from` also ends a cell. */
function closingQuote(text: string, from: number): number {
  let at = text.indexOf('"', from + 1)
  while (at >= 0 && text[at + 1] === '"') at = text.indexOf('"', at + 2)
  return at >= 0 && /^[\t\n]?$/.test(text.charAt(at + 1)) ? at : -1
}

/** The cells of whole rows of a Markdown table. */
export function markdownCellsIn(text: string): readonly (readonly string[])[] | null {
  const lines = text.trim().split('\n')
  if (lines.length < 2 || !lines.every((line) => /^\|.*\|$/.test(line.trim()))) return null
  return lines
    .filter((line, index) => index !== 1 || !/^[\s|:]*-[\s|:-]*$/.test(line))
    .map((line) =>
      line
        .trim()
        .split(/(?<!\\)\|/)
        .slice(1, -1)
        .map((each) => each.trim()),
    )
}

/** The address, if the text is nothing else. */
export function addressIn(text: string): string | null {
  const bare = text.trim()
  if (/^www\.\S+\.\S+$/.test(bare)) return `https://${bare}`
  return /^(?:https?:\/\/|mailto:|quire-note:)\S+$/i.test(bare) ? bare : null
}

const opensBlock = /^(?:#{1,6} |[-*+] |\d+[.)] |> |\| |```|---|\$\$)/

/** Adds the line breaks that separate pasted Markdown from the surrounding text, and the marks of the quote that it is pasted into. */
export function fitMarkdown(markdown: string, around: Around): string {
  const quote = /^(?: {0,3}> ?)*/.exec(around.before)?.[0] ?? ''
  const isBlank = (line: string) => !/[^\s>]/.test(line)
  const last = markdown.slice(markdown.lastIndexOf('\n') + 1)
  const needsGap = /^(?:\| |---)/.test(markdown) && !isBlank(around.lineAbove)
  const endsInFootnote = /^\[\^[\w-]+\]:/.test(markdown.match(/^\S.*/gm)?.at(-1) ?? '')
  const endsGap = (endsInFootnote || last.startsWith('| ')) && !isBlank(around.lineBelow)
  const gap = (beside: string, needsEmptyLine: boolean): string => {
    if (!isBlank(beside)) return '\n\n'
    return needsEmptyLine ? '\n' : ''
  }
  const lead = opensBlock.test(markdown) ? gap(around.before, needsGap) : ''
  const tail = endsInFootnote || opensBlock.test(last.trimStart()) ? gap(around.after, endsGap) : ''
  return (lead + markdown + tail).replaceAll('\n', `\n${quote}`)
}

export interface Around {
  readonly lineAbove: string
  /** The rest of the cursor's line, on either side. */
  readonly before: string
  readonly after: string
  readonly lineBelow: string
}

export interface InlinePicture {
  /** Its place in the text without it. */
  readonly at: number
  readonly type: string
  readonly base64: string
}

/** Takes out the pictures that are written into the text as `data:` addresses. */
export function withoutInlinePictures(markdown: string): {
  readonly text: string
  readonly pictures: readonly InlinePicture[]
} {
  const pictures: InlinePicture[] = []
  let removed = 0
  const picture = /!\[(?:\\.|[^\]\\]){0,999}\]\(data:(image\/[\w.+-]+);base64,([\w+/=]+)\)/g
  const text = markdown.replace(picture, (all, type: string, base64: string, at: number) => {
    pictures.push({ at: at - removed, type, base64 })
    removed += all.length
    return ''
  })
  return { text, pictures }
}
