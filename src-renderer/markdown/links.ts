import type { MarkdownLink } from '../../src-shared/markdown/links.ts'
import { element } from './element.ts'
import { foundLink } from './file-links.ts'
import { labelOf, standInText } from './link-label.ts'
import type { Embed, Rendering } from './rendering.ts'
import { safeLink } from './safe-link.ts'
import { isVideoAddress } from './videos.ts'

type Label = readonly (Node | string)[]

export function renderAddress({ ports }: Rendering, address: string, label: Label): HTMLElement {
  const anchor = element('a', 'md-link is-external', label)
  const url = safeLink(address)
  if (ports.address !== undefined) ports.address(anchor, address)
  else if (url !== null) anchor.href = url.href
  return anchor
}

export function renderLink(rendering: Rendering, link: MarkdownLink, label: Label): HTMLElement {
  if (link.isExternal) return renderAddress(rendering, link.path, label)
  const anchor = element('a', 'md-link', label)
  rendering.ports.link?.(anchor, link)
  return anchor
}

export function embedOf(link: MarkdownLink): Embed {
  const { alt, width } = foundLink(link)
  return { destination: link.destination, link, alt, width }
}

/** Shows a link until the embed has loaded, or permanently if there is nothing to embed. */
export function renderEmbed(rendering: Rendering, embed: Embed): Node {
  const { link, destination } = embed
  const alt = standInText(embed.alt)
  const address = link?.path ?? destination
  if (isVideoAddress(address))
    return renderAddress(rendering, address, [alt === '' ? address : `${alt}: ${address}`])
  const embedded = rendering.ports.embed?.(embed) ?? null
  if (embedded instanceof Node) return embedded
  const fallback =
    link === null
      ? renderAddress(rendering, destination, [alt || destination])
      : renderLink(rendering, link, [labelOf({ ...link, label: alt })])
  if (embedded !== null) {
    const replace = (node: Node | null) => node !== null && fallback.replaceWith(node)
    rendering.pending.push(embedded.then(replace))
  }
  return fallback
}
