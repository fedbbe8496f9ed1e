/** HTML tags within a paragraph. Their text stays editable: a pair of known tags becomes a mark, and no HTML is parsed. */

import { Decoration, WidgetType } from '@codemirror/view'
import type { SyntaxNode } from '@lezer/common'
import { firstHtmlTag } from '../../../src-shared/markdown/html.ts'
import { htmlElement } from '../../../src-shared/markdown/html-elements.ts'
import { attributeOf, picturesIn } from '../../markdown/file-links.ts'
import { safeStyle } from '../../markdown/sanitize.ts'
import type { Construct, InlineDraw } from './construct.ts'
import { addressItems } from './link-items.ts'
import { linkPorts } from './link-ports.ts'
import { drawFile } from './media.ts'
import { element } from './widgets.ts'

/** How many siblings are searched for the closing tag. */
const siblingsMax = 64

class LineBreak extends WidgetType {
  override get lineBreaks(): number {
    return 1
  }

  override toDOM(): HTMLElement {
    return element('span', '', element('br'))
  }
}

const lineBreak = new LineBreak()

export const inlineHtml: Construct = {
  nodes: ['HTMLTag'],
  inline: (node, draw) => {
    const tag = draw.text(node.from, node.to)
    const name = /^<([a-z][a-z\d]*)[\s/>]/i.exec(tag)?.[1]?.toLowerCase() ?? ''
    if (name === 'img') for (const found of picturesIn(tag, node.from)) drawFile(found, draw)
    else if (name === 'br') {
      if (!draw.isRevealed(node.from, node.to)) draw.replace(node.from, node.to, lineBreak)
    } else {
      if (htmlElement(name)?.isAllowed) drawPair(node, name, tag, draw)
      // The reading view also leaves out tags that have no partner, as paper does.
      const isMarkup = draw.mode === 'reading' && htmlElement(firstHtmlTag(tag)?.name ?? '')
      if (isMarkup) draw.hide(node.from, node.to)
    }
  },
  follow: ({ from, to }, { state }) => {
    const address = attributeOf(state.sliceDoc(from, to), 'href')
    if (address !== null) state.facet(linkPorts).openAddress(address)
    return address !== null
  },
  linkItems: ({ from, to }, { state }) => {
    const address = attributeOf(state.sliceDoc(from, to), 'href')
    return address === null ? null : addressItems(address, state.facet(linkPorts).openAddress)
  },
}

function closingTag(open: SyntaxNode, name: string, draw: InlineDraw): SyntaxNode | null {
  let depth = 0
  let node = open.nextSibling
  for (let seen = 0; node !== null && seen < siblingsMax; node = node.nextSibling, seen++) {
    const tag = node.name === 'HTMLTag' ? /^<(\/?)(\w+)/.exec(draw.text(node.from, node.to)) : null
    if (tag?.[2]?.toLowerCase() !== name) continue
    depth += tag[1] === '' ? 1 : -1
    if (depth < 0) return node
  }
  return null
}

function drawPair(open: SyntaxNode, name: string, tag: string, draw: InlineDraw): void {
  const close = closingTag(open, name, draw)
  if (close === null || close.from === open.to) return
  const isRevealed = draw.isRevealed(open.from, close.to)
  const address = name === 'a' ? attributeOf(tag, 'href') : null
  if (address !== null && !isRevealed) draw.clickable(open.from, close.to, 'md-link', address)
  const color = name === 'font' ? attributeOf(tag, 'color') : null
  const style = safeStyle(color === null ? (attributeOf(tag, 'style') ?? '') : `color: ${color}`)
  const title = attributeOf(tag, 'title')
  const attributes = { ...(style === '' ? {} : { style }), ...(title === null ? {} : { title }) }
  const tagName = name === 'a' ? 'span' : name
  draw.add(Decoration.mark({ tagName, class: 'md-element', attributes }), open.to, close.from)
  if (isRevealed || draw.mode === 'reading') return
  draw.hideAround({ from: open.from, to: close.to }, { from: open.to, to: close.from })
}
