/** Keeps the tabs for a reload (sessionStorage) and for the next start (localStorage). */
import { isNoteId, type NoteId } from '../../src-shared/basics/ids.ts'
import { freshPage, noteInHash } from '../../src-shared/ipc/note-address.ts'
import { fieldsOf, parseJson, tryToStore } from '../ui/storage.ts'
import {
  activePage,
  activeTab,
  emptyPage,
  newPane,
  newTab,
  type Page,
  type Pane,
  singleTab,
  type Tab,
  type Tabs,
} from './tabs.ts'

const tabsKey = 'quire.tabs'
/**
 * 2 added the pages of files and of the activity, 3 the calendar, and 4 the view of a note that is a view spec. Earlier ones are read
 * unchanged.
 */
const tabsVersion = 4
/** Releases without tabs stored the open note here. */
const lastNoteKey = 'quire.note'
/** The note for which a window of its own is being opened. */
const expectedKey = 'quire.expected-window'
/** The notes of such windows, by which they are recognized when the desktop app restores them. */
const extraNotesKey = 'quire.extra-notes'
const extraNotesMax = 10
const roleKey = 'quire.window-role'
/** An extra window takes the main one's place if none is open after this time, in ms. */
const takeOverMs = 10_000

/** Only the main window's tabs are restored at a start. */
type Role = 'main' | 'extra' | 'quick-note'

/** Call before opening a note in a window of its own, which then neither shows nor overwrites the tabs of this one. */
export function expectExtraWindow(id: NoteId): void {
  tryToStore(localStorage, expectedKey, id)
}

let wasPlainStart = false

/** Whether this is the main window, newly opened and not for a certain note. */
export function isPlainStart(): boolean {
  return wasPlainStart
}

export function isQuickNote(): boolean {
  return roleOfWindow() === 'quick-note'
}

export function loadTabs(): Tabs {
  const named = noteInHash(location.hash)
  const isExpected = named !== null && localStorage.getItem(expectedKey) === named
  if (isExpected) localStorage.removeItem(expectedKey)
  // A browser copies the sessionStorage of the opener.
  const sessionTabs = isExpected
    ? null
    : parseTabs(sessionStorage.getItem(tabsKeyIn(sessionStorage)))
  const last = parseTabs(localStorage.getItem(tabsKeyIn(localStorage)))
  const isRestored = named !== null && extraNotes().includes(named) && named !== openNoteOf(last)
  if (sessionTabs === null) {
    const role = isExpected || isRestored ? 'extra' : 'main'
    setRole(location.hash === freshPage ? 'quick-note' : role)
  }
  watchMainWindow()
  if (sessionTabs !== null) return sessionTabs
  if (roleOfWindow() !== 'main') return singleTab(emptyPage)
  wasPlainStart = named === null || named === openNoteOf(last)
  return last ?? singleTab(parsePage({ kind: 'note', id: localStorage.getItem(lastNoteKey) }))
}

export function saveTabs(state: Tabs): void {
  const text = serializeTabs(state)
  tryToStore(sessionStorage, tabsKeyIn(sessionStorage), text)
  if (roleOfWindow() === 'main') tryToStore(localStorage, tabsKeyIn(localStorage), text)
  const open = openNoteOf(state)
  if (roleOfWindow() !== 'extra' || open === null) return
  const notes = [open, ...extraNotes().filter((id) => id !== open)].slice(0, extraNotesMax)
  tryToStore(localStorage, extraNotesKey, notes.join(' '))
}

/** The tabs of a later release stay for it, and this release keeps its own beside them. */
function tabsKeyIn(storage: Storage): string {
  const { version } = fieldsOf(parseJson(storage.getItem(tabsKey)))
  return Number(version) > tabsVersion ? `${tabsKey}.${tabsVersion}` : tabsKey
}

function roleOfWindow(): Role {
  const role = sessionStorage.getItem(roleKey)
  return role === 'extra' || role === 'quick-note' ? role : 'main'
}

function setRole(role: Role): void {
  tryToStore(sessionStorage, roleKey, role)
}

function extraNotes(): readonly string[] {
  return localStorage.getItem(extraNotesKey)?.split(' ') ?? []
}

function openNoteOf(state: Tabs | null): NoteId | null {
  const page = state === null ? emptyPage : activePage(state)
  return page.kind === 'note' ? page.id : null
}

/** Main windows share a lock for as long as they live. An extra window that gets it has outlived them. */
function watchMainWindow(): void {
  const hold = (mode: LockMode): void =>
    void navigator.locks?.request(tabsKey, { mode }, () => {
      setRole('main')
      return new Promise(() => {})
    })
  if (roleOfWindow() === 'main') hold('shared')
  else if (roleOfWindow() === 'extra') setTimeout(() => hold('exclusive'), takeOverMs)
}

export function serializeTabs({ panes, active }: Tabs): string {
  const stored = {
    version: tabsVersion,
    active: panes.findIndex(({ key }) => key === active),
    panes: panes.map((pane) => ({
      active: pane.tabs.indexOf(activeTab(pane)),
      tabs: pane.tabs.map(({ back, page, forward }) => ({ back, page: storedPage(page), forward })),
    })),
  }
  // The stored form of a position has no `textFrom`, and that of a file's page no `passage`.
  return JSON.stringify(stored, (key, value) =>
    key === 'textFrom' || key === 'passage' ? undefined : value,
  )
}

/** A tentative note has another name in the stored form, and is read back as an empty page. */
function storedPage(page: Page): object {
  return page.kind === 'tentative' ? { kind: 'draft', draft: page.tentative } : page
}

/** Null if nothing usable is stored. */
export function parseTabs(text: string | null): Tabs | null {
  const stored = fieldsOf(parseJson(text))
  const panes = listOf(stored.panes).slice(0, 2).flatMap(parsePane)
  const active = panes[Number(stored.active)] ?? panes[0]
  return active === undefined ? null : { panes, active: active.key }
}

function parsePane(value: unknown): readonly Pane[] {
  const stored = fieldsOf(value)
  const tabs = listOf(stored.tabs).map(parseTab)
  const active = tabs[Number(stored.active)] ?? tabs[0]
  return active === undefined ? [] : [{ ...newPane(active), tabs }]
}

function parseTab(value: unknown): Tab {
  const { back, page, forward } = fieldsOf(value)
  const pages = (list: unknown): readonly Page[] =>
    listOf(list)
      .map(parsePage)
      .filter(({ kind }) => kind !== 'empty')
  return { ...newTab(parsePage(page)), back: pages(back), forward: pages(forward) }
}

function parsePage(value: unknown): Page {
  const { kind, id, around, place, path, page, zoom, view } = fieldsOf(value)
  if (kind === 'tasks' || kind === 'calendar' || kind === 'files' || kind === 'activity')
    return { kind }
  if (kind === 'graph') return { kind, around: isId(around) ? around : null }
  if (kind === 'file' && typeof path === 'string' && path !== '') {
    const isZoom = zoom === 'page-width' || (typeof zoom === 'number' && zoom > 0)
    return {
      kind,
      path,
      ...(isOffset(page) && page > 0 && { page }),
      ...(isZoom && { zoom }),
      ...(typeof view === 'string' && { view }),
    }
  }
  if (kind !== 'note' || !isId(id)) return emptyPage
  if (typeof view === 'string') return { kind, id, view }
  const { anchor, head, top } = fieldsOf(place)
  const isPlaced = isOffset(anchor) && isOffset(head) && isOffset(top)
  return isPlaced ? { kind, id, place: { anchor, head, top } } : { kind, id }
}

function isId(value: unknown): value is NoteId {
  return typeof value === 'string' && isNoteId(value)
}

function isOffset(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}
