import { assert } from '../../src-shared/base/assert.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient, removeIfThere, syncOrFail, writeAll } from '../disk/durable.ts'
import type { SnapshotMetadata } from '../raft/entry.ts'
import type { SnapshotReceiver, StagedSnapshot } from '../replica/ports.ts'
import { type Chain, readSnapshotFile } from './chain.ts'
import { encodeMetadata } from './snapshot-format.ts'
import { snapshotName } from './snapshot-set.ts'

/** A snapshot from another member cannot be used. The local data is not affected. */
export class SnapshotUnusable extends Error {
  override readonly name = 'SnapshotUnusable'
}

/** Receives a snapshot into a temporary file, which the next start would remove. */
export class FileReceiver implements SnapshotReceiver {
  readonly #disk: Disk
  readonly #metadata: SnapshotMetadata
  readonly #file: string
  readonly #failed: (cause: DiskFailed) => void
  readonly #unnamed: (chain: Chain) => Promise<void>
  #size = 0
  #state: 'open' | 'staged' | 'gone' = 'open'
  #writing: Promise<void> = Promise.resolve()

  constructor(
    disk: Disk,
    own: {
      metadata: SnapshotMetadata
      file: string
      failed(cause: DiskFailed): void
      unnamed(chain: Chain): Promise<void>
    },
  ) {
    this.#disk = disk
    this.#metadata = own.metadata
    this.#file = own.file
    this.#failed = own.failed
    this.#unnamed = own.unnamed
  }

  async write(offset: number, bytes: Uint8Array): Promise<void> {
    if (this.#state !== 'open') throw new SnapshotUnusable('this snapshot is not wanted any more')
    if (offset !== this.#size) {
      throw new SnapshotUnusable(`bytes at ${offset}, but those at ${this.#size} come next`)
    }
    this.#size += bytes.length
    const before = this.#writing
    this.#writing = before.then(() => writeAll(this.#disk, this.#file, offset, bytes))
    try {
      await this.#guard(this.#writing)
    } catch (cause) {
      // The partial file is useless now, and may be what fills the disk.
      await this.discard()
      throw cause
    }
  }

  async finish(): Promise<StagedSnapshot> {
    if (this.#state !== 'open') throw new SnapshotUnusable('this snapshot is not wanted any more')
    this.#state = 'staged'
    try {
      if (this.#size === 0) throw new SnapshotUnusable('nothing of the snapshot arrived')
      await this.#guard(this.#writing)
      await this.#guard(syncOrFail(this.#disk, this.#file))
      const chain = await this.#check()
      const [metadata, file, unnamed] = [this.#metadata, this.#file, this.#unnamed]
      return new StagedFile(this.#disk, { metadata, file, chain, unnamed })
    } catch (cause) {
      await this.discard()
      throw cause
    }
  }

  async discard(): Promise<void> {
    if (this.#state === 'gone') return
    this.#state = 'gone'
    await this.#writing.catch(() => undefined) // `write` reported the error
    await discardFile(this.#disk, this.#file)
  }

  /** Every byte is read back from the disk and checked. */
  async #check(): Promise<Chain> {
    const found = await readSnapshotFile(this.#disk, { name: this.#file, size: this.#size }).catch(
      (cause) => {
        if (cause instanceof DiskFailed) throw cause
        throw new SnapshotUnusable(`the snapshot that arrived is not whole: ${String(cause)}`)
      },
    )
    const isNamed = Buffer.compare(encodeMetadata(found.metadata), encodeMetadata(this.#metadata))
    if (isNamed !== 0) throw new SnapshotUnusable('another snapshot arrived than was announced')
    if (found.parent !== null) throw new SnapshotUnusable('only a part of a snapshot arrived')
    const name = snapshotName(this.#metadata)
    const parts = found.parts.map((part) => ({ ...part, file: name }))
    return [{ ...found, name, parts }]
  }

  async #guard(work: Promise<void>): Promise<void> {
    try {
      await work
    } catch (cause) {
      if (cause instanceof DiskFailed && !isTransient(cause)) this.#failed(cause)
      throw cause
    }
  }
}

/** A received snapshot that is verified and durable, but not installed yet. */
export class StagedFile implements StagedSnapshot {
  readonly #disk: Disk
  readonly metadata: SnapshotMetadata
  readonly chain: Chain
  readonly #file: string
  readonly #unnamed: (chain: Chain) => Promise<void>
  #state: 'staged' | 'named' | 'installed' | 'gone' = 'staged'

  constructor(
    disk: Disk,
    own: {
      metadata: SnapshotMetadata
      file: string
      chain: Chain
      unnamed(chain: Chain): Promise<void>
    },
  ) {
    this.#disk = disk
    this.metadata = own.metadata
    this.chain = own.chain
    this.#file = own.file
    this.#unnamed = own.unnamed
  }

  /** Calls `name` with the temporary path, unless an earlier attempt to install has already renamed the file. */
  async nameOnce(name: (file: string) => Promise<void>): Promise<void> {
    if (this.#state === 'named') return
    assert(this.#state === 'staged', 'a snapshot is installed once, and not after it was discarded')
    await name(this.#file)
    this.#state = 'named'
  }

  /** After this call `discard` does nothing. */
  installed(): void {
    this.#state = 'installed'
  }

  async discard(): Promise<void> {
    const before = this.#state
    if (before === 'installed' || before === 'gone') return
    this.#state = 'gone'
    // The log may reference a renamed file even if the append failed, so the journal decides when to remove it.
    if (before === 'named') await this.#unnamed(this.chain)
    else await discardFile(this.#disk, this.#file)
  }
}

/** On a full or read-only disk the file may stay; the next start removes it. */
async function discardFile(disk: Disk, file: string): Promise<void> {
  try {
    await removeIfThere(disk, file)
  } catch (cause) {
    if (!isTransient(cause)) throw cause
  }
}
