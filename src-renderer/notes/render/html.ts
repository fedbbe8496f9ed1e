/** HTML that stands in a note. It reaches the page only through the sanitiser, or as elements made here without its attributes. */
import { decodeEntities } from '../../../src-shared/markdown/entities.ts'
import { htmlTagsIn } from '../../../src-shared/markdown/html.ts'
import { safeStyle, sanitizeHtml } from '../editor/preview/sanitize.ts'
import { element } from '../editor/preview/widgets.ts'
import { renderAddress, renderEmbed } from './links.ts'
import type { Rendering } from './rendering.ts'

const inlineNames = new Set(
  'abbr b cite code del em font i ins kbd mark q rp rt ruby s small span strike strong sub sup u var'.split(
    ' ',
  ),
)

export type InlineTag =
  | { readonly kind: 'open'; readonly name: string; readonly node: HTMLElement }
  | { readonly kind: 'close'; readonly name: string }
  | { readonly kind: 'whole'; readonly node: Node }

function picture(rendering: Rendering, read: (name: string) => string | null): Node {
  const [destination, alt] = [read('src') ?? '', read('alt') ?? '']
  const width = Number.parseInt(read('width') ?? '', 10) || null
  return renderEmbed(rendering, { destination, link: null, alt, width })
}

/** A tag within a paragraph. Null if it is not one that notes may use. */
export function inlineTag(rendering: Rendering, tag: string): InlineTag | null {
  const [{ name = '', attributes = undefined } = {}] = htmlTagsIn(tag, 0)
  const read = (attribute: string) => decodeEntities(attributes?.get(attribute)?.text ?? '')
  if (name === 'br') return { kind: 'whole', node: element('br') }
  if (name === 'img') return { kind: 'whole', node: picture(rendering, read) }
  if (name !== 'a' && !inlineNames.has(name)) return null
  if (tag.startsWith('</')) return { kind: 'close', name }
  if (name === 'a') return { kind: 'open', name, node: renderAddress(rendering, read('href'), []) }
  const node = document.createElement(name)
  const style = safeStyle(`${read('style')};color:${read('color')}`)
  if (style !== '') node.style.cssText = style
  return { kind: 'open', name, node }
}

export function renderHtmlBlock(rendering: Rendering, html: string): HTMLElement {
  const box = element('div', 'rendered-html')
  if (rendering.ports.isImmediate === true) return element('pre', '', html)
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
