/** Decides which note is open at the start, and which replaces one that is removed. */
import type { NoteId } from '../../src-shared/base/ids.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { rowsOf } from '../notes/browse.ts'
import type { BrowseStore } from '../notes/browse-store.ts'
import type { NotesStore } from '../notes/notes-store.ts'
import { activePage } from './tabs.ts'
import type { Workspace } from './workspace.ts'

interface OpenableNotes {
  readonly store: NotesStore
  readonly browse: BrowseStore
  readonly workspace: Workspace
  open(id: NoteId): void
}

export function idsInList(store: NotesStore, browse: BrowseStore): readonly NoteId[] {
  const { filter, query, found, sort } = browse.get()
  return rowsOf(store.get().byId, filter, query, found.hits, sort).map(({ note }) => note.id)
}

/**
 * After the first list arrives, opens the last used note, else the top of the list, or a draft if there are no notes. Later calls
 * only fill an empty editor: a note deleted on another device stays open until the user leaves it.
 */
export function openSomething(
  notes: OpenableNotes,
  isFirst: boolean,
  leaving: WeakSet<NoteSummary>,
): void {
  const { store, workspace } = notes
  const { byId } = store.get()
  workspace.closeMissing(isFirst)
  if (activePage(workspace.get()).kind !== 'empty') return
  const rows = rowsOf(byId, { kind: 'all' }, '', [], notes.browse.get().sort)
  const first = rows.find(({ note }) => note.id !== workspace.avoided && !leaving.has(note))
  if (first !== undefined) notes.open(first.note.id)
  else if (byId.size === 0) workspace.openDraft(null)
}

/** The note to open when `removed` leave the list: the next remaining one below them, else above. */
export function neighbour(
  { store, browse }: OpenableNotes,
  removed: readonly NoteId[],
  leaving: WeakSet<NoteSummary>,
): NoteId | null {
  const ids = idsInList(store, browse)
  const last = ids.findLastIndex((id) => removed.includes(id))
  const stays = (id: NoteId): boolean => {
    const note = store.get().byId.get(id)
    return note !== undefined && !leaving.has(note)
  }
  return ids.slice(last + 1).find(stays) ?? ids.slice(0, Math.max(0, last)).findLast(stays) ?? null
}
