import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Disk, DiskEntry } from '../disk/disk.ts'
import { type Chain, type RecordSink, readChain, type SnapshotFile } from './chain.ts'
import { type JournalError, journalError } from './errors.ts'
import { SnapshotDamaged } from './frame-reader.ts'
import {
  type Pointer,
  parseSnapshotName,
  type SnapshotPointers,
  snapshotName,
} from './snapshot-set.ts'

/** A snapshot file that does not read back, and why. */
export interface SpoiledSnapshot {
  readonly file: string
  readonly offset: number
  readonly message: string
}

/** Called once per snapshot tried, until one is intact. Each call must discard the records of the previous attempt. */
export type Restore = () => RecordSink

export interface SnapshotsRead {
  readonly chains: readonly Chain[]
  readonly spoiled: readonly SpoiledSnapshot[]
  readonly orphans: readonly string[]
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

/** Finds the newest snapshot that is whole. An older one serves as long as the log reaches back to it. */
export async function readSnapshotSet(
  disk: Disk,
  { snapshotSet, base, snap, restore, known = [] }: SnapshotSetToRead,
): Promise<Outcome<SnapshotsRead, JournalError>> {
  const sizes = new Map(snap.map((entry) => [`snap/${entry.name}`, entry.size]))
  const files = new Map(known.map((file) => [file.name, file]))
  const chains: Chain[] = []
  const spoiled: SpoiledSnapshot[] = []
  for (const pointer of snapshotSet) {
    const isSpare = chains.length > 0 && !files.has(snapshotName(pointer))
    // Until the spare is read, its parent files cannot be distinguished from orphans.
    if (isSpare && restore !== null)
      return ok({ chains, spoiled, orphans: [], isSpareUnread: true })
    const onRecord = chains.length === 0 && restore !== null ? restore() : null
    const read = await tryChain(disk, pointer, { sizes, files, take: onRecord })
    if (read.ok) chains.push(read.value)
    else if (read.error.kind === 'newer-format') return fail(snapshotError(read.error))
    else if (!spoiled.some((one) => one.file === read.error.file)) spoiled.push(read.error)
  }
  const begin = chains[0]?.[0]?.pointer.index ?? 0
  const [first] = spoiled
  if (first !== undefined && base > begin) {
    return fail(snapshotError({ ...first, kind: 'damaged' }))
  }
  const needed = new Set([...files.keys(), ...spoiled.map((one) => one.file)])
  const orphans = [...sizes.keys()].filter(
    (name) => parseSnapshotName(name.slice('snap/'.length)) !== null && !needed.has(name),
  )
  return ok({ chains, spoiled, orphans, isSpareUnread: false })
}

type ChainFlaw = SpoiledSnapshot & { readonly kind: 'damaged' | 'newer-format' }

async function tryChain(
  disk: Disk,
  pointer: Pointer,
  known: {
    sizes: ReadonlyMap<string, number>
    files: Map<string, SnapshotFile>
    take: RecordSink | null
  },
): Promise<Outcome<Chain, ChainFlaw>> {
  try {
    return ok(await readChain(disk, pointer, known, known.take))
  } catch (cause) {
    if (!(cause instanceof SnapshotDamaged)) throw cause
    const { kind, file, offset, message } = cause
    return fail({ kind, file, offset, message })
  }
}

function snapshotError(flaw: ChainFlaw): JournalError {
  const message =
    flaw.kind === 'newer-format'
      ? 'It has a format that this version does not know.'
      : `The snapshot is damaged: ${flaw.message}. The log alone does not reach back far enough to do without it.`
  return journalError(flaw.kind, { file: flaw.file, offset: flaw.offset }, message)
}
