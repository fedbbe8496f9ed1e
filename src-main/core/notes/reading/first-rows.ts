import type { Clock } from '../../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { FirstRow } from '../../../../src-shared/ipc/contract.ts'
import { firstRowsMax, inListOrder } from '../../../../src-shared/notes/list-order.ts'
import type { Log } from '../../../consensus/replica/ports.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { isTransient } from '../../../storage/disk/durable.ts'
import { RewrittenFile } from '../../../storage/disk/rewritten-file.ts'
import { writeListFile } from '../../../storage/store/list-file.ts'

/** Delay between a change and rewriting the file, in ms. */
export const behindMs = 2_000

export interface FirstRowsPorts {
  readonly disk: Disk
  readonly dir: string
  readonly clock: Clock
  readonly log: Log
  /** The current first rows, among the given notes or among all. */
  rows(among?: Iterable<NoteId>): readonly FirstRow[]
}

/** Caches the top of the note list on disk, in the background, so that the next start can show it at once. */
export class FirstRows {
  readonly #ports: FirstRowsPorts
  #cancel: (() => void) | null = null
  readonly #file: RewrittenFile
  #isStopped = true
  #written: readonly FirstRow[] = []
  /** The notes that changed since then; null: any may have. */
  #changed: Set<NoteId> | null = null

  constructor(ports: FirstRowsPorts) {
    this.#ports = ports
    // Not fatal: without the cache, the next start waits for its log.
    const failed = (cause: unknown) => {
      if (!isTransient(cause))
        ports.log.warn(`app: cannot save the cached note list: ${String(cause)}`)
    }
    this.#file = new RewrittenFile(
      () => writeListFile(ports.disk, ports.dir, this.#written),
      failed,
    )
  }

  /** Call once the log is replayed; earlier rows would be stale. */
  start(): void {
    this.#isStopped = false
    this.replaced()
  }

  /** The whole state was replaced. */
  replaced(): void {
    this.#changed = null
    this.#arm()
  }

  changed(id: NoteId): void {
    if (this.#isStopped) return
    this.#changed?.add(id)
    this.#arm()
  }

  #arm(): void {
    if (this.#isStopped || this.#cancel !== null) return
    this.#cancel = this.#ports.clock.after(behindMs, () => this.#write())
  }

  /** Writes any outstanding change, then stops. */
  async close(): Promise<void> {
    if (this.#cancel !== null) this.#write()
    this.#isStopped = true
    await this.#file.settled()
  }

  #write(): void {
    this.#cancel?.()
    this.#cancel = null
    this.#written = this.#rows()
    this.#changed = new Set()
    this.#file.changed()
  }

  /** A scan of all notes would delay typing, so it runs only if an unchanged note may have moved up into the first rows. */
  #rows(): readonly FirstRow[] {
    const { rows } = this.#ports
    const lowest = this.#written[firstRowsMax - 1]
    if (lowest === undefined || this.#changed === null) return rows()
    const known = rows(new Set([...this.#written.map(({ id }) => id), ...this.#changed]))
    const last = known[firstRowsMax - 1]
    return last !== undefined && inListOrder(last, lowest) <= 0 ? known : rows()
  }
}
