import { replaceEqualDeep } from '@tanstack/react-query'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import {
  type Events,
  type FirstRow,
  type NoteEdit,
  type NoteSummary,
  summariesPerRequestMax,
} from '../../src-shared/ipc/contract.ts'
import type { Renamed } from '../../src-shared/ipc/links.ts'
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
import { throttle } from '../ui/throttle.ts'
import { NoteMap } from './note-map.ts'

export interface NotesStoreState {
  /** `loading` until the first list is here. */
  readonly phase: 'loading' | 'ready'
  /** The top of the list, shown while `loading`. */
  readonly first: readonly FirstRow[]
  readonly byId: ReadonlyMap<NoteId, NoteSummary>
}

export interface NotesStore extends Readable<NotesStoreState> {
  /** These notes, or all, as the device has them now; `byId` can lag behind by a moment. */
  latest(ids?: readonly NoteId[]): Promise<NotesStoreState['byId']>
  edit(edit: NoteEdit): Promise<ErrorMessage>
  editAll(edits: readonly NoteEdit[]): Promise<ErrorMessage>
  /** Renames a notebook or a tag, and those nested in it. */
  renameAll(
    change: NameChange,
    onRenamed?: (queries: Renamed['unchangedQueries']) => void,
  ): Promise<ErrorMessage>
  /** Takes back what the latest rename of a tag changed in texts. */
  restoreInlineTags(): Promise<ErrorMessage>
  /** Takes a merge back in the filters of views. */
  restoreViews(change: NameChange): Promise<ErrorMessage>
  trash(ids: readonly NoteId[]): Promise<ErrorMessage>
  restore(ids: readonly NoteId[]): Promise<ErrorMessage>
  purge(ids: readonly NoteId[]): Promise<ErrorMessage>
}

export function createNotesStore(
  bridge: WindowBridge,
  onPurged: (ids: readonly NoteId[]) => void,
  firstScreenDrawn: () => Promise<void>,
): NotesStore {
  let byId = new NoteMap()
  const store = createStore<NotesStoreState>({ phase: 'loading', first: [], byId })
  /** Events received while the list was loading; they may be newer than the list. */
  let early: Events['notes'][] | null = null

  const applyEvents = (events: readonly Events['notes'][]): void => {
    const changes = new Map<NoteId, NoteSummary | undefined>()
    for (const { changed, gone } of events) {
      // Equal parts keep their identity, so that what shows them does not render again.
      for (const note of changed) changes.set(note.id, replaceEqualDeep(byId.get(note.id), note))
      for (const id of gone) changes.set(id, undefined)
    }
    byId = byId.with(changes)
    store.merge({ byId })
    const purged = events.flatMap((event) => event.gone)
    if (purged.length > 0) onPurged(purged)
  }
  const gapOf = ({ changed, gone }: Events['notes']): number => {
    if (changed.some((note) => hasLostCopies(byId.get(note.id), note))) return 0
    const isTyping = changed.every((note) => isTypedFurther(byId.get(note.id), note))
    return gone.length === 0 && (isTyping || isBulkArrival(byId, changed)) ? typingGapMs : listGapMs
  }
  const updates = throttle(applyEvents, gapOf)
  const showFirst = async (): Promise<void> => {
    const first = await bridge.call('notes/first', { dataNotes: true }).catch(() => []) // `loadNotes` reports errors
    if (store.get().phase === 'loading') store.merge({ first })
  }
  const loadAll = async (): Promise<Map<NoteId, NoteSummary>> => {
    const ids = await bridge.call('notes/ids', { dataNotes: true })
    // A long list would keep window and device from showing the first rows and the open note.
    if (store.get().phase === 'loading' && ids.length > summariesPerRequestMax)
      await firstScreenDrawn()
    return loadNotes(bridge, ids)
  }
  /** A reconnection can start a load while another runs. Only the latest counts. */
  let loads = 0
  const load = async (): Promise<void> => {
    updates.flush() // or they would replace the newer list
    const own: Events['notes'][] = []
    const turn = ++loads
    early = own
    if (store.get().phase === 'loading') void showFirst()
    const loaded = await loadAll().catch((error: unknown) => {
      if (turn === loads) early = null
      throw error
    })
    if (turn !== loads) return
    const missedPurges = [...byId.keys()].filter((id) => !loaded.has(id))
    byId = new NoteMap(loaded)
    store.set({ phase: 'ready', first: [], byId })
    if (missedPurges.length > 0) onPurged(missedPurges)
    applyEvents(own)
    early = null
  }

  bridge.subscribe('notes', (event) => {
    if (early === null) updates.push(event)
    else early.push(event)
  })
  whenConnected(bridge, load)

  return {
    get: store.get,
    subscribe: store.subscribe,
    latest: (ids) => loadNotes(bridge, ids).catch(() => byId), // the write that follows reports the error
    edit: (edit) => errorMessageOf(bridge.call('notes/edit', edit)),
    editAll: (edits) => errorMessageOf(bridge.call('notes/edit-all', { edits })),
    renameAll: (change, onRenamed) =>
      errorMessageOf(
        bridge.call('names/rename', change).then((response) => {
          if (response.ok) onRenamed?.(response.value ?? undefined)
          return response
        }),
      ),
    restoreInlineTags: () => errorMessageOf(bridge.call('links/undo', { undo: inlineTagsUndo })),
    restoreViews: (change) => errorMessageOf(bridge.call('names/restore-in-views', change)),
    // Callers have already asked the user where needed.
    trash: (ids) => errorMessageOf(bridge.call('notes/trash', { ids, confirmed: true })),
    restore: (ids) => errorMessageOf(bridge.call('notes/restore', { ids })),
    purge: (ids) => errorMessageOf(bridge.call('notes/purge', { ids, confirmed: true })),
  }
}

/** Minimum interval between list updates, in ms: rendering the list costs as much as several keystrokes. */
export const listGapMs = 200
/**
 * The interval while the only change is continued typing. It is below the one second after which badges and thumbnails treat typing
 * as paused.
 */
export const typingGapMs = 800
/** So many new notes in one event are an import or a catch-up. They get the longer interval too, since each update replaces all rows. */
export const manyNewNotesMin = 50
/** An edit this soon after the last one changes neither the time that its row shows nor, as a rule, the row's place. In ms. */
const sameSpellMs = 5_000

/** Its badge must show that at once. */
function hasLostCopies(before: NoteSummary | undefined, { durability }: NoteSummary): boolean {
  return before !== undefined && copiesOf(durability) < copiesOf(before.durability)
}

/** Without a leader, a count is missing, and only the state tells. */
function copiesOf({ state, holders, members, carriedBy = [] }: NoteSummary['durability']): number {
  return (holders ?? { unsaved: 0, saved: 1, safe: 2, all: members }[state]) + carriedBy.length
}

function isBulkArrival(known: NoteMap, changed: readonly NoteSummary[]): boolean {
  return changed.filter(({ id }) => !known.has(id)).length >= manyNewNotesMin
}

/** Whether the note's row looks as before, although the note has a new revision. */
function isTypedFurther(before: NoteSummary | undefined, after: NoteSummary): boolean {
  if (before === undefined || after.reviews > 0) return false
  const { rev, index, pending, updatedAt } = before
  const isSoon = Math.abs(Date.parse(after.updatedAt) - Date.parse(updatedAt)) < sameSpellMs
  return isSoon && replaceEqualDeep(before, { ...after, rev, index, pending, updatedAt }) === before
}

export const [useNoteStore, provideNoteStore] = createService<NotesStore>()

/**
 * The summaries of these notes, or of all. They come in parts, so that neither the window nor the device is busy for long, and
 * keys and other calls get their turn in between.
 */
async function loadNotes(
  bridge: Pick<WindowBridge, 'call'>,
  only?: readonly NoteId[],
): Promise<Map<NoteId, NoteSummary>> {
  const all = only ?? (await bridge.call('notes/ids', { dataNotes: true }))
  const byId = new Map<NoteId, NoteSummary>()
  for (let at = 0; at < all.length; at += summariesPerRequestMax) {
    const ids = all.slice(at, at + summariesPerRequestMax)
    for (const note of await bridge.call('notes/summaries', { ids })) byId.set(note.id, note)
  }
  return byId
}
