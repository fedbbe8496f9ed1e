/**
 * A draft is text that was typed into a field, such as a title, and is not in its note yet. This tracks a window's drafts from the
 * first key until they are saved. One that cannot be saved is offered to the user in a notice. README.md has the invariants.
 */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Draft } from '../../../src-shared/ipc/drafts.ts'
import { errorMessage } from '../../bridge/bridge.ts'
import { createStore, type Readable } from '../../ui/store.ts'
import { randomHex } from '../sessions.ts'
import { createDraftStorage, type DraftBridge } from './draft-storage.ts'
import type { DraftTarget, FieldDrafts } from './field-draft.ts'

/** A draft that takes longer to be saved is shown as not saved, in ms. A rename waits for its links. */
export const savingMsMax = 5_000

export interface Drafts extends FieldDrafts {
  /** The drafts to offer to the user: saving them has failed here, or their field or window is gone. */
  readonly offered: Readable<readonly Draft[]>
  /** The notes that have a draft in any window. Null stands for a new note. */
  readonly notes: Readable<ReadonlySet<NoteId | null>>
  /** Those of them whose drafts are all being typed, or are on their way from the field to the note. */
  readonly edited: Readable<ReadonlySet<NoteId | null>>
  /** Changes the text of an offered draft. */
  revise(draft: Draft): void
  remove(id: string): void
  /** The drafts that are being saved to their notes, or that the device has not stored yet. */
  unconfirmed(): readonly Draft[]
  /** Stores all drafts now. Resolves when that, and each save, has succeeded or failed. */
  flush(): Promise<void>
}

interface Entry extends Pick<DraftTarget, 'shownIn'> {
  readonly draft: Draft
  readonly state: 'typing' | 'saving' | 'offered'
  /** Saving has taken longer than `savingMsMax`. */
  readonly isLate?: boolean
  /** The key of the field that shows the draft; null: none does. */
  readonly key: string | null
  readonly leave?: (() => void) | undefined
}

interface Ports {
  readonly bridge: DraftBridge
  readonly backup: Storage
  /** Resolves when the device durably has this window's edits of the note; for null, of all notes. */
  whenSaved(note: NoteId | null): Promise<unknown>
}

export function createDrafts({ bridge, backup, whenSaved }: Ports): Drafts {
  const storage = createDraftStorage(bridge, backup)
  /** This page's drafts, by id. */
  const entries = new Map<string, Entry>()
  const saves = new Set<Promise<unknown>>()
  const shown = createStore<ReadonlyMap<string, Draft>>(new Map())
  const offered = createStore<readonly Draft[]>([])
  const notes = createStore<ReadonlySet<NoteId | null>>(new Set())
  const edited = createStore<ReadonlySet<NoteId | null>>(new Set())

  const emit = (): void => {
    const own = [...entries.values()]
    const others = storage.others.get().filter(({ id }) => !entries.has(id))
    const offers = [
      ...own.flatMap(({ state, draft }) => (state === 'offered' ? draft : [])),
      ...others.filter(({ isHeld }) => !isHeld),
    ]
    // Sorted by id, so that editing an offer does not move it.
    offered.set(offers.sort((a, b) => a.id.localeCompare(b.id)))
    const all = [...own.flatMap(notesOf), ...others.flatMap(({ note }) => note ?? [])]
    const waiting = new Set([
      ...own.filter(({ state, isLate }) => state === 'offered' || isLate).flatMap(notesOf),
      ...others.flatMap(({ note, isHeld, error }) =>
        isHeld && error === null ? [] : (note ?? []),
      ),
    ])
    // First, because a change of `notes` announces both.
    edited.set(new Set(all.filter((note) => !waiting.has(note))))
    notes.set(new Set(all))
    shown.set(new Map(own.flatMap(({ key, draft }) => (key === null ? [] : [[key, draft]]))))
  }
  const entryOf = (key: string): Entry | undefined => entries.get(shown.get().get(key)?.id ?? '')
  const put = (entry: Entry): void => {
    if (entries.get(entry.draft.id)?.draft !== entry.draft) storage.put(entry.draft)
    entries.set(entry.draft.id, entry)
    emit()
  }
  const remove = (id: string): void => {
    entries.delete(id)
    storage.remove(id)
    emit()
  }
  const removeWhere = (isGone: (draft: Draft) => boolean): void => {
    for (const { draft } of entries.values()) if (isGone(draft)) remove(draft.id)
  }
  const commit: Drafts['commit'] = (key, save) => {
    const entry = entryOf(key)
    if (entry === undefined) return null
    const { draft, shownIn } = entry
    const finish = async (error: string | null): Promise<void> => {
      if (error === null) await whenSaved(draft.note)
      // Its note may have been deleted meanwhile.
      if (!entries.has(draft.id)) return
      if (error === null) return remove(draft.id)
      const free = entryOf(key) === undefined ? key : null
      put({ draft: { ...draft, error }, state: 'offered', key: free })
    }
    put({ draft, shownIn, state: 'saving', key: null })
    const timer = setTimeout(() => {
      const now = entries.get(draft.id)
      if (now?.state === 'saving') put({ ...now, isLate: true })
    }, savingMsMax)
    const started = save(draft)
    const result = started instanceof Promise ? started.catch(errorMessage) : started
    const saving = result instanceof Promise ? result.then(finish) : finish(result)
    saves.add(saving)
    void saving.finally(() => {
      saves.delete(saving)
      clearTimeout(timer)
    })
    return result
  }

  storage.others.subscribe(emit)
  bridge.subscribe('notes', ({ gone }) =>
    removeWhere(({ note }) => note !== null && gone.includes(note)),
  )
  bridge.subscribe('drafts', ({ isErased, discarded }) =>
    removeWhere(({ id }) => isErased || id === discarded),
  )
  return {
    get: shown.get,
    subscribe: shown.subscribe,
    offered,
    notes,
    edited,
    commit,
    remove,
    type: (key, { note, field, shownIn }, text, leave) => {
      const id = entryOf(key)?.draft.id ?? randomHex(16)
      put({ draft: { id, note, field, text, error: null }, state: 'typing', key, shownIn, leave })
    },
    discard: (key) => {
      const entry = entryOf(key)
      if (entry !== undefined) remove(entry.draft.id)
    },
    close: (key) => {
      entryOf(key)?.leave?.()
      const left = entryOf(key)
      if (left !== undefined) put({ draft: left.draft, state: 'offered', key: null })
    },
    commitAll: (note) => {
      for (const entry of [...entries.values()]) {
        if (note === undefined || entry.shownIn === note) entry.leave?.()
      }
    },
    revise: (draft) => put({ draft, state: 'offered', key: null }),
    unconfirmed: () =>
      [...entries.values()].flatMap(({ state, draft }) =>
        state === 'saving' || !storage.isStored(draft.id) ? draft : [],
      ),
    flush: async () => {
      await Promise.all([storage.flush(), ...saves])
      await storage.flush()
    },
  }
}

function notesOf({ draft: { note }, shownIn }: Entry): (NoteId | null)[] {
  return [note ?? undefined, shownIn].filter((id) => id !== undefined)
}
