/** Between passages and the hidden text that pdf.js lays over a page, which has one element for each item. */
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { PDFViewer } from 'pdfjs-dist/legacy/web/pdf_viewer.mjs'
import { type DrawnText, withAccentsOnLetters } from '../../../../src-shared/files/pdf-accents.ts'
import { pagesIn, selectedRange } from '../copying.ts'
import { type Item, type Passage, partsOf } from './passages.ts'
import { withScripts } from './scripts.ts'

/** With the options of the text layer, so that their numbers and offsets are the same. */
export async function itemsOf(pdf: PDFDocumentProxy, page: number): Promise<readonly DrawnText[]> {
  const options = { includeMarkedContent: true, disableNormalization: true }
  const { items } = await (await pdf.getPage(page)).getTextContent(options)
  return withScripts(withAccentsOnLetters(items.filter((item) => 'str' in item)))
}

/** Null while the page's text is not in the window. The element of an empty item never is. */
export function elementsOf(viewer: PDFViewer, page: number): readonly HTMLElement[] | null {
  const layer = viewer.getPageView(page - 1)?.textLayer
  const isShown = layer?.div.isConnected && !layer.div.hidden
  return isShown && layer.div.querySelector('.endOfContent') ? layer.highlighter.textDivs : null
}

export interface SelectedPart {
  readonly page: number
  /** Null: the page's text is not in the window, and counts whole. */
  readonly passage: Passage | null
}

export function selectedParts(scroller: HTMLElement, viewer: PDFViewer): readonly SelectedPart[] {
  const range = selectedRange(scroller)
  if (range === null) return []
  return pagesIn(scroller, range).flatMap(({ dataset }): SelectedPart[] => {
    const page = Number(dataset.pageNumber)
    const elements = elementsOf(viewer, page)
    if (elements === null || elements.length === 0) return [{ page, passage: null }]
    // A selection may also start or end between two elements, as it does at the end of a line.
    const isSelected = (each: HTMLElement): boolean =>
      each.isConnected && range.intersectsNode(each)
    const first = elements.findIndex(isSelected)
    const last = elements.findLastIndex(isSelected)
    const start = elements[first]
    const end = elements[last]
    if (start === undefined || end === undefined) return []
    const from = offsetIn(start, range.startContainer, range.startOffset) ?? 0
    const to = offsetIn(end, range.endContainer, range.endOffset) ?? end.textContent.length
    return [{ page, passage: [first, from, last, to] }]
  })
}

/** Find divides an element's text among several nodes. */
function offsetIn(element: HTMLElement, node: Node, offset: number): number | null {
  if (!element.contains(node)) return null
  const before = new Range()
  before.setStart(element, 0)
  before.setEnd(node, offset)
  return before.toString().length
}

/** The boxes of a passage on the screen, with one for each run of a line. */
export function boxesOf(
  elements: readonly HTMLElement[],
  items: readonly Item[],
  passage: Passage,
): DOMRect[] {
  const boxes: DOMRect[] = []
  for (const { index, start, text } of partsOf(items, passage)) {
    const element = elements[index]
    if (element === undefined || text.trim() === '') continue
    const range = new Range()
    range.setStart(...pointIn(element, start))
    range.setEnd(...pointIn(element, start + text.length))
    // Text in two directions has several.
    for (const box of range.getClientRects()) {
      const before = boxes.at(-1)
      if (before !== undefined && isSameRun(before, box)) boxes.splice(-1, 1, union(before, box))
      else boxes.push(box)
    }
  }
  return boxes
}

function pointIn(element: HTMLElement, offset: number): [Node, number] {
  const texts = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
  let left = offset
  while (texts.nextNode()) {
    const { length } = texts.currentNode as Text
    if (left <= length) return [texts.currentNode, left]
    left -= length
  }
  return [element, element.childNodes.length]
}

/** Side by side, with no more than a wide space between them. Lines of a turned page are taller than wide, and stay apart. */
function isSameRun(a: DOMRect, b: DOMRect): boolean {
  const height = Math.min(a.height, b.height)
  const both = union(a, b)
  const isLevel = both.height < 1.5 * Math.max(a.height, b.height)
  return isLevel && a.width > a.height / 4 && both.width - a.width - b.width < height
}

function union(a: DOMRect, b: DOMRect): DOMRect {
  const left = Math.min(a.left, b.left)
  const top = Math.min(a.top, b.top)
  const right = Math.max(a.right, b.right)
  return new DOMRect(left, top, right - left, Math.max(a.bottom, b.bottom) - top)
}
