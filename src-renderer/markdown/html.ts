/** HTML that stands in a note. It reaches the page only through the sanitizer, or as elements made here without its attributes. */
import { decodeEntities } from '../../src-shared/markdown/entities.ts'
import { firstHtmlTag } from '../../src-shared/markdown/html.ts'
import { htmlElement } from '../../src-shared/markdown/html-elements.ts'
import { element } from './element.ts'
import { renderAddress, renderEmbed } from './links.ts'
import type { Rendering } from './rendering.ts'
import { safeStyle, sanitizeHtml } from './sanitize.ts'

export type InlineTag =
  | { readonly kind: 'open'; readonly name: string; readonly node: HTMLElement }
  | { readonly kind: 'close'; readonly name: string }
  | { readonly kind: 'whole'; readonly node: Node | string }

function picture(rendering: Rendering, read: (name: string) => string | null): Node {
  const destination = read('src') ?? ''
  const alt = read('alt') ?? ''
  const width = Number.parseInt(read('width') ?? '', 10) || null
  return renderEmbed(rendering, { destination, link: null, alt, width })
}

/** A tag within a paragraph. Null if it is a word in angle brackets. */
export function inlineTag(rendering: Rendering, tag: string): InlineTag | null {
  const { name = '', attributes = undefined } = firstHtmlTag(tag) ?? {}
  const read = (attribute: string) => decodeEntities(attributes?.get(attribute)?.text ?? '')
  const known = htmlElement(name)
  if (known === undefined) return null
  if (!known.isAllowed) return { kind: 'whole', node: known.separates ? ' ' : '' }
  if (/^(?:br|hr|wbr|col)$/.test(name)) return { kind: 'whole', node: document.createElement(name) }
  if (name === 'img') return { kind: 'whole', node: picture(rendering, read) }
  if (tag.startsWith('</')) return { kind: 'close', name }
  if (name === 'a') return { kind: 'open', name, node: renderAddress(rendering, read('href'), []) }
  const node = document.createElement(name)
  const style = safeStyle(`${read('style')};color:${read('color')}`)
  if (style !== '') node.style.cssText = style
  return { kind: 'open', name, node }
}

export function renderHtmlBlock(rendering: Rendering, html: string): HTMLElement {
  const box = element('div', 'rendered-html')
  if (rendering.ports.isImmediate === true) return element('pre', 'rendered-html', html)
  const fill = (fragment: DocumentFragment): void => {
    box.append(fragment)
    for (const image of box.querySelectorAll('img')) {
      const read = (name: string) => image.getAttribute(name === 'src' ? 'data-src' : name)
      image.replaceWith(picture(rendering, read))
    }
    for (const anchor of box.querySelectorAll<HTMLElement>('a[data-href]')) {
      anchor.replaceWith(
        renderAddress(rendering, anchor.dataset.href ?? '', [...anchor.childNodes]),
      )
    }
    if (rendering.ports.isDocument !== true) return
    for (const details of box.querySelectorAll('details')) details.open = true
  }
  rendering.pending.push(sanitizeHtml(html).then(fill))
  return box
}
