import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NotesByIndex } from '../../cluster/replication/notes-by-index.ts'
import { type OpenNote, waitingSince } from '../documents/open-note.ts'

/** The displayed durability ignores changes younger than this. */
export const debounceMs = 1_000

export interface DebouncedStatusPorts {
  readonly clock: Clock
  readonly byIndex: NotesByIndex
  applied(): number
  /** No edit of a removed device is about to sync. */
  isRemoved?(): boolean
  /** Notes with something pending here. */
  pending(): Iterable<OpenNote>
  /** The numbers of pending edits that the status reports. */
  counts(): readonly number[]
  /** The badges of these notes may have changed. */
  notes(ids: Iterable<NoteId>): void
  status(): void
}

/**
 * Keeps badges and the status sentence from flickering. Within milliseconds each keystroke is on one device, then on two, then
 * on all. So windows show only the durability of changes that are at least a second old; scripts get the current values.
 */
export class DebouncedStatus {
  readonly #ports: DebouncedStatusPorts
  /** Samples of the applied index, back to one that is at least a second old. */
  #samples: { readonly at: number; readonly index: number }[] = []
  #sampledAt = Number.NEGATIVE_INFINITY
  /** The counts at the last tick; empty while nothing waits. */
  #counts = ''
  /** At the last tick, a pending command was younger than a second. */
  #hasYoung = false

  constructor(ports: DebouncedStatusPorts) {
    this.#ports = ports
  }

  /** The applied index a second ago; infinite during the first second. */
  get index(): number {
    const [oldest] = this.#samples
    if (oldest === undefined || oldest.at > this.#cutoff) return Number.POSITIVE_INFINITY
    return oldest.index
  }

  /** Further ticks report nothing until a note or the log changes. */
  get isSettled(): boolean {
    return !this.#hasYoung && this.index === this.#ports.applied()
  }

  /** Whether a command of the note has been pending for a second. */
  isWaiting(open: OpenNote): boolean {
    const since = waitingSince(open)
    return since !== null && (since <= this.#cutoff || this.#ports.isRemoved?.() === true)
  }

  /** The number of notes for which `isWaiting` is true. */
  get waiting(): number {
    let notes = 0
    for (const open of this.#ports.pending()) if (this.isWaiting(open)) notes++
    return notes
  }

  /** Reports the notes whose changes became a second old since the last tick, and a change in the counts of waiting edits. */
  tick(): void {
    const { byIndex, clock, applied, notes, status } = this.#ports
    const before = this.index
    const index = applied()
    if (this.#samples.at(-1)?.index !== index) this.#samples.push({ at: clock.now(), index })
    while ((this.#samples[1]?.at ?? Number.POSITIVE_INFINITY) <= this.#cutoff) this.#samples.shift()
    const aged = [...byIndex.between(before, this.index), ...this.#agedPending()]
    this.#sampledAt = clock.now()
    const counts = this.waiting === 0 ? '' : this.#ports.counts().join()
    const hasNewCounts = counts !== this.#counts
    this.#counts = counts
    if (aged.length > 0) notes(aged)
    if (aged.length > 0 || hasNewCounts) status()
  }

  #agedPending(): NoteId[] {
    const aged: NoteId[] = []
    const cutoff = this.#cutoff
    this.#hasYoung = false
    for (const open of this.#ports.pending()) {
      const since = waitingSince(open)
      if (since === null) continue
      if (since > cutoff) this.#hasYoung = true
      else if (since > this.#sampledAt - debounceMs) aged.push(open.document.noteId)
    }
    return aged
  }

  get #cutoff(): number {
    return this.#ports.clock.now() - debounceMs
  }
}
