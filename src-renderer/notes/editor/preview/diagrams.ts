import { codeOf } from './code.ts'
import type { Construct } from './construct.ts'
import { renderDiagram } from './render-diagram.ts'
import { RenderedWidget, type Renderer } from './rendered-widget.ts'

const diagram: Renderer = {
  className: 'md-diagram md-block',
  usualHeight: 160,
  render: (box, source) => renderDiagram(box, source),
}

export const diagrams: Construct = {
  nodes: ['FencedCode'],
  block: (node, draw) => {
    const info = node.getChild('CodeInfo')
    if (info === null || !/^mermaid(?:\s|$)/i.test(draw.text(info.from, info.to))) return
    const source = codeOf(draw.state, node)
    // An unclosed fence holds the rest of the note.
    if (source.trim() === '' || node.getChildren('CodeMark').length < 2) return
    if (draw.isRevealed(node.from, node.to))
      draw.below(node, new RenderedWidget(diagram, source, null))
    else {
      const firstLineEnd = draw.state.doc.lineAt(draw.state.doc.lineAt(node.from).to + 1).to
      draw.replace(node, new RenderedWidget(diagram, source, firstLineEnd - node.from))
    }
  },
}
