import { assert } from '../../../../src-shared/basics/assert.ts'
import { type DataKind, dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { FieldMap } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'

/** Stale entries allowed before compaction, as a multiple of the number of notes. */
const outdatedRatioMax = 2
const outdatedMin = 1_024

interface IndexedNote {
  readonly id: NoteId
  readonly index: number
}

/**
 * Notes ordered by the index of their last command (`touchedAt`). Indices only grow, so a changed note is appended and its old entry
 * becomes stale. A query walks back from the end, so it costs only the entries after the given index.
 */
export class NotesByIndex {
  readonly #index = new Map<NoteId, number>()
  readonly #dataKinds = new Map<NoteId, DataKind>()
  #entries: IndexedNote[] = []

  get total(): number {
    return this.#index.size
  }

  /** 0: there is no such note. */
  indexOf(id: NoteId): number {
    return this.#index.get(id) ?? 0
  }

  dataKindOf(id: NoteId): DataKind | null {
    return this.#dataKinds.get(id) ?? null
  }

  touch(id: NoteId, index: number, fields?: FieldMap): void {
    const last = this.#entries.at(-1)
    assert(last === undefined || index >= last.index, 'a note is touched by a later entry only')
    if (this.#index.get(id) === index) return
    this.#index.set(id, index)
    this.#setKind(id, fields)
    this.#entries.push({ id, index })
    this.#tidy()
  }

  remove(id: NoteId): void {
    this.#index.delete(id)
    this.#dataKinds.delete(id)
    this.#tidy()
  }

  /** `notes` may be in any order. */
  reset(notes: Iterable<Pick<Note, 'id' | 'index' | 'seqs' | 'fields'>>): void {
    // Copy only id and index, so that replaced notes can be garbage-collected.
    const entries: IndexedNote[] = []
    this.#dataKinds.clear()
    for (const note of notes) {
      entries.push({ id: note.id, index: touchedAt(note) })
      this.#setKind(note.id, note.fields)
    }
    this.#entries = entries.sort((a, b) => a.index - b.index)
    this.#index.clear()
    for (const { id, index } of this.#entries) this.#index.set(id, index)
  }

  /** The newest index of any note; 0 when there are none. */
  newest(): number {
    for (let at = this.#entries.length - 1; at >= 0; at--) {
      const entry = this.#entries[at]
      if (entry !== undefined && this.#isCurrent(entry)) return entry.index
    }
    return 0
  }

  /** Ids of the notes whose last command has an index in (after, upTo], newest first. */
  between(after: number, upTo: number): readonly NoteId[] {
    const found: NoteId[] = []
    for (let at = this.#entries.length - 1; at >= 0; at--) {
      const entry = this.#entries[at]
      if (entry === undefined || entry.index <= after) break
      if (entry.index <= upTo && this.#isCurrent(entry)) found.push(entry.id)
    }
    return found
  }

  /** How many notes are up to date on a member that holds the log up to `index`. */
  countHeldAt(index: number): number {
    return this.total - this.between(index, Number.POSITIVE_INFINITY).length
  }

  /** The data notes among `countHeldAt`; without an index, among `total`. */
  dataNotesHeldAt(index = Number.POSITIVE_INFINITY): number {
    return [...this.#dataKinds.keys()].filter((id) => this.indexOf(id) <= index).length
  }

  #setKind(id: NoteId, fields: FieldMap | undefined): void {
    const kind = dataKindOf(fields)
    if (kind !== null) this.#dataKinds.set(id, kind)
  }

  #isCurrent(entry: IndexedNote): boolean {
    return this.#index.get(entry.id) === entry.index
  }

  #tidy(): void {
    const bound = outdatedMin + outdatedRatioMax * this.#index.size
    if (this.#entries.length - this.#index.size <= bound) return
    this.#entries = this.#entries.filter((entry) => this.#isCurrent(entry))
  }
}
