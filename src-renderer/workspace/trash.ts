/** Removes or archives notes, and decides which note is open instead, and at the start. */

import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import { listsArchived } from '../../src-shared/notes/scope.ts'
import type { ErrorMessage, WindowBridge } from '../bridge/bridge.ts'
import { rowsOf } from '../notes/browse.ts'
import type { BrowseState } from '../notes/browse-store.ts'
import type { NotesStore } from '../notes/notes-store.ts'
import { archivedText, restoredText } from '../notes/organize-texts.ts'
import { isSearching } from '../notes/search-state.ts'
import type { NoteSelection } from '../notes/selection.ts'
import { changedSince, undoEdits, undoOfAdding } from '../notes/undo-edits.ts'
import { type Notices, undoAction } from '../ui/announce.ts'
import { createService } from '../ui/service.ts'
import type { Readable } from '../ui/store.ts'
import type { Layout } from './layout-store.ts'
import type { Router } from './router.ts'
import { activePage, emptyPage } from './tabs.ts'
import type { Workspace } from './workspace.ts'

export interface Trash {
  trash(id: NoteId): Promise<void>
  /** Trashes the notes with a single Undo. */
  trashAll(ids: readonly NoteId[]): Promise<void>
  /** Archives those that are not archived yet, with a single Undo. */
  archive(ids: readonly NoteId[]): Promise<void>
  /** For another action that takes the notes out of the list. False: it failed, and the user was told why. */
  removeWith(ids: readonly NoteId[], action: () => Promise<ErrorMessage>): Promise<boolean>
  restore(ids: readonly NoteId[]): Promise<void>
  /** False: it failed, and the user was told why. */
  purge(ids: readonly NoteId[]): Promise<boolean>
}

interface TrashPorts {
  readonly bridge: Pick<WindowBridge, 'shell'>
  readonly store: NotesStore
  readonly browse: Readable<BrowseState>
  readonly selection: Pick<NoteSelection, 'picked' | 'inList'>
  readonly workspace: Workspace
  readonly router: Pick<Router, 'open'>
  readonly layout: Layout
  readonly notices: Notices
}

export function createTrash(ports: TrashPorts): Trash {
  const { bridge, store, browse, selection, workspace, router, layout, notices } = ports
  /** Summaries of notes that are being removed but are still in the list. */
  const leaving = new WeakSet<NoteSummary>()

  /** The note to open when `removed` leave the list: the next remaining one below them, else above. */
  const neighbor = (removed: readonly NoteId[]): NoteId | null => {
    const ids = selection.inList()
    const last = ids.findLastIndex((id) => removed.includes(id))
    const stays = (id: NoteId): boolean => {
      const note = store.get().byId.get(id)
      return note !== undefined && !leaving.has(note)
    }
    return (
      ids.slice(last + 1).find(stays) ?? ids.slice(0, Math.max(0, last)).findLast(stays) ?? null
    )
  }

  /** Opens a neighboring note before removing these, so that the keyboard focus is kept. */
  const removeNotes = async (
    ids: readonly NoteId[],
    action: (ids: readonly NoteId[]) => Promise<ErrorMessage>,
  ): Promise<boolean> => {
    const { current } = browse.get()
    const isOpen = current !== null && ids.includes(current)
    const removed = ids.flatMap((id) => store.get().byId.get(id) ?? [])
    for (const note of removed) leaving.add(note)
    const next = isOpen ? neighbor(ids) : null
    // A narrow window returns to the list: the neighbor would fill it, and look like the removed note.
    const isToList = isOpen && layout.get().mode === 'narrow' && layout.get().pane === 'main'
    const isInText = !isToList && workspace.editors.editor.get()?.hasFocus === true
    if (isToList) layout.reveal('list')
    if (next !== null) router.open(next, isInText ? 'text' : undefined)
    else if (isOpen) workspace.open(emptyPage, { focus: false })
    const isDone = notices.report(await action(ids), ids)
    if (!isDone) for (const note of removed) leaving.delete(note)
    if (isOpen && !isDone) router.open(current)
    return isDone
  }

  // After the first list arrives, opens the last used note, else the top of the list, or a tentative note if there are no notes.
  // Later changes only fill an empty editor: a note deleted on another device stays open until the user leaves it.
  const fillEmptyPane = (): void => {
    const { byId } = store.get()
    // A phone starts with its list, which is empty until the first sync.
    if (bridge.shell === 'phone' || activePage(workspace.get()).kind !== 'empty') return
    const { sort, isReversed } = browse.get()
    const rows = rowsOf(byId, { kind: 'all' }, '', [], sort, isReversed)
    const first = rows.find(({ note }) => note.id !== workspace.avoided && !leaving.has(note))
    if (first !== undefined) router.open(first.note.id)
    else if (byId.size === 0) workspace.openTentative(null)
  }
  let isFirst = true
  store.subscribe(() => {
    if (store.get().phase === 'loading') return
    void workspace.closeMissing(isFirst).then((hasClosed) => hasClosed && fillEmptyPane())
    isFirst = false
    fillEmptyPane()
  })

  /** Leaves out notes that were restored or deleted permanently since. */
  const untrash = async (ids: readonly NoteId[]): Promise<ErrorMessage> => {
    const now = await store.latest(ids)
    const still = ids.filter((id) => now.get(id)?.trashed)
    const error = still.length === 0 ? null : await store.restore(still)
    return error ?? changedSince(ids.length - still.length, ids.length)
  }

  return {
    trash: async (id) => {
      if (!(await removeNotes([id], store.trash))) return
      const undo = async (): Promise<ErrorMessage> => {
        const error = await untrash([id])
        if (error === null) router.open(id)
        return error
      }
      notices.notify(t('Moved to Trash.'), undoAction(undo), [id])
    },
    trashAll: async (chosen) => {
      const ids = chosen.filter((id) => store.get().byId.get(id)?.trashed !== true)
      if (ids.length === 0 || !(await removeNotes(ids, store.trash))) return
      selection.picked.set(new Set())
      notices.notify(
        t('Moved {count, plural, one {# note} other {# notes}} to Trash.', { count: ids.length }),
        undoAction(() => untrash(ids)),
        ids,
      )
    },
    archive: async (chosen) => {
      const ids = chosen.filter((id) => store.get().byId.get(id)?.archived === false)
      if (ids.length === 0) return
      const made = ids
        .flatMap((id) => store.get().byId.get(id) ?? [])
        .map((before) => ({ before, edit: { id: before.id, archived: true } }))
      const mark = () => store.editAll(made.map(({ edit }) => edit))
      const { filter, current } = browse.get()
      const isOpen = current !== null && ids.includes(current)
      // The open note stays open, unless its row goes.
      const isLeaving =
        isOpen &&
        !isSearching(browse.get()) &&
        !listsArchived(filter) &&
        selection.inList().includes(current)
      const isDone = isLeaving ? await removeNotes(ids, mark) : notices.report(await mark(), ids)
      if (!isDone) return
      const undo = async (): Promise<ErrorMessage> => {
        const error = await undoEdits(store, made)
        if (error === null && isLeaving) router.open(current)
        return error
      }
      notices.notify(archivedText(ids.length), undoAction(undo), ids)
    },
    removeWith: removeNotes,
    restore: async (ids) => {
      if (!notices.report(await store.restore(ids), ids)) return
      notices.notify(restoredText(ids.length), undoAction(await undoOfAdding(store, ids)), ids)
    },
    purge: (ids) => removeNotes(ids, store.purge),
  }
}

export const [useTrash, provideTrash] = createService<Trash>()
