import { z } from 'zod'
import { isSameValue } from '../../../../src-shared/basics/json.ts'
import type { KeptNote } from '../../../../src-shared/ipc/status.ts'
import { headOfHeld } from '../../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { headOf } from '../../../../src-shared/notes/title.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import { listFile, StoredList, type StoredListPorts } from '../stored-list.ts'

/** Beyond this, the oldest entries leave the list. The notes themselves are not affected. */
export const keptNotesMax = 200

const schema = z.object({ id: z.string(), title: z.string(), trashed: z.boolean() })

export const keptNotesFile = listFile('kept-notes.json', schema)

/**
 * Lists the notes that the user deleted permanently on this device, but that were kept because another device had changed them. The
 * list survives restarts, until the user dismisses it.
 */
export class KeptNotes {
  readonly #stored: StoredList<KeptNote>
  readonly #changed: () => void
  /** Added in this run; shown even if the disk refuses them. */
  #added: readonly KeptNote[] = []
  #isDismissed = false
  #isQueued = false

  constructor(ports: StoredListPorts, changed: () => void) {
    this.#stored = new StoredList(ports, keptNotesFile)
    this.#changed = changed
  }

  open(): Promise<void> {
    return this.#stored.open()
  }

  get all(): readonly KeptNote[] {
    const notes = [...(this.#isDismissed ? [] : this.#stored.items), ...this.#added]
    return [...new Map(notes.map((note) => [note.id, note])).values()].slice(-keptNotesMax)
  }

  add(note: Note): void {
    const entry = { id: note.id, title: headOf(note).title, trashed: note.trashed }
    this.#added = [...this.#added, entry].slice(-keptNotesMax)
    this.#save()
  }

  /** Takes over the list of a former membership. Only its `state` knows what was deleted there. */
  async adopt(former: KeptNotes, state: NotesState): Promise<void> {
    const notes = withoutDeleted(former.all, state)
    if (notes.length > 0) await this.#stored.update(() => notes)
  }

  dismiss(): void {
    this.#added = []
    this.#isDismissed = true
    this.#save()
  }

  /** False: the disk refuses. */
  async eraseDeleted(state: NotesState): Promise<boolean> {
    const erased = (entries: readonly KeptNote[]) => withoutDeleted(entries, state)
    await this.#stored.removeUnfinished()
    this.#added = erased(this.#added)
    if (isSameValue(erased(this.#stored.items), this.#stored.items)) return true
    const isStored = await this.#stored.update(erased)
    this.#changed()
    return isStored
  }

  settled(): Promise<void> {
    return this.#stored.settled()
  }

  #save(): void {
    this.#changed()
    if (this.#isQueued) return
    this.#isQueued = true
    void this.#stored.update(() => {
      this.#isQueued = false
      return this.all
    })
  }
}

/** Drops the notes that are purged by now. A title may be the first line of a deleted version, so it is renewed. */
function withoutDeleted(
  entries: readonly KeptNote[],
  { notes, purged }: NotesState,
): readonly KeptNote[] {
  return entries.flatMap((entry) => {
    const note = notes.get(entry.id)
    if (purged.has(entry.id)) return []
    return note?.historyStart === undefined ? entry : { ...entry, title: headOfHeld(note).title }
  })
}
