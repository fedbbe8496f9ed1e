import {
  type DataNotesOption,
  dataKindOf,
  isIncluded,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { withoutDrawingData } from '../../../src-shared/drawings/words.ts'
import { noteFileName } from '../../../src-shared/links/note-names.ts'
import { textNamesOf } from '../../../src-shared/links/text-names.ts'
import { fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import type { Searchable } from '../../../src-shared/notes/query.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { backlogNotesMin } from '../derived/backlog.ts'
import type { DerivedCache } from '../derived/derived-cache.ts'
import type { KeyedText } from '../derived/note-texts.ts'
import type { Segment } from '../derived/segment.ts'
import { type Slot, slotAt } from '../derived/segment-set.ts'
import { allowsNote, type NotebookLimit } from '../requests/notebook-limit.ts'
import { hasBit, type NoteBitset } from './note-bitset.ts'

export type SearchMetadata = Pick<Note, 'fields' | 'trashed' | 'createdAt' | 'updatedAt' | 'origin'>

/** The notes as they are now, with pending edits. None of these reads a text from disk. */
export interface SearchedNotes {
  readonly derived: DerivedCache
  /** Null: there is no such note any more. */
  metadata(id: NoteId): SearchMetadata | null
  title(id: NoteId): string
  /** Its own, and those in its text. */
  tags(id: NoteId): readonly string[]
  reviews(id: NoteId): number
}

/** The order of the notes, and their doc numbers, at one moment. */
export interface Order {
  /** Newest first. */
  readonly ids: readonly NoteId[]
  readonly times: readonly string[]
  /** By position: the note's place in `lanes`; -1: it has no signature. */
  readonly docNumbers: Int32Array
  readonly lanes: readonly (Segment | null)[]
}

/** Which notes a search looks at. */
export interface CandidateOption extends DataNotesOption {
  readonly notebooks?: NotebookLimit
}

/** The notes to search. Their order is fixed at the start, but each note is read in its current state. */
export class Candidates {
  readonly order: Order
  readonly notes: SearchedNotes
  readonly #option: CandidateOption

  constructor(order: Order, notes: SearchedNotes, option: CandidateOption) {
    this.#option = option
    this.order = order
    this.notes = notes
  }

  /** Many notes have no signature yet, as after an import. */
  get isCatchingUp(): boolean {
    let unsigned = 0
    for (const docNumber of this.order.docNumbers) if (docNumber < 0) unsigned++
    return unsigned >= backlogNotesMin
  }

  /** The next position from `from` on whose note is in the set or has no signature; -1: none. */
  next(set: NoteBitset, from: number): number {
    const { docNumbers } = this.order
    for (let at = from; at < docNumbers.length; at++) {
      const docNumber = docNumbers[at] as number
      if (docNumber < 0 || hasBit(set, docNumber)) return at
    }
    return -1
  }

  /** The positions of `rows`, before any is left out. */
  positions(set: NoteBitset): Int32Array {
    const positions = new Int32Array(this.order.ids.length)
    let count = 0
    for (let at = this.next(set, 0); at >= 0; at = this.next(set, at + 1)) positions[count++] = at
    return positions.subarray(0, count)
  }

  /** The notes in the set, and those without a signature. */
  *rows(set: NoteBitset, from = 0): Iterable<Row> {
    const { ids } = this.order
    for (let at = this.next(set, from); at >= 0; at = this.next(set, at + 1)) {
      const row = this.row(ids[at] as NoteId, at)
      if (row !== null) yield row
    }
  }

  /** Null: there is no such note any more, or it is left out. */
  row(id: NoteId, position = -1): Row | null {
    const metadata = this.notes.metadata(id)
    if (metadata === null || !isIncluded(dataKindOf(metadata.fields), this.#option)) return null
    if (!allowsNote(this.#option.notebooks, metadata)) return null
    return new Row(this, id, metadata, position)
  }

  /** Those of the notes that still exist, with their texts, in any order. */
  async *read(ids: readonly NoteId[]): AsyncIterable<Row> {
    for await (const text of this.notes.derived.texts.each(ids)) {
      const row = this.row(text.id)
      if (row !== null) yield row.with(text)
    }
  }

  /** Like `read`, but a row that has its text is not read again. */
  async *withTexts(rows: readonly Row[]): AsyncIterable<Row> {
    yield* rows.filter(({ hasText }) => hasText)
    yield* this.read(rows.flatMap(({ id, hasText }) => (hasText ? [] : id)))
  }
}

/** One note during one search. Its values are computed lazily. */
export class Row implements Searchable {
  readonly id: NoteId
  /** In the candidates' order; -1: unknown. */
  readonly position: number
  /** It counts only if there is a `slot`. */
  readonly docNumber: number
  readonly trashed: boolean
  /** Empty until `with`. */
  text = ''
  #keyed: KeyedText | null = null
  #memo: TextMemo | undefined
  #title: string | undefined
  #tags: readonly string[] | undefined
  readonly #candidates: Candidates
  readonly #metadata: SearchMetadata

  constructor(candidates: Candidates, id: NoteId, metadata: SearchMetadata, position: number) {
    this.#candidates = candidates
    this.#metadata = metadata
    this.id = id
    this.position = position
    this.docNumber = position < 0 ? -1 : (candidates.order.docNumbers[position] as number)
    this.trashed = metadata.trashed
  }

  with(keyed: KeyedText): this {
    this.#keyed = keyed
    this.text = withoutDrawingData(asMarkdown(keyed.dataKind, keyed.text))
    return this
  }

  get hasText(): boolean {
    return this.#keyed !== null
  }

  /** Null: it has no signature, or has changed since the search began. */
  slot(): Slot | null {
    const { order, notes } = this.#candidates
    const found = slotAt(order.lanes, this.docNumber)
    const chain = found?.segment.parts.chains[found.slot]
    return chain !== undefined && chain === notes.derived.texts.keyOf(this.id) ? found : null
  }

  get memo(): TextMemo {
    const keyed = this.#keyed
    this.#memo ??= new TextMemo(() =>
      keyed === null ? undefined : this.#candidates.notes.derived.markupOf(keyed),
    )
    return this.#memo
  }

  get title(): string {
    this.#title ??= this.#candidates.notes.title(this.id)
    return this.#title
  }

  get tags(): readonly string[] {
    this.#tags ??= this.#candidates.notes.tags(this.id)
    return this.#tags
  }

  get aliases(): readonly string[] {
    if (this.hasText) return textNamesOf(this.text).aliases
    return this.#candidates.notes.derived.peekFacts(this.id)?.aliases ?? []
  }

  get reviews(): number {
    return this.#candidates.notes.reviews(this.id)
  }

  get createdAt(): string {
    return this.#metadata.createdAt
  }

  get fileName(): string {
    return noteFileName(this.#metadata, this.title)
  }

  get notebook(): string | null {
    return fieldsWithDefaults(this.#metadata.fields).notebook
  }

  get pinned(): boolean {
    return fieldsWithDefaults(this.#metadata.fields).pinned
  }

  get archived(): boolean {
    return fieldsWithDefaults(this.#metadata.fields).archived
  }
}
