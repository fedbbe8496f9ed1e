import type { Clock } from '../../../src-shared/base/clock.ts'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FirstRow } from '../../../src-shared/ipc/contract.ts'
import { firstRowsMax, inListOrder } from '../../../src-shared/notes/list-order.ts'
import { type Disk, DiskFailed } from '../../disk/disk.ts'
import { isTransient } from '../../disk/durable.ts'
import type { Log } from '../../replica/ports.ts'
import { writeListFile } from '../../store/list-file.ts'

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
  #writing: Promise<void> = Promise.resolve()
  #isStopped = true
  /** The rows written last. */
  #shown: readonly FirstRow[] = []
  #changed = new Set<NoteId>()

  constructor(ports: FirstRowsPorts) {
    this.#ports = ports
  }

  /** Call once the log is replayed; earlier rows would be stale. */
  start(): void {
    this.#isStopped = false
    this.replaced()
  }

  /** The whole state was replaced. */
  replaced(): void {
    this.#shown = []
    this.#arm()
  }

  changed(id: NoteId): void {
    if (this.#isStopped) return
    this.#changed.add(id)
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
    await this.#writing
  }

  #write(): void {
    this.#cancel?.()
    this.#cancel = null
    const { disk, dir } = this.#ports
    const shown = this.#rows()
    this.#shown = shown
    this.#changed = new Set()
    this.#writing = this.#writing
      .then(() => writeListFile(disk, dir, shown))
      .catch((cause: unknown) => this.#failed(cause))
  }

  /** A scan of all notes would delay typing, so it runs only if an unchanged note may have moved up into the first rows. */
  #rows(): readonly FirstRow[] {
    const { rows } = this.#ports
    const lowest = this.#shown[firstRowsMax - 1]
    if (lowest === undefined) return rows()
    const known = rows(new Set([...this.#shown.map(({ id }) => id), ...this.#changed]))
    const last = known[firstRowsMax - 1]
    return last !== undefined && inListOrder(last, lowest) <= 0 ? known : rows()
  }

  /** Not fatal: without the cache, the next start waits for its log. */
  #failed(cause: unknown): void {
    if (isTransient(cause)) return
    if (!(cause instanceof DiskFailed)) throw cause
    this.#isStopped = true
    this.#ports.log.warn(`app: the list for the next start: ${cause.message}`)
  }
}
