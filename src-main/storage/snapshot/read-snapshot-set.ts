import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk, DiskEntry } from '../disk/disk.ts'
import { failDamaged, type JournalError, newerFormat } from '../framing/errors.ts'
import {
  type Chain,
  OtherSnapshot,
  type RecordSink,
  readChain,
  type SnapshotFile,
} from './chain.ts'
import { SnapshotDamaged } from './frame-reader.ts'
import {
  otherNameOf,
  type Pointer,
  parseSnapshotName,
  type SnapshotPointers,
  snapshotName,
} from './snapshot-set.ts'

/** Called once per snapshot tried, until one is intact. Each call must discard the records of the previous attempt. Null: only verify. */
export type Restore = () => RecordSink | null

export interface SnapshotsRead {
  /** The usable snapshots, newest first; the state begins with the first. */
  readonly chains: readonly Chain[]
  readonly damagedSnapshots: readonly SnapshotDamaged[]
  /** Snapshot files that the log does not name: a step that was interrupted. */
  readonly orphans: readonly string[]
  /** The second files of these snapshots. They are read only when the first fails. */
  readonly secondCopies: readonly string[]
  /** The snapshot behind the newest was left for later, and so were most orphans: see `checkSpare`. */
  readonly isSpareUnread: boolean
}

export interface SnapshotSetToRead {
  /** The snapshots that the log references. */
  readonly snapshotSet: SnapshotPointers
  /** The index before the first entry of the log. */
  readonly base: number
  /** The listing of snap/. */
  readonly snap: readonly DiskEntry[]
  readonly restore: Restore | null
  /** Files that are already verified and are not read again. */
  readonly known?: readonly SnapshotFile[]
}

/** Finds the newest snapshot that is whole. A second copy serves for its file, and an older snapshot as long as the log reaches back to it. */
export async function readSnapshotSet(
  disk: Disk,
  { snapshotSet, base, snap, restore, known = [] }: SnapshotSetToRead,
): Promise<Outcome<SnapshotsRead, JournalError>> {
  const sizes = new Map(snap.map((entry) => [`snap/${entry.name}`, entry.size]))
  const files = new Map(known.map((file) => [file.name, file]))
  const chains: Chain[] = []
  const damagedSnapshots: SnapshotDamaged[] = []
  /** Each was replaced by its second copy, which has the same state in one part. */
  const replaced: string[] = []
  const secondCopies = () => [...files.keys()].map(otherNameOf).filter((name) => sizes.has(name))

  const read = async (pointer: Pointer): Promise<Outcome<Chain | null, JournalError>> => {
    const onRecord = chains.length === 0 && restore !== null ? restore() : null
    try {
      return ok(await readChain(disk, pointer, { sizes, files }, onRecord))
    } catch (cause) {
      if (!(cause instanceof SnapshotDamaged)) throw cause
      if (cause.kind === 'newer-format') return fail(newerFormat(cause))
      const hasSecondCopy = sizes.has(cause.file) && sizes.has(otherNameOf(cause.file))
      if (hasSecondCopy && cause instanceof OtherSnapshot) replaced.push(cause.file)
      else if (!damagedSnapshots.some(({ file }) => file === cause.file))
        damagedSnapshots.push(cause)
      if (!hasSecondCopy) return ok(null)
      sizes.delete(cause.file)
      return read(pointer)
    }
  }

  for (const pointer of snapshotSet) {
    const isSpare = chains.length > 0 && !files.has(snapshotName(pointer))
    // Until the spare is read, its parent files cannot be distinguished from orphans.
    if (isSpare && restore !== null)
      return ok({
        chains,
        damagedSnapshots,
        orphans: replaced,
        secondCopies: secondCopies(),
        isSpareUnread: true,
      })
    const chain = await read(pointer)
    if (!chain.ok) return chain
    if (chain.value !== null) chains.push(chain.value)
  }
  const begin = chains[0]?.[0]?.pointer.index ?? 0
  const [first] = damagedSnapshots
  if (first !== undefined && base > begin) {
    const message = `The snapshot is damaged: ${first.message}. The log alone does not reach back far enough to do without it.`
    return failDamaged(first, message)
  }
  const needed = new Set([
    ...files.keys(),
    ...secondCopies(),
    ...damagedSnapshots.map((one) => one.file),
  ])
  const unnamed = [...sizes.keys()].filter(
    (name) => parseSnapshotName(name.slice('snap/'.length)) !== null && !needed.has(name),
  )
  const orphans = [...replaced, ...unnamed]
  return ok({
    chains,
    damagedSnapshots,
    orphans,
    secondCopies: secondCopies(),
    isSpareUnread: false,
  })
}
