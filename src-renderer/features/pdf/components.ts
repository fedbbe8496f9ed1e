/** The parts of pdf.js's own viewer, adapted to a window with several of them. */
// The viewer's script finds the library in a global that this import sets.
import 'pdfjs-dist/legacy/build/pdf.mjs'
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import {
  EventBus,
  FindState,
  PDFFindController,
  PDFLinkService,
  PDFViewer,
} from 'pdfjs-dist/legacy/web/pdf_viewer.mjs'
import { withAccentsJoined, withAccentsOnLetters } from '../../../src-shared/files/pdf-accents.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { assetsAt } from './open-document.ts'

/** A larger page is drawn coarsely, and sharply only where it is visible. pdf.js keeps about ten pages. */
const canvasPixelsMax = 2 ** 23
/** `AnnotationMode.ENABLE`: forms are shown as they were filled in, since changes would be saved nowhere. */
const readOnlyAnnotations = 1
/** `AnnotationEditorType.DISABLE`. */
const noEditors = -1

export interface Components {
  readonly viewer: PDFViewer
  readonly events: EventBus
  readonly links: PDFLinkService
  /** Whether a search has met any text so far. */
  hasText(): boolean
}

export interface ComponentPorts {
  openAddress(address: string): void
  /** A link is about to move the view to this page. */
  onJump(page: number): void
}

/** `scroller` has one child, for the pages. */
export function createComponents(
  scroller: HTMLDivElement,
  ports: ComponentPorts,
  signal: AbortSignal,
): Components {
  const events = new Events()
  const links = new PDFLinkService({ eventBus: events, ignoreDestinationZoom: true })
  links.addLinkAttributes = (link, address) => {
    link.href = '#'
    link.title = escapeBidi(address)
    link.addEventListener('click', () => ports.openAddress(address))
  }
  links.setHistory({
    pushCurrentPosition: () => undefined,
    push: ({ pageNumber }: { pageNumber: number }) => ports.onJump(pageNumber),
    pushPage: ports.onJump,
    back: () => undefined,
    forward: () => undefined,
  })
  // No link may navigate the window, or open a copy of it.
  const stay = (event: Event): void => {
    if ((event.target as Element).closest?.('a')) event.preventDefault()
  }
  for (const type of ['click', 'auxclick', 'dragstart'])
    scroller.addEventListener(type, stay, { signal })
  const nothing = (): void => undefined
  const finder = new Finder({ eventBus: events, linkService: links })
  const viewer = new PDFViewer({
    container: scroller,
    eventBus: events,
    linkService: links,
    findController: finder,
    annotationMode: readOnlyAnnotations,
    annotationEditorMode: noEditors,
    imageResourcesPath: `${assetsAt}images/`,
    maxCanvasPixels: canvasPixelsMax,
    // The browser draws the selection, as pdf-pages.css styles it.
    enableSelectionRendering: false,
    // `labelPages` writes the few texts, from the app's catalog.
    l10n: { pause: nothing, resume: nothing, translate: nothing },
    // No `abortSignal`: the first viewer's would also end the handling of selections that all of them share.
  } as unknown as ConstructorParameters<typeof PDFViewer>[0])
  // pdf.js would end a selection at each zoom and resize, even one of the note around an embed.
  viewer.clearSelection = nothing
  links.setViewer(viewer)
  labelPages(viewer, events)
  return { viewer, events, links, hasText: () => finder.hasText }
}

export function isSearching(state: number): boolean {
  return state === FindState.PENDING
}

export function isMissed(state: number | undefined): boolean {
  return state === FindState.NOT_FOUND
}

class Finder extends PDFFindController {
  hasText = false

  /**
   * pdf.js joins a word that is divided at a line's end only after `-`, but Chromium writes a typographic hyphen. Nor does it
   * join an accent with the letter that is drawn under it.
   */
  override setDocument(pdf: PDFDocumentProxy): void {
    const getPage = async (number: number): Promise<Pick<PDFPageProxy, 'getTextContent'>> => ({
      getTextContent: async (options) => {
        const content = await (await pdf.getPage(number)).getTextContent(options)
        const items = withAccentsOnLetters(content.items.filter((item) => 'str' in item))
        for (const item of items)
          item.str = withAccentsJoined(item.str).replace(/[\u00ad\u2010]$/, '-')
        this.hasText ||= items.some(({ str }) => str.trim() !== '')
        return { ...content, items }
      },
    })
    super.setDocument(pdf && ({ getPage } as PDFDocumentProxy))
  }

  /** pdf.js's own would also scroll the note around an embed. The match's page stays the one that fills the view. */
  override scrollMatchIntoView(
    match: Parameters<PDFFindController['scrollMatchIntoView']>[0],
  ): void {
    const { element } = match
    const scrollIntoView = (): void => {
      const scroller = element?.closest('.pdf-scroller')
      const page = element?.closest('.page')?.getBoundingClientRect()
      if (!scroller || !page) return
      const frame = scroller.getBoundingClientRect()
      const box = element.getBoundingClientRect()
      const overflowsSideways = box.left < frame.left || box.right > frame.right
      const edges = [page.top - frame.top, page.bottom - frame.top - scroller.clientHeight]
      const wanted = box.top - frame.top - frame.height / 3
      scroller.scrollBy(
        overflowsSideways ? box.left - frame.left - frame.width / 3 : 0,
        Math.max(Math.min(...edges), Math.min(Math.max(...edges), wanted)),
      )
    }
    super.scrollMatchIntoView({ ...match, element: element && ({ scrollIntoView } as HTMLElement) })
  }
}

interface PageEvent {
  readonly source: { readonly div: HTMLElement }
}

class Events extends EventBus {
  /** pdf.js's own listeners run first, and one of them moves the focus to the text whenever a linked page is drawn again. */
  override dispatch(name: string, event: object): void {
    if (name === 'textlayerrendered')
      (event as PageEvent).source.div.querySelector('.textLayer')?.removeAttribute('tabindex')
    super.dispatch(name, event)
  }
}

function labelPages(viewer: PDFViewer, events: EventBus): void {
  events.on('pagesinit', () => {
    for (let page = 1; page <= viewer.pagesCount; page += 1) {
      const { div } = viewer.getPageView(page - 1) as PageEvent['source']
      div.role = 'group' // not a thousand landmarks
      div.ariaLabel = t('Page {page}', { page })
    }
  })
  events.on('annotationlayerrendered', ({ source }: PageEvent) => {
    for (const link of source.div.querySelectorAll<HTMLElement>('.annotationLayer a'))
      link.title ||= t('Link within this PDF')
    for (const icon of source.div.querySelectorAll('.annotationLayer img'))
      icon.setAttribute('alt', t('Comment'))
  })
}
