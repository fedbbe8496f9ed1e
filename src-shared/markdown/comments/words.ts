/** Takes ranges out of the text of one block, so that what is left is still that block. */
import type { SyntaxNode } from '@lezer/common'
import { parseBlocks } from '../parse.ts'
import type { Span } from '../span.ts'
import { isCovered, spansWithin } from '../span-search.ts'
import { closestNode } from '../syntax-nodes.ts'

/** A space that Markdown takes for text. It holds a place, and shows nothing. */
export const filler = '&#32;'

/** What is left of `content`, which is a part of `node`. No line is left empty, and no space doubled. */
export function wordsLeft(
  text: string,
  node: SyntaxNode,
  content: Span,
  cuts: readonly Span[],
): string {
  const margin = closestNode(node, 'Blockquote') === null ? /^[ \t]*/ : /^[ \t>]*/
  const lines: Line[] = []
  let at = content.from
  const keep = (to: number, isAfterMark: boolean): void => {
    const [first = '', ...others] = text.slice(at, to).split(/(\r\n?|\n)/)
    const line = lines.at(-1)
    if (line === undefined) lines.push({ start: '', parts: [first], isCut: false })
    else append(line, first, isAfterMark)
    for (let index = 0; index < others.length; index += 2) {
      const source = others[index + 1] ?? ''
      const marks = margin.exec(source)?.[0] ?? ''
      lines.push({
        start: others[index] + marks,
        parts: [source.slice(marks.length)],
        isCut: false,
      })
    }
  }
  let isAfterMark = false
  for (const cut of spansWithin(cuts, content)) {
    const opening = emphasisMarkAt(node, cut.from, -1)
    const closing = emphasisMarkAt(node, cut.to, 1)
    const { from, to } = opening && closing ? { from: opening.from, to: closing.to } : cut
    keep(Math.max(at, from), isAfterMark)
    const line = lines.at(-1) as Line
    line.isCut = true
    if (closing && !opening) trimEnd(line)
    isAfterMark = opening !== null && closing === null
    at = Math.max(at, to)
  }
  keep(content.to, isAfterMark)
  const isStartCut = isCovered(cuts, content.from)
  const isText = textNodes.test(node.name) || (node.name === 'HTMLBlock' && isStartCut)
  return joined(lines, isText, isStartCut)
}

/** Blocks whose lines are read anew, and could begin another block. */
const textNodes = /^(?:Paragraph|Task|SetextHeading|CommentBlock|CalloutHeader)/

interface Line {
  /** The line break before it, and the marks of its quotes. */
  readonly start: string
  readonly parts: string[]
  isCut: boolean
}

/** Adds what follows a cut. */
function append(line: Line, part: string, isAfterMark: boolean): void {
  const last = line.parts.at(-1) ?? ''
  if (part.trim() === '' && part.length > 1) {
    // Two spaces may be a hard break.
    trimEnd(line)
    if (line.parts.length > 0) line.parts.push(part)
    return
  }
  const isApart = isAfterMark || last.trimEnd().length < last.length || last === ''
  const added = isApart ? part.trimStart() : part
  if (added !== '') line.parts.push(added)
}

function trimEnd({ parts }: Line): void {
  let last = ''
  while (last === '' && parts.length > 0) last = parts.pop()?.trimEnd() ?? ''
  if (last !== '') parts.push(last)
}

/** The mark that opens emphasis just before a cut, or closes it just behind. Next to a space it would be text. */
function emphasisMarkAt(block: SyntaxNode, at: number, side: -1 | 1): Span | null {
  const mark = block.resolveInner(at, side)
  if (!/^(?:Emphasis|Strikethrough|Highlight)Mark$/.test(mark.name)) return null
  const isAtEdge = side < 0 ? mark.from === mark.parent?.from : mark.to === mark.parent?.to
  return isAtEdge ? mark : null
}

function joined(lines: readonly Line[], isText: boolean, isStartCut: boolean): string {
  let result = ''
  for (const [index, line] of lines.entries()) {
    const isBreak = /^ {2,}$/.test(line.parts.at(-1) ?? '') && index < lines.length - 1
    if (line.isCut && !isBreak) trimEnd(line)
    const words = line.parts.join('')
    if (words.trim() === '' && (line.isCut || result === '')) continue
    const isFirst = result === ''
    const isMoved = line.isCut || (isFirst && index > 0)
    result +=
      (isFirst ? '' : line.start) +
      (isText && isMoved ? asText(words, isFirst && isStartCut) : words)
  }
  return result
}

const blockMark = /^(?:#{1,6}(?:\s|$)|>|[-+*](?:\s|$)|[-=]+\s*$|(?:[*_]\s*){3,}$|`{3,}[^`]*$|~{3})/
/** A task's box, a callout's type, and a block's id, which by itself would name the block above. */
const firstLineMark = /^(?:\[[^[\]]\](?:\s|$)|\[!(?!\[)|\^[A-Za-z0-9-]+\s*$)/

function asText(line: string, isFirst: boolean): string {
  if (blockMark.test(line)) return `\\${line}`
  if (isFirst && firstLineMark.test(line)) return `${filler} ${line}`
  const isBlock = /^[<[]/.test(line) && parseBlocks(line).topNode.firstChild?.name !== 'Paragraph'
  return isBlock ? filler + line : line.replace(/^\d{1,9}(?=[.)](?:\s|$))/, '$&\\')
}
