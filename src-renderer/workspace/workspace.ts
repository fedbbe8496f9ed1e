/** What is open in the window: opening pages, Back and Forward, tabs and the second pane. */

import { useEffect, useEffectEvent } from 'react'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { CommandId } from '../../src-shared/ipc/commands.ts'
import type { NoteEdit } from '../../src-shared/ipc/contract.ts'
import { positionIn } from '../editor/editor-view.ts'
import { calm, hungOn } from '../editor/hang-mark.ts'
import { noteOf } from '../session/note-of.ts'
import type { Sessions } from '../session/sessions.ts'
import type { Notices } from '../ui/announce.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable, type Store, useStore } from '../ui/store.ts'
import { isTouch } from '../ui/touch.ts'
import { afterCursorMoves } from './cursor-moves.ts'
import type { OpenOptions, Target, Where } from './open-options.ts'
import { createPaneEditors, type PaneEditor, type PaneEditors } from './pane-editors.ts'
import { focusNote, focusOtherPage, isVisible, onFieldUsed } from './pane-focus.ts'
import { restorePosition, revealTarget } from './reveal.ts'
import { loadTabs, saveTabs } from './stored-tabs.ts'
import {
  activePage,
  activePane,
  activeTab,
  addBeside,
  addTab,
  allTabs,
  changeTab,
  emptyPage,
  type FilePage,
  isSamePage,
  mapTabs,
  moveTab,
  newTab,
  type Page,
  removeTab,
  selectTab,
  type Tab,
  type Tabs,
  travel,
  visit,
} from './tabs.ts'

/** A new note's notebook, tag or pin. */
export type Filing = Omit<NoteEdit, 'id'>

export interface Workspace extends Readable<Tabs> {
  readonly editors: PaneEditors
  readonly sessions: Pick<Sessions, 'change' | 'hold'>
  /** The window hung on this note last time, so it is not opened automatically. */
  readonly avoided: NoteId | null
  /** A command for a control in the active pane, such as its title field. The control resets it. */
  readonly request: Store<CommandId | null>
  /** Opens the sessions of the stored tabs. Call it once, when the editor's extensions are known. */
  start(): void
  open(page: Page, options?: OpenOptions): void
  /** Records where the user has moved to within a page, without a step in the history. */
  replacePage(page: Page, next: Page): void
  /** Puts the note that a file has become in the place of its page. */
  showAsNote(page: FilePage, id: NoteId): void
  /** Opens a tentative note, which gets `filing` when it is created. */
  openTentative(filing: Filing | null, where?: Where): void
  /** Moves the active page to a new tab or the other pane. Its tab returns to the page before, since choosing a note opens it. */
  detach(where: Exclude<Where, 'here'>): void
  /** Back (-1) or Forward (1) in the active tab. */
  go(step: -1 | 1): void
  canGo(tab: Tab, step: -1 | 1): boolean
  /** How many times the tab can go back. */
  pagesBefore(tab: Tab): number
  /** Leaves the active tab nothing to go back or forward to. */
  forgetHistory(): void
  /** Shows a tab, and makes its pane the active one. */
  select(tab: number): void
  close(tab: number): void
  /** Reopens the tab that was closed last. */
  reopen(): void
  canReopen(): boolean
  move(tab: number, pane: number, index: number): void
  /** Moves the active tab to the other pane. */
  moveBeside(): void
  /**
   * Closes the tabs of notes that do not exist, and tells whether there were any. A visible one stays unless `evenVisible`: its text may
   * be wanted.
   */
  closeMissing(evenVisible: boolean): Promise<boolean>
  /** Moves the keyboard focus into the active pane. Keys wait until it is there. */
  focus(): void
  /** Stores the tabs with each cursor, for the next start. */
  save(): void
  /** For a page that loads late: takes the focus if `focus` was called for it. */
  focusIfRequested(): void
}

export const [useWorkspace, provideWorkspace] = createService<Workspace>()

/** The pane that a component is in; outside the panes, the active one. */
export const [usePane, providePane] = createService<PaneEditor & Pick<Workspace, 'request'>>()

/** Carries out a command that was left for this pane. */
export function useRequest(command: CommandId, run: () => unknown): void {
  const { request } = usePane()
  const isRequested = useStore(request) === command
  const onRequest = useEffectEvent(run)
  useEffect(() => {
    if (!isRequested) return
    request.set(null)
    onRequest()
  }, [isRequested, request])
}

interface WorkspacePorts {
  readonly sessions: Sessions
  readonly notices: Notices
  /** Without tabs, every page opens in place of the one before. */
  readonly hasTabs: boolean
  /** By the window's list, which may still lack a new note. */
  exists(id: NoteId): boolean
  /** Those of these notes that the device has now. */
  latest(ids: readonly NoteId[]): Promise<ReadonlyMap<NoteId, unknown>>
  file(id: NoteId, filing: Filing): void
}

/** How many closed tabs can be reopened. */
const closedMax = 20

export function createWorkspace(ports: WorkspacePorts): Workspace {
  const { sessions, notices, hasTabs, exists, latest, file } = ports
  const avoided = hungOn()
  const store = createStore(
    mapTabs(loadTabs(), (tab) =>
      tab.page.kind === 'note' && tab.page.id === avoided ? { ...tab, page: emptyPage } : tab,
    ),
  )
  const filings = new Map<number, Filing>()
  let lastTentative = 0
  let isFocusRequested = false
  let closed: readonly Tab[] = []
  const editors = createPaneEditors(sessions, (tentative, id) => {
    const became = (tab: Tab): Tab =>
      isSamePage(tab.page, { kind: 'tentative', tentative })
        ? { ...tab, page: { kind: 'note', id } }
        : tab
    commit(mapTabs(store.get(), became))
    const filing = filings.get(tentative)
    filings.delete(tentative)
    if (filing !== undefined) file(id, filing)
  })
  const commit = (next: Tabs): void => {
    isFocusRequested = false
    editors.follow(next)
    store.set(next)
    saveTabs(next)
  }
  const isThere = (page: Page): boolean => page.kind !== 'note' || exists(page.id)
  /** The state with the cursor and scroll position of each visible note. */
  const capturePositions = (): Tabs =>
    store.get().panes.reduce((state, { key, active }) => {
      const view = editors.viewOf(key)
      if (view === null || !isVisible(view)) return state
      return changeTab(state, active, (tab) =>
        tab.page.kind === 'note' ? { ...tab, page: { ...tab.page, place: positionIn(view) } } : tab,
      )
    }, store.get())
  /** Commits, and returns each pane whose tab or history step changed to the place stored for it. */
  const show = (next: Tabs, before: Tabs | null): void => {
    commit(next)
    for (const pane of next.panes) {
      const { page } = activeTab(pane)
      const isSame = before?.panes.some(
        (old) => old.key === pane.key && activeTab(old).page === page,
      )
      const position = page.kind === 'note' ? page.place : undefined
      if (isSame || position === undefined) continue
      editors.whenVisible(pane.key, (view) => restorePosition(view, position))
    }
  }
  const change = (make: (state: Tabs) => Tabs): void => {
    const before = capturePositions()
    show(make(before), before)
  }
  const focus = (): void => {
    const state = store.get()
    const { kind } = activePage(state)
    if (kind === 'note' || kind === 'tentative') return focusNote(editors, state.active)
    isFocusRequested = true
    focusOtherPage(() => {
      focusIfRequested()
      return !isFocusRequested
    })
  }
  const focusIfRequested = (): void => {
    if (isFocusRequested) isFocusRequested = !focusPage()
  }
  // A page that arrives late must not take the keys of somebody who has moved on.
  onFieldUsed(() => {
    isFocusRequested = false
  })
  const reveal = (target: Target): void =>
    editors.whenVisible(store.get().active, (view) => {
      if (revealTarget(view, target)) return
      const id = noteOf(view.state)
      const about = id === null ? [] : [id]
      if ('heading' in target)
        notices.notify(
          t('This note has no heading “{heading}”.', { heading: target.heading }),
          null,
          about,
        )
      else if ('block' in target)
        notices.notify(
          t('This note has no block “^{block}”.', { block: target.block }),
          null,
          about,
        )
    })
  const open: Workspace['open'] = (page, { at, where = 'here', focus: wantsFocus } = {}) => {
    // On a touch screen a note opens to be read, without the keyboard.
    const isFocused = wantsFocus ?? !(isTouch() && page.kind === 'note')
    change((state) =>
      openPage(state, page, hasTabs ? where : 'here', at !== undefined || hasLocation(page)),
    )
    if (at !== undefined) reveal(at)
    if (isFocused) focus()
  }

  const save = (): void => saveTabs(capturePositions())
  afterCursorMoves(save)
  addEventListener('pagehide', () => {
    calm()
    save()
  })
  return {
    get: store.get,
    subscribe: store.subscribe,
    editors,
    sessions,
    avoided,
    request: createStore<CommandId | null>(null),
    start: () => show(store.get(), null),
    open,
    focus,
    focusIfRequested,
    save,
    replacePage: (page, next) =>
      commit(mapTabs(store.get(), (tab) => (tab.page === page ? { ...tab, page: next } : tab))),
    showAsNote: (page, id) => {
      const isInPage = document.querySelector('.is-active > .workspace-page:focus-within') !== null
      const keepsFocus = activePage(store.get()) === page && (isFocusRequested || isInPage)
      const next: Page = { kind: 'note', id, find: page.find, view: page.view }
      const replace = (tab: Tab): Tab => {
        // The file may have been opened from its own note.
        const isRepeated = isSamePage(tab.back.at(-1) ?? emptyPage, next)
        return { ...tab, page: next, back: isRepeated ? tab.back.slice(0, -1) : tab.back }
      }
      commit(mapTabs(store.get(), (tab) => (tab.page === page ? replace(tab) : tab)))
      if (keepsFocus) focus()
    },
    openTentative: (filing, where) => {
      lastTentative += 1
      if (filing !== null) filings.set(lastTentative, filing)
      open({ kind: 'tentative', tentative: lastTentative }, { where })
    },
    detach: (where) => {
      change((state) => {
        const tab = activeTab(activePane(state))
        const left = changeTab(state, tab.key, () => travel(tab, -1, isThere) ?? tab)
        return where === 'tab'
          ? addTab(left, left.active, newTab(tab.page))
          : openPage(left, tab.page, where, false)
      })
      focus()
    },
    go: (step) =>
      change((state) =>
        changeTab(state, activePane(state).active, (tab) => travel(tab, step, isThere) ?? tab),
      ),
    canGo: (tab, step) => (step < 0 ? tab.back : tab.forward).some(isThere),
    pagesBefore: (tab) => tab.back.filter(isThere).length,
    forgetHistory: () => {
      const { active } = activePane(store.get())
      commit(changeTab(store.get(), active, (tab) => ({ ...tab, back: [], forward: [] })))
    },
    select: (key) => {
      const state = store.get()
      if (activePane(state).active === key) return
      // A visible tab keeps its place. Its pane may get the focus during an editor's update, when nothing can be measured.
      if (state.panes.some(({ active }) => active === key)) commit(selectTab(state, key))
      else change((placedState) => selectTab(placedState, key))
    },
    close: (key) =>
      change((state) => {
        const isReopenable = ({ page }: Tab): boolean =>
          page.kind !== 'tentative' && page.kind !== 'empty'
        const tabs = allTabs(state).filter((tab) => tab.key === key && isReopenable(tab))
        closed = [...closed, ...tabs].slice(-closedMax)
        return removeTab(state, key)
      }),
    reopen: () => {
      const tab = closed.findLast(({ page }) => isThere(page))
      closed = closed.filter((each) => each !== tab)
      if (tab !== undefined) change((state) => addTab(state, state.active, tab))
    },
    canReopen: () => closed.some(({ page }) => isThere(page)),
    move: (key, pane, index) => change((state) => moveTab(state, key, pane, index)),
    moveBeside: () =>
      change((state) => {
        const tab = activeTab(activePane(state))
        const other = state.panes.find(({ key }) => key !== state.active)
        if (other === undefined) return addBeside(removeTab(state, tab.key), tab)
        return moveTab(state, tab.key, other.key, other.tabs.length)
      }),
    closeMissing: async (evenVisible) => {
      const unlistedTabs = () => noteTabs(store.get(), evenVisible).filter(({ id }) => !exists(id))
      const ids = unlistedTabs().map(({ id }) => id)
      if (ids.length === 0) return false
      const found = await latest(ids)
      const missing = unlistedTabs().filter(({ id }) => ids.includes(id) && !found.has(id))
      if (missing.length === 0) return false
      change((state) => missing.reduce((left, { key }) => removeTab(left, key), state))
      return true
    },
  }
}

function noteTabs(state: Tabs, evenVisible: boolean): { key: number; id: NoteId }[] {
  return state.panes
    .flatMap(({ tabs, active }) => tabs.filter(({ key }) => evenVisible || key !== active))
    .flatMap(({ key, page }) => (page.kind === 'note' ? [{ key, id: page.id }] : []))
}

function hasLocation(page: Page): boolean {
  if (page.kind === 'note') return (page.find ?? page.view) !== undefined
  if (page.kind !== 'file') return false
  const { kind: _kind, path: _path, ...place } = page
  return Object.values(place).some((part) => part !== undefined)
}

/** `isJump`: the page is opened at a target, which is a step in the history even within the same note. */
function openPage(state: Tabs, page: Page, where: Where, isJump: boolean): Tabs {
  const pane =
    where === 'beside' ? state.panes.find(({ key }) => key !== state.active) : activePane(state)
  if (pane === undefined) return addBeside(state, newTab(page))
  const known = where === 'here' ? undefined : pane.tabs.find((tab) => isSamePage(tab.page, page))
  if (where === 'tab' && known === undefined) return addTab(state, pane.key, newTab(page))
  const tab = known ?? activeTab(pane)
  const selected = selectTab(state, tab.key)
  if (!isJump && isSamePage(tab.page, page)) return selected
  return changeTab(selected, tab.key, (old) => visit(old, page))
}

/** False: the page has nothing to focus yet. */
function focusPage(): boolean {
  const pane = document.querySelector('.workspace-pane.is-active')
  const first = pane?.querySelector<HTMLElement>('[data-page-focus], .no-note button')
  first?.focus()
  // While a page's code loads, the page before it is still there, but hidden.
  return first instanceof HTMLElement && first.getClientRects().length > 0
}
