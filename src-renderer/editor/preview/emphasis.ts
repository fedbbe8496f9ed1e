import type { SyntaxNode } from '@lezer/common'
import { renderInlines } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import { between, type Rendering } from '../../markdown/rendering.ts'
import type { Construct, InlineDraw } from './construct.ts'

/** Hides the first and the last child, unless the cursor touches the node. */
export function hideEnclosingMarks(node: SyntaxNode, draw: InlineDraw): void {
  const { firstChild: open, lastChild: close } = node
  if (open === null || close === null || draw.isRevealed(node.from, node.to)) return
  draw.hideAround(node, { from: open.to, to: close.from })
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
  html: (rendering, node) => {
    const tag = tags[node.name]
    return tag ? element(tag, '', renderInlines(rendering, node)) : inlineCodeHtml(rendering, node)
  },
}

const tags: Readonly<Record<string, 'em' | 'strong' | 'del'>> = {
  Emphasis: 'em',
  StrongEmphasis: 'strong',
  Strikethrough: 'del',
}

function inlineCodeHtml(rendering: Rendering, node: SyntaxNode): Node | string | null {
  const code = between(rendering, node).replace(/\n[ \t>]*/g, ' ')
  const bare = /^ .*\S.* $/.test(code) ? code.slice(1, -1) : code
  return element('code', '', node.matchContext(['TableCell']) ? bare.replaceAll('\\|', '|') : bare)
}
