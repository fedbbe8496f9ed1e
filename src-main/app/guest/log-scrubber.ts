import { z } from 'zod'
import { type Deletions, deletesText, deletionsIn } from '../../core/state/deletions.ts'
import type { MachineEvents } from '../../core/state/machine.ts'
import { isTransient, unlessTransient } from '../../storage/disk/durable.ts'
import { type JsonFile, readJsonFileOrNull, writeJsonFile } from '../../storage/disk/json-file.ts'
import { segmentsIn } from '../../storage/wal/scan.ts'
import type { FeatureParts } from '../membership/feature-parts.ts'

/** A scrub rewrites all notes, so the deletions of this time share one. The first of a run does not wait. */
export const logScrubEveryMs = 10_000
/** The pause after a scrub that found no space: each attempt fills the storage for a moment. */
export const logScrubRetryMs = 60_000
/** Each start reads the log that a snapshot covers too. Up to this size it is kept as a spare. */
export const coveredLogBytesMax = 2 * 1024 * 1024

/** The deletions of which nothing is left. Without the file, a start scrubs once more. */
const scrubbedFile: JsonFile<Omit<Deletions, 'upTo'>> = {
  path: 'scrubbed.json',
  version: 1,
  isCache: true,
  schema: z.object({ notes: z.int().min(0), versions: z.int().min(0) }),
}

/**
 * Erases permanently deleted text from a guest's log and snapshots [V25]. Outbox, caches and attachments see to it as on a member.
 * Also drops a long log that the snapshot covers.
 */
export class LogScrubber {
  readonly #parts: FeatureParts
  readonly #failed: (error: unknown) => void
  /** The run before this one may have ended too soon. */
  #isDue = true
  #isSecondTry = false
  #snapshotIndex = 0
  #notBefore = Number.NEGATIVE_INFINITY
  #scrubbing: Promise<unknown> | null = null

  constructor(parts: FeatureParts, failed: (error: unknown) => void) {
    this.#parts = parts
    this.#failed = failed
  }

  /** The same events, of which it takes note. */
  following(events: MachineEvents): MachineEvents {
    return {
      ...events,
      applied: (applied, at) => {
        events.applied(applied, at)
        if (!deletesText(applied)) return
        // At once: a snapshot may follow this entry, and there cannot be a second one at the same index.
        this.#parts.files.journal.erase(at.index)
        this.#isDue = true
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
        if (!isTransient(error)) return this.#failed(error)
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
    if (coveredBytes > coveredLogBytesMax) await journal.scrub()
  }

  async #scrub(): Promise<void> {
    const { machine, replica, history, files, clock, options } = this.#parts
    const { notes, versions, upTo } = deletionsIn(machine.state)
    if (upTo === 0) return
    await history.sweep(machine.state.purged)
    const scrubbed = await readJsonFileOrNull(options.disk, scrubbedFile)
    if (scrubbed?.notes === notes && scrubbed.versions === versions) return
    files.journal.erase(upTo)
    await replica.snapshot()
    const isClean = await files.journal.scrub()
    if (isClean) await writeJsonFile(options.disk, scrubbedFile, { notes, versions })
    else this.#isDue = true
    // Entries that arrived meanwhile keep their segment. It is sealed now, so one more snapshot frees it.
    this.#isSecondTry = !isClean && !this.#isSecondTry
    if (!this.#isSecondTry) this.#notBefore = clock.now() + logScrubEveryMs
  }
}
