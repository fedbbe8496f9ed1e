import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import type { FrozenState } from '../../consensus/replica/ports.ts'
import type { Disk } from '../disk/disk.ts'
import {
  isTransient,
  removeForGood,
  removeIfThere,
  syncDirOrFail,
  temporarySuffix,
  unlessTransient,
} from '../disk/durable.ts'
import type { Chain, SnapshotFile } from './chain.ts'
import { ChainReader } from './snapshot-reader.ts'
import { type SnapshotPointers, snapshotName, snapshotSetMax } from './snapshot-set.ts'
import { type SnapshotContent, writeSnapshot } from './snapshot-writer.ts'

/** Tracks which snapshot files are current, which are being read, and which can be deleted. */
export class SnapshotStore {
  readonly #disk: Disk
  #chains: readonly Chain[]
  /** All snapshot files on disk. */
  readonly #files = new Set<string>()
  /** The open readers, and the files that each needs. */
  readonly #readers = new Map<ChainReader, Chain>()
  /** Files that have their final name but no record in the log yet. */
  readonly #awaited = new Set<string>()
  #copies = 0

  constructor(disk: Disk, chains: readonly Chain[]) {
    this.#disk = disk
    this.#chains = chains
    for (const file of chains.flat()) this.#files.add(file.name)
  }

  /** Empty when there is none. */
  get newest(): Chain {
    return this.#chains[0] ?? []
  }

  get newestIndex(): number {
    return this.newest[0]?.pointer.index ?? 0
  }

  /** The log may be compacted up to this index: the spare snapshot plus the log must be able to replace the newest. */
  get releasableUpTo(): number {
    return this.#chains[1]?.[0]?.pointer.index ?? 0
  }

  /** Durably writes a snapshot on top of `base`. The log does not reference it yet. */
  async write(
    metadata: SnapshotMetadata,
    state: FrozenState,
    base: Chain,
    isFlat = false,
  ): Promise<Chain> {
    const name = snapshotName(metadata)
    const records = state.records(base[0]?.pointer.index ?? 0)
    const temporary = `${name}${temporarySuffix}`
    const file = await this.#writeFile(temporary, { metadata, records, chain: base, isFlat })
    await this.name(temporary, name)
    const parent = base.findIndex((older) => older.pointer.index === file.parent?.index)
    return [file, ...(parent === -1 ? [] : base.slice(parent))]
  }

  /** Copies a snapshot into one part. The copy is removed when its reader closes, or by the next start. */
  async readFlat(chain: Chain, metadata: SnapshotMetadata): Promise<ChainReader> {
    const name = `${snapshotName(metadata)}-flat-${++this.#copies}${temporarySuffix}`
    const file = await this.#writeFile(name, { metadata, records: [], chain, isFlat: true })
    const copy = { ...file, name, parts: file.parts.map((part) => ({ ...part, file: name })) }
    return new ChainReader(this.#disk, [copy], metadata, () => removeIfThere(this.#disk, name))
  }

  async #writeFile(temporary: string, content: SnapshotContent): Promise<SnapshotFile> {
    try {
      return await writeSnapshot(this.#disk, temporary, content)
    } catch (cause) {
      // Half a snapshot would keep the last free space from the edits.
      if (isTransient(cause)) await unlessTransient(removeForGood(this.#disk, temporary))
      throw cause
    }
  }

  async name(temporary: string, name: string): Promise<void> {
    this.#awaited.add(name)
    await this.#disk.rename(temporary, name)
    await syncDirOrFail(this.#disk, 'snap')
    this.#files.add(name)
  }

  /** The snapshot set after adding `chain`. `isAlone`: no older snapshot can serve as its spare. */
  with(chain: Chain, isAlone: boolean): readonly Chain[] {
    return (isAlone ? [chain] : [chain, ...this.#chains]).slice(0, snapshotSetMax)
  }

  /** Call once the log references these snapshots. */
  adopt(chains: readonly Chain[]): void {
    this.#chains = chains
    for (const { name } of chains.flat()) {
      this.#files.add(name)
      this.#awaited.delete(name)
    }
  }

  /** Call when the log will never reference this snapshot, so that `sweep` may delete it. */
  giveUp(chain: Chain): void {
    for (const file of chain) this.#awaited.delete(file.name)
  }

  /** `closed` is called when this reader needs its files no more. Null when the chain is empty. */
  read(chain: Chain, closed: () => Promise<void>): ChainReader | null {
    const [newest] = chain
    if (newest === undefined) return null
    const reader = new ChainReader(this.#disk, chain, newest.metadata, () => {
      this.#readers.delete(reader)
      return closed()
    })
    this.#readers.set(reader, chain)
    return reader
  }

  /** Removes unused files. After a full or read-only disk, the next sweep retries. */
  async sweep(): Promise<void> {
    const needed = new Set(
      [...this.#chains, ...this.#readers.values()].flat().map(({ name }) => name),
    )
    const idle = [...this.#files].filter((name) => !needed.has(name) && !this.#awaited.has(name))
    try {
      for (const name of idle) {
        await removeIfThere(this.#disk, name)
        this.#files.delete(name)
      }
      if (idle.length > 0) await syncDirOrFail(this.#disk, 'snap')
    } catch (cause) {
      if (!isTransient(cause)) throw cause
    }
  }
}

export function snapshotSetOf(chains: readonly Chain[]): SnapshotPointers {
  return chains.flatMap((chain) => (chain[0] === undefined ? [] : [chain[0].pointer]))
}
