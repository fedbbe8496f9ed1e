import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import { QuietTimer } from '../../../src-shared/base/quiet-timer.ts'
import { runSlice, sleep } from '../../../src-shared/base/time-slices.ts'
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { type Age, byAge } from '../../../src-shared/notes/list-order.ts'
import { type Condition, isFound } from '../../../src-shared/notes/query.ts'
import { type Signature, Signer } from '../../../src-shared/notes/signature.ts'
import { TextMemo } from '../../../src-shared/notes/text-memo.ts'
import { Candidates, passing, type SearchCandidate, search } from './search.ts'

/** In UTF-16 units. A longer text gets no signature: it would match nearly every query, and be slow to compute. */
export const signedLengthMax = 256 * 1024
/** The index is brought up to date when no note has changed for this long, so that it delays neither a start nor typing. In ms. */
export const indexQuietMs = 1_500
/** If the changes do not stop, it waits this long at most. */
export const indexWaitMsMax = 20_000
/** Short, because a search that arrives meanwhile waits for the slice. */
const signSliceMs = 4
/** Fewer notes are searched quickly even by code that V8 has not compiled yet. */
export const warmUpNotesMin = 1_000
/** Searched once in idle time, so that the user's first searches run compiled code. */
const warmUpQueries = ['e', 'n', 'in', 'te', 'ent', 'an de', '"in the"', 'er -on']

export interface SearchIndexPorts {
  readonly clock: Clock
  ids(): Iterable<NoteId>
  /** Makes `summary` quick for all notes, without blocking. */
  prepare(): Promise<void>
  /** Null: there is no such note any more. */
  summary(id: NoteId): NoteSummary | null
  /** The text with pending edits; null: not in memory. */
  text(id: NoteId): string | null
  fileName(id: NoteId, title: string): string
}

/**
 * All notes in list order, each with the signature of its text; built in idle time. A changed note is searched in full
 * until it has a new signature, so results are never stale. The index is not stored.
 */
export class SearchIndex {
  readonly #ports: SearchIndexPorts
  /** Null: not built yet. */
  #rows: readonly Row[] | null = null
  /** Null: the rows or their signatures have changed since. */
  #candidates: Candidates | null = null
  readonly #changed = new Set<NoteId>()
  #unsigned: Row[] = []
  readonly #signer = new Signer()
  #stopSigning: () => void = () => undefined
  readonly #timer: QuietTimer
  #isClosed = false
  #isWarm = false

  constructor(ports: SearchIndexPorts) {
    this.#ports = ports
    const times = { quietMs: indexQuietMs, waitMsMax: indexWaitMsMax }
    this.#timer = new QuietTimer(ports.clock, times, () => this.#update())
  }

  /** Without this, the index is built at the first search. */
  start(): void {
    this.#timer.start()
  }

  close(): void {
    this.#isClosed = true
    this.#timer.stop()
    this.#stopSigning()
  }

  changed(id: NoteId): void {
    if (this.#rows !== null) this.#changed.add(id)
    this.#timer.changed()
  }

  /** The whole state was replaced. */
  replaced(): void {
    this.#rows = null
    this.#candidates = null
    this.#stopSigning()
    this.#timer.changed()
  }

  /** Every note as it is now, newest first. */
  candidates(): Candidates {
    const rows = this.#currentRows()
    this.#candidates ??= new Candidates(rows)
    return this.#candidates
  }

  /** The notes behind `after` that meet the conditions and that `matches` accepts, newest first. */
  *matches(
    conditions: readonly Condition[],
    after: Age | null,
    matches: (note: SearchCandidate & Age) => boolean,
  ): Iterable<SearchCandidate> {
    const rows = this.#currentRows()
    for (const at of passing(this.candidates().texts, conditions)) {
      const row = rows[at] as Row
      if ((after === null || byAge(after, row) < 0) && matches(row) && isFound(row, conditions))
        yield row
    }
  }

  async #update(): Promise<void> {
    if (this.#rows === null || this.#changed.size > 1) await this.#ports.prepare()
    if (!this.#isClosed) this.#currentRows()
  }

  #currentRows(): readonly Row[] {
    if (this.#rows !== null && this.#changed.size === 0) return this.#rows
    this.#candidates = null
    const { ids, summary } = this.#ports
    const rows = this.#rows?.filter(({ id }) => !this.#changed.has(id)) ?? []
    for (const id of this.#rows === null ? ids() : this.#changed) {
      const note = summary(id)
      if (note !== null) rows.push(new Row(note, this.#ports))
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
      const isDone = runSlice(clock, signSliceMs, () => {
        this.#unsigned.pop()?.sign(this.#signer)
        return this.#unsigned.length === 0
      })
      this.#candidates = null
      if (!isDone) this.#signSoon()
      else if (this.#rows !== null) this.#signed(new Candidates(this.#rows))
    })
  }

  #signed(candidates: Candidates): void {
    this.#candidates = candidates
    if (this.#isWarm || candidates.notes.length < warmUpNotesMin) return
    this.#isWarm = true
    void this.#warmUp(candidates)
  }

  async #warmUp(candidates: Candidates): Promise<void> {
    const { clock } = this.#ports
    for (const query of warmUpQueries) {
      await sleep(clock)
      if (!this.#isClosed) await search(candidates, { query, limit: 50 }, clock)
    }
  }
}

/** Holds on to no text, so that texts can leave memory. */
class Row implements SearchCandidate {
  readonly id: NoteId
  readonly title: string
  readonly tags: readonly string[]
  readonly notebook: string | null
  readonly pinned: boolean
  readonly archived: boolean
  readonly trashed: boolean
  readonly reviews: number
  readonly updatedAt: string
  readonly memo = new TextMemo()
  signature: Signature | null = null
  titleSignature: Signature | null = null
  readonly #ports: SearchIndexPorts

  constructor(note: NoteSummary, ports: SearchIndexPorts) {
    this.id = note.id
    this.title = copyString(note.title)
    this.tags = note.tags
    this.notebook = note.notebook
    this.pinned = note.pinned
    this.archived = note.archived
    this.trashed = note.trashed
    this.reviews = note.reviews
    this.updatedAt = note.updatedAt
    this.#ports = ports
  }

  get text(): string {
    return this.#ports.text(this.id) ?? ''
  }

  get fileName(): string {
    return this.#ports.fileName(this.id, this.title)
  }

  sign(signer: Signer): void {
    const text = this.#ports.text(this.id)
    if (text === null || text.length > signedLengthMax) return
    const fields = [text, this.title, this.notebook ?? '', ...this.tags]
    this.signature = signer.sign(fields, [this.memo.fill(text)])
    this.titleSignature = signer.sign([this.title])
  }
}
