import { type DrawingElement, stringIn, typedTextOf } from '../../../src-shared/drawings/element.ts'
import { linksOf } from '../../../src-shared/markdown/links.ts'

/** The element's own link, or else the first one in its text. */
export function linkOf(element: DrawingElement): string | null {
  const own = stringIn(element, 'link')
  if (own !== '') return own
  const text = typedTextOf(element)
  const link = text.includes('[') ? linksOf(text).find(({ isLoose }) => !isLoose) : undefined
  return link === undefined ? null : text.slice(link.from, link.to)
}

/** Without the link that only its text gave it. Stored with a copy, that link would outlive the text. */
export function withOwnLink(element: DrawingElement): DrawingElement {
  const unlinked = { ...element, link: null }
  return element.link === linkOf(unlinked) ? unlinked : element
}
