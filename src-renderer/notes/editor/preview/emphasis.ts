import type { SyntaxNode } from '@lezer/common'
import type { Construct, InlineDraw } from './construct.ts'

/** Hides the first and the last child, unless the cursor touches the node. */
export function hideEnclosingMarks(node: SyntaxNode, draw: InlineDraw): void {
  if (draw.isRevealed(node.from, node.to)) return
  for (const mark of [node.firstChild, node.lastChild]) {
    if (mark !== null) draw.hide(mark.from, mark.to)
  }
}

const classes: Readonly<Record<string, string>> = {
  Emphasis: 'md-emphasis',
  StrongEmphasis: 'md-strong',
  Strikethrough: 'md-struck',
  InlineCode: 'md-code',
}

export const emphasis: Construct = {
  nodes: Object.keys(classes),
  inline: (node, draw) => {
    draw.mark(node.from, node.to, classes[node.name] ?? '')
    hideEnclosingMarks(node, draw)
  },
}
