import type { SyntaxNode } from '@lezer/common'
import { renderInlines } from '../../markdown/content.ts'
import type { Construct, InlineDraw } from './construct.ts'

const levels = [1, 2, 3, 4, 5, 6]

/** The line's class sets the size, so the height is the same with and without the marks, which hang in the margin. */
export const headings: Construct = {
  nodes: [...levels.map((level) => `ATXHeading${level}`), 'SetextHeading1', 'SetextHeading2'],
  inline: (node, draw) =>
    (node.name.startsWith('ATX') ? drawAtxHeading : drawSetextHeading)(node, draw),
  html: (rendering, node) => {
    const made = document.createElement(`h${node.name.at(-1)}`)
    const marks = node.getChildren('HeaderMark')
    const isUnderlined = node.name.startsWith('Setext')
    const from = isUnderlined ? node.from : (marks[0]?.to ?? node.from)
    const source = rendering.read(from, marks[isUnderlined ? 0 : 1]?.from ?? node.to)
    // In a quote, the underline's line begins with the quote's marks.
    const text = isUnderlined ? source.slice(0, source.lastIndexOf('\n')) : source
    const start = from + text.length - text.trimStart().length
    made.append(renderInlines(rendering, node, start, start + text.trim().length))
    made.dir = 'auto'
    return made
  },
}

function asHeading(node: SyntaxNode, to: number, draw: InlineDraw): void {
  const level = node.name.slice(-1)
  draw.lines(node.from, to, `md-heading md-h${level}`)
}

function drawAtxHeading(node: SyntaxNode, draw: InlineDraw): void {
  const [open, close] = node.getChildren('HeaderMark')
  if (open === undefined) return
  const line = draw.state.doc.lineAt(node.from)
  const gap = /^[ \t]*/.exec(draw.text(open.to, line.to))?.[0].length ?? 0
  // A lone `#` may become a tag.
  if (gap === 0) return
  asHeading(node, node.to, draw)
  if (draw.isRevealed(line.from, line.to)) {
    draw.lines(line.from, line.from, 'md-revealed')
    if (open.from > line.from) return
    // The space is not in the margin's slot, so that an input method composes in ordinary text.
    draw.mark(open.from, open.to, 'md-hashes')
    draw.lines(line.from, line.from, 'md-hashed')
    return
  }
  draw.hide(open.from, Math.min(open.to + gap, close?.from ?? line.to))
  if (close === undefined) return
  // With the space before them, so that a click behind the line leaves that space in place.
  const wordsEnd = open.to + Math.max(gap, draw.text(open.to, close.from).trimEnd().length)
  draw.hide(wordsEnd, close.to)
}

function drawSetextHeading(node: SyntaxNode, draw: InlineDraw): void {
  const mark = node.getChild('HeaderMark')
  if (mark === null) return
  const isRevealed = draw.isRevealed(node.from, node.to)
  // A single dash under a paragraph is usually the start of a list.
  if (isRevealed && draw.text(mark.from, mark.to) === '-') return
  asHeading(node, draw.state.doc.lineAt(mark.from).from - 1, draw)
  draw.lines(mark.from, mark.to, 'md-underline')
  if (!isRevealed) draw.hide(mark.from, mark.to)
}
