/** One view of an open PDF: its position, zoom and search. */
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { withAccentsJoined } from '../../../src-shared/files/pdf-accents.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import { type ComponentPorts, createComponents, isMissed, isSearching } from './components.ts'
import { copyAcrossPages } from './copying.ts'
import { fittedWidthOf } from './page-widths.ts'
import type { PdfPorts } from './pdf-ports.ts'
import { drawHighlights, type Highlights } from './quotes/highlights.ts'
import { type SelectedPart, selectedParts } from './quotes/text-layer.ts'

/** `auto` fits the width, but enlarges no more than is comfortable to read. */
export type Zoom = number | 'auto' | 'page-width'

const zoomSteps = [0.25, 0.33, 0.5, 0.67, 0.75, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3, 4, 5]
const zoomRange = { min: 0.25, max: 5 } as const
const autoScaleMax = 1.25
/** Beside a fitted page, on both sides together, in CSS pixels. */
const fitMargin = 40
/** While the wheel turns, pages are stretched, and drawn again after this pause, in ms. */
const redrawDelayMs = 250

export interface Position {
  readonly page: number
  readonly zoom?: Zoom | undefined
  /** The upper left corner of the view, in the page's own units. Absent: the top of the page. */
  readonly corner?: readonly [left: number, top: number]
}

export interface ReaderState {
  readonly page: number
  readonly scale: number
  readonly isFitted: boolean
  /** `current` is 0 until a match is selected. Null: there is no search, or no result yet. */
  readonly matches: { readonly current: number; readonly total: number } | null
  /** A search has read all pages, and none has text. */
  readonly lacksText: boolean
}

/** Text is found as a phrase; of a list, each entry. */
export type Query = string | readonly string[]

export interface Reader extends Readable<ReaderState> {
  readonly highlights: Highlights
  /** What is selected, for each of its pages. */
  selected(): readonly SelectedPart[]
  goTo(position: Position): void
  /** Follows an entry of the outline. */
  follow(destination: string | unknown[]): void
  /** Returns to the last position, after the element has been moved. */
  restore(): void
  /** Whether the current page goes on beyond the left (-1) or right (1) edge of the view. */
  isCutOff(side: number): boolean
  setZoom(zoom: Zoom): void
  stepZoom(step: 1 | -1): void
  /** Keeps the point under the pointer in place. */
  zoomAt(factor: number, pointer: Pick<MouseEvent, 'clientX' | 'clientY'>): void
  /** Without a step, selects the first match from the current page on. */
  find(query: Query, step?: 1 | -1): void
  endFind(): void
  destroy(): void
}

export interface ReaderPorts extends ComponentPorts, Pick<PdfPorts, 'notify'> {
  /** `page` is the one that the user sees most of, which may be the one after `position`'s. */
  onMove(position: Position, page: number): void
}

interface Location {
  readonly pageNumber: number
  readonly left: number
  readonly top: number
}

interface FindEvent {
  readonly state?: number
  readonly matchesCount: NonNullable<ReaderState['matches']>
}

export function createReader(
  scroller: HTMLDivElement,
  pdf: PDFDocumentProxy,
  start: Position,
  ports: ReaderPorts,
): Reader {
  const ending = new AbortController()
  const { viewer, events, links, hasText } = createComponents(scroller, ports, ending.signal)
  copyAcrossPages(scroller, pdf, ports.notify, ending.signal)
  const state = createStore<ReaderState>({
    page: Math.min(start.page, pdf.numPages),
    scale: 1,
    isFitted: true,
    matches: null,
    lacksText: false,
  })
  let zoom = start.zoom ?? 'auto'
  let position = start
  /** False until the pages exist, and while the view is hidden: its scroll position then means nothing. */
  let isPlaced = false
  let hasPages = false

  const isVisible = (): boolean =>
    hasPages && scroller.offsetParent !== null && scroller.clientWidth > 0
  const applyZoom = (): void => {
    const fitted = (scroller.clientWidth - fitMargin) / fittedWidthOf(pdf)
    const scale = { auto: Math.min(autoScaleMax, fitted), 'page-width': fitted }
    viewer.currentScale =
      typeof zoom === 'number'
        ? Math.min(zoomRange.max, Math.max(zoomRange.min, zoom))
        : Math.max(0.01, scale[zoom])
  }
  const currentBox = (): DOMRect | undefined =>
    viewer.getPageView(viewer.currentPageNumber - 1)?.div.getBoundingClientRect()
  /** All pages are centered on the widest, which may be wider than the view. */
  const center = (): void => {
    if ((currentBox()?.width ?? 0) <= scroller.clientWidth)
      scroller.scrollLeft = (scroller.scrollWidth - scroller.clientWidth) / 2
  }
  const goTo = (to: Position): void => {
    position = to
    zoom = to.zoom ?? zoom
    isPlaced = false
    if (!isVisible()) return
    applyZoom()
    const pageNumber = Math.max(1, Math.min(to.page, pdf.numPages))
    const spot = to.corner && {
      destArray: [null, { name: 'XYZ' }, ...to.corner, null],
      allowNegativeOffset: true,
    }
    viewer.scrollPageIntoView({ pageNumber, ...spot })
    center()
    isPlaced = true
    viewer.update()
  }
  const setZoom = (to: Zoom): void => {
    zoom = to
    applyZoom()
    center()
    viewer.update()
  }
  events.on('pagesinit', () => {
    hasPages = true
    goTo(position)
  })
  // Until now, every page was taken to be as wide as the first.
  events.on('pagesloaded', () => isPlaced && isVisible() && center())
  events.on('updateviewarea', ({ location }: { location: Location }) => {
    if (!isPlaced || !isVisible()) return
    position = { page: location.pageNumber, corner: [location.left, location.top], zoom }
    state.merge({
      page: viewer.currentPageNumber,
      scale: viewer.currentScale,
      isFitted: zoom === 'page-width',
    })
    ports.onMove(position, viewer.currentPageNumber)
  })
  const count = ({ state: progress, matchesCount }: FindEvent): void => {
    if (progress !== undefined && isSearching(progress)) return
    state.merge({ matches: matchesCount, lacksText: isMissed(progress) && !hasText() })
  }
  events.on('updatefindmatchescount', count)
  events.on('updatefindcontrolstate', count)

  let width = scroller.clientWidth
  const resizing = new ResizeObserver(() => {
    const before = width
    width = scroller.clientWidth
    if (!isVisible()) isPlaced = false
    else if (!isPlaced) goTo(position)
    else if (width !== before && typeof zoom === 'string') setZoom(zoom)
    else viewer.update()
  })
  resizing.observe(scroller)
  links.setDocument(pdf)
  viewer.setDocument(pdf)

  return {
    get: state.get,
    subscribe: state.subscribe,
    highlights: drawHighlights({ scroller, pdf, viewer, events }, ending.signal),
    selected: () => selectedParts(scroller, viewer),
    goTo,
    setZoom,
    restore: () => goTo(position),
    isCutOff: (side) => {
      const page = currentBox()
      const { left } = scroller.getBoundingClientRect()
      if (page === undefined) return false
      return (side < 0 ? left - page.left : page.right - left - scroller.clientWidth) > 1
    },
    follow: (destination) => void links.goToDestination(destination).catch(() => undefined),
    stepZoom: (step) => {
      const now = viewer.currentScale
      const next =
        step > 0
          ? zoomSteps.find((each) => each > now + 0.02)
          : zoomSteps.findLast((each) => each < now - 0.02)
      if (next !== undefined) setZoom(next)
    },
    zoomAt: (factor, { clientX, clientY }) => {
      // pdf.js rounds to whole percents, which would swallow the small steps of a pinch.
      const now = typeof zoom === 'number' ? zoom : viewer.currentScale
      zoom = Math.min(zoomRange.max, Math.max(zoomRange.min, now * factor))
      const { left, top } = scroller.getBoundingClientRect()
      const origin = [clientX - left + scroller.offsetLeft, clientY - top + scroller.offsetTop]
      viewer.updateScale({
        scaleFactor: zoom / viewer.currentScale,
        origin,
        drawingDelay: redrawDelayMs,
      })
    },
    find: (query, step) => {
      if (step === undefined) state.merge({ matches: null })
      events.dispatch('find', {
        type: step === undefined ? '' : 'again',
        query: typeof query === 'string' ? withAccentsJoined(query.trim()) : query,
        findPrevious: step === -1,
        highlightAll: true,
      })
    },
    endFind: () => events.dispatch('findbarclose', {}),
    destroy: () => {
      hasPages = false
      resizing.disconnect()
      const drawn = viewer.getCachedPageViews() as Set<{ destroy(): void }>
      viewer.setDocument(null as unknown as PDFDocumentProxy)
      links.setDocument(null)
      for (const page of drawn) page.destroy()
      ending.abort()
    },
  }
}
