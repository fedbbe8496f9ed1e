/** Takes out whole lines, so that the blocks above and below them stay what they are. */

import type { SyntaxNode, Tree } from '@lezer/common'
import { lineBreakOrCrOf } from '../../basics/line-break.ts'
import type { Edit } from '../edits.ts'
import type { Span } from '../span.ts'
import { closestNode } from '../syntax-nodes.ts'
import { lineStart } from '../yaml/values.ts'
import { filler } from './words.ts'

const restOfLine = /[^\r\n]*(?:\r\n?|\n)?/y

/** With its line break. */
function lineAt(text: string, at: number): Span {
  restOfLine.lastIndex = at
  restOfLine.test(text)
  return { from: lineStart(text, at), to: restOfLine.lastIndex }
}

function lineAbove(text: string, from: number): Span {
  return { from: lineStart(text, from - (text.endsWith('\r\n', from) ? 2 : 1)), to: from }
}

/** Nothing but the marks of quotes. */
export function isBlank(source: string): boolean {
  return /^[\s>]*$/.test(source)
}

/** Lines that go. `margin` is the indentation and the quote marks before their first block. */
interface Gap extends Span {
  readonly margin: string
}

/** Removes the lines of the blocks, which are in order. */
export function lineEdits(text: string, tree: Tree, blocks: readonly Span[]): readonly Edit[] {
  const gaps: Gap[] = []
  for (const block of blocks) {
    const { from } = lineAt(text, block.from)
    const { to } = lineAt(text, block.from + text.slice(block.from, block.to).trimEnd().length)
    const margin = text.slice(from, block.from)
    const last = gaps.at(-1)
    if (last === undefined || !isBlank(text.slice(last.to, from))) gaps.push({ from, to, margin })
    else gaps[gaps.length - 1] = { from: last.from, to, margin: shallower(last.margin, margin) }
  }
  const lineBreak = lineBreakOrCrOf(text)
  return gaps.map((gap) => closeGap(text, tree, gap, lineBreak))
}

function quoteDepth(source: string): number {
  return source.split('>').length
}

function shallower(a: string, b: string): string {
  return quoteDepth(b) < quoteDepth(a) || (quoteDepth(b) === quoteDepth(a) && b.length < a.length)
    ? b
    : a
}

function closeGap(text: string, tree: Tree, gap: Gap, lineBreak: string): Edit {
  const read = ({ from, to }: Span): string => text.slice(from, to)
  const blanks: string[] = []
  let { from, to } = gap
  while (from > 0 && isBlank(read(lineAbove(text, from)))) {
    blanks.push(read(lineAbove(text, from)))
    from = lineAbove(text, from).from
  }
  while (to < text.length && isBlank(read(lineAt(text, to)))) {
    blanks.push(read(lineAt(text, to)))
    to = lineAt(text, to).to
  }
  if (from === 0 || to === text.length) return { from, to, insert: '' }
  const above = lineAbove(text, from)
  const below = lineAt(text, to)
  const neighbors = {
    above: tree.resolveInner(above.from + read(above).trimEnd().length, -1),
    below: tree.resolveInner(below.from + read(below).search(/[^\s>]/), 1),
    line: read(below),
  }
  if (blanks.length === 0 && isContinued(text, neighbors)) return { from, to, insert: '' }
  const blank = [...blanks, gap.margin].map((each) => each.trimEnd()).reduce(shallower) + lineBreak
  const divider = isSwallowed(neighbors) ? gap.margin + filler + lineBreak + blank : ''
  return { from, to, insert: blank + divider }
}

interface Neighbors {
  /** The last node above the gap, and the first below it. */
  readonly above: SyntaxNode
  readonly below: SyntaxNode
  /** The first line below. */
  readonly line: string
}

const itemStart = /^([\s>]*)(?:[-+*]|(\d{1,9})[.)])\s/

/** Whether the line below goes on with the table or the list above. */
function isContinued(text: string, { above, below, line }: Neighbors): boolean {
  const table = closestNode(above, 'Table')
  if (table !== null)
    return below.from < table.to || (line.includes('|') && !closestNode(below, 'TableHeader'))
  const [mark, margin = '', number = '1'] = itemStart.exec(line) ?? []
  let item = closestNode(above, 'ListItem')
  if (mark === undefined || item === null || closestNode(below, 'HorizontalRule')) return false
  if (number === '1') return true
  // Another number cannot begin a list directly below a line of text.
  for (; item?.parent; item = closestNode(item.parent, 'ListItem')) {
    const start = lineStart(text, item.from)
    if ((item.firstChild ?? item).from - start >= margin.length) return true
  }
  return false
}

/** Whether only the gap has kept the list or footnote above from taking in the block below. */
function isSwallowed({ above, below, line }: Neighbors): boolean {
  let container = closestNode(above, 'BulletList', 'OrderedList', 'FootnoteDefinition')
  if (container === null || below.from < container.to) return false
  const [mark, , number] = itemStart.exec(line) ?? []
  if (mark !== undefined) return number === '1' && container.name === 'OrderedList'
  // A block of an outer item is indented by right.
  for (; container?.parent; container = closestNode(container.parent, 'ListItem'))
    if (below.from < container.to) return false
  return /^(?:[\s>]*> )?(?: {2}|\t)[^>]/.test(line)
}
