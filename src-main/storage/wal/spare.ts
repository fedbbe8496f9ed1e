import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient } from '../disk/durable.ts'
import type { JournalNotice } from '../framing/errors.ts'
import { readSnapshotSet } from '../snapshot/read-snapshot-set.ts'
import { type SnapshotStore, snapshotSetOf } from '../snapshot/snapshot-store.ts'
import type { JournalWriter } from './journal-writer.ts'
import { clean, quarantineSnapshot, snapshotNotices } from './repair.ts'
import type { Replay } from './replay.ts'

export interface SpareCheck {
  /** The snapshot set and base index that the log had at startup. */
  readonly unread: Pick<Replay, 'snapshotSet' | 'base'>
  readonly snapshotStore: SnapshotStore
  readonly log: JournalWriter
  notify(notice: JournalNotice): void
}

/**
 * The second-newest snapshot is only a fallback, so startup does not wait for it. This verifies it and the rest of snap/, and
 * makes the same repairs as a start. It must run before any new snapshot is saved.
 */
export async function checkSpare(disk: Disk, check: SpareCheck): Promise<void> {
  const { unread, snapshotStore, log, notify } = check
  const snap = await disk.list('snap')
  const known = snapshotStore.newest
  const read = await readSnapshotSet(disk, { ...unread, snap, restore: null, known })
  if (!read.ok) throw new DiskFailed('broken', read.error.file, read.error.message)
  const { chains, damagedSnapshots, orphans } = read.value
  snapshotStore.adopt(chains)
  for (const notice of snapshotNotices(read.value, unread.snapshotSet)) notify(notice)
  try {
    await clean(disk, orphans)
    for (const { file } of damagedSnapshots) await quarantineSnapshot(disk, file)
    if (damagedSnapshots.length === 0) return
    await log.append({ kind: 'snapshots', snapshotSet: snapshotSetOf(chains), isInstalled: false })
  } catch (cause) {
    if (!isTransient(cause)) throw cause // else the next start does it
  }
}
