import type { SyntaxNode } from '@lezer/common'
import type { Read } from '../../../src-shared/markdown/span.ts'
import { element } from '../../markdown/element.ts'
import { codeHtml } from './code.ts'
import { codeOf } from './code-text.ts'
import type { Construct } from './construct.ts'
import { renderDiagram } from './render-diagram.ts'
import { drawRendered, type Renderer } from './rendered-widget.ts'

const renderer: Renderer = {
  className: 'md-diagram md-block',
  usualHeight: 160,
  render: (box, source) => renderDiagram(box, source),
}

export const diagrams: Construct = {
  nodes: ['FencedCode'],
  block: (node, draw) => {
    if (!isDiagram(node, draw.text)) return
    const source = codeOf(draw.text, node)
    // An unclosed fence holds the rest of the note.
    if (source.trim() === '' || node.getChildren('CodeMark').length < 2) return
    const { doc } = draw.state
    const firstLineEnd = doc.lineAt(doc.lineAt(node.from).to + 1).to
    drawRendered(node, draw, { renderer, source, cursorOffset: firstLineEnd - node.from })
  },
  html: (rendering, node) => {
    const { ports, read, pending } = rendering
    if (!isDiagram(node, read) || ports.isImmediate === true) return undefined
    const figure = element('div', 'rendered-diagram', codeHtml(rendering, node))
    pending.push(renderDiagram(figure, codeOf(read, node), ports.isDocument ? 'light' : undefined))
    return figure
  },
}

function isDiagram(node: SyntaxNode, read: Read): boolean {
  const info = node.getChild('CodeInfo')
  return info !== null && /^mermaid(?:\s|$)/i.test(read(info.from, info.to))
}
