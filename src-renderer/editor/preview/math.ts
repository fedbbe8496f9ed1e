import type { SyntaxNode } from '@lezer/common'
import type { Read } from '../../../src-shared/markdown/span.ts'
import { element } from '../../markdown/element.ts'
import type { Rendering } from '../../markdown/rendering.ts'
import { drawCodeBox } from './code.ts'
import type { BlockDraw, Construct } from './construct.ts'
import { renderMath } from './render-math.ts'
import { drawRendered, RenderedWidget, type Renderer } from './rendered-widget.ts'

const inLine: Renderer = {
  className: 'md-formula',
  usualHeight: -1,
  render: (box, tex) => renderMath(box, tex, false),
}

const displayed: Renderer = {
  className: 'md-formula md-block',
  usualHeight: 64,
  render: (box, tex) => renderMath(box, tex, true),
}

function texOf(node: SyntaxNode, read: Read): string {
  const tex = node
    .getChildren('MathText')
    .map(({ from, to }) => read(from, to))
    .join('\n')
  // Within a paragraph the text is one node, which includes the marks of enclosing quotes.
  return node.name === 'MathBlock' ? tex : tex.replace(/\n[ \t>]*/g, '\n')
}

function drawDisplayed(node: SyntaxNode, draw: BlockDraw): void {
  const source = texOf(node, draw.text)
  if (source.trim() === '') return
  const end = node.getChildren('MathText').at(-1)?.to ?? node.from
  drawRendered(node, draw, { renderer: displayed, source, cursorOffset: end - node.from })
}

export const math: Construct = {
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
    const source = texOf(node, draw.text)
    const cursorOffset = isRevealed ? null : name === 'InlineMath' ? 1 : 2
    const formula = new RenderedWidget({ renderer: inLine, source, cursorOffset })
    if (isRevealed) draw.widget(to, formula)
    else draw.replace(from, to, formula)
  },
  html: (rendering, node) => {
    if (node.name === 'Paragraph' || node.name === 'Task') return undefined
    const formula = renderFormula(rendering, node)
    return node.name === 'MathBlock' ? element('p', '', formula) : formula
  },
}

function renderFormula(rendering: Rendering, node: SyntaxNode): HTMLElement {
  const isDisplay = node.name !== 'InlineMath'
  const tex = texOf(node, rendering.read)
  const source = isDisplay ? `$$${tex}$$` : `$${tex}$`
  const formula = element('span', isDisplay ? 'rendered-formula' : '', source)
  if (rendering.ports.isImmediate !== true)
    rendering.pending.push(renderMath(formula, tex, isDisplay))
  return formula
}
