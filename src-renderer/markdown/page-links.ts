import { followChain } from '../../src-shared/links/anchors.ts'
import type { MarkdownLink } from '../../src-shared/markdown/links.ts'

/** Points the links that mean a heading of this page at it. Only headings that are linked get an id. */
export function linkWithinPage(
  root: HTMLElement,
  links: ReadonlyMap<HTMLElement, MarkdownLink>,
): void {
  const headings = Array.from(root.querySelectorAll('h1, h2, h3, h4, h5, h6'))
  const outline = headings.map(({ textContent, tagName }) => ({
    text: textContent ?? '',
    level: Number(tagName.slice(1)),
  }))
  for (const [anchor, { path, heading }] of links) {
    if (path !== '' || heading === null) continue
    const index = followChain(outline, heading)?.at(-1)?.index ?? -1
    const target = headings[index]
    if (target === undefined) continue
    target.id = `heading-${index + 1}`
    anchor.setAttribute('href', `#${target.id}`)
  }
}
