/**
 * The subset of HTML that a note may show: text structure and colors, and nothing that runs scripts, loads resources or draws
 * outside its box.
 */
import { allowedElements, htmlElement } from '../../src-shared/markdown/html-elements.ts'
import { withPlayersAsLinks } from './videos.ts'

const attributes =
  'align alt color colspan dir height href lang open reversed rowspan src start title width data-style'.split(
    ' ',
  )

const styleProperties = new Set(
  'color background background-color font-style font-weight text-align text-decoration'.split(' '),
)

/** Keywords, numbers and colors. No other function is allowed, since some of them load. */
const plainValue = /^(?:[#\w\s.%-]+|(?:rgb|hsl)a?\([\d\s.,%/]+\))$/i

/** The allowed declarations of a `style` attribute. */
export function safeStyle(style: string): string {
  return style
    .split(';')
    .map((declaration) => declaration.split(':').map((part) => part.trim()))
    .filter(
      ([name = '', value = '']) =>
        styleProperties.has(name.toLowerCase()) && plainValue.test(value),
    )
    .map(([name, value]) => `${name}: ${value}`)
    .join('; ')
}

/** Elements of programs, forms and drawings, which the sanitizer removes. In a block they are markup, unless written like a name. */
const machinery =
  /^(?:script|style|template|noscript|svg|math|form|input|button|select|option|textarea|label|link|meta|base|title)$/

/** `<Name>` is a word, which the sanitizer would drop. */
function withWordsEscaped(html: string): string {
  return html.replace(/<\/?([a-z][\w-]*)[^<>]*>/gi, (tag, name: string) => {
    const isMarkup = htmlElement(name.toLowerCase()) !== undefined || machinery.test(name)
    return isMarkup || tag.includes('=') ? tag : `&lt;${tag.slice(1)}`
  })
}

let library: typeof import('dompurify').default | null = null

/** Addresses move to `data-src` and `data-href`, so that nothing loads or navigates unless the caller decides so. */
export async function sanitizeHtml(html: string): Promise<DocumentFragment> {
  const fragment = document.createDocumentFragment()
  try {
    library ??= (await import('dompurify')).default
  } catch {
    fragment.append(html) // the device is unreachable: shown as text
    return fragment
  }
  const prepared = withoutInlineStyles(withWordsEscaped(withPlayersAsLinks(html)))
  const clean = library.sanitize(prepared, {
    ALLOWED_TAGS: [...allowedElements],
    ALLOWED_ATTR: attributes,
    ADD_URI_SAFE_ATTR: ['data-style'],
    ALLOW_DATA_ATTR: false,
    ALLOW_ARIA_ATTR: false,
    RETURN_DOM_FRAGMENT: true,
  })
  if (clean === null) return fragment
  // The fragment still belongs to an inert document, in which pictures do not load.
  for (const element of clean.querySelectorAll<HTMLElement>('*')) {
    for (const name of ['src', 'href']) {
      const address = element.getAttribute(name)
      element.removeAttribute(name)
      if (address !== null) element.dataset[name] = address
    }
  }
  fragment.append(clean)
  for (const element of fragment.querySelectorAll<HTMLElement>('[data-style]')) {
    element.style.cssText = safeStyle(element.dataset.style ?? '')
    delete element.dataset.style
  }
  return fragment
}

/** Merely parsing a style or a handler makes the browser report a violation of its policy. Safety does not rest on this. */
export function withoutInlineStyles(html: string): string {
  return html
    .replace(/<(\/?)style\b/gi, '<$1template')
    .replace(/<base\b/gi, '<wbr')
    .replace(/<[a-z][^<>]*>/gi, (tag) => tag.replace(/(\s)(style|on[a-z]+)(?=\s*=)/gi, '$1data-$2'))
}
