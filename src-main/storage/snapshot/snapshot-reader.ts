import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import type { SnapshotReader, StateRecord } from '../../consensus/replica/ports.ts'
import type { Disk } from '../disk/disk.ts'
import { type Chain, chainRecords } from './chain.ts'
import { findRecord } from './record-finder.ts'

/**
 * Reads one snapshot as records, or as the concatenated bytes of its files. Another member stores those bytes as one file with
 * several parts.
 */
export class ChainReader implements SnapshotReader {
  readonly #disk: Disk
  readonly #chain: Chain
  readonly #closed: () => Promise<void>
  readonly metadata: SnapshotMetadata
  readonly size: number
  #isClosed = false

  constructor(disk: Disk, chain: Chain, metadata: SnapshotMetadata, closed: () => Promise<void>) {
    this.#disk = disk
    this.#chain = chain
    this.#closed = closed
    this.metadata = metadata
    this.size = chain.reduce((sum, file) => sum + file.size, 0)
  }

  async chunk(offset: number, length: number): Promise<Uint8Array> {
    const chunks: Uint8Array[] = []
    let begin = 0
    for (const file of this.#chain) {
      const from = Math.max(0, offset - begin)
      const to = Math.min(file.size, offset + length - begin)
      if (from < to) chunks.push(await this.#disk.read(file.name, from, to))
      begin += file.size
    }
    return chunks.length === 1 && chunks[0] !== undefined ? chunks[0] : Buffer.concat(chunks)
  }

  records(): AsyncIterable<StateRecord> {
    return chainRecords(this.#disk, this.#chain)
  }

  record(key: string): Promise<Uint8Array | null> {
    return findRecord(this.#disk, this.#chain, key)
  }

  /** The files cannot be deleted until all their readers are closed. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    await this.#closed()
  }
}
