import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { byAge } from '../../../src-shared/notes/list-order.ts'
import { copyString } from '../../../src-shared/notes/resting.ts'
import { type Signature, Signer } from '../../../src-shared/notes/signature.ts'
import { Candidates, type SearchCandidate, searchSliceMs } from './search.ts'

/** In UTF-16 units. A longer text gets no signature: it would match nearly every query, and be slow to compute. */
export const signedUnitsMax = 256 * 1024

export interface SearchIndexPorts {
  readonly clock: Clock
  ids(): Iterable<NoteId>
  /** Null: there is no such note any more. */
  summary(id: NoteId): NoteSummary | null
  /** The text with pending edits; null: not in memory. */
  text(id: NoteId): string | null
}

/**
 * All notes in list order, each with the signature of its text; built at the first search. A changed note is searched in full
 * until it has a new signature, so results are never stale. The index is not stored: a start loads every text, and computing the
 * signatures takes less time than that.
 */
export class SearchIndex {
  readonly #ports: SearchIndexPorts
  /** Null: nobody has searched yet. */
  #rows: readonly Row[] | null = null
  /** Null: the rows or their signatures have changed since. */
  #candidates: Candidates | null = null
  readonly #changed = new Set<NoteId>()
  #unsigned: Row[] = []
  readonly #signer = new Signer()
  #stopSigning: () => void = () => undefined

  constructor(ports: SearchIndexPorts) {
    this.#ports = ports
  }

  changed(id: NoteId): void {
    if (this.#rows !== null) this.#changed.add(id)
  }

  /** The whole state was replaced. */
  replaced(): void {
    this.#rows = null
    this.#candidates = null
    this.#stopSigning()
  }

  /** Every note as it is now, newest first. */
  candidates(): Candidates {
    const rows = this.#currentRows()
    this.#candidates ??= new Candidates(rows)
    return this.#candidates
  }

  #currentRows(): readonly Row[] {
    if (this.#rows !== null && this.#changed.size === 0) return this.#rows
    this.#candidates = null
    const { ids, summary, text } = this.#ports
    const rows = this.#rows?.filter(({ id }) => !this.#changed.has(id)) ?? []
    for (const id of this.#rows === null ? ids() : this.#changed) {
      const note = summary(id)
      if (note !== null) rows.push(new Row(note, text))
    }
    this.#changed.clear()
    this.#rows = rows.sort(byAge)
    this.#unsigned = rows.filter(({ signature }) => signature === null)
    this.#signSoon()
    return rows
  }

  #signSoon(): void {
    const { clock } = this.#ports
    this.#stopSigning()
    this.#stopSigning = clock.after(0, () => {
      const end = clock.now() + searchSliceMs
      do this.#unsigned.pop()?.sign(this.#signer)
      while (this.#unsigned.length > 0 && clock.now() < end)
      this.#candidates = null
      if (this.#unsigned.length > 0) this.#signSoon()
    })
  }
}

/** Holds on to no text, so that texts can leave memory. */
class Row implements SearchCandidate {
  readonly id: NoteId
  readonly title: string
  readonly tags: readonly string[]
  readonly notebook: string | null
  readonly pinned: boolean
  readonly trashed: boolean
  readonly reviews: number
  readonly updatedAt: string
  signature: Signature | null = null
  titleSignature: Signature | null = null
  readonly #textOf: SearchIndexPorts['text']

  constructor(note: NoteSummary, textOf: SearchIndexPorts['text']) {
    this.id = note.id
    this.title = copyString(note.title)
    this.tags = note.tags
    this.notebook = note.notebook
    this.pinned = note.pinned
    this.trashed = note.trashed
    this.reviews = note.reviews
    this.updatedAt = note.updatedAt
    this.#textOf = textOf
  }

  get text(): string {
    return this.#textOf(this.id) ?? ''
  }

  sign(signer: Signer): void {
    const text = this.#textOf(this.id)
    if (text === null || text.length > signedUnitsMax) return
    this.signature = signer.sign([text, this.title, this.notebook ?? '', ...this.tags])
    this.titleSignature = signer.sign([this.title])
  }
}
