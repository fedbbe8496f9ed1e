import type { SyntaxNode } from '@lezer/common'
import { drawCodeBox } from './code.ts'
import type { BlockDraw, Construct, InlineDraw } from './construct.ts'
import { renderMaths } from './render-maths.ts'
import { RenderedWidget, type Renderer } from './rendered-widget.ts'

const inLine: Renderer = {
  className: 'md-formula',
  usualHeight: -1,
  render: (box, tex) => renderMaths(box, tex, false),
}

const displayed: Renderer = {
  className: 'md-formula md-block',
  usualHeight: 64,
  render: (box, tex) => renderMaths(box, tex, true),
}

function texOf(node: SyntaxNode, draw: InlineDraw | BlockDraw): string {
  const tex = node
    .getChildren('MathText')
    .map(({ from, to }) => draw.text(from, to))
    .join('\n')
  // Within a paragraph the text is one node, which includes the marks of enclosing quotes.
  return node.name === 'MathBlock' ? tex : tex.replace(/\n[ \t>]*/g, '\n')
}

function drawDisplayed(node: SyntaxNode, draw: BlockDraw): void {
  const tex = texOf(node, draw)
  if (tex.trim() === '') return
  if (draw.isRevealed(node.from, node.to)) {
    return draw.below(node, new RenderedWidget(displayed, tex, null))
  }
  const end = node.getChildren('MathText').at(-1)?.to ?? node.from
  draw.replace(node, new RenderedWidget(displayed, tex, end - node.from))
}

export const maths: Construct = {
  nodes: ['InlineMath', 'DisplayMath', 'MathBlock', 'Paragraph', 'Task'],
  block: (node, draw) => {
    if (node.name === 'MathBlock') return drawDisplayed(node, draw)
    for (const formula of node.getChildren('DisplayMath')) drawDisplayed(formula, draw)
  },
  inline: (node, draw) => {
    const { name, from, to } = node
    if (name === 'Paragraph' || name === 'Task') return
    const isRevealed = draw.isRevealed(from, to)
    if (name === 'MathBlock') {
      if (isRevealed) drawCodeBox(node, draw)
      return
    }
    if (isRevealed) draw.mark(from, to, 'md-tex')
    const parent = node.parent?.name
    if (name === 'DisplayMath' && (parent === 'Paragraph' || parent === 'Task')) return
    const tex = texOf(node, draw)
    if (isRevealed) draw.widget(to, new RenderedWidget(inLine, tex, null))
    else draw.replace(from, to, new RenderedWidget(inLine, tex, name === 'InlineMath' ? 1 : 2))
  },
}
