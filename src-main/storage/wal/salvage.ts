import type { Entry } from '../../consensus/raft/entry.ts'
import type { StateRecord } from '../../consensus/replica/ports.ts'
import type { Disk, DiskEntry } from '../disk/disk.ts'
import { type Chain, chainRecords, readChain, readSnapshotFile } from '../snapshot/chain.ts'
import { SnapshotDamaged } from '../snapshot/frame-reader.ts'
import { otherNameOf, parseSnapshotName } from '../snapshot/snapshot-set.ts'
import { readLog } from './read-log.ts'
import { segmentsIn } from './scan.ts'

/** The readable data of a directory that does not open: an intact snapshot and the entries after it. */
export interface Salvage {
  /** The snapshot's index; 0 without a snapshot. */
  readonly index: number
  readonly records: AsyncIterable<StateRecord>
  /** Consecutive, and possibly uncommitted. */
  readonly entries: readonly Entry[]
}

/** Reads as much of a damaged journal as possible, without writing. Rejects when the disk fails. */
export async function salvage(disk: Disk): Promise<Salvage> {
  const { replay } = await readLog(disk, segmentsIn(await disk.list('wal')), 0) // ignores the mark
  const chain = await newestWhole(disk)
  const index = chain[0]?.pointer.index ?? 0
  const reachesBack = replay !== null && replay.base <= index
  return {
    index,
    records: chainRecords(disk, chain),
    entries: reachesBack ? replay.entries.slice(index - replay.base) : [],
  }
}

/** The log need not reference the snapshot: every snapshot ever written holds a valid past state. */
async function newestWhole(disk: Disk): Promise<Chain> {
  const snap = (await disk.list('snap')).filter(({ name }) => parseSnapshotName(name) !== null)
  const sizes = new Map(snap.map(({ name, size }) => [`snap/${name}`, size]))
  for (const [name, size] of [...sizes].reverse()) {
    const chain = await chainFrom(disk, { name, size }, new Map(sizes))
    if (chain !== null) return chain
  }
  return []
}

/** Null: neither a file that it needs nor that one's second copy is whole. */
async function chainFrom(
  disk: Disk,
  newest: DiskEntry,
  sizes: Map<string, number>,
): Promise<Chain | null> {
  try {
    const file = await readSnapshotFile(disk, newest)
    return await readChain(disk, file.pointer, { sizes, files: new Map([[newest.name, file]]) })
  } catch (cause) {
    if (!(cause instanceof SnapshotDamaged)) throw cause
    const hasSecondCopy =
      cause.file !== newest.name && sizes.delete(cause.file) && sizes.has(otherNameOf(cause.file))
    return hasSecondCopy ? chainFrom(disk, newest, sizes) : null
  }
}
