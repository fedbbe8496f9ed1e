/** The few things that the extensions need and that @lezer/markdown 1.8 does not declare. */
import type { Input, NodeSet, Tree, TreeBuffer } from '@lezer/common'
import { type BlockContext, type Element, InlineContext, type Line } from '@lezer/markdown'

export function inputOf(context: BlockContext): Input {
  return (context as unknown as { input: Input }).input
}

/** Whether the current line continues every open quote and list. */
export function continuesContainers(context: BlockContext, line: Line): boolean {
  return (line as unknown as { depth: number }).depth >= context.depth
}

export interface Children {
  readonly children: (Tree | TreeBuffer)[]
  readonly positions: number[]
}

/** The finished nodes of the document and of each open quote and list. */
export function openBlocksOf(context: BlockContext): readonly Children[] {
  return (context as unknown as { stack: Children[] }).stack
}

export function afterEachLine(context: BlockContext, listener: (line: Line) => void): void {
  const { line } = context as unknown as { line: Line }
  const nextLine = context.nextLine.bind(context)
  context.nextLine = () => {
    const hasMore = nextLine()
    listener(line)
    return hasMore
  }
}

export function treeOf(element: Element, nodeSet: NodeSet): Tree {
  return (element as unknown as { toTree(nodeSet: NodeSet): Tree }).toTree(nodeSet)
}

/** Makes the opening delimiter at this index plain text. */
export function disableDelimiter(context: InlineContext, index: number): void {
  const delimiter = context.getDelimiterAt(index) as { side?: number } | null
  if (delimiter !== null) delimiter.side = 0
}

export interface OpenBracket {
  readonly index: number
  /** Behind the bracket. */
  readonly to: number
  /** Marks of emphasis and the like stand behind it, which a link would keep from pairing with others outside. */
  readonly holdsMarks: boolean
}

/** The `[` or `![` that the next `]` closes. */
export function openBracket(context: InlineContext): OpenBracket | null {
  let holdsMarks = false
  for (let index = (context as unknown as { parts: unknown[] }).parts.length; index-- > 0;) {
    const delimiter = context.getDelimiterAt(index)
    if (delimiter === null) continue
    const { type, to } = delimiter
    if (type === InlineContext.linkStart || type === InlineContext.imageStart) {
      return { index, to, holdsMarks }
    }
    holdsMarks ||= type.resolve !== undefined
  }
  return null
}
