/** Draws the quoted passages over the pages. The PDF itself never changes. */

import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { FileQuote } from '../../../../src-shared/ipc/files.ts'
import { element } from '../../../markdown/element.ts'
import type { Components } from '../components.ts'
import { parseFragment, selectionIn } from '../pdf-link.ts'
import { type Item, type LinkedPassage, locate } from './passages.ts'
import { boxesOf, elementsOf, itemsOf } from './text-layer.ts'

export interface Highlight extends FileQuote, LinkedPassage {
  /** For CSS. */
  readonly color: string
}

/** The colors of PDF++, whose links say `color=note`. */
const palette = new Map([
  ['yellow', '#ffd000'],
  ['red', '#ea5252'],
  ['note', '#086ddd'],
  ['important', '#bb61e5'],
])

/** A name, `r,g,b` or hexadecimal digits. Anything else gives yellow. */
function colorIn(fragment: string): string {
  const given = /(?:^|&)color=#?([\w,]+)/.exec(fragment)?.[1]?.toLowerCase() ?? ''
  const readings = [palette.get(given) ?? given, `rgb(${given})`, `#${given}`]
  return readings.find((color) => CSS.supports('color', color)) ?? colorIn('color=yellow')
}

/** In the order of the PDF. */
export function highlightsOf(quotes: readonly FileQuote[]): Highlight[] {
  return quotes
    .flatMap((quote) => {
      const { page } = parseFragment(quote.fragment)
      const selection = selectionIn(quote.fragment)
      return page && selection ? { ...quote, page, selection, color: colorIn(quote.fragment) } : []
    })
    .sort(
      (a, b) => a.page - b.page || a.selection.localeCompare(b.selection, 'en', { numeric: true }),
    )
}

export interface Highlights {
  show(highlights: readonly Highlight[]): void
  /** Scrolls to the passage and outlines it, as soon as its page is drawn. */
  reveal(passage: LinkedPassage): void
  /** The smallest under the pointer, so that one within another can be reached. */
  at(pointer: Pick<MouseEvent, 'clientX' | 'clientY'>): Highlight | undefined
}

interface View extends Pick<Components, 'viewer' | 'events'> {
  readonly scroller: HTMLElement
  readonly pdf: PDFDocumentProxy
}

export function drawHighlights(view: View, signal: AbortSignal): Highlights {
  const { scroller, pdf, viewer, events } = view
  let all: readonly Highlight[] = []
  let revealed: LinkedPassage | null = null
  let isArriving = false
  const drawn = new WeakMap<Element, Highlight>()
  /** By the elements of a page, so that they go when its text leaves the window. */
  const texts = new WeakMap<readonly HTMLElement[], Promise<readonly Item[]>>()

  const draw = async (page: number): Promise<void> => {
    const elements = elementsOf(viewer, page)
    if (elements === null) return
    const sheet: HTMLElement = viewer.getPageView(page - 1).div
    const isWanted = revealed?.page === page || all.some((each) => each.page === page)
    if (isWanted && !texts.has(elements)) texts.set(elements, itemsOf(pdf, page))
    const items = (await texts.get(elements)?.catch(() => null)) ?? []
    if (signal.aborted || elementsOf(viewer, page) !== elements) return
    sheet.querySelector('.pdf-highlights')?.remove()
    if (items.length === 0) return
    const layer = sheet.appendChild(element('div', 'pdf-highlights'))
    const frame = layer.getBoundingClientRect()
    const markOf = (selection: string, words: string): HTMLElement => {
      const passage = locate(items, selection, words)
      const mark = element('div', 'pdf-highlight')
      if (passage !== null)
        mark.append(...boxesOf(elements, items, passage).map((box) => boxIn(frame, box)))
      return mark
    }
    const here = all.filter((each) => each.page === page)
    const marks = here.map((highlight) => {
      const mark = markOf(highlight.selection, highlight.words)
      mark.style.color = highlight.color
      drawn.set(mark, highlight)
      return mark
    })
    layer.append(...marks)
    if (revealed?.page !== page) return
    const { selection } = revealed
    // A link in Trash has no highlight.
    const mark =
      marks[here.findIndex((each) => each.selection === selection)] ??
      layer.appendChild(markOf(selection, ''))
    mark.classList.add('is-revealed')
    if (isArriving && mark.firstElementChild !== null) scrollTo(mark.firstElementChild, scroller)
    isArriving = false
  }
  const drawAll = (): void => {
    for (const { id } of viewer.getCachedPageViews() as Set<{ id: number }>) void draw(id)
  }
  events.on('textlayerrendered', ({ pageNumber }: { pageNumber: number }) => void draw(pageNumber))
  const forget = (): void => {
    if (revealed === null) return
    revealed = null
    drawAll()
  }
  scroller.addEventListener('pointerdown', forget, { signal })

  return {
    show: (highlights) => {
      all = highlights
      drawAll()
    },
    reveal: (passage) => {
      revealed = passage
      isArriving = true
      drawAll()
    },
    at: ({ clientX: x, clientY: y }) => {
      const isHit = (box: Element): boolean => {
        const { left, right, top, bottom } = box.getBoundingClientRect()
        return x >= left && x <= right && y >= top && y <= bottom
      }
      return [...scroller.querySelectorAll('.pdf-highlight')]
        .filter((mark) => [...mark.children].some(isHit))
        .flatMap((mark) => drawn.get(mark) ?? [])
        .sort((a, b) => a.words.length - b.words.length)[0]
    },
  }
}

/** In shares of the page, which hold at any zoom. */
function boxIn(page: DOMRect, box: DOMRect): HTMLElement {
  const drawn = document.createElement('div')
  const share = (part: number, whole: number): string => `${(100 * part) / whole}%`
  drawn.style.left = share(box.left - page.left, page.width)
  drawn.style.top = share(box.top - page.top, page.height)
  drawn.style.width = share(box.width, page.width)
  drawn.style.height = share(box.height, page.height)
  return drawn
}

/** `scrollIntoView` would also scroll the note around an embed. */
function scrollTo(target: Element, scroller: HTMLElement): void {
  const frame = scroller.getBoundingClientRect()
  const box = target.getBoundingClientRect()
  const isCutOff = box.left < frame.left || box.right > frame.right
  const down = box.top - frame.top - frame.height / 3
  scroller.scrollBy(isCutOff ? box.left - frame.left - frame.width / 10 : 0, Math.max(0, down))
}
