/**
 * The text of a code block. The syntax tree keeps the indentation that CommonMark strips from a fence's lines, and never splits a
 * tab.
 */
import type { SyntaxNode } from '@lezer/common'
import { withoutLoneReturns } from '../../../src-shared/basics/line-break.ts'
import type { Read } from '../../../src-shared/markdown/span.ts'

/** How far back the start of a line is looked for. UTF-16 units. */
const indentMax = 256
const tabWidth = 4

/** The code without its fences, its indentation, and the marks of enclosing quotes. */
export function codeOf(readNote: Read, node: SyntaxNode): string {
  // Only the next character tells whether a CR at the end stands alone.
  const read: Read = (from, to) => withoutLoneReturns(readNote(from, to + 1)).slice(0, to - from)
  if (node.name === 'LongCode') {
    const text = read(node.from, node.to).replace(/^.*\r?\n|\r?\n {0,3}(?:`{3,}|~{3,})\s*$/g, '')
    return text.replace(/\r$/gm, '')
  }
  const parts = node.getChildren('CodeText').map(({ from, to }) => read(from, to))
  const lines = parts.join('').replace(/\r$/gm, '').split('\n')
  const isFenced = node.name === 'FencedCode'
  // An unclosed fence holds the end of the note's last line.
  if (isFenced && node.lastChild?.name === 'CodeText' && lines.at(-1) === '') lines.pop()
  const lead = lineBefore(read, node.from)
  const sources = (lead + read(node.from, node.to)).split(/\r?\n|\r$/).slice(isFenced ? 1 : 0)
  const column = isFenced ? widthOf(lead) : contentColumn(read, node.parent) + tabWidth
  return lines
    .map((line, index) => fromColumn(sources[index] ?? line, line, column, isFenced))
    .join('\n')
}

/** `line` is the end of `source`, as the parser cut it. Only white space is added or removed. */
function fromColumn(source: string, line: string, column: number, isFenced: boolean): string {
  if (line === '') return /^ +$/.test(source) && !isFenced ? source.slice(column) : ''
  const lead = source.slice(0, source.length - line.length)
  const excess = widthOf(lead) - column
  if (excess > 0) return lead.endsWith('\t') ? ' '.repeat(excess % tabWidth) + line : line
  return isFenced ? line.slice(Math.min(-excess, line.search(/[^ ]|$/))) : line
}

function lineBefore(read: Read, at: number): string {
  const text = read(Math.max(0, at - indentMax), at)
  return text.slice(text.lastIndexOf('\n') + 1)
}

function widthOf(text: string): number {
  let width = 0
  for (const sign of text) width += sign === '\t' ? tabWidth - (width % tabWidth) : 1
  return width
}

/** Where the content of a quote, a list item or a footnote begins. */
function contentColumn(read: Read, container: SyntaxNode | null): number {
  const mark = container?.firstChild
  if (!container?.parent || !mark) return 0
  const columnOf = (at: number) => widthOf(lineBefore(read, at))
  if (container.name === 'FootnoteDefinition') return columnOf(mark.from) + tabWidth
  const first = container.name === 'ListItem' ? mark.nextSibling : null
  const startsOnMarkLine =
    first !== null && first.name !== 'CodeBlock' && !read(mark.to, first.from).includes('\n')
  return startsOnMarkLine ? columnOf(first.from) : columnOf(mark.to) + 1
}
