import {
  type CSSProperties,
  type KeyboardEvent,
  type MouseEvent as ReactMouseEvent,
  useCallback,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import { useCommands } from '../../commands/commands.ts'
import { type Row, rowsOf, titleOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { dateGroups } from '../../notes/date-groups.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { isSearching } from '../../notes/search-state.ts'
import { useSelection } from '../../notes/selection.ts'
import { usePresence } from '../../session/presence-store.ts'
import { useNotices } from '../../ui/announce.ts'
import { classes } from '../../ui/button.tsx'
import { useDialogs } from '../../ui/dialogs.tsx'
import { pointedIn, useHeldEntries } from '../../ui/held-entries.ts'
import { matches, rowForKey } from '../../ui/keys.ts'
import { stopPointing, stopPointingIn } from '../../ui/pointer.ts'
import { useSelected, useStore } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { isHandheld, useLayout } from '../../workspace/layout-store.ts'
import { whereFor } from '../../workspace/open-options.ts'
import { useRouter } from '../../workspace/router.ts'
import { activePage } from '../../workspace/tabs.ts'
import { useWorkspace } from '../../workspace/workspace.ts'
import { EmptyList } from './empty-list.tsx'
import { pageInstead } from './file-hits.tsx'
import { NoteRow } from './note-row.tsx'
import { usePicking } from './picking.ts'
import { RowSection } from './row-section.tsx'
import { askToTrash } from './trash-question.tsx'
import { useVirtualRows } from './virtual-rows.ts'
import './note-list.css'

/** The value of aria-setsize for an unknown size. */
const unknownSize = -1
const rightButton = 2
/** How far Page Up and Page Down move. */
const pageRows = 8
/** The list loads more hits this many rows before its end. */
const rowsAhead = 20
/** A row that moves this soon after another device's edit of its note was moved by that edit. In ms. */
const remoteMoveMs = 5_000
/** A row that was clicked stays under the pointer for a second click, in ms. Then the list shows what has changed. */
const secondClickMs = 1_000

export function NoteList() {
  const layout = useLayout()
  const browse = useBrowse()
  const workspace = useWorkspace()
  const router = useRouter()
  const { run } = useCommands()
  const selection = useSelection()
  const dialogs = useDialogs()
  const { phase, first, byId } = useStore(useNoteStore())
  const { filter, query, found, resultQuery, tentative, sort, isReversed, ...state } =
    useStore(browse)
  const { isRegex, highlights, searchSort, isSearchReversed } = state
  const isSearch = isSearching({ query, isRegex })
  const open = useStore(usePresence().open)
  const notices = useNotices()
  const inSight = useRef<readonly Row[]>([])
  const picking = usePicking(inSight)
  const { picked, isPicking, click, opened } = picking
  const shownFile = useSelected(workspace, (tabs) => {
    const page = activePage(tabs)
    return page.kind === 'file' ? page.path : null
  })
  const current = isSearch && opened?.path === shownFile ? opened.id : state.current
  const now = useNow()
  const { hits } = found
  // The first rows can stand in only for the unfiltered list in its usual order.
  const isEarly =
    phase === 'loading' && filter.kind === 'all' && !isSearch && sort === 'edited' && !isReversed
  const latest = useMemo(
    (): readonly Row[] =>
      isEarly
        ? first.map((note) => ({ note, hit: null }))
        : rowsOf(byId, filter, query, hits, sort, isReversed, isRegex),
    [isEarly, first, byId, filter, query, hits, sort, isReversed, isRegex],
  )
  const scroller = useRef<HTMLDivElement>(null)
  const dateKey = sort === 'created' ? 'createdAt' : 'updatedAt'
  const isGrouped = sort !== 'title' && !isSearch
  const today = new Date(now).setHours(0, 0, 0, 0)
  const groupsOf = useCallback(
    (some: readonly Row[]) => {
      if (!isGrouped) return []
      const at = (index: number) => {
        const note = some[index]?.note
        return note?.pinned && filter.kind !== 'pinned' ? null : note?.[dateKey]
      }
      return dateGroups({ length: some.length, at }, today)
    },
    [isGrouped, filter, dateKey, today],
  )
  const listKey = JSON.stringify([
    filter,
    resultQuery,
    sort,
    isReversed,
    searchSort,
    isSearchReversed,
  ])
  const { entries: rows, order } = useHeldEntries(latest, {
    list: scroller,
    asked: `${listKey} ${isSearch} ${phase}`,
    keyOf: ({ note }) => note.id,
    headingsAbove: (all, index) => groupsOf(all).filter(({ start }) => start <= index).length,
  })
  inSight.current = rows
  // A notice reports what the user has done, which the list must show at once.
  useEffect(
    () => notices.subscribe(() => pointedIn(scroller) === null || stopPointing()),
    [notices],
  )
  const groups = useMemo(() => groupsOf(order), [groupsOf, order])
  const { virtual, sections, isCompact, style } = useVirtualRows(scroller, rows, groups)
  const lastSeen = virtual.getVirtualItems().at(-1)?.index ?? 0
  useEffect(() => {
    if (hits.length > 0 && lastSeen >= hits.length - 1 - rowsAhead) browse.more()
  }, [hits, lastSeen, browse])
  const at = useMemo(() => rows.findIndex((row) => row.note.id === current), [rows, current])
  const isDrawn = virtual.getVirtualItems().some(({ index }) => index === at)
  const scrolledTo = useRef<string | null>(null)
  const shown = useRef({ listKey, current })
  // A new list starts at its top, unless it was opened to show another note.
  useLayoutEffect(() => {
    const before = shown.current
    shown.current = { listKey, current }
    if (before.listKey === listKey) return
    if (before.current === current) scrolledTo.current = current
    virtual.scrollToOffset(0)
  }, [listKey, current, virtual])
  // Scroll to the chosen note only once: remote edits reorder the rows, and must not scroll the list.
  useEffect(() => {
    if (at < 0 || scrolledTo.current === current) return
    scrolledTo.current = current
    virtual.scrollToIndex(at, { align: 'auto' })
  }, [at, current, virtual])

  // Typing moves the open note's row, and the list follows it. If another device moved the row, the list waits for the next key.
  const wasAt = useRef({ at, current, isBehind: false })
  useEffect(() => {
    const before = wasAt.current
    const hasRisen = at < before.at
    const isBehind = before.current === current && at >= 0 && (hasRisen || before.isBehind)
    wasAt.current = { at, current, isBehind }
    if (!isBehind) return
    const follow = (): void => {
      if (!wasAt.current.isBehind || document.activeElement?.closest('.cm-editor') == null) return
      wasAt.current.isBehind = false
      virtual.scrollToIndex(at, { align: 'auto' })
    }
    const remoteAt = workspace.editors.session.get()?.status.get().remoteEdit?.at ?? 0
    if (hasRisen && Date.now() - remoteAt > remoteMoveMs) follow()
    addEventListener('beforeinput', follow)
    return () => removeEventListener('beforeinput', follow)
  }, [at, current, virtual, workspace])

  // The other row height would leave the list at an unrelated place.
  const wasCompact = useRef(isCompact)
  useEffect(() => {
    if (wasCompact.current === isCompact) return
    wasCompact.current = isCompact
    virtual.scrollToIndex(Math.max(0, at), { align: 'center' })
  }, [isCompact, at, virtual])

  if (phase === 'loading' && rows.length === 0) return <Loading />
  const isFresh =
    tentative > 0 &&
    // There the user has left the tentative note by the time the list shows.
    !isHandheld(layout.get()) &&
    current === null &&
    query === '' &&
    filter.kind !== 'trash' &&
    filter.kind !== 'archive'
  if (rows.length === 0 && !isFresh) return <EmptyList />
  const move = (event: KeyboardEvent): void => {
    const where = event.key === 'Enter' ? whereFor(event) : 'here'
    if (where !== 'here' && at >= 0) {
      event.preventDefault()
      layout.reveal('main')
      return workspace.detach(where)
    }
    if (picking.key(event, rows)) return
    const isNoteOpen = at >= 0 && current === state.current
    if (matches('Delete', event) && !event.repeat && (isPicking ? picked.size > 0 : isNoteOpen))
      return filter.kind === 'trash' ? run('note.purge') : askToTrash(dialogs, selection.chosen())
    const to = rowForKey(event.key, at, rows.length, pageRows)
    const isEnter = event.key === 'Enter' && at >= 0
    if ((to === undefined && !isEnter) || event.ctrlKey || event.metaKey || event.altKey) return
    event.preventDefault()
    picking.clear()
    const row = to === undefined ? undefined : rows[to]
    if (row !== undefined) router.open(row.note.id)
    if (!isEnter) return
    const page = pageInstead(rows[at]?.hit)
    if (page !== undefined && current !== null) return picking.openPageOf(current, page)
    layout.reveal('main')
    router.focusText()
  }
  const draw = (index: number) => {
    const row = rows[index]
    if (row === undefined) return null
    return (
      <NoteRow
        id={rowId(row.note.id)}
        row={row}
        now={now}
        time={row.note[dateKey]}
        openOn={open.get(row.note.id) ?? null}
        highlights={highlights}
        isCurrent={row.note.id === current && (!isPicking || picked.has(current))}
        isPicked={picked.has(row.note.id)}
        isCompact={isCompact}
        position={index + 1}
        size={isEarly ? unknownSize : rows.length}
        onClick={click}
        onOpenPage={picking.openPageOf}
      />
    )
  }
  return (
    <div
      ref={scroller}
      className={classes('note-list', isCompact && 'is-compact')}
      style={style as CSSProperties}
      role="listbox"
      aria-multiselectable="true"
      tabIndex={0}
      aria-label={
        isEarly
          ? titleOf(filter)
          : t('{place}, {count, plural, one {# note} other {# notes}}', {
              place: titleOf(filter),
              count: rows.length,
            })
      }
      aria-busy={isEarly}
      aria-activedescendant={isDrawn ? rowId(current) : undefined}
      onClick={() => stopPointingIn(secondClickMs)}
      onKeyDown={move}
      onContextMenu={(event) => passMenuKey(event, current)}
    >
      {isFresh ? <FreshRow /> : null}
      <div className="note-list-all" role="presentation" style={{ height: virtual.getTotalSize() }}>
        {sections.map((section) => (
          <RowSection key={section.group?.label ?? ''} {...section} draw={draw} />
        ))}
      </div>
    </div>
  )
}

function rowId(id: string | null): string {
  return `note-${id}`
}

/** The menu key reaches the list, which has the focus, and is meant for its current row. */
function passMenuKey(event: ReactMouseEvent, current: string | null): void {
  const row = document.getElementById(rowId(current))
  if (row === null || event.target !== event.currentTarget || event.button === rightButton) return
  event.preventDefault()
  const { left: clientX, bottom: clientY } = row.getBoundingClientRect()
  row.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, clientX, clientY }))
}

function FreshRow() {
  return (
    <div
      className="note-row is-current is-tentative"
      role="option"
      aria-selected="true"
      tabIndex={-1}
    >
      <span className="note-row-head">
        <span className="note-row-title truncated">{t('New note')}</span>
      </span>
      <span className="note-row-preview truncated">{t('No additional text')}</span>
    </div>
  )
}

function Loading() {
  return (
    <div className="note-list is-loading" aria-busy="true">
      <p className="visually-hidden">{t('Loading notes…')}</p>
      {['a', 'b', 'c', 'd', 'e'].map((key) => (
        <div key={key} className="note-row-ghost" />
      ))}
    </div>
  )
}
