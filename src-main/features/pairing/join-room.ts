/** Notices that a join does not fit on the disk: by an estimate, or because a write is refused [E36]. */
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { writeAll } from '../../storage/disk/durable.ts'
import type { MeasureSpace } from '../../storage/disk/room.ts'

/** Left for the switch and the first edits. */
export const joinMarginBytes = 256 * 1024
/** What a note takes besides its text. */
export const noteOverheadBytes = 4 * 1024
/** A note of the group goes into a note file, its history and the next snapshot. */
const groupCopies = 3
/** An own note goes into the outbox, the log, a note file and its history. */
const ownCopies = 4

type Notes = ReadonlyMap<string, { readonly body: Pick<Note['body'], 'length'> }>

export function isDiskFull(error: unknown): boolean {
  return error instanceof DiskFailed && error.failure === 'full'
}

/** What a join writes after the group's log has arrived: the copies of its notes, and of this device's own notes. */
export function bytesNeeded(group: Notes, own: Notes): number {
  let bytes = joinMarginBytes
  for (const { body } of group.values()) bytes += groupCopies * body.length + noteOverheadBytes
  for (const [id, { body }] of own)
    if (!group.has(id)) bytes += ownCopies * body.length + noteOverheadBytes
  return bytes
}

export class JoinRoom {
  /** For the new membership. Once the room is exhausted it takes no more bytes, so nothing is left behind a clean-up. */
  readonly disk: Disk
  readonly #exhaustion = Promise.withResolvers<void>()
  readonly exhausted = this.#exhaustion.promise
  readonly #measure: MeasureSpace | undefined
  #isExhausted = false

  constructor(disk: Disk, measure: MeasureSpace | undefined) {
    this.#measure = measure
    this.disk = {
      ...disk,
      // Only the attempt to write the rest shows why a write was short.
      write: async (name, at, bytes) => {
        await this.#watch(name, () => writeAll(disk, name, at, bytes))
        return bytes.length
      },
      makeDir: (dir) => this.#watch(dir, () => disk.makeDir(dir)),
    }
  }

  get isExhausted(): boolean {
    return this.#isExhausted
  }

  /** Exhausts the room unless so many bytes are free. The note files that are written already count as free. */
  async require(bytes: number): Promise<void> {
    const free = (await this.#measure?.())?.free ?? Number.POSITIVE_INFINITY
    if (free >= bytes) return
    const written = (await this.disk.list('notes')).reduce((sum, { size }) => sum + size, 0)
    if (free + written < bytes) this.#exhaust()
  }

  async #watch(name: string, write: () => Promise<void>): Promise<void> {
    if (this.#isExhausted) throw new DiskFailed('full', name, 'there is no room for the join')
    try {
      await write()
    } catch (error) {
      // The small records there are written again later, and a queued join may wait through a disk that is full for a while.
      if (isDiskFull(error) && !name.startsWith('identity')) this.#exhaust()
      throw error
    }
  }

  #exhaust(): void {
    this.#isExhausted = true
    this.#exhaustion.resolve()
  }
}
