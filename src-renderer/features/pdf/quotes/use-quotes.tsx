/** What a view of a PDF has of quotes: the highlights, their list, and the controls that quote. */

import { Highlighter, Quote } from 'lucide-react'
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { type RefObject, useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../../bridge/bridge.ts'
import { offerItems } from '../../../bridge/context-items.ts'
import { linksGapMs } from '../../../bridge/queries.ts'
import { useCall } from '../../../bridge/use-call.ts'
import { IconButton } from '../../../ui/button.tsx'
import { pagePanels, useClosedByBack } from '../../../ui/overlays.ts'
import { displayTitle } from '../../../workspace/open-button.tsx'
import type { Where } from '../../../workspace/open-options.ts'
import { selectedRange } from '../copying.ts'
import type { Reader } from '../reader.ts'
import { HighlightList } from './highlight-list.tsx'
import { type Highlight, highlightsOf } from './highlights.ts'
import type { LinkedPassage } from './passages.ts'
import { type QuotedPdf, type QuoteTarget, quote } from './quoting.ts'
import { SelectionBar } from './selection-bar.tsx'
import './quotes.css'

interface QuotesProps extends Pick<QuotedPdf, 'ports' | 'file'> {
  readonly pdf: PDFDocumentProxy | null
  readonly reader: Reader | null
  readonly scroller: RefObject<HTMLElement | null>
  readonly target: QuoteTarget | undefined
  /** Where a highlight's note opens. */
  readonly where: Where
}

/** A click opens its note only after this time, in ms, since a second one would select the word. */
const doubleClickMs = 300

export function useQuotes({ ports, file, pdf, reader, scroller, target, where }: QuotesProps) {
  const follows = { event: 'links', gapMs: linksGapMs } as const
  const { data } = useCall('files/quotes', { path: file.path }, { follows })
  const highlights = useMemo(() => highlightsOf(data ?? []), [data])
  const [showsList, setShowsList] = useState(false)
  const [wanted, reveal] = useState<LinkedPassage | null>(null)
  useEffect(() => reader?.highlights.show(highlights), [reader, highlights])
  // The link's quote must be known first, to check its numbers.
  useEffect(() => {
    if (wanted === null || reader === null || data === null) return
    reader.highlights.reveal(wanted)
    reveal(null)
  }, [wanted, reader, data])

  const isQuoting = useRef(false)
  const run = async (to?: QuoteTarget): Promise<void> => {
    if (pdf === null || reader === null || isQuoting.current) return
    isQuoting.current = true
    scroller.current?.classList.add('is-copying')
    const notice = await quote({ ports, file, pdf, reader }, to).catch(errorMessage)
    scroller.current?.classList.remove('is-copying')
    isQuoting.current = false
    if (notice !== null) ports.notify(notice)
  }
  const copy = { id: 'copy quote', label: t('Copy quote'), run: () => run() }
  const main = target ? { id: 'quote', label: t('Quote in note'), run: () => run(target) } : copy
  const actions = target ? [main, copy] : [copy]
  // A cursor that touched the link would show its source.
  const open = ({ note, offset }: Highlight): void =>
    ports.openAt(note.id, { at: note.dataKind ? undefined : { offset: offset - 1 }, where })

  const onOpen = useEffectEvent(open)
  const onMenu = useEffectEvent((event: Event) => offerItems(event, actions))
  useEffect(() => {
    const pages = scroller.current
    if (pages === null || reader === null) return
    const ending = new AbortController()
    const { signal } = ending
    let click: ReturnType<typeof setTimeout> | undefined
    const highlightAt = (event: MouseEvent): Highlight | undefined =>
      (event.target as Element).closest('.annotationLayer') || selectedRange(pages)
        ? undefined
        : reader.highlights.at(event)
    const onClick = (event: MouseEvent): void => {
      const highlight = highlightAt(event)
      if (highlight) click = setTimeout(() => signal.aborted || onOpen(highlight), doubleClickMs)
    }
    const onMove = (event: MouseEvent): void => {
      const note = highlightAt(event)?.note
      pages.classList.toggle('is-on-highlight', note !== undefined)
      pages.title = note ? t('Open {name}', { name: displayTitle(note.title) }) : ''
    }
    pages.addEventListener('pointerdown', () => clearTimeout(click), { signal })
    pages.addEventListener('click', onClick, { signal })
    pages.addEventListener('mousemove', onMove, { signal })
    pages.addEventListener('contextmenu', onMenu, { signal })
    return () => ending.abort()
  }, [reader, scroller])

  const hasList = highlights.length > 0 && reader !== null
  useClosedByBack(() => setShowsList(false), hasList && showsList, pagePanels)
  const goTo = (highlight: Highlight): void => {
    reader?.goTo({ page: highlight.page })
    reveal(highlight)
  }
  return {
    reveal,
    buttons: (
      <>
        {hasList ? (
          <IconButton
            label={t('Highlights')}
            pressed={showsList}
            onClick={() => setShowsList(!showsList)}
          >
            <Highlighter size={16} aria-hidden />
          </IconButton>
        ) : null}
        <IconButton
          className="pdf-quote"
          label={main.label}
          onMouseDown={(event) => event.preventDefault()}
          onClick={main.run}
        >
          <Quote size={15} aria-hidden />
        </IconButton>
      </>
    ),
    selectionBar: reader && <SelectionBar scroller={scroller} actions={actions} />,
    list: hasList && showsList && (
      <HighlightList highlights={highlights} onReveal={goTo} onOpen={open} />
    ),
  }
}
