import type { NoteId } from '../../src-shared/base/ids.ts'
import type { Events, FirstRow, NoteEdit, NoteSummary } from '../../src-shared/ipc/contract.ts'
import { inlineTagsUndo } from '../../src-shared/ipc/links.ts'
import type { NameChange } from '../../src-shared/notes/replicated/renaming.ts'
import {
  type ErrorMessage,
  errorMessageOf,
  type WindowBridge,
  whenConnected,
} from '../bridge/bridge.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Readable } from '../ui/store.ts'

export interface NotesStoreState {
  /** `loading` until the first list is here. */
  readonly phase: 'loading' | 'ready'
  /** The top of the list, shown while `loading`. */
  readonly first: readonly FirstRow[]
  readonly byId: ReadonlyMap<NoteId, NoteSummary>
}

export interface NotesStore extends Readable<NotesStoreState> {
  /** The notes as the device has them now; `byId` can lag behind by a moment. */
  latest(): Promise<NotesStoreState['byId']>
  edit(edit: NoteEdit): Promise<ErrorMessage>
  editAll(edits: readonly NoteEdit[]): Promise<ErrorMessage>
  /** Renames a notebook or a tag, and those nested in it. */
  renameAll(change: NameChange): Promise<ErrorMessage>
  /** Takes back what the latest rename of a tag changed in texts. */
  restoreInlineTags(): Promise<ErrorMessage>
  trash(ids: readonly NoteId[]): Promise<ErrorMessage>
  restore(ids: readonly NoteId[]): Promise<ErrorMessage>
  purge(ids: readonly NoteId[]): Promise<ErrorMessage>
}

export function createNotesStore(
  bridge: WindowBridge,
  onPurged: (ids: readonly NoteId[]) => void,
): NotesStore {
  const store = createStore<NotesStoreState>({ phase: 'loading', first: [], byId: new Map() })
  /** Events received while the list was loading; they may be newer than the list. */
  let early: Events['notes'][] | null = null

  const applyEvents = (events: readonly Events['notes'][]): void => {
    const byId = new Map(store.get().byId)
    for (const { changed, gone } of events) {
      for (const note of changed) byId.set(note.id, note)
      for (const id of gone) byId.delete(id)
    }
    store.merge({ byId })
    const purged = events.flatMap((event) => event.gone)
    if (purged.length > 0) onPurged(purged)
  }
  const applyThrottled = throttled(applyEvents)
  const showFirst = async (): Promise<void> => {
    const first = await bridge.call('notes/first', null).catch(() => []) // `notes/list` reports errors
    if (store.get().phase === 'loading') store.merge({ first })
  }
  const load = async (): Promise<void> => {
    early = []
    if (store.get().phase === 'loading') void showFirst()
    const list = await bridge.call('notes/list', null)
    const before = store.get().byId
    store.set({ phase: 'ready', first: [], byId: new Map(list.map((note) => [note.id, note])) })
    const missedPurges = [...before.keys()].filter((id) => !store.get().byId.has(id))
    if (missedPurges.length > 0) onPurged(missedPurges)
    applyEvents(early)
    early = null
  }

  bridge.subscribe('notes', (event) => {
    if (early === null) applyThrottled(event)
    else early.push(event)
  })
  whenConnected(bridge, () =>
    load().catch((error: unknown) => {
      early = null
      throw error
    }),
  )

  return {
    get: store.get,
    subscribe: store.subscribe,
    latest: () =>
      bridge.call('notes/list', null).then(
        (list) => new Map(list.map((note) => [note.id, note])),
        () => store.get().byId, // the write that follows reports the error
      ),
    edit: (edit) => errorMessageOf(bridge.call('notes/edit', edit)),
    editAll: (edits) => errorMessageOf(bridge.call('notes/edit-all', { edits })),
    renameAll: (change) => errorMessageOf(bridge.call('names/rename', change)),
    restoreInlineTags: () => errorMessageOf(bridge.call('links/undo', { undo: inlineTagsUndo })),
    // Callers have already asked the user where needed.
    trash: (ids) => errorMessageOf(bridge.call('notes/trash', { ids, confirmed: true })),
    restore: (ids) => errorMessageOf(bridge.call('notes/restore', { ids })),
    purge: (ids) => errorMessageOf(bridge.call('notes/purge', { ids, confirmed: true })),
  }
}

/** Minimum interval between list updates, in ms: rendering the list costs as much as several keystrokes. */
const throttleMs = 200

/** Throttles events: delivers the first at once, and later ones in batches. */
function throttled<E>(applyEvents: (events: readonly E[]) => void): (event: E) => void {
  let waiting: E[] | null = null
  const deliver = (events: readonly E[]): void => {
    waiting = events.length === 0 ? null : []
    if (waiting === null) return
    setTimeout(() => deliver(waiting ?? []), throttleMs)
    applyEvents(events)
  }
  return (event) => (waiting === null ? deliver([event]) : void waiting.push(event))
}

export const [useNoteStore, provideNoteStore] = createService<NotesStore>()
