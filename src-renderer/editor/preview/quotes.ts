import { renderBlocks } from '../../markdown/content.ts'
import { element } from '../../markdown/element.ts'
import type { Construct } from './construct.ts'

/** In ems. */
const quoteWidth = 1.1
const barWidth = 0.16

export const quotes: Construct = {
  nodes: ['Blockquote', 'QuoteMark'],
  inline: (node, draw) => {
    if (node.name === 'QuoteMark') {
      return draw.eachLine(node.from, node.to, (layout, line) => {
        layout.marksTo = Math.max(layout.marksTo, node.to)
        if (!draw.isRevealed(line.from, line.to)) draw.mark(node.from, node.to, 'md-unseen')
      })
    }
    if (node.firstChild?.nextSibling?.name === 'CalloutHeader') return
    draw.eachLine(node.from, node.to, (layout) => {
      const from = layout.indent
      layout.classes.add('md-quote')
      layout.stripes.push({ color: 'var(--quote-bar)', from, to: from + barWidth })
      layout.indent += quoteWidth
    })
  },
  html: (rendering, node) =>
    node.name === 'QuoteMark' || node.getChild('CalloutHeader') !== null
      ? undefined
      : element('blockquote', '', renderBlocks(rendering, node)),
}

export const rules: Construct = {
  nodes: ['HorizontalRule'],
  inline: ({ from, to }, draw) => {
    if (draw.isRevealed(from, to)) return
    draw.lines(from, to, 'md-rule')
    draw.hide(from, to)
  },
  html: () => element('hr'),
}
