import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Steps } from '../../../src-shared/basics/time-slices.ts'
import type { Events, NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { Coalesced } from '../../logic/scheduling/coalesce.ts'

/** A change of the group changes every note's badge. It is sent in parts of this many notes, with other work in between. */
export const notesPerEventMax = 1_000
/** The preview of a new text takes a parse, and an import brings hundreds for one event. Keys get a turn after this many notes. */
export const notesPerSliceMin = 10
/** A slice takes at least this share of the waiting notes, so that rows and badges never fall far behind an import. */
export const sliceShareMin = 1 / 32

export interface ListEventsPorts {
  readonly clock: Clock
  /** Null: there is no such note (any more). */
  summary(id: NoteId): NoteSummary | null
  emit(event: Events['notes']): void
}

/** Collects changed notes into `notes` events. An event is prepared in slices, but has each note as it is when it is sent. */
export class ListEvents {
  readonly #ports: ListEventsPorts
  readonly #nextEvent: Coalesced
  readonly #nextSlice: Coalesced
  readonly #changed = new Set<NoteId>()
  #work: Steps<void> | null = null

  constructor(ports: ListEventsPorts, gapMs: number) {
    this.#ports = ports
    this.#nextEvent = new Coalesced(ports.clock, gapMs, () => this.#runSlice())
    this.#nextSlice = new Coalesced(ports.clock, 0, () => this.#runSlice())
  }

  /** Then it must learn of every change, even while nobody listens. */
  get isPreparing(): boolean {
    return this.#work !== null
  }

  changed(ids: Iterable<NoteId>): void {
    for (const id of ids) this.#changed.add(id)
    if (this.#changed.size > 0 && !this.isPreparing) this.#nextEvent.request()
  }

  close(): void {
    this.#nextEvent.close()
    this.#nextSlice.close()
  }

  #runSlice(): void {
    const work = this.#work ?? this.#emitPart()
    this.#work = null
    if (work.next().done) return
    this.#work = work
    this.#nextSlice.request()
  }

  #sliceSize(): number {
    return Math.max(notesPerSliceMin, Math.ceil(sliceShareMin * this.#changed.size))
  }

  *#emitPart(): Steps<void> {
    if (this.#changed.size === 0) return
    const hasMoreParts = this.#changed.size > notesPerEventMax
    const prepared = new Map<NoteId, NoteSummary | null>()
    let leftInSlice = this.#sliceSize()
    for (const id of [...this.#changed].slice(0, notesPerEventMax)) {
      if (leftInSlice === 0) {
        yield
        leftInSlice = this.#sliceSize()
      }
      leftInSlice--
      this.#changed.delete(id)
      prepared.set(id, this.#ports.summary(id))
    }
    const changed: NoteSummary[] = []
    const gone: NoteId[] = []
    for (const [id, earlier] of prepared) {
      const summary = this.#changed.delete(id) ? this.#ports.summary(id) : earlier
      if (summary === null) gone.push(id)
      else changed.push(summary)
    }
    if (hasMoreParts) this.#nextSlice.request()
    else if (this.#changed.size > 0) this.#nextEvent.request()
    this.#ports.emit({ changed, gone })
  }
}
