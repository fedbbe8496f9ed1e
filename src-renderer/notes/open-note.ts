/** Decides which note is open, replaces it when it is removed, and moves the focus to the editor. */
import type { EditorView } from '@codemirror/view'
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { createStore, type Readable } from '../ui/store.ts'
import { rowsOf } from './list/browse.ts'
import type { BrowseStore } from './list/browse-store.ts'
import type { Notes } from './notes.ts'
import type { NotesStore } from './notes-store.ts'
import type { NoteSession } from './session/session.ts'
import type { Sessions } from './session/sessions.ts'

export function idsInList(store: NotesStore, browse: BrowseStore): readonly NoteId[] {
  const { filter, query, found } = browse.get()
  return rowsOf(store.get().byId, filter, query, found.hits).map(({ note }) => note.id)
}

/** Keeps the session in step with the browse store. A draft that becomes a note keeps its session. */
export function followSession(
  browse: BrowseStore,
  sessions: Sessions,
  file: (id: NoteId, notebook: string) => void,
): Readable<NoteSession | null> {
  const session = createStore<NoteSession | null>(null)
  let drafts = 0
  const follow = (): void => {
    const { current, draft, filter } = browse.get()
    const notebook = filter.kind === 'notebook' ? filter.notebook : null
    if (current !== null) session.set(sessions.open(current))
    else if (draft === 0) session.set(null)
    else if (draft !== drafts || session.get() === null) {
      const became = (id: NoteId, isCurrent: boolean): void => {
        if (isCurrent) browse.draftBecame(id)
        if (notebook !== null) file(id, notebook)
      }
      session.set(sessions.draft(became))
    }
    drafts = draft
  }
  browse.subscribe(follow)
  follow()
  return session
}

/**
 * After the first list arrives, opens the last used note, else the top of the list, or a draft if there are no notes. Later calls
 * only fill an empty editor: a note deleted on another device stays open until the user leaves it.
 */
export function openSomething(notes: Notes, isFirst: boolean, leaving: WeakSet<NoteSummary>): void {
  const { store, browse } = notes
  const { byId } = store.get()
  const { current } = browse.get()
  if (isFirst && current !== null && !byId.has(current)) browse.closeNote()
  if (browse.get().current !== null || browse.get().draft > 0) return
  const rows = rowsOf(byId, { kind: 'all' }, '', [])
  const first = rows.find(({ note }) => note.id !== browse.avoided && !leaving.has(note))
  if (first !== undefined) browse.open(first.note.id)
  else if (byId.size === 0) {
    browse.openDraft()
    notes.focusText()
  }
}

/** The note to open when `taken` leave the list: the next remaining one below them, else above. */
export function neighbour(
  { store, browse }: Notes,
  taken: readonly NoteId[],
  leaving: WeakSet<NoteSummary>,
): NoteId | null {
  const ids = idsInList(store, browse)
  const last = ids.findLastIndex((id) => taken.includes(id))
  const stays = (id: NoteId): boolean => {
    const note = store.get().byId.get(id)
    return note !== undefined && !leaving.has(note)
  }
  return ids.slice(last + 1).find(stays) ?? ids.slice(0, Math.max(0, last)).findLast(stays) ?? null
}

/** How many frames `focusSoon` waits for the editor. */
const openingFramesMax = 60

/** Focuses the editor once it shows the current session; the previous note may still be mounted. */
export function focusSoon(
  session: Readable<NoteSession | null>,
  editor: Readable<EditorView | null>,
  frames = openingFramesMax,
): void {
  const view = editor.get()
  const isThere = session.get()?.isAttached === true && view?.dom.getClientRects().length
  if (isThere) view?.focus()
  else if (frames > 0) requestAnimationFrame(() => focusSoon(session, editor, frames - 1))
}
