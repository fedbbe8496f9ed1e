/**
 * Lezer reads a block of code or HTML in one step, and holds an object for each mark of the quotes around it and for each line between
 * them. Far into a block, this hides those marks from it, so that they are part of its text.
 */
import type { BlockContext, Element, Line, MarkdownConfig } from '@lezer/markdown'
import { afterEachLine, continuesContainers } from './syntax/internals.ts'

/** In UTF-16 units. */
export const markedBlockLengthMax = 256 * 1024

const starts = new WeakMap<BlockContext, number>()

/** Notes where each block begins. */
export const blockStarts: MarkdownConfig = {
  parseBlock: [
    {
      name: 'BlockStart',
      before: 'LinkReference',
      parse: (context) => {
        if (starts.has(context)) starts.set(context, context.lineStart)
        return false
      },
    },
  ],
}

/** Returns a function to call before each step: the line that ends a block belongs to the next one, and needs its marks. */
export function hideFarMarks(context: BlockContext): () => void {
  let hidden: { line: Line; basePos: number; markers: Element[] } | null = null
  afterEachLine(context, (line) => {
    hidden = null
    const length = context.lineStart - (starts.get(context) ?? 0)
    if (length <= markedBlockLengthMax || !continuesContainers(context, line)) return
    hidden = { line, basePos: line.basePos, markers: line.markers.splice(0) }
    line.basePos = 0
  })
  return () => {
    starts.set(context, Number.POSITIVE_INFINITY)
    if (hidden === null) return
    hidden.line.basePos = hidden.basePos
    hidden.line.markers.push(...hidden.markers)
    hidden = null
  }
}
