import { LogScrubber, scrubbedFile } from '../../core/erasing/log-scrubber.ts'
import type { MachineEvents } from '../../core/state/machine.ts'
import { isTransient, unlessTransient } from '../../storage/disk/durable.ts'
import { HistoryIncomplete } from '../../storage/history-files/history-writer.ts'
import { segmentsIn } from '../../storage/wal/scan.ts'
import type { FeatureParts } from '../membership/feature-parts.ts'
import { eraseStores } from '../membership/stores.ts'

/** A scrub rewrites all notes, so the deletions of this time share one. The first of a run does not wait. */
export const logScrubEveryMs = 10_000
/** The pause after a scrub that found no space: each attempt fills the storage for a moment. */
export const logScrubRetryMs = 60_000
/** Each start reads the log that a snapshot covers too. Up to this size it is kept as a spare. */
export const coveredLogBytesMax = 2 * 1024 * 1024

/**
 * Erases permanently deleted text from a guest's log and snapshots [V25], at once, since a phone's app runs only briefly. Outbox, caches
 * and attachments see to it as on a member. Also drops a long log that the snapshot covers.
 */
export class GuestEraser {
  readonly #parts: FeatureParts
  readonly #failed: (error: unknown) => void
  readonly #scrubber: LogScrubber
  /** The run before this one may have ended too soon. */
  #isDue = true
  #snapshotIndex = 0
  #notBefore = Number.NEGATIVE_INFINITY
  #scrubbing: Promise<unknown> | null = null

  constructor(parts: FeatureParts, failed: (error: unknown) => void) {
    this.#parts = parts
    this.#failed = failed
    this.#scrubber = new LogScrubber({
      ...parts,
      disk: parts.options.disk,
      file: scrubbedFile('scrubbed.json'),
      journal: parts.files.journal,
      hasSecondCopy: false,
    })
  }

  /** The same events, of which it takes note. */
  following(events: MachineEvents): MachineEvents {
    return {
      ...events,
      applied: (applied, at) => {
        events.applied(applied, at)
        if (this.#scrubber.onApplied(applied)) this.#isDue = true
      },
      restored: (metadata) => {
        events.restored(metadata)
        this.#isDue = true
      },
    }
  }

  tick(): void {
    const { clock, self, files } = this.#parts
    if (this.#scrubbing !== null || self.failure !== null || clock.now() < this.#notBefore) return
    const { index } = files.storage.snapshotMetadata()
    if (!this.#isDue && index === this.#snapshotIndex) return
    this.#snapshotIndex = index
    this.#isDue = false
    this.#scrubbing = this.#scrub()
      .then(() => unlessTransient(this.#dropCoveredLog()))
      .catch((error: unknown) => {
        if (!isTransient(error) && !(error instanceof HistoryIncomplete)) return this.#failed(error)
        this.#isDue = true
        this.#notBefore = clock.now() + logScrubRetryMs
      })
      .finally(() => {
        this.#scrubbing = null
      })
  }

  async settled(): Promise<void> {
    await this.#scrubbing
  }

  /** The journal declines unless the snapshot has one part, as after a first sync or a large import. So no note is written again. */
  async #dropCoveredLog(): Promise<void> {
    const { storage, journal } = this.#parts.files
    if (this.#snapshotIndex === 0) return
    const segments = segmentsIn(await this.#parts.options.disk.list('wal'))
    let coveredBytes = 0
    for (const [at, { size }] of segments.entries()) {
      const next = segments[at + 1]
      const lastIndex = next === undefined ? storage.lastIndex() : next.firstIndex - 1
      if (lastIndex <= this.#snapshotIndex) coveredBytes += size
    }
    if (coveredBytes > coveredLogBytesMax) await journal.dropCoveredLog()
  }

  async #scrub(): Promise<void> {
    if (!(await this.#scrubber.isDue())) return
    if (!(await this.#scrubber.scrub(() => eraseStores(this.#parts)))) this.#isDue = true
    this.#notBefore = this.#parts.clock.now() + logScrubEveryMs
  }
}
