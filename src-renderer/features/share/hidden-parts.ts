/** Removes what a page holds but does not show, and lists what it shows in place of something else. */
import { t } from '../../../src-shared/i18n/translate.ts'
import { decodeEntities } from '../../../src-shared/markdown/entities.ts'
import { element } from '../../markdown/element.ts'
import { dataUrlOf, fileOfDataUrl, rasterPicture } from './pictures.ts'
import type { AddRemark } from './remarks.ts'

/** Tooltips, and what the sanitizer has left of addresses that were not used. */
const hiddenAttributes = ['title', 'data-src', 'data-href']
/** Of the words that describe a diagram, in UTF-16 units. */
const altLengthMax = 300

export async function removeHiddenParts(page: HTMLElement, remark: AddRemark): Promise<void> {
  const all = <Found extends Element = HTMLElement>(selector: string): readonly Found[] =>
    Array.from(page.querySelectorAll<Found>(selector))
  for (const notice of all('.md-script-notice'))
    remark('source', notice.previousElementSibling?.textContent ?? '')
  for (const source of all('.md-error-source')) remark('source', source.textContent ?? '')
  for (const note of all('.drawing-remark')) remark('picture', note.textContent ?? '')
  for (const image of all<HTMLImageElement>('.drawing.is-partial > img'))
    remark('picture', t('An image in “{name}”', { name: image.alt }))
  for (const message of all('.md-error, .md-script-notice')) message.remove()

  for (const name of hiddenAttributes)
    for (const each of all(`[${name}]`)) each.removeAttribute(name)
  // Such as one that was only a comment.
  for (const heading of all('h1, h2, h3, h4, h5, h6'))
    if (heading.textContent?.trim() === '' && !heading.querySelector('img')) heading.remove()
  for (const details of all('details')) details.setAttribute('open', '')
  for (const tex of all('annotation'))
    tex.textContent = (tex.textContent ?? '').replace(/(\\.)|%.*/g, '$1')
  for (const image of all<HTMLImageElement>('.rendered-diagram > img'))
    image.alt = t('Diagram: {source}', { source: drawnWords(image.src) })
  // An SVG also has the targets of links, what other shapes cover, and the whole of a cropped picture.
  for (const image of all<HTMLImageElement>('.drawing > img')) {
    image.src = dataUrlOf(await rasterPicture(fileOfDataUrl(image.src), image))
    await image.decode()
  }
  for (const sheet of all('.canvas-sheet')) await trimCards(sheet, remark)
}

/** A diagram's source also has comments, and the names by which it knows its boxes. */
function drawnWords(address: string): string {
  const svg = new TextDecoder().decode(fileOfDataUrl(address).bytes)
  const words = svg.replace(/<(style|title|desc)\b.*?<\/\1>/gs, '').replace(/<[^<>]*>/g, ' ')
  return decodeEntities(words).replace(/\s+/g, ' ').trim().slice(0, altLengthMax).toWellFormed()
}

/** A card may show the first lines of a long note. The sheet is laid out unseen, to learn where each card ends. */
async function trimCards(sheet: HTMLElement, remark: AddRemark): Promise<void> {
  const place = new Text()
  sheet.replaceWith(place)
  const stage = document.body.appendChild(element('div', 'page-stage rendered', sheet))
  stage.getBoundingClientRect()
  await document.fonts.ready
  const boxes = sheet.querySelectorAll('.canvas-content, .canvas-name, .canvas-group-label')
  // All is measured first, since a change would move what follows it.
  const cuts = Array.from(boxes, (box) => ({
    box,
    ranges: clippedIn(box, box.getBoundingClientRect()),
  }))
  for (const { box, ranges } of cuts) {
    const isCut = ranges.some((range) => range.toString().trim() !== '')
    for (const range of ranges) range.deleteContents()
    if (isCut) remark('cut', box.textContent ?? '')
  }
  place.replaceWith(sheet)
  stage.remove()
}

/** The parts of a node that lie below the frame or beside it. */
function clippedIn(parent: Node, frame: DOMRect): readonly Range[] {
  const isOutside = (range: Range): boolean => {
    const { top, left, right, width } = range.getBoundingClientRect()
    return width > 0 && (top >= frame.bottom || left >= frame.right || right <= frame.left)
  }
  return Array.from(parent.childNodes).flatMap((node) => {
    const range = new Range()
    range.selectNode(node)
    if (isOutside(range)) return [range]
    if (!(node instanceof Text))
      return node instanceof Element && node.matches('.katex') ? [] : clippedIn(node, frame)
    // Finds the first word from which on the rest is outside.
    const starts = Array.from(
      node.data.matchAll(/\p{Ideographic}|[^\s\p{Ideographic}]+/gu),
      ({ index }) => index,
    )
    let low = 0
    let high = starts.length
    while (low < high) {
      const middle = (low + high) >> 1
      range.setStart(node, starts[middle] ?? 0)
      if (isOutside(range)) high = middle
      else low = middle + 1
    }
    if (low === starts.length) return []
    range.setStart(node, starts[low] ?? 0)
    return [range]
  })
}
