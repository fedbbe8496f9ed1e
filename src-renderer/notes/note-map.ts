import type { NoteId } from '../../src-shared/basics/ids.ts'
import type { NoteSummary } from '../../src-shared/ipc/contract.ts'

export type NotesById = ReadonlyMap<NoteId, NoteSummary>

/** `before` is undefined for a new note, `after` for one that is gone. */
export interface NoteChange {
  readonly before: NoteSummary | undefined
  readonly after: NoteSummary | undefined
}

/** With more changed notes than this, all notes are copied into a new base. */
export const recentNotesMax = 500

/**
 * An immutable map of the notes, whose next version costs as much as the changes and not as all notes: versions share a base, and
 * each has the notes that changed since.
 */
export class NoteMap implements NotesById {
  readonly #base: NotesById
  /** Undefined: the note is gone. */
  readonly #recent: ReadonlyMap<NoteId, NoteSummary | undefined>
  readonly size: number

  constructor(
    base: NotesById = new Map(),
    recent: ReadonlyMap<NoteId, NoteSummary | undefined> = new Map(),
  ) {
    this.#base = base
    this.#recent = recent
    let { size } = base
    for (const [id, note] of recent) size += Number(note !== undefined) - Number(base.has(id))
    this.size = size
  }

  /** The next version. Undefined removes a note. */
  with(changes: Iterable<readonly [NoteId, NoteSummary | undefined]>): NoteMap {
    const recent = new Map([...this.#recent, ...changes])
    const next = new NoteMap(this.#base, recent)
    return recent.size > recentNotesMax ? new NoteMap(new Map(next)) : next
  }

  /** What differs between two versions; null if only comparing all notes could tell. */
  static changes(from: NotesById, to: NotesById): readonly NoteChange[] | null {
    if (from === to) return []
    if (!(from instanceof NoteMap && to instanceof NoteMap) || from.#base !== to.#base) return null
    return [...new Set([...from.#recent.keys(), ...to.#recent.keys()])]
      .map((id) => ({ before: from.get(id), after: to.get(id) }))
      .filter(({ before, after }) => before !== after)
  }

  get(id: NoteId): NoteSummary | undefined {
    return this.#recent.has(id) ? this.#recent.get(id) : this.#base.get(id)
  }

  has(id: NoteId): boolean {
    return this.get(id) !== undefined
  }

  *values(): MapIterator<NoteSummary> {
    for (const note of this.#base.values()) if (!this.#recent.has(note.id)) yield note
    for (const note of this.#recent.values()) if (note !== undefined) yield note
  }

  *keys(): MapIterator<NoteId> {
    for (const { id } of this.values()) yield id
  }

  *entries(): MapIterator<[NoteId, NoteSummary]> {
    for (const note of this.values()) yield [note.id, note]
  }

  [Symbol.iterator](): MapIterator<[NoteId, NoteSummary]> {
    return this.entries()
  }

  forEach(visit: (note: NoteSummary, id: NoteId, all: NotesById) => void): void {
    for (const note of this.values()) visit(note, note.id, this)
  }
}
