/** Panes, their tabs and each tab's history, as plain data. */
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { FileInfo } from '../../src-shared/ipc/files.ts'
import type { SavedPosition } from '../editor/cursor-memory.ts'

/** A location in an attachment. */
export interface FileLocation {
  /** Counted from 1. */
  readonly page?: number | undefined
  /** A factor, or fitted to the width. Absent: the viewer's choice. */
  readonly zoom?: number | 'page-width' | undefined
  /** Words to highlight on arrival. */
  readonly find?: string | undefined
  /** A passage of the page to scroll to on arrival, as a link's `selection` names it. */
  readonly passage?: string | undefined
  /** The name of one of a view spec's views. */
  readonly view?: string | undefined
}

export interface FilePage extends FileLocation {
  readonly kind: 'file'
  readonly path: FileInfo['path']
}

/** `find` and `view` are for a canvas and a view spec. */
export interface NotePage extends Pick<FileLocation, 'find' | 'view'> {
  readonly kind: 'note'
  readonly id: NoteId
  /** Where the user was on leaving it. */
  readonly place?: SavedPosition
}

/** What a tab shows. */
export type Page =
  | NotePage
  | { readonly kind: 'tentative'; readonly tentative: number }
  | { readonly kind: 'tasks' }
  | { readonly kind: 'calendar' }
  | { readonly kind: 'files' }
  | FilePage
  | { readonly kind: 'activity' }
  /** `around`: the note whose neighbors are shown; null: all notes. */
  | { readonly kind: 'graph'; readonly around: NoteId | null }
  | { readonly kind: 'empty' }

export interface Tab {
  readonly key: number
  /** Oldest first. */
  readonly back: readonly Page[]
  readonly page: Page
  /** Nearest first. */
  readonly forward: readonly Page[]
}

export interface Pane {
  readonly key: number
  /** Never empty. */
  readonly tabs: readonly Tab[]
  /** The key of the visible tab. */
  readonly active: number
}

export interface Tabs {
  /** One or two. */
  readonly panes: readonly Pane[]
  /** The key of the pane that commands act on. */
  readonly active: number
}

/** How many pages a tab remembers for Back. */
export const historyMax = 50
export const emptyPage: Page = { kind: 'empty' }

let lastKey = 0

export function newTab(page: Page): Tab {
  return { key: ++lastKey, back: [], page, forward: [] }
}

export function newPane(tab: Tab): Pane {
  return { key: ++lastKey, tabs: [tab], active: tab.key }
}

export function singleTab(page: Page): Tabs {
  const pane = newPane(newTab(page))
  return { panes: [pane], active: pane.key }
}

export function activePane({ panes, active }: Tabs): Pane {
  return panes.find(({ key }) => key === active) as Pane
}

export function activeTab({ tabs, active }: Pane): Tab {
  return tabs.find(({ key }) => key === active) as Tab
}

export function activePage(state: Tabs): Page {
  return activeTab(activePane(state)).page
}

export function allTabs(state: Tabs): readonly Tab[] {
  return state.panes.flatMap(({ tabs }) => tabs)
}

export function isSamePage(a: Page, b: Page): boolean {
  return identity(a) === identity(b)
}

function identity(page: Page): string {
  if (page.kind === 'note') return page.id
  if (page.kind === 'tentative') return `tentative ${page.tentative}`
  if (page.kind === 'file') return `file ${page.path}`
  return page.kind === 'graph' ? `graph ${page.around}` : page.kind
}

export function mapTabs(state: Tabs, change: (tab: Tab) => Tab): Tabs {
  return { ...state, panes: state.panes.map((pane) => ({ ...pane, tabs: pane.tabs.map(change) })) }
}

export function changeTab(state: Tabs, key: number, change: (tab: Tab) => Tab): Tabs {
  return mapTabs(state, (tab) => (tab.key === key ? change(tab) : tab))
}

/** An untouched tentative note and an empty page are not worth coming back to. */
function asHistoryEntries(page: Page): readonly Page[] {
  return page.kind === 'tentative' || page.kind === 'empty' ? [] : [page]
}

export function visit(tab: Tab, page: Page): Tab {
  return {
    ...tab,
    back: [...tab.back, ...asHistoryEntries(tab.page)].slice(-historyMax),
    page,
    forward: [],
  }
}

/** One step back or forward, over pages that no longer exist. Null: there is none. */
export function travel(tab: Tab, step: -1 | 1, exists: (page: Page) => boolean): Tab | null {
  const back = tab.back.filter(exists)
  const forward = tab.forward.filter(exists)
  const page = step < 0 ? back.pop() : forward.shift()
  if (page === undefined) return null
  if (step < 0) forward.unshift(...asHistoryEntries(tab.page))
  else back.push(...asHistoryEntries(tab.page))
  return { ...tab, back, page, forward }
}

/** Makes the tab visible, and its pane the active one. */
export function selectTab(state: Tabs, key: number): Tabs {
  const owner = state.panes.find(({ tabs }) => tabs.some((tab) => tab.key === key))
  if (owner === undefined) return state
  const panes = state.panes.map((pane) => (pane === owner ? { ...pane, active: key } : pane))
  return { panes, active: owner.key }
}

/** Inserts and selects the tab. `index` absent: after the pane's visible tab. */
export function addTab(state: Tabs, paneKey: number, tab: Tab, index?: number): Tabs {
  const panes = state.panes.map((pane) => {
    if (pane.key !== paneKey) return pane
    const at = index ?? pane.tabs.indexOf(activeTab(pane)) + 1
    return { ...pane, tabs: pane.tabs.toSpliced(at, 0, tab) }
  })
  return selectTab({ ...state, panes }, tab.key)
}

/** Adds the tab to the pane that is not active, which is created if needed. */
export function addBeside(state: Tabs, tab: Tab): Tabs {
  const other = state.panes.find(({ key }) => key !== state.active)
  if (other !== undefined) return addTab(state, other.key, tab)
  const pane = newPane(tab)
  return { panes: [...state.panes, pane], active: pane.key }
}

/** A pane closes with its last tab. The last tab of the window leaves an empty one. */
export function removeTab(state: Tabs, key: number): Tabs {
  const panes = state.panes.flatMap((pane) => {
    const at = pane.tabs.findIndex((tab) => tab.key === key)
    if (at < 0) return [pane]
    const tabs = pane.tabs.toSpliced(at, 1)
    const next = tabs[at] ?? tabs.at(-1)
    if (next === undefined) return []
    return [{ ...pane, tabs, active: pane.active === key ? next.key : pane.active }]
  })
  const active = panes.find((pane) => pane.key === state.active) ?? panes[0]
  return active === undefined ? singleTab(emptyPage) : { panes, active: active.key }
}

/** Moves a tab to `index` of a pane, counted without the tab itself. */
export function moveTab(state: Tabs, key: number, paneKey: number, index: number): Tabs {
  const tab = allTabs(state).find((each) => each.key === key)
  const target = state.panes.find((pane) => pane.key === paneKey)
  if (tab === undefined || target === undefined) return state
  if (target.tabs.every((each) => each === tab)) return state
  return addTab(removeTab(state, key), paneKey, tab, index)
}
