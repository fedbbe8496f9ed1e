import { assert } from '../../../src-shared/basics/assert.ts'
import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import { encodeSnapshotMetadata } from '../../consensus/raft/wire/snapshot.ts'
import type { SnapshotReceiver, StagedSnapshot } from '../../consensus/replica/ports.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import {
  isTransient,
  removeIfThere,
  syncOrFail,
  unlessTransient,
  writeAll,
} from '../disk/durable.ts'
import { type Chain, readSnapshotFile } from './chain.ts'
import { snapshotName } from './snapshot-set.ts'
import { renamed } from './snapshot-store.ts'

/** A snapshot from another member cannot be used. The local data is not affected. */
class SnapshotUnusable extends Error {
  override readonly name = 'SnapshotUnusable'
}

/** A snapshot that is being received. */
interface Incoming {
  readonly metadata: SnapshotMetadata
  /** Its temporary file. */
  readonly file: string
  failed(cause: DiskFailed): void
  /** It was discarded after its file got the final name. */
  abandoned(chain: Chain): Promise<void>
}

/** Receives a snapshot into a temporary file, which the next start would remove. */
export class FileReceiver implements SnapshotReceiver {
  readonly #disk: Disk
  readonly #incoming: Incoming
  #size = 0
  #state: 'open' | 'staged' | 'discarded' = 'open'
  #writing: Promise<void> = Promise.resolve()

  static async open(disk: Disk, incoming: Incoming): Promise<FileReceiver> {
    await guard(incoming, removeIfThere(disk, incoming.file))
    return new FileReceiver(disk, incoming)
  }

  private constructor(disk: Disk, incoming: Incoming) {
    this.#disk = disk
    this.#incoming = incoming
  }

  async write(offset: number, bytes: Uint8Array): Promise<void> {
    if (this.#state !== 'open') throw new SnapshotUnusable('this snapshot is no longer needed')
    if (offset !== this.#size) {
      throw new SnapshotUnusable(
        `received bytes at offset ${offset}, expected offset ${this.#size}`,
      )
    }
    this.#size += bytes.length
    const before = this.#writing
    this.#writing = before.then(() => writeAll(this.#disk, this.#incoming.file, offset, bytes))
    try {
      await guard(this.#incoming, this.#writing)
    } catch (cause) {
      // The partial file is useless now, and may be what fills the disk.
      await this.discard()
      throw cause
    }
  }

  async finish(): Promise<StagedSnapshot> {
    if (this.#state !== 'open') throw new SnapshotUnusable('this snapshot is no longer needed')
    this.#state = 'staged'
    try {
      if (this.#size === 0) throw new SnapshotUnusable('nothing of the snapshot arrived')
      await guard(this.#incoming, this.#writing)
      await guard(this.#incoming, syncOrFail(this.#disk, this.#incoming.file))
      const chain = await guard(this.#incoming, this.#check())
      return new StagedFile(this.#disk, this.#incoming, chain)
    } catch (cause) {
      await this.discard()
      throw cause
    }
  }

  async discard(): Promise<void> {
    if (this.#state === 'discarded') return
    this.#state = 'discarded'
    await this.#writing.catch(() => undefined) // `write` reported the error
    await discardFile(this.#disk, this.#incoming)
  }

  /** Every byte is read back from the disk and checked. */
  async #check(): Promise<Chain> {
    const { file, metadata } = this.#incoming
    const reading = readSnapshotFile(this.#disk, { name: file, size: this.#size })
    const found = await reading.catch((cause) => {
      if (cause instanceof DiskFailed) throw cause
      throw new SnapshotUnusable(`the received snapshot is damaged: ${String(cause)}`)
    })
    if (Buffer.compare(encodeSnapshotMetadata(found.metadata), encodeSnapshotMetadata(metadata))) {
      throw new SnapshotUnusable('the received snapshot is not the announced one')
    }
    if (found.parent !== null) throw new SnapshotUnusable('only a part of a snapshot arrived')
    return [renamed(found, snapshotName(metadata))]
  }
}

/** A received snapshot that is verified and durable, but not installed yet. */
export class StagedFile implements StagedSnapshot {
  readonly #disk: Disk
  readonly metadata: SnapshotMetadata
  readonly chain: Chain
  readonly #incoming: Incoming
  #state: 'staged' | 'named' | 'installed' | 'discarded' = 'staged'

  constructor(disk: Disk, incoming: Incoming, chain: Chain) {
    this.#disk = disk
    this.#incoming = incoming
    this.metadata = incoming.metadata
    this.chain = chain
  }

  /** Calls `name` with the temporary path, unless an earlier attempt to install has already renamed the file. */
  async nameOnce(name: (file: string) => Promise<void>): Promise<void> {
    if (this.#state === 'named') return
    assert(this.#state === 'staged', 'a snapshot is installed once, and not after it was discarded')
    await name(this.#incoming.file)
    this.#state = 'named'
  }

  /** After this call `discard` does nothing. */
  markInstalled(): void {
    this.#state = 'installed'
  }

  async discard(): Promise<void> {
    const before = this.#state
    if (before === 'installed' || before === 'discarded') return
    this.#state = 'discarded'
    // The log may reference a renamed file even if the append failed, so the journal decides when to remove it.
    if (before === 'named') await this.#incoming.abandoned(this.chain)
    else await discardFile(this.#disk, this.#incoming)
  }
}

/** On a full or read-only disk the file may stay; the next start removes it. */
async function discardFile(disk: Disk, incoming: Incoming): Promise<void> {
  await guard(incoming, unlessTransient(removeIfThere(disk, incoming.file)))
}

/** [J5] A disk failure that is not transient stops the journal. */
async function guard<T>(incoming: Incoming, work: Promise<T>): Promise<T> {
  try {
    return await work
  } catch (cause) {
    if (cause instanceof DiskFailed && !isTransient(cause)) incoming.failed(cause)
    throw cause
  }
}
