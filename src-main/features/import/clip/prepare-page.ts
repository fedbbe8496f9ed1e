/** Rewrites the parts of a page that Readability would drop or garble, because it judges by class names and runs after scripts. */
import {
  closest,
  type HtmlElement,
  markdownAttribute,
  remove,
  replace,
  replaceByMarkdown,
  selectAll,
  styleOf,
  textWithLines,
  unwrap,
} from '../../../../src-shared/html/dom.ts'
import { convertFormulas } from '../../../../src-shared/html/formulas.ts'
import { languageOf } from '../../../../src-shared/html/normalize.ts'
import { fileNameOf } from '../../../../src-shared/markdown/paths.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'

/** Line numbers of code, and Wikipedia's links for editing. */
const clutter = 'td.gutter,td.rouge-gutter,.linenos,td.lntd:first-child,.mw-editsection'
/** An element with less text than this around a block only frames it, perhaps with a label or a button. */
const frameLengthMax = 40

export function wordsOf(element: HtmlElement): string {
  return onOneLine(element.textContent ?? '')
}

export function preparePage(root: HtmlElement): void {
  for (const element of selectAll(root, `[${markdownAttribute}]`))
    element.removeAttribute(markdownAttribute)
  for (const element of selectAll(root, clutter)) remove(element)
  keepFormulas(root)
  keepCode(root)
  keepHeadings(root)
  removeFrames(root)
  findPictures(root)
  // Readability removes styles, but the converter needs them to keep words and lines apart.
  for (const element of selectAll(root, '[style]'))
    element.setAttribute('data-style', element.getAttribute('style') ?? '')
}

/** A formula's source is hidden, or in a script. */
function keepFormulas(root: HtmlElement): void {
  convertFormulas(root)
  for (const script of selectAll(root, 'script[type^="math/tex"]')) {
    if (script.getAttribute('type')?.includes('display'))
      replaceByMarkdown(script, `$$\n${script.textContent?.trim()}\n$$`, 'block')
    else replaceByMarkdown(script, `$${wordsOf(script)}$`)
  }
}

/** Highlighted code has classes such as `comment` and `header`. */
function keepCode(root: HtmlElement): void {
  for (const block of selectAll(root, 'pre')) {
    for (const button of selectAll(block, 'button')) remove(button)
    block.setAttribute('data-language', languageOf(block))
    block.textContent = textWithLines(block)
    block.removeAttribute('class')
  }
}

/** A heading's id is made from its words, which may well be "related" or "comment". */
function keepHeadings(root: HtmlElement): void {
  for (const heading of selectAll(root, 'h2,h3,h4,h5,h6')) {
    for (const link of selectAll(heading, 'a[href^="#"]')) {
      if (/[\p{L}\p{N}]/u.test(wordsOf(link))) unwrap(link)
      else remove(link)
    }
    heading.removeAttribute('id')
    if (/header/i.test(heading.getAttribute('class') ?? '')) heading.removeAttribute('class')
    const slug = wordsOf(heading).toLowerCase().replace(/\W+/g, '-')
    const section = heading.parentNode
    if (slug.includes('-') && section?.getAttribute('id') === slug) section.removeAttribute('id')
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
    for (let frame = framed?.parentNode; framed && frame?.nodeName === 'DIV'; ) {
      const isHidden = frame.hasAttribute('hidden') || styleOf(frame, 'display') === 'none'
      if (isHidden || lengthOf(frame) - lengthOf(framed) > frameLengthMax) break
      unwrap(frame)
      frame = framed.parentNode
    }
  }
}

const lazySources = ['data-src', 'data-original', 'data-lazy-src', 'data-actualsrc']

/** Gives each picture the `src` that a browser would end up with, and removes counting pixels. */
function findPictures(root: HtmlElement): void {
  for (const image of selectAll(root, 'img')) {
    const source = sourceOf(image)
    if (source === '') continue
    const isPixel = ['width', 'height'].every((side) =>
      /^[01]$/.test(image.getAttribute(side) ?? ''),
    )
    if (isPixel && source === image.getAttribute('src')) remove(image)
    image.setAttribute('src', source)
    // Readability would put any address from another attribute in its place.
    if (/lazy/i.test(image.getAttribute('class') ?? '')) image.removeAttribute('class')
  }
  for (const fallback of selectAll(root, 'noscript')) showFallback(fallback)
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
