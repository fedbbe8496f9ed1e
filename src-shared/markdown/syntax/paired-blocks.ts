/** Blocks between two marks on different lines: math (`$$`) and comments (`%%`). */
import type { BlockContext, Element, LeafBlock, Line } from '@lezer/markdown'
import type { Span } from '../span.ts'
import { continuesContainers, inputOf } from './internals.ts'

/** In UTF-16 units. A mark that is not closed within this length is text, so that it cannot hide the rest of a note. */
export const pairedBlockLengthMax = 16_384

/** The text between the mark that begins this line and its partner at the end of a later line; null if there is none. */
export function pairedText(context: BlockContext, line: Line, mark: string): string | null {
  if (!line.text.startsWith(mark, line.pos) || line.text.includes(mark, line.pos + 2)) return null
  const input = inputOf(context)
  const from = context.lineStart + line.pos + 2
  // Most blocks are short, and reading ahead copies the text.
  for (const length of [512, pairedBlockLengthMax]) {
    const ahead = input.read(from, Math.min(input.length, from + length))
    const end = ahead.indexOf(mark)
    if (end < 0) continue
    const rest = input.read(from + end + 2, Math.min(input.length, from + end + 82))
    return /^[ \t\r]*(?:\n|$)/.test(rest) ? ahead.slice(0, end) : null
  }
  return null
}

/** Whether the paragraph so far has opened this mark, which the next one then closes. */
export function hasOpenMark(leaf: LeafBlock, mark: string): boolean {
  return leaf.content.split(mark).length % 2 === 0
}

export interface PairedBlock {
  readonly mark: string
  readonly node: string
  readonly markNode: string
  /** The nodes for one line of the content. */
  readonly content: (text: string, span: Span) => readonly Element[]
}

/** Consumes the block that begins on this line, up to its closing mark or the end of its quote or list. */
export function consumePairedBlock(context: BlockContext, line: Line, block: PairedBlock): true {
  const from = context.lineStart + line.pos
  const children = [context.elt(block.markNode, from, from + 2)]
  let to = from
  for (let start = line.pos + 2; ; start = line.basePos) {
    const close = line.text.indexOf(block.mark, start)
    const text = line.text.slice(start, close < 0 ? undefined : close)
    const span = { from: context.lineStart + start, to: context.lineStart + start + text.length }
    if (text.trim() !== '') children.push(...block.content(text, span))
    if (close >= 0) children.push(context.elt(block.markNode, span.to, span.to + 2))
    to = context.lineStart + line.text.length
    if (!context.nextLine() || close >= 0 || !continuesContainers(context, line)) break
    children.push(...line.markers)
  }
  context.addElement(context.elt(block.node, from, to, children))
  return true
}
