/// <reference path="./xml-parser.d.ts" />
/**
 * Asks Readability which texts and pictures are the article. It works on a copy, because it also cuts words out of sentences. The
 * copy is in its own small DOM, which reads only well-formed XML: on Turndown's it would lose paragraphs, as those lists are not live.
 */

import { Readability } from '@mozilla/readability'
import XmlParser from '@mozilla/readability/JSDOMParser.js'
import {
  type HtmlElement,
  type HtmlNode,
  isElement,
  markdownAttribute,
  textWithLines,
} from '../../../../src-shared/html/dom.ts'
import { noteAttribute } from '../../../../src-shared/html/footnotes.ts'
import { textIn } from '../../../../src-shared/html/lines.ts'
import { escapeMarkup } from '../text/markup.ts'

interface Attributed extends HtmlElement {
  getAttributeNames(): readonly string[]
}

interface Copy {
  getElementsByTagName(name: string): readonly Pick<HtmlElement, 'getAttribute'>[]
}

const xmlName = /^[a-z][\w-]*$/i
const placeAttribute = 'data-quire-place'

/** What the article is made of. Each is kept or left out as a whole. */
export function isPiece(node: HtmlNode): boolean {
  if (!isElement(node)) return textIn(node) !== ''
  return /^(IMG|VIDEO|AUDIO|IFRAME|EMBED|HR|PRE)$/.test(node.nodeName)
}

/** Adds to `pieces`, and numbers each copy by its place there. */
function xmlOf(node: HtmlNode, pieces: HtmlNode[]): string {
  const place = isPiece(node) ? ` ${placeAttribute}="${pieces.push(node) - 1}"` : ''
  if (node.nodeType === 3) {
    const text = escapeMarkup(node.parentNode?.getAttribute(markdownAttribute) ?? node.textContent)
    return place ? `<data${place}>${text}</data>` : text
  }
  // Long footnotes could be taken for the article.
  if (!isElement(node) || node.hasAttribute(noteAttribute)) return ''
  // Highlighted code has classes such as `comment` and `header`.
  if (node.nodeName === 'PRE') return `<pre${place}>${escapeMarkup(textWithLines(node))}</pre>`
  // A block of many links is left out, and an anchor without an address is none.
  const isAnchor = node.nodeName === 'A' && !node.hasAttribute('href')
  const tag = xmlName.test(node.nodeName) && !isAnchor ? node.nodeName.toLowerCase() : 'span'
  let xml = `<${tag}${place}`
  // What styles hide is marked already.
  for (const name of (node as Attributed).getAttributeNames())
    if (xmlName.test(name) && name !== placeAttribute && name !== 'style')
      xml += ` ${name}="${escapeMarkup(node.getAttribute(name))}"`
  xml += '>'
  if (/^(script|style|title)$/.test(tag)) xml += escapeMarkup(node.textContent)
  else
    for (let child = node.firstChild; child; child = child.nextSibling) xml += xmlOf(child, pieces)
  return `${xml}</${tag}>`
}

/** The chosen pieces of the page as `content`, and what the page says about them. */
export function runReadability(root: HtmlElement) {
  const pieces: HtmlNode[] = []
  const document = new XmlParser().parse(xmlOf(root, pieces), 'about:blank')
  const serializer = (article: unknown): HtmlNode[] =>
    (article as Copy).getElementsByTagName('*').flatMap((copy) => {
      const piece = pieces[Number(copy.getAttribute(placeAttribute) ?? -1)]
      // It finds some more lazy pictures.
      const src = copy.getAttribute('src')
      if (src && piece && isElement(piece)) piece.setAttribute('src', src)
      return piece ?? []
    })
  return new Readability(document, { keepClasses: true, serializer }).parse()
}
