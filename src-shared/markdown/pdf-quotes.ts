/** Finds the words that a note quotes beside its links to pages of PDFs. */

import type { SyntaxNode } from '@lezer/common'
import { applyEdits } from './edits.ts'
import { eachLink, type MarkdownLink } from './links.ts'
import { type Parse, parseOnce } from './parse.ts'
import { markupOf } from './plain-text.ts'
import type { Span } from './span.ts'
import { closestNode } from './syntax-nodes.ts'

export interface Quote {
  readonly link: MarkdownLink
  /** Plain text on one line. Empty: the link has no quote. */
  readonly words: string
}

/** One for each link to a page, in the order of the text. */
export function quotesIn(text: string, parse: Parse = parseOnce()): Quote[] {
  const links = eachLink(text, parse)
    .filter((link) => /(?:^|&)page=/i.test(link.heading ?? ''))
    .toArray()
  if (links.length === 0) return []
  const markup = markupOf(text, parse)
  const wordsIn = ({ from, to }: Span): string => {
    const edits = markup
      .filter((edit) => edit.from >= from && edit.to <= to)
      .map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }))
    return applyEdits(text.slice(from, to), edits).replace(/\s+/g, ' ').trim()
  }
  return links.map((link, at) => {
    const block = closestNode(parse(text).resolveInner(link.from, 1), 'Paragraph', 'CalloutHeader')
    const room = { from: links[at - 1]?.to ?? 0, to: links[at + 1]?.from ?? text.length }
    const places = block === null ? [] : placesOfQuote(block, link, room, text)
    return { link, words: places.map(wordsIn).find((words) => words !== '') ?? '' }
  })
}

/** Where the link's quote may stand, the likeliest first. `room` reaches to the links before and after it. */
function placesOfQuote(block: SyntaxNode, link: Span, room: Span, text: string): Span[] {
  const isFree = (node: SyntaxNode | null): node is SyntaxNode =>
    node !== null && isQuote(node) && node.from >= room.from && node.to <= room.to
  // PDF++ puts the link into a callout's title, and the quote below it.
  if (block.name === 'CalloutHeader') return [sibling(block, 'nextSibling')].filter(isFree)
  const bracket = text[link.from - 1] === '(' && text[link.to] === ')' ? 1 : 0
  const before = { from: Math.max(block.from, room.from), to: link.from - bracket }
  const after = { from: link.to + bracket, to: Math.min(block.to, room.to) }
  if (block.parent !== null && isQuote(block.parent))
    return room.from > block.from || room.to < block.to ? [before] : [before, after]
  // Obsidian puts the link into a paragraph of its own, below the quote.
  const isAlone = text.slice(block.from, block.to).trim().length === link.to - link.from
  return isAlone ? [sibling(block, 'prevSibling')].filter(isFree) : []
}

/** A callout holds the writer's own words. */
function isQuote(node: SyntaxNode): boolean {
  return node.name === 'Blockquote' && node.getChild('CalloutHeader') === null
}

function sibling(node: SyntaxNode, side: 'prevSibling' | 'nextSibling'): SyntaxNode | null {
  const next = node[side]
  return next?.name === 'QuoteMark' ? sibling(next, side) : next
}
