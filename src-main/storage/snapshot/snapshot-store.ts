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
import { type Chain, type SnapshotFile, verifyFile } from './chain.ts'
import { SnapshotDamaged } from './frame-reader.ts'
import { ChainReader } from './snapshot-reader.ts'
import { otherNameOf, type SnapshotPointers, snapshotName, snapshotSetMax } from './snapshot-set.ts'
import { copySnapshot, writeSnapshot } from './snapshot-writer.ts'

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
  /** The second files of current snapshots. */
  readonly #secondCopies = new Set<string>()
  #copies = 0

  constructor(disk: Disk, chains: readonly Chain[], secondCopies: readonly string[] = []) {
    this.#disk = disk
    this.#chains = chains
    this.adopt(chains, secondCopies)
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

  /** The index of the oldest part on disk; infinite without one. */
  get oldestIndex(): number {
    const parts = [...this.#chains, ...this.#readers.values()].flat().flatMap((file) => file.parts)
    return Math.min(...parts.map(({ pointer }) => pointer.index))
  }

  /** No file is left but those of the current snapshots. */
  get isSwept(): boolean {
    const current = this.#currentFiles()
    return [...this.#files].every((name) => current.has(name))
  }

  /** Durably writes a snapshot on top of `base`. The log does not reference it yet. */
  async write(metadata: SnapshotMetadata, state: FrozenState, base: Chain): Promise<Chain> {
    const name = snapshotName(metadata)
    const records = state.records(base[0]?.pointer.index ?? 0)
    const temporary = `${name}${temporarySuffix}`
    const file = await this.#writing(
      temporary,
      writeSnapshot(this.#disk, temporary, { metadata, records, chain: base }),
    )
    await this.name(temporary, name)
    const parent = base.findIndex((older) => older.pointer.index === file.parent?.index)
    return [file, ...(parent === -1 ? [] : base.slice(parent))]
  }

  /** Copies a snapshot into one part. The copy is removed when its reader closes, or by the next start. */
  async readFlat(chain: Chain, metadata: SnapshotMetadata): Promise<ChainReader> {
    const name = `${snapshotName(metadata)}-flat-${++this.#copies}${temporarySuffix}`
    const copy = await this.#writeFlat(name, chain, metadata)
    return new ChainReader(this.#disk, [copy], metadata, () => removeIfThere(this.#disk, name))
  }

  /**
   * Durably writes the newest snapshot in one part, under its other name, and verifies that. Returns the snapshots with it in that
   * place. The log does not reference it yet.
   */
  async flatten(head: SnapshotFile): Promise<readonly [Chain, ...Chain[]]> {
    const name = otherNameOf(head.name)
    const temporary = `${name}${temporarySuffix}`
    const file = await this.#writeFlat(temporary, this.newest, head.metadata)
    await this.#writing(temporary, verifyFile(this.#disk, file))
    await this.name(temporary, name)
    return [[renamed(file, name)], ...this.#chains.slice(1)]
  }

  /** Durably copies a current file to its other name, and verifies the copy. False: a reader still needs another file of that name. */
  async writeSecondCopy(file: SnapshotFile): Promise<boolean> {
    const name = otherNameOf(file.name)
    if ([...this.#readers.values()].flat().some((each) => each.name === name)) return false
    const temporary = `${name}${temporarySuffix}`
    await this.#writing(temporary, copySnapshot(this.#disk, file, temporary))
    await this.#writing(temporary, verifyFile(this.#disk, file, temporary))
    await this.name(temporary, name)
    this.adopt(this.#chains, [name])
    return true
  }

  async #writeFlat(name: string, chain: Chain, metadata: SnapshotMetadata): Promise<SnapshotFile> {
    const content = { metadata, records: [], chain, isFlat: true }
    return renamed(await this.#writing(name, writeSnapshot(this.#disk, name, content)), name)
  }

  async #writing<T>(temporary: string, work: Promise<T>): Promise<T> {
    try {
      return await work
    } catch (cause) {
      // Half a snapshot would keep the last free space from the edits.
      if (isTransient(cause) || cause instanceof SnapshotDamaged)
        await unlessTransient(removeForGood(this.#disk, temporary))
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

  /** Call once the log references these snapshots. `secondCopies`: those of them that were not known. */
  adopt(chains: readonly Chain[], secondCopies: readonly string[] = []): void {
    this.#chains = chains
    for (const name of secondCopies) this.#secondCopies.add(name)
    for (const name of this.#currentFiles()) {
      this.#files.add(name)
      this.#awaited.delete(name)
    }
  }

  #currentFiles(): ReadonlySet<string> {
    const names = this.#chains.flat().map(({ name }) => name)
    return new Set([
      ...names,
      ...names.map(otherNameOf).filter((name) => this.#secondCopies.has(name)),
    ])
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
    const read = [...this.#readers.values()].flat().map(({ name }) => name)
    const needed = new Set([...this.#currentFiles(), ...read])
    const idle = [...this.#files].filter((name) => !needed.has(name) && !this.#awaited.has(name))
    try {
      for (const name of idle) {
        await removeIfThere(this.#disk, name)
        this.#files.delete(name)
        this.#secondCopies.delete(name)
      }
      if (idle.length > 0) await syncDirOrFail(this.#disk, 'snap')
    } catch (cause) {
      if (!isTransient(cause)) throw cause
    }
  }
}

export function renamed(file: SnapshotFile, name: string): SnapshotFile {
  return { ...file, name, parts: file.parts.map((part) => ({ ...part, file: name })) }
}

export function snapshotSetOf(chains: readonly Chain[]): SnapshotPointers {
  return chains.flatMap((chain) => (chain[0] === undefined ? [] : [chain[0].pointer]))
}
