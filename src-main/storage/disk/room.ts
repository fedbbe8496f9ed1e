import { type DiskEntry, DiskFailed } from './disk.ts'

/** Of the file system that holds the data directory, in bytes. */
export interface DiskSpace {
  /** What this user may still write. */
  readonly free: number
  readonly total: number
}

/** Null: the system does not tell. */
export type MeasureSpace = () => Promise<DiskSpace | null>

/** Kept free for the log and for edits, besides the size of a snapshot. */
export const editsReserveBytesMax = 128 * 1024 * 1024
/** On a very small disk, that part of the reserve is at most this share of it. */
export const editsReserveShareMax = 1 / 4
/** A long write measures again after this many bytes, because other programs write too. */
export const remeasureBytes = 4 * 1024 * 1024

/**
 * `fetched`: an attachment that another device has, which leaves the whole reserve. `own`: a file that is added here, or a note's
 * history, which may take half of the reserve for edits. Otherwise fetching would leave no room for them.
 */
export type RoomUse = 'fetched' | 'own'

export interface RoomPorts {
  readonly measure: MeasureSpace | undefined
  /** Changes with each new snapshot. */
  snapshotIndex(): number
  listSnapshots(): Promise<readonly DiskEntry[]>
}

/** How much of the disk large writes may take. A member that cannot append to its log can stop its whole group. */
export class Room {
  readonly #ports: RoomPorts
  #snapshots = { index: 0, bytes: 0 }

  constructor(ports: RoomPorts) {
    this.#ports = ports
  }

  /** The free bytes beyond the reserve. Negative if part of the reserve is gone, and infinite if the system does not tell. */
  async spare(use: RoomUse): Promise<number> {
    const space = (await this.#ports.measure?.()) ?? null
    if (space === null) return Number.POSITIVE_INFINITY
    const forEdits = Math.min(editsReserveBytesMax, space.total * editsReserveShareMax)
    const kept = Math.ceil(use === 'fetched' ? forEdits : forEdits / 2)
    return space.free - kept - (await this.#snapshotBytes())
  }

  /** The files of the present snapshots are an upper estimate for the next one. Listed only after a change, to let an idle disk sleep. */
  async #snapshotBytes(): Promise<number> {
    const index = this.#ports.snapshotIndex()
    if (index !== this.#snapshots.index) {
      const files = await this.#ports.listSnapshots().catch(() => []) // the journal reports a broken disk
      this.#snapshots = { index, bytes: files.reduce((sum, { size }) => sum + size, 0) }
    }
    return this.#snapshots.bytes
  }

  /** Returns a check to await before each write to one file. It rejects like a full disk if the bytes would take from the reserve. */
  guard(use: RoomUse, name: string): (bytes: number) => Promise<void> {
    let allowed = 0
    return async (bytes) => {
      if (bytes > allowed) {
        const spare = await this.spare(use)
        if (bytes > spare) throw new DiskFailed('full', name, 'the rest of the disk is reserved')
        allowed = Math.min(spare, Math.max(bytes, remeasureBytes))
      }
      allowed -= bytes
    }
  }
}
