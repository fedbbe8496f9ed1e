/** Rewrites the parts of a page that Readability would drop or garble, because it judges by class names and runs after scripts. */

import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { cleanListings } from '../../../../src-shared/html/code-listings.ts'
import {
  classOf,
  closest,
  type HtmlElement,
  markdownAttribute,
  remove,
  replace,
  selectAll,
  unwrap,
} from '../../../../src-shared/html/dom.ts'
import {
  convertFootnotes,
  noteAttribute,
  referenceAttribute,
} from '../../../../src-shared/html/footnotes.ts'
import { convertFormulas } from '../../../../src-shared/html/formulas.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'
import { markHidden, placeStreamedParts } from './visibility.ts'

/** An element with less text than this around a block only frames it, perhaps with a label or a button. */
const frameLengthMax = 40

export function wordsOf(element: HtmlElement): string {
  return onOneLine(element.textContent ?? '')
}

export function preparePage(root: HtmlElement, pageUrl: string | null): void {
  for (const attribute of [markdownAttribute, noteAttribute, referenceAttribute])
    for (const element of selectAll(root, `[${attribute}]`)) element.removeAttribute(attribute)
  placeStreamedParts(root)
  if (pageUrl !== null && !root.querySelector('base[href]')) shortenOwnLinks(root, pageUrl)
  findPictures(root)
  convertFormulas(root)
  markHidden(root)
  cleanListings(root)
  convertFootnotes(root)
  keepHeadings(root)
  removeFrames(root)
}

/** A browser saves the links within a page with the page's whole address. */
function shortenOwnLinks(root: HtmlElement, pageUrl: string): void {
  const page = pageUrl.replace(/#.*/, '')
  for (const link of selectAll(root, 'a[href]')) {
    const address = link.getAttribute('href') ?? ''
    if (address.startsWith(`${page}#`)) link.setAttribute('href', address.slice(page.length))
  }
}

/** Readers' comments have a form, dates or classes of their own, and related articles are links. */
function isChapter(section: HtmlElement, heading: HtmlElement): boolean {
  if (section.querySelector('textarea,time,article')) return false
  const parts = selectAll(section, 'div,ol,ul,li,p,form')
  if (
    parts.some(
      (part) =>
        /comment|reply|disqus/i.test(`${classOf(part)} ${part.getAttribute('id')}`) &&
        !closest(part, /^PRE$/),
    )
  )
    return false
  if (/^(ARTICLE|MAIN)$/.test(section.previousElementSibling?.nodeName ?? '')) return false
  const linked = selectAll(section, 'a').map(wordsOf).join('')
  return 2 * linked.length < wordsOf(section).length - wordsOf(heading).length
}

const lettersOf = (text: string): string => text.toLowerCase().replace(/\P{L}/gu, '')

/** A heading's id is made from its words, which may well be "related" or "comment". */
function keepHeadings(root: HtmlElement): void {
  for (const heading of selectAll(root, 'h1,h2,h3,h4,h5,h6')) {
    for (const link of selectAll(heading, 'a[href^="#"]')) {
      if (/[\p{L}\p{N}]/u.test(wordsOf(link))) unwrap(link)
      else remove(link)
    }
    if (heading.nodeName !== 'H1') heading.removeAttribute('id')
    if (heading.nodeName !== 'H1' && /header/i.test(classOf(heading)))
      heading.removeAttribute('class')
    const section = heading.parentNode
    const id = section?.getAttribute('id') ?? ''
    const name = lettersOf(wordsOf(heading))
    if (section === null || name === '' || !lettersOf(id).endsWith(name)) continue
    if ((lettersOf(id) === name && /\p{L}-\p{L}/u.test(id)) || isChapter(section, heading))
      section.removeAttribute('id')
  }
}

/** Frames around code and tables have classes such as `scroll` and `overflow-hidden`. */
function removeFrames(root: HtmlElement): void {
  const lengths = new Map<HtmlElement, number>()
  const lengthOf = (element: HtmlElement): number => {
    const length = lengths.get(element) ?? wordsOf(element).length
    lengths.set(element, length)
    return length
  }
  for (const block of selectAll(root, 'pre,th')) {
    const framed = block.nodeName === 'TH' ? closest(block, /^TABLE$/) : block
    for (let frame = framed?.parentNode; framed && frame?.nodeName === 'DIV';) {
      if (frame.hasAttribute('hidden') || lengthOf(frame) - lengthOf(framed) > frameLengthMax) break
      // A frame may name the language.
      if (framed === block) block.setAttribute('class', `${classOf(block)} ${classOf(frame)}`)
      unwrap(frame)
      frame = framed.parentNode
    }
  }
}

const lazySources = ['data-src', 'data-original', 'data-lazy-src', 'data-actualsrc']

/** Gives each picture the `src` that a browser would end up with, and removes counting pixels. */
function findPictures(root: HtmlElement): void {
  for (const figure of selectAll(root, 'figure')) fillFigure(figure)
  for (const image of selectAll(root, 'img')) {
    const pageUrl = sourceOf(image)
    if (pageUrl === '') continue
    const isPixel = ['width', 'height'].every((side) =>
      /^[01]$/.test(image.getAttribute(side) ?? ''),
    )
    if (isPixel && pageUrl === image.getAttribute('src')) remove(image)
    image.setAttribute('src', pageUrl)
    // Readability would put any address from another attribute in its place.
    if (/lazy/i.test(image.getAttribute('class') ?? '')) image.removeAttribute('class')
  }
  for (const fallback of selectAll(root, 'noscript')) showFallback(fallback)
}

/** A script would put the picture into its empty figure. */
function fillFigure(figure: HtmlElement): void {
  const pageUrl = [...lazySources, 'itemid'].map((name) => figure.getAttribute(name)).find(Boolean)
  if (!pageUrl || !/\b(jpe?g|png|webp)\b/i.test(pageUrl) || figure.querySelector('img')) return
  const image = figure.ownerDocument.createElement('img')
  image.setAttribute('src', pageUrl)
  figure.insertBefore(image, figure.firstChild)
}

/** A picture for browsers without scripts takes the place of its placeholders, such as a blurred copy. */
function showFallback(fallback: HtmlElement): void {
  const [image, ...others] = selectAll(fallback, 'img')
  if (image === undefined || others.length > 0) return
  const before = fallback.previousElementSibling
  const nameOf = (each: HtmlElement) =>
    fileNameOf((each.getAttribute('src') ?? '').replace(/\?.*/, ''))
  if (before?.nodeName === 'IMG') remove(before)
  const frame = fallback.previousElementSibling
  for (const copy of frame ? selectAll(frame, 'img') : [])
    if (nameOf(copy) === nameOf(image)) remove(copy)
  replace(fallback, image)
}

function sourceOf(image: HtmlElement): string {
  const lazy = lazySources.map((name) => image.getAttribute(name)).find(Boolean)
  const own = image.getAttribute('src') ?? ''
  const picture = closest(image, /^PICTURE$/)
  const sets = [image, ...(picture ? selectAll(picture, 'source') : [])].flatMap((element) => [
    element.getAttribute('data-srcset'),
    element.getAttribute('srcset'),
  ])
  const isOwnFinal = own !== '' && !own.startsWith('data:') && !sets[0]
  return lazy || (isOwnFinal ? own : largestIn(sets.find(Boolean) ?? '') || own)
}

/** An address in a `srcset` may have commas, but no spaces. */
function largestIn(sourceSet: string): string {
  const candidates = [...sourceSet.matchAll(/([^\s,]\S*?)(?:,+\s|,*$|\s+(?:([\d.]+)[wx])?)/g)]
  return candidates.sort((a, b) => Number(b[2] ?? 1) - Number(a[2] ?? 1))[0]?.[1] ?? ''
}
