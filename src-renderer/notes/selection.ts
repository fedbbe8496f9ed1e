import type { NoteId } from '../../src-shared/basics/ids.ts'
import { t } from '../../src-shared/i18n/translate.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'
import type { Notices } from '../ui/announce.ts'
import { createService } from '../ui/service.ts'
import { createStore, type Store } from '../ui/store.ts'
import { rowsOf } from './browse.ts'
import type { BrowseStore } from './browse-store.ts'
import type { NotesStore } from './notes-store.ts'

/** The notes that commands act on. */
export interface NoteSelection {
  /** The multiple selection in the list. Empty: only the open note is selected. */
  readonly picked: Store<ReadonlySet<NoteId>>
  /** Whether a plain click or tap toggles a row. It ends when the selection is cleared. */
  readonly isSelecting: Store<boolean>
  /** The selected notes, or else the open note. */
  chosen(): readonly NoteId[]
  /** All notes in the list, in its order. */
  inList(): readonly NoteId[]
  /** The selected notes, or else all notes in the list. */
  listed(): readonly NoteId[]
  /** Whether one of the `listed` notes passes the test. It stops at the first, so it is quick in a long list. */
  someListed(passes: (note: NoteSummary) => boolean): boolean
  /** Call before acting on the whole list. Loads all hits of a search; if that fails, it says so and resolves to false. */
  ensureWholeList(): Promise<boolean>
  /** Call before acting on `listed`. Like `ensureWholeList`, unless notes are selected: those are loaded. */
  ensureListed(): Promise<boolean>
}

export function createSelection(
  store: NotesStore,
  browse: BrowseStore,
  notices: Notices,
): NoteSelection {
  const picked = createStore<ReadonlySet<NoteId>>(new Set())
  const isSelecting = createStore(false)
  picked.subscribe(() => {
    if (picked.get().size === 0) isSelecting.set(false)
  })
  const rows = () => {
    const { filter, query, found, sort, isReversed, isRegex } = browse.get()
    return rowsOf(store.get().byId, filter, query, found.hits, sort, isReversed, isRegex)
  }
  const inList = (): readonly NoteId[] => rows().map(({ note }) => note.id)
  const isListed = (id: NoteId): boolean => picked.get().size === 0 || picked.get().has(id)
  const listed = (): readonly NoteId[] => inList().filter(isListed)
  const ensureWholeList = async (): Promise<boolean> => {
    const isWhole = await browse.whole()
    if (!isWhole)
      notices.notify(t('The search was interrupted, so nothing was changed. Try again.'))
    return isWhole
  }
  // Opening another note clears the selection. Notes that leave the list are deselected, so commands affect no hidden note.
  let viewed = browse.get()
  const prune = (): void => {
    const { current, filter } = browse.get()
    const isElsewhere = current !== viewed.current
    if (isElsewhere || filter !== viewed.filter) isSelecting.set(false)
    viewed = browse.get()
    if (picked.get().size === 0) return
    const left = isElsewhere ? [] : listed()
    if (left.length < picked.get().size) picked.set(new Set(left))
  }
  browse.subscribe(prune)
  store.subscribe(prune)
  return {
    picked,
    isSelecting,
    chosen: () => {
      const ids = [...picked.get()].filter((id) => store.get().byId.has(id))
      const { current } = browse.get()
      return ids.length > 0 || current === null ? ids : [current]
    },
    inList,
    listed,
    someListed: (passes) => rows().some(({ note }) => isListed(note.id) && passes(note)),
    ensureWholeList,
    ensureListed: async () => picked.get().size > 0 || ensureWholeList(),
  }
}

export const [useSelection, provideSelection] = createService<NoteSelection>()
