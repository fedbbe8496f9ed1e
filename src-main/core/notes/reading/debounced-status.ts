import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NotesByIndex } from '../../cluster/replication/notes-by-index.ts'
import { type OpenNote, waitingSince } from '../documents/open-note.ts'

/** The displayed durability ignores changes younger than this. */
export const debounceMs = 1_000

export interface DebouncedStatusPorts {
  readonly clock: Clock
  readonly byIndex: NotesByIndex
  applied(): number
  /** The members that a new edit is about to reach, with this device. Empty: it cannot be committed. */
  inReach(): readonly DeviceId[]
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
 * on all. So windows give the members in reach a second to get a change. For all others, and for scripts, the current values count.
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
  /** The members in reach at the last tick. */
  #inReach = ''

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

  /**
   * The index that a member must hold to count as a holder of the changes up to `index`. `isPending`: further ones are not committed
   * yet. Null: it does not count, whatever it holds.
   */
  requiredIndex(member: DeviceId, index: number, isPending: boolean): number | null {
    if (!isPending && index <= this.index) return index
    if (this.#ports.inReach().includes(member)) return Math.min(index, this.index)
    return isPending ? null : index
  }

  get hasPending(): boolean {
    return Iterator.from(this.#ports.pending()).some((open) => waitingSince(open) !== null)
  }

  /** Whether a command of the note has been pending for a second, or cannot be committed now. */
  isWaiting(open: OpenNote): boolean {
    const since = waitingSince(open)
    return since !== null && (since <= this.#cutoff || this.#ports.inReach().length === 0)
  }

  /** The number of notes for which `isWaiting` is true. */
  get waiting(): number {
    return [...this.#ports.pending()].filter((open) => this.isWaiting(open)).length
  }

  /**
   * Reports the notes whose changes became a second old since the last tick, and a change in the counts of waiting edits. When a member
   * comes or goes, it reports the notes with younger changes too.
   */
  tick(): void {
    const { byIndex, clock, applied, notes, status } = this.#ports
    const before = this.index
    const index = applied()
    if (this.#samples.at(-1)?.index !== index) this.#samples.push({ at: clock.now(), index })
    while ((this.#samples[1]?.at ?? Number.POSITIVE_INFINITY) <= this.#cutoff) this.#samples.shift()
    const hadYoung = this.#hasYoung
    const aged = [...byIndex.between(before, this.index), ...this.#agedPending()]
    const inReach = this.#ports.inReach().join()
    const hasNewReach = inReach !== this.#inReach
    this.#inReach = inReach
    const changed = hasNewReach ? [...aged, ...this.#young()] : aged
    this.#sampledAt = clock.now()
    const counts = this.waiting === 0 ? '' : this.#ports.counts().join()
    const hasNewCounts = counts !== this.#counts
    this.#counts = counts
    if (changed.length > 0) notes(changed)
    if (changed.length > 0 || hasNewCounts || this.#hasYoung !== hadYoung) status()
  }

  #young(): NoteId[] {
    const { byIndex, pending } = this.#ports
    const uncommitted = [...pending()].filter((open) => waitingSince(open) !== null)
    return [
      ...byIndex.between(this.index, Number.POSITIVE_INFINITY),
      ...uncommitted.map(({ document }) => document.noteId),
    ]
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
