import { chapters } from 'virtual:manual'
import { ArrowLeft, List, Search } from 'lucide-react'
import { Fragment, type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { assert } from '../../../src-shared/basics/assert.ts'
import { manualSections } from '../../../src-shared/i18n/manual-sections.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { Button, classes, IconButton } from '../../ui/button.tsx'
import { Dialog, type DialogProps } from '../../ui/dialog.tsx'
import { formatShortcut, isApple, matches } from '../../ui/keys.ts'
import type { ManualRequest } from '../../workspace/manual-link.tsx'
import { type ManualPage, type Place, placeOf } from './pages.ts'
import { headingAt, markSection, renderPage } from './render-page.ts'
import { SearchDialog } from './search-dialog.tsx'
import { type Visit, visitsAfter } from './visits.ts'
import './manual.css'

const pages = chapters.flatMap((chapter) => chapter.pages)
const searchKeys = 'CmdOrCtrl+F'
const backKeys = isApple() ? 'CmdOrCtrl+[' : 'Alt+Left'
const backButton = 3

/** They outlast the dialog, so that a reader can try a step and read on. */
let lastVisits: readonly Visit[] = []

function visitsFor({ section }: ManualRequest): readonly Visit[] {
  if (section === null && lastVisits.length > 0) return lastVisits
  const place = placeOf(pages, manualSections[section ?? 'start'])
  assert(place !== null, 'the manual has every section that the window links to')
  return visitsAfter(lastVisits, place)
}

interface ManualDialogProps extends DialogProps {
  readonly request: ManualRequest
}

export function ManualDialog({ request, onClose }: ManualDialogProps) {
  const [visits, setVisits] = useState(() => visitsFor(request))
  const [isSearching, setSearching] = useState(false)
  /** Only a narrow window hides the contents. */
  const [showsContents, setShowsContents] = useState(false)
  useEffect(() => {
    lastVisits = visits
  }, [visits])
  const visit = visits.at(-1)
  assert(visit !== undefined, 'Back keeps the first visit')

  const go = (place: Place, patterns: readonly RegExp[] = []): void => {
    setShowsContents(false)
    setVisits((before) => visitsAfter(before, place, patterns))
  }
  const back = (): void => {
    setShowsContents(false)
    if (visits.length > 1) setVisits(visits.slice(0, -1))
  }
  const keys = (event: KeyboardEvent): void => {
    if (matches(backKeys, event.nativeEvent)) {
      event.preventDefault()
      back()
    } else if (matches(searchKeys, event.nativeEvent)) {
      event.preventDefault()
      setSearching(true)
    } else if (/^\S$/u.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) {
      // At once, so that the character goes into the search's field.
      flushSync(() => setSearching(true))
    }
  }
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it only listens for the dialog's shortcuts. */}
      <div onKeyDown={keys} onMouseUp={({ button }) => button === backButton && back()}>
        <Dialog title={t('Manual')} placement="wide" onClose={onClose}>
          <div className="manual-bar">
            <IconButton
              label={t('Go back')}
              keys={formatShortcut(backKeys)}
              blocked={visits.length > 1 ? null : t('There is no earlier page.')}
              onClick={back}
            >
              <ArrowLeft size={17} aria-hidden />
            </IconButton>
            <IconButton
              label={t('Contents')}
              className="manual-shows-contents"
              pressed={showsContents}
              onClick={() => setShowsContents(!showsContents)}
            >
              <List size={17} aria-hidden />
            </IconButton>
            <Button className="manual-search" onClick={() => setSearching(true)}>
              <Search size={15} aria-hidden />
              <span>{t('Search the manual')}</span> <kbd>{formatShortcut(searchKeys)}</kbd>
            </Button>
          </div>
          <div className={classes('manual', showsContents && 'shows-contents')}>
            <Contents
              current={visit.page}
              isShown={showsContents}
              onChoose={(page) => go({ page, heading: 0 })}
            />
            <Article visit={visit} go={go} />
          </div>
        </Dialog>
      </div>
      {isSearching ? (
        <SearchDialog
          pages={pages}
          onChoose={({ section, patterns, isTopic }) => go(section, isTopic ? [] : patterns)}
          onClose={() => setSearching(false)}
        />
      ) : null}
    </>
  )
}

interface ContentsProps {
  readonly current: ManualPage
  readonly isShown: boolean
  readonly onChoose: (page: ManualPage) => void
}

function Contents({ current, isShown, onChoose }: ContentsProps) {
  const currentRow = useRef<HTMLButtonElement>(null)
  // biome-ignore lint/correctness/useExhaustiveDependencies: these change the row, or bring it into the layout.
  useEffect(
    () => whenOpen(() => currentRow.current?.scrollIntoView({ block: 'nearest' })),
    [current, isShown],
  )
  return (
    <nav className="manual-contents" aria-label={t('Contents')}>
      {chapters.map(({ title, pages }) => (
        <Fragment key={title}>
          <h3 lang="en">{title}</h3>
          {pages.map((page) => (
            <button
              key={page.file}
              ref={page === current ? currentRow : null}
              type="button"
              lang="en"
              aria-current={page === current ? 'page' : undefined}
              onClick={() => onChoose(page)}
            >
              {page.title}
            </button>
          ))}
        </Fragment>
      ))}
    </nav>
  )
}

function Article({ visit, go }: { readonly visit: Visit; readonly go: (place: Place) => void }) {
  const bridge = useBridge()
  const article = useRef<HTMLElement>(null)
  const latestGo = useRef(go)
  latestGo.current = go
  useEffect(() => {
    const box = article.current
    if (box === null) return
    const rendered = renderPage(visit.page, {
      pages,
      go: (place) => latestGo.current(place),
      openLink: (url) => bridge.openLink(url),
    })
    box.replaceChildren(rendered)
    whenOpen(() => reveal(box, rendered, visit))
  }, [visit, bridge])
  return (
    <article
      ref={article}
      className="manual-page"
      lang="en"
      aria-label={visit.page.title}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, which needs the keyboard too.
      tabIndex={0}
      onScroll={({ currentTarget }) => {
        visit.scrollTop = currentTarget.scrollTop
      }}
    />
  )
}

/** The dialog opens after its children's effects, and nothing in it can scroll until then. */
function whenOpen(scroll: () => void): void {
  queueMicrotask(scroll)
}

/** Tab and a screen reader go on from the section's heading. */
function reveal(box: HTMLElement, rendered: HTMLElement, visit: Visit): void {
  const { heading: index, patterns, scrollTop } = visit
  const heading = headingAt(box, index)
  if (heading === undefined) return
  const passage = markSection(heading, patterns)
  // With this room, a page's last section can stand at the top too.
  rendered.style.minHeight = `calc(100% + ${heading.offsetTop - rendered.offsetTop}px)`
  if (scrollTop !== null) {
    box.scrollTop = scrollTop
    box.focus({ preventScroll: true })
    return
  }
  heading.tabIndex = -1
  heading.focus({ preventScroll: true })
  heading.scrollIntoView({ block: 'start' })
  passage.scrollIntoView({ block: 'nearest' })
}
