/** Gives each pane the session of its visible tab, and tracks the pane's editor. */
import type { EditorView } from '@codemirror/view'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { NoteSession } from '../session/session.ts'
import { isDeleted } from '../session/session-ports.ts'
import type { Sessions } from '../session/sessions.ts'
import { createStore, type Readable, type Store } from '../ui/store.ts'
import { activeTab, allTabs, isSamePage, type Page, type Tabs } from './tabs.ts'

export interface PaneEditor {
  /** Null: the pane shows no note. */
  readonly session: Readable<NoteSession | null>
  /** The editor while it is on the screen. */
  readonly editor: Store<EditorView | null>
}

/** `session` and `editor` are those of the active pane. */
export interface PaneEditors extends PaneEditor {
  of(pane: number): PaneEditor
  /** Call with each new state, before components see it. */
  follow(state: Tabs): void
  /** The pane's editor, if it shows the pane's session. The previous one may still be mounted. */
  viewOf(pane: number): EditorView | null
  /** Runs `action` as soon as the pane's editor shows its current session; never, if the pane goes on to another page first. */
  whenVisible(pane: number, action: (view: EditorView) => void): void
}

interface Slot extends PaneEditor {
  readonly session: Store<NoteSession | null>
  page: Page | null
  /** The session that was mounted in `editor`. */
  mounted: NoteSession | null
  waiting: ((view: EditorView) => void)[]
}

export function createPaneEditors(
  sessions: Sessions,
  onCreated: (tentative: number, id: NoteId) => void,
): PaneEditors {
  const slots = new Map<number, Slot>()
  const tentatives = new Map<number, NoteSession>()
  /** By tab. A session holds the undo history, so it lasts as long as its tab shows its note. */
  const owned = new Map<number, NoteSession>()
  const session = createStore<NoteSession | null>(null)
  const editor = createStore<EditorView | null>(null)
  let active = 0

  const viewOf = (pane: number): EditorView | null => {
    const slot = slots.get(pane)
    return slot === undefined || slot.mounted !== slot.session.get() ? null : slot.editor.get()
  }
  const runWaiting = (pane: number): void => {
    const view = viewOf(pane)
    if (view !== null) for (const action of slotOf(pane).waiting.splice(0)) action(view)
  }
  const slotOf = (pane: number): Slot => {
    const known = slots.get(pane)
    if (known !== undefined) return known
    const slot: Slot = {
      session: createStore<NoteSession | null>(null),
      editor: createStore<EditorView | null>(null),
      page: null,
      mounted: null,
      waiting: [],
    }
    slot.editor.subscribe(() => {
      slot.mounted = slot.session.get()
      if (pane === active) editor.set(slot.editor.get())
      // After the effects that mount the editor, which scroll it too.
      queueMicrotask(() => runWaiting(pane))
    })
    slots.set(pane, slot)
    return slot
  }
  const sessionFor = (page: Page, used: ReadonlySet<NoteSession | null>): NoteSession | null => {
    if (page.kind === 'note') {
      const first = sessions.open(page.id)
      return used.has(first) ? sessions.second(page.id) : first
    }
    if (page.kind !== 'tentative') return null
    const started =
      tentatives.get(page.tentative) ?? sessions.tentative((id) => onCreated(page.tentative, id))
    tentatives.set(page.tentative, started)
    return started
  }

  const follow = (state: Tabs): void => {
    for (const key of slots.keys()) {
      if (!state.panes.some((pane) => pane.key === key)) slots.delete(key)
    }
    const visible = state.panes.map((pane) => ({ slot: slotOf(pane.key), ...activeTab(pane) }))
    for (const [key, own] of owned) {
      const page = allTabs(state).find((tab) => tab.key === key)?.page
      if (page?.kind !== 'note' || page.id !== own.id) owned.delete(key)
    }
    const changed = visible.filter(
      ({ slot, page, key }) =>
        !isShowing(slot, page) || (owned.has(key) && owned.get(key) !== slot.session.get()),
    )
    const unchanged = visible.filter((each) => !changed.includes(each))
    const used = new Set(unchanged.map(({ slot }) => slot.session.get()))
    for (const { slot, page, key } of changed) {
      const own = owned.get(key)
      const isUsable = own !== undefined && !used.has(own) && !isDeleted(own.status.get())
      const elsewhere = state.panes
        .filter(({ active }) => active !== key)
        .flatMap(({ tabs }) => tabs.map((tab) => owned.get(tab.key) ?? null))
      const next = isUsable ? own : sessionFor(page, new Set([...used, ...elsewhere]))
      used.add(next)
      slot.waiting = []
      slot.session.set(next)
    }
    for (const { slot, page, key } of visible) {
      slot.page = page
      const shown = slot.session.get()
      if (shown !== null) owned.set(key, shown)
    }
    // A tentative note may become a real one after its tab was left.
    for (const { key, page } of allTabs(state)) {
      const created = [...tentatives.values()].find(
        ({ id }) => page.kind === 'note' && id === page.id,
      )
      if (created !== undefined && !owned.has(key)) owned.set(key, created)
    }
    const pages = allTabs(state).map(({ page }) => page)
    for (const tentative of tentatives.keys()) {
      if (!pages.some((page) => isSamePage(page, { kind: 'tentative', tentative })))
        tentatives.delete(tentative)
    }
    sessions.retain([...owned.values(), ...tentatives.values()])
    active = state.active
    session.set(slotOf(active).session.get())
    editor.set(slotOf(active).editor.get())
  }

  return {
    session,
    editor,
    of: slotOf,
    follow,
    viewOf,
    whenVisible: (pane, action) => {
      slotOf(pane).waiting.push(action)
      runWaiting(pane)
    },
  }
}

/** A tentative note that became a real one keeps its session. */
function isShowing(slot: Slot, page: Page): boolean {
  if (page.kind === 'note') return slot.session.get()?.id === page.id
  return slot.page !== null && isSamePage(slot.page, page)
}
