import { followChain } from '../../src-shared/links/anchors.ts'
import type { MarkdownLink } from '../../src-shared/markdown/links.ts'

function headingsIn(root: HTMLElement): readonly Element[] {
  return Array.from(root.querySelectorAll('h1, h2, h3, h4, h5, h6'))
}

/** Finds the heading that a link names. */
export function headingFinder(root: HTMLElement): (name: string) => Element | undefined {
  const headings = headingsIn(root)
  const outline = headings.map(({ textContent, tagName }) => ({
    text: textContent ?? '',
    level: Number(tagName.slice(1)),
  }))
  return (name) => headings[followChain(outline, name)?.at(-1)?.index ?? -1]
}

/** Points the links that mean a heading of this page at it. Only headings that are linked get an id. */
export function linkWithinPage(
  root: HTMLElement,
  links: ReadonlyMap<HTMLElement, MarkdownLink>,
): void {
  const headings = headingsIn(root)
  const find = headingFinder(root)
  for (const [anchor, { path, heading }] of links) {
    const target = path === '' && heading !== null ? find(heading) : undefined
    if (target === undefined) continue
    target.id = `heading-${headings.indexOf(target) + 1}`
    anchor.setAttribute('href', `#${target.id}`)
  }
}
