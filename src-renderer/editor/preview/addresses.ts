import type { EditorState } from '@codemirror/state'
import type { SyntaxNode } from '@lezer/common'
import { renderAddress } from '../../markdown/links.ts'
import { sourceOf } from '../../markdown/rendering.ts'
import type { Construct } from './construct.ts'
import { addressItems } from './link-items.ts'
import { linkPorts } from './link-ports.ts'

/** The parser also calls the destination of a Markdown link a URL. */
function isBare({ parent, prevSibling }: SyntaxNode): boolean {
  const isInLink = parent?.name === 'Link' || parent?.name === 'Image'
  return (
    !isInLink || (prevSibling?.name !== 'LinkMark' && parent.getChildren('LinkMark').length < 3)
  )
}

/** As GitHub reads `www.example.org` and `ann@example.org`. Null for a path. */
function completeAddress(address: string): string | null {
  if (/^[a-z][a-z0-9+.-]+:/i.test(address)) return address
  if (/^www\./i.test(address)) return `https://${address}`
  return /^[^\s/]+@[^\s/]+$/.test(address) ? `mailto:${address}` : null
}

function bareAddress(url: SyntaxNode, state: EditorState): string | null {
  return url.name === 'URL' && isBare(url)
    ? completeAddress(state.sliceDoc(url.from, url.to))
    : null
}

/** Addresses that stand by themselves, with or without `<>`. */
export const addresses: Construct = {
  nodes: ['URL', 'Autolink'],
  inline: (url, draw) => {
    if (url.name !== 'URL') return
    if (!isBare(url) || completeAddress(draw.text(url.from, url.to)) === null) return
    const { from, to } = url.parent?.name === 'Autolink' ? url.parent : url
    if (draw.isRevealed(from, to)) return draw.mark(url.from, url.to, 'md-link is-bare')
    draw.clickable(url.from, url.to, 'md-link is-bare is-external')
    draw.hideAround({ from, to }, url)
  },
  follow: (url, { state }) => {
    const address = bareAddress(url, state)
    if (address !== null) state.facet(linkPorts).openAddress(address)
    return address !== null
  },
  linkItems: (url, { state }) => {
    const address = bareAddress(url, state)
    return address === null ? null : addressItems(address, state.facet(linkPorts).openAddress)
  },
  html: (rendering, node) => {
    const text = sourceOf(rendering, node.getChild('URL') ?? node)
    if (node.matchContext(['Link'])) return text
    return renderAddress(rendering, (completeAddress(text) ?? text).replaceAll('\\', '%5C'), [text])
  },
}
