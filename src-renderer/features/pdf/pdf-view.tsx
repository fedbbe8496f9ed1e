import { Search as SearchIcon, TableOfContents } from 'lucide-react'
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import {
  type KeyboardEvent,
  type ReactNode,
  type Ref,
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useRef,
  useState,
} from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { nameOf } from '../../editor/media/file-store.ts'
import { IconButton } from '../../ui/button.tsx'
import { matches } from '../../ui/keys.ts'
import { pagePanels, useClosedByBack } from '../../ui/overlays.ts'
import type { Where } from '../../workspace/open-options.ts'
import { PageField, ZoomButtons } from './controls.tsx'
import { FindBar, type Search } from './find-bar.tsx'
import { Outline, type OutlineEntry } from './outline.tsx'
import { findFor } from './pdf-link.ts'
import type { PdfPorts } from './pdf-ports.ts'
import type { LinkedPassage } from './quotes/passages.ts'
import type { QuoteTarget } from './quotes/quoting.ts'
import { useQuotes } from './quotes/use-quotes.tsx'
import { createReader, type Position, type Reader, type ReaderPorts, type Zoom } from './reader.ts'
import { runKey, zoomByWheel } from './reader-input.ts'
import { Unopened } from './unopened.tsx'
import { useDocument } from './use-document.ts'
import './pdf-view.css'
import './pdf-pages.css'

export interface PdfViewHandle {
  readonly reader: Reader | null
  readonly pdf: PDFDocumentProxy | null
  openFind(): void
  /** Highlights the words of a search, and leaves the focus where it is. */
  highlight(words: string): void
  /** Scrolls to the passage that a link names, once its page is drawn. */
  reveal(passage: LinkedPassage): void
}

interface PdfViewProps extends Pick<ReaderPorts, 'onMove' | 'onJump'> {
  readonly ref: Ref<PdfViewHandle>
  readonly ports: PdfPorts
  readonly file: FileInfo
  readonly usualZoom: Zoom
  /** Gives the editor that takes a quote. Absent: quotes can only be copied. */
  readonly quoteTarget: QuoteTarget | undefined
  /** Where the note of a highlight opens. */
  readonly notesOpen: Where
  /** Where to open the document; asked again when the file is replaced. */
  start(): Position
  /** The bar, around the view's controls. */
  bar(controls: ReactNode): ReactNode
  /** There is something new to focus: the pages, the password field or a message. */
  onShown?(): void
  /** Escape, when there is nothing left to close. */
  onLeave?(): void
}

/** A PDF with its controls, in a tab or in a note. */
export function PdfView(props: PdfViewProps) {
  const { ref, ports, file, usualZoom, quoteTarget: target, notesOpen: where } = props
  const [state, retry] = useDocument(ports, file)
  const pdf = state.kind === 'open' ? state.pdf : null
  const scroller = useRef<HTMLDivElement>(null)
  const [reader, setReader] = useState<Reader | null>(null)
  const [search, setSearch] = useState<Search | null>(null)
  const [outline, setOutline] = useState<readonly OutlineEntry[]>([])
  const [showsOutline, setShowsOutline] = useState(false)
  /** The focus was in the view when its password field went away. */
  const hadFocus = useRef(false)
  const focusPages = (): void => scroller.current?.focus({ preventScroll: true })
  const openFind = (): void =>
    setSearch((old) => ({
      text: '',
      query: '',
      ...old,
      focusRequests: (old?.focusRequests ?? 0) + 1,
    }))
  const closeFind = (): void => {
    setSearch(null)
    focusPages()
  }
  useClosedByBack(closeFind, search !== null, pagePanels)
  useClosedByBack(() => setShowsOutline(false), showsOutline && outline.length > 0, pagePanels)
  const highlight = (text: string): void => setSearch({ ...findFor(text), focusRequests: 0 })
  const quotes = useQuotes({ ports, file, pdf, reader, scroller, target, where })
  useImperativeHandle(ref, () => ({ reader, pdf, openFind, highlight, reveal: quotes.reveal }))

  const start = useEffectEvent(() => ({ zoom: usualZoom, ...props.start() }))
  const onMove = useEffectEvent(props.onMove)
  const onJump = useEffectEvent(props.onJump)
  useEffect(() => {
    const element = scroller.current
    if (pdf === null || element === null) return
    const made = createReader(element, pdf, start(), {
      openAddress: ports.openAddress,
      notify: ports.notify,
      onMove,
      onJump,
    })
    const stopZooming = zoomByWheel(element, made)
    let isShown = true
    setReader(made)
    pdf.getOutline().then(
      (entries) => isShown && setOutline(entries ?? []),
      () => undefined,
    )
    if (hadFocus.current && document.activeElement === document.body)
      element.focus({ preventScroll: true })
    return () => {
      isShown = false
      stopZooming()
      made.destroy()
      setReader(null)
      setOutline([])
    }
  }, [pdf, ports])
  const onShown = useEffectEvent(() => props.onShown?.())
  useEffect(() => void (state.kind !== 'loading' && onShown()), [state.kind])

  const keys = (event: KeyboardEvent): void => {
    const pressed = event.nativeEvent
    if (pressed.defaultPrevented) return
    if (pressed.key === 'Escape' && search !== null) closeFind()
    else if (pressed.key === 'Escape' && props.onLeave) props.onLeave()
    else if (reader === null || scroller.current === null) return
    else if (matches('CmdOrCtrl+F', pressed)) openFind()
    else if (search !== null && isFindAgain(pressed))
      reader.find(search.query, pressed.shiftKey ? -1 : 1)
    else if (!runKey(pressed, reader, scroller.current, usualZoom)) return
    event.preventDefault()
  }
  const choose = ({ dest, url }: OutlineEntry): void => {
    if (url) ports.openAddress(url)
    else if (dest) reader?.follow(dest)
  }
  const controls = reader && pdf && (
    <div className="pdf-controls">
      {outline.length === 0 ? null : (
        <IconButton
          label={t('Outline')}
          pressed={showsOutline}
          onClick={() => setShowsOutline(!showsOutline)}
        >
          <TableOfContents size={16} aria-hidden />
        </IconButton>
      )}
      {quotes.buttons}
      <PageField reader={reader} pages={pdf.numPages} onDone={focusPages} />
      <ZoomButtons reader={reader} />
      <IconButton
        label={t('Find')}
        pressed={search !== null}
        onClick={search === null ? openFind : closeFind}
      >
        <SearchIcon size={16} aria-hidden />
      </IconButton>
    </div>
  )
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys of the controls inside.
    <div
      className="pdf-view"
      onKeyDown={keys}
      onSubmit={() => {
        hadFocus.current = true
      }}
    >
      {props.bar(controls)}
      {reader && search && (
        <FindBar reader={reader} search={search} onChange={setSearch} onClose={closeFind} />
      )}
      <div className="pdf-body">
        {showsOutline && outline.length > 0 ? (
          <nav className="pdf-outline" aria-label={t('Outline of {name}', { name: nameOf(file) })}>
            <Outline entries={outline} onChoose={choose} />
          </nav>
        ) : null}
        {state.kind === 'open' ? (
          <div className="pdf-frame">
            <div
              ref={scroller}
              className="pdf-scroller"
              role="document"
              aria-label={nameOf(file)}
              // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
              tabIndex={0}
              data-page-focus
            >
              <div className="pdfViewer" />
            </div>
            {quotes.selectionBar}
          </div>
        ) : (
          <Unopened state={state} retry={retry} />
        )}
        {quotes.list}
      </div>
    </div>
  )
}

function isFindAgain(event: globalThis.KeyboardEvent): boolean {
  return ['F3', 'Shift+F3', 'CmdOrCtrl+G', 'CmdOrCtrl+Shift+G'].some((keys) => matches(keys, event))
}
