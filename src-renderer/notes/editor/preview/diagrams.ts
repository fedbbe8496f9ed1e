import { codeOf } from './code.ts'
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
    const info = node.getChild('CodeInfo')
    if (info === null || !/^mermaid(?:\s|$)/i.test(draw.text(info.from, info.to))) return
    const source = codeOf(draw.state, node)
    // An unclosed fence holds the rest of the note.
    if (source.trim() === '' || node.getChildren('CodeMark').length < 2) return
    const { doc } = draw.state
    const firstLineEnd = doc.lineAt(doc.lineAt(node.from).to + 1).to
    drawRendered(node, draw, { renderer, source, cursorOffset: firstLineEnd - node.from })
  },
}
