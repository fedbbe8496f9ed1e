/** A canvas goes as it is drawn: a card may show only the first lines of a long note, or lie under another. */
import { firstWhere } from '../../../src-shared/basics/collections.ts'
import { element } from '../../markdown/element.ts'
import type { AddRemark } from './remarks.ts'

const word = /\p{Ideographic}|[^\s\p{Ideographic}]+/gu

/** The sheet is laid out unseen, to learn where each word is. */
export async function trimCards(sheet: HTMLElement, remark: AddRemark): Promise<void> {
  const place = new Text()
  sheet.replaceWith(place)
  const stage = document.body.appendChild(element('div', 'page-stage rendered', sheet))
  stage.getBoundingClientRect()
  await document.fonts.ready
  const cards = Array.from(sheet.querySelectorAll('.canvas-card:not(.is-group)'), (card) => ({
    card,
    frame: card.getBoundingClientRect(),
  }))
  const boxes = sheet.querySelectorAll<HTMLElement>(
    '.canvas-content, .canvas-name, .canvas-group-label, .canvas-edge-label',
  )
  // All is measured first, since a change would move what follows it.
  const cuts = Array.from(boxes, (box) => {
    const frame = box.getBoundingClientRect()
    // The cards lie above the groups and the edges, each above those before it.
    const above = cards.slice(cards.findIndex(({ card }) => card.contains(box)) + 1)
    const covers = above.map((each) => each.frame).filter((cover) => overlaps(cover, frame))
    const covered = covers.length === 0 ? [] : coveredIn(box, covers, frame.width / box.offsetWidth)
    return { box, covered, clipped: clippedIn(box, frame) }
  })
  for (const { box, covered, clipped } of cuts) {
    const before = box.textContent ?? ''
    for (const { range, width } of covered) {
      const gap = element('span')
      gap.style.cssText = `display: inline-block; width: ${width}px`
      range.deleteContents()
      range.insertNode(gap)
    }
    for (const range of clipped) range.deleteContents()
    const left = box.textContent?.trim() ?? ''
    if (left !== before.trim()) remark('cut', left || before)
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
    const starts = Array.from(node.data.matchAll(word), ({ index }) => index)
    const first = firstWhere(starts, (start) => {
      range.setStart(node, start)
      return isOutside(range)
    })
    if (first === starts.length) return []
    range.setStart(node, starts[first] ?? 0)
    return [range]
  })
}

function overlaps(one: DOMRect, other: DOMRect): boolean {
  return (
    one.left < other.right &&
    other.left < one.right &&
    one.top < other.bottom &&
    other.top < one.bottom
  )
}

interface Covered {
  readonly range: Range
  /** Before the sheet is scaled, in CSS pixels. */
  readonly width: number
}

/** The words, formulas and pictures that lie wholly under another card. */
function coveredIn(parent: Node, covers: readonly DOMRect[], scale: number): readonly Covered[] {
  const ifCovered = (range: Range): readonly Covered[] => {
    const { left, right, top, bottom, width } = range.getBoundingClientRect()
    const isUnder = (cover: DOMRect): boolean =>
      cover.left <= left && right <= cover.right && cover.top <= top && bottom <= cover.bottom
    return covers.some(isUnder) ? [{ range, width: width / scale }] : []
  }
  return Array.from(parent.childNodes).flatMap((node) => {
    if (node instanceof Text) {
      return Array.from(node.data.matchAll(word)).flatMap(({ 0: letters, index }) => {
        const range = new Range()
        range.setStart(node, index)
        range.setEnd(node, index + letters.length)
        return ifCovered(range)
      })
    }
    if (!(node instanceof Element && node.matches('img, .katex')))
      return coveredIn(node, covers, scale)
    const range = new Range()
    range.selectNode(node)
    return ifCovered(range)
  })
}
