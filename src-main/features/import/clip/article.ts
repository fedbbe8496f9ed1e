/** Finds a page's article and writes it as Markdown. It runs in the reader, and requests nothing. */
import { randomUUID } from 'node:crypto'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { utf8Length } from '../../../../src-shared/basics/utf8.ts'
import {
  closest,
  type HtmlElement,
  markdownAttribute,
  parseHtml,
  remove,
  replaceByMarkdown,
  selectAll,
} from '../../../../src-shared/html/dom.ts'
import { escapeMarkdown, linkLabel } from '../../../../src-shared/html/escape.ts'
import { elementToMarkdown } from '../../../../src-shared/html/to-markdown.ts'
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import {
  type DecodedText,
  decodeText,
  encodingNamed,
} from '../../../core/note-files/reading/encoding.ts'
import { declaredEncoding } from '../text/html-note.ts'
import { cutOut } from './cut-out.ts'
import { datelinesIn } from './dateline.ts'
import { frontMatterFor, ownAddressOf, publishedIn } from './page-facts.ts'
import { titleOf, typeable } from './page-title.ts'
import { preparePage, wordsOf } from './prepare-page.ts'
import { runReadability } from './readability.ts'

export interface Page {
  readonly url: string | null
  readonly html: string | Uint8Array
  /** Of bytes, as the server names it. */
  readonly encoding?: string
}

/** One place where the article shows a picture. */
export interface Picture {
  /** Absolute, unless the page has no address. May be `data:`. */
  readonly address: string
  /** As Markdown. */
  readonly label: string
  readonly isInLink: boolean
}

export interface Article {
  readonly title: string | null
  /** The note's text, with its front matter. */
  readonly parts: readonly (string | Picture)[]
  /** Some of the article's bytes have become U+FFFD. */
  readonly hasBadBytes?: boolean
}

/** Less text outside links is a sign-in form, a menu or an error. In UTF-8 bytes, so that a Chinese character counts for more. */
export const articleBytesMin = 140

const noArticle = message(
  'clip.no-article',
  'Quire found no article on this page. It has too little text, perhaps because it needs a sign-in or scripts.',
)
const unreadable = message('clip.unreadable', 'Quire couldn’t read the HTML of this page.')

const notUtf8 = message(
  'clip.unknown-encoding',
  'This page is not text in UTF-8, and names no other encoding. Save it, import the file, and choose its encoding there.',
)

export function articleOf({ url, html, encoding = '' }: Page): Outcome<Article, Message> {
  const page =
    typeof html === 'string' ? { text: html, hasBadBytes: false } : decodePage(html, encoding)
  if (page === null)
    return fail(typeof html !== 'string' && html.includes(0) ? unreadable : notUtf8)
  try {
    const article = articleIn(parseHtml(printable(page.text)), url)
    const isMarred = (part: string | Picture) => typeof part === 'string' && part.includes('\ufffd')
    return article.ok &&
      page.hasBadBytes &&
      [article.value.title ?? '', ...article.value.parts].some(isMarred)
      ? ok({ ...article.value, hasBadBytes: true })
      : article
  } catch {
    return fail(unreadable) // nested too deeply, or beyond the libraries in another way
  }
}

function decodePage(bytes: Uint8Array, served: string): DecodedText | null {
  const named = encodingNamed(served)
  const isWide = named?.startsWith('utf-16') ?? false
  const declared = (isWide && !bytes.includes(0) ? null : named) ?? declaredEncoding(bytes)
  // A browser leaves NULs out, and so does `printable`. In UTF-16 they are halves of characters.
  const decoded = decodeText(bytes, { declared, allowsNul: !isWide })
  return decoded.ok ? decoded.value : null
}

/** Without the characters that a browser does not show and a note cannot hold, also where they are written as numbers. */
function printable(html: string): string {
  return html
    .replace(/&#(x[\da-f]+|\d+);?/gi, (entity, digits: string) => {
      const code = Number(`0${digits}`)
      return code < 0x20 || code === 0x7f ? String.fromCharCode(code) : entity
    })
    .replace(/[\v\f\x85]/g, ' ')
    .replace(/[^\P{Cc}\t\n\r]/gu, '')
    .replace(/\p{Surrogate}/gu, '\ufffd')
}

function articleIn(root: HtmlElement, url: string | null): Outcome<Article, Message> {
  const pageUrl = url ?? ownAddressOf(root)
  const baseElement = root.querySelector('base[href]')?.getAttribute('href') ?? ''
  const base = URL.parse(baseElement, pageUrl ?? undefined)?.href ?? pageUrl ?? undefined
  const published = publishedIn(root)
  preparePage(root, pageUrl)
  const found = runReadability(root)
  if (!found?.content) return fail(noArticle)
  const title = titleOf(root, found, pageUrl)
  const datelines = datelinesIn(
    root,
    found.content.find(({ nodeType }) => nodeType === 3),
  )
  const dateInAddress = /\/(\d{4}\/\d\d\/\d\d)\//.exec(pageUrl ?? '')?.[1] ?? ''
  const content = cutOut(root, found.content)
  if (proseBytesIn(content) < articleBytesMin) return fail(noArticle)
  const heading = content.querySelector('h2')
  if (heading && typeable(wordsOf(heading)) === title) remove(heading)
  resolveLinks(content, base)
  escapeOpenBrackets(content)
  const frontMatter = frontMatterFor({
    source: pageUrl,
    author: found.byline ?? '',
    dates: [found.publishedTime ?? '', ...published, dateInAddress, ...datelines],
  })
  return ok({ title, parts: [frontMatter, ...partsOf(content, base), '\n'] })
}

function proseBytesIn(content: HtmlElement): number {
  const bytesIn = (element: HtmlElement): number => utf8Length(wordsOf(element))
  const formulas = selectAll(content, `[${markdownAttribute}]`).map((each) =>
    each.getAttribute(markdownAttribute),
  )
  const all = bytesIn(content) + utf8Length(formulas.join(''))
  return selectAll(content, 'a[href]').reduce((sum, link) => sum - bytesIn(link), all)
}

/** A link that does not lead to the web or to a person keeps only its words: it might find a note or a file of the user's. */
function resolveLinks(content: HtmlElement, base: string | undefined): void {
  for (const element of selectAll(content, 'a,video,audio,source,embed,iframe')) {
    const attribute = element.nodeName === 'A' ? 'href' : 'src'
    const written = element.getAttribute(attribute)
    const url = written ? URL.parse(written, base) : null
    if (url !== null && /^(https?|mailto|tel):$/.test(url.protocol))
      element.setAttribute(attribute, url.href)
    else element.removeAttribute(attribute)
  }
}

function mayBeginLink(text: string): boolean {
  let depth = 0
  for (const [bracket] of text.matchAll(/[[\]]/g))
    depth = Math.max(0, depth + (bracket === '[' ? 1 : -1))
  return depth > 0 || text.endsWith(']') || text.includes('](')
}

/** The converter escapes each text by itself, so `[1]` and a following `(see below)` would become a link. */
function escapeOpenBrackets(element: HtmlElement): void {
  // It escapes the words of a link as a whole, and code needs no escaping.
  if (element.hasAttribute('href') || /^(CODE|PRE|SAMP)$/.test(element.nodeName)) return
  for (let node = element.firstChild, next = node; node; node = next) {
    next = node.nextSibling
    if (node.nodeType === 1) escapeOpenBrackets(node as HtmlElement)
    if (node.nodeType !== 3 || !mayBeginLink(node.textContent ?? '')) continue
    for (const piece of node.textContent?.match(/\[|[^[]+/g) ?? []) {
      const part = element.ownerDocument.createTextNode(piece)
      element.insertBefore(part, node)
      if (piece === '[') replaceByMarkdown(part, '\\[')
    }
    remove(node)
  }
}

function partsOf(content: HtmlElement, base: string | undefined): (string | Picture)[] {
  // No page can contain this.
  const marker = randomUUID()
  const pictures: Picture[] = []
  for (const image of selectAll(content, 'img')) {
    const written = image.getAttribute('src')?.trim() ?? ''
    if (written === '' || closest(image, /^(CODE|PRE)$/)) {
      remove(image)
      continue
    }
    const isInLink = closest(image, /^A$/)?.hasAttribute('href') === true
    replaceByMarkdown(image, `${marker}${pictures.length}${marker}`)
    pictures.push({
      address: URL.parse(written, base)?.href ?? written,
      // A bar would end a table's cell, or start the picture's size.
      label: linkLabel(escapeMarkdown((image.getAttribute('alt') ?? '').replaceAll('|', '–'))),
      isInLink,
    })
  }
  // A rule at the start would be read as front matter.
  const markdown = elementToMarkdown(content).replace(/^(---\n+)+/, '')
  return markdown.split(marker).map((part, at) => (at % 2 ? (pictures[Number(part)] ?? '') : part))
}
