import { type Disk, DiskFailed } from '../disk/disk.ts'
import {
  removeForGood,
  replaceFile,
  rewrite,
  syncDirOrFail,
  syncOrFail,
  unlessBusy,
  unlessTransient,
} from '../disk/durable.ts'
import type { JournalNotice } from '../framing/errors.ts'
import { quarantinedFilesMax } from '../framing/limits.ts'
import type { SnapshotsRead } from '../snapshot/read-snapshot-set.ts'
import type { SnapshotPointers } from '../snapshot/snapshot-set.ts'
import { endOf, markOf } from './log-end.ts'
import { JournalMarkFile, markName } from './mark-file.ts'
import { createReserve, reserveName, withRoom } from './reserve.ts'
import type { JournalScan } from './scan.ts'

/** Holds unreadable data that the journal does not need, for the user to inspect. */
export const quarantineDir = 'set-aside'

/** Describes the repairs that the scan calls for. */
export function noticesOf(scan: JournalScan): JournalNotice[] {
  const { log, mark } = scan
  const notices: JournalNotice[] = []
  const note = (kind: JournalNotice['kind'], file: string, message: string): void => {
    notices.push({ kind, file, message })
  }
  if (scan.tornBytes > 0) {
    const message = `The last ${scan.tornBytes} bytes, from ${log.end} on, are a write that never finished and was never acknowledged.`
    note('torn-tail', log.last.name, message)
  }
  for (const slot of mark.badSlots) {
    note('mark-repaired', markName, `Copy ${slot + 1} of 2 does not match its checksum.`)
  }
  if (!scan.isReserveWhole) note('reserve-repaired', reserveName, 'It is missing or changed.')
  const cleaned = scan.leftovers.map(cleanedNotice)
  return [...notices, ...snapshotNotices(scan, log.replay.snapshotSet), ...cleaned]
}

/** Describes the repairs in snap/. `snapshotSet` lists the snapshots that the log references. */
export function snapshotNotices(
  { chains, damagedSnapshots, orphans }: SnapshotsRead,
  snapshotSet: SnapshotPointers,
): JournalNotice[] {
  const isFallback = chains[0]?.[0]?.pointer.index !== snapshotSet[0]?.index
  const kind = isFallback ? 'snapshot-fallback' : 'snapshot-set-aside'
  const unreadable = damagedSnapshots.map(({ file, message }): JournalNotice => {
    return { kind, file, message: `It is damaged: ${message}.` }
  })
  return [...unreadable, ...orphans.map(cleanedNotice)]
}

export function cleanedNotice(file: string): JournalNotice {
  return { kind: 'cleaned', file, message: 'It belongs to a step that was interrupted.' }
}

/**
 * Repairs the problems that a scan found. Every step is idempotent, so the caller may retry after a DiskFailed `full` or
 * `read-only`.
 */
export async function repairDirectory(disk: Disk, scan: JournalScan): Promise<void> {
  await syncRecovered(disk, scan)
  await rewrite(disk, scan.log.last.name, scan.log.markedEnd, scan.log.end)
  await clean(disk, [...scan.leftovers, ...scan.orphans])
  if (scan.tornBytes > 0) await cutTail(disk, scan)
  for (const { file } of scan.damagedSnapshots) await quarantineSnapshot(disk, file)
  if (!isMarkSettled(scan)) {
    // The recovered log is durable now, and the next write that would update the mark may be days away.
    await new JournalMarkFile(disk).settle(markOf(scan.log.journal, endOf(scan)))
  }
}

/** A clean stop leaves both copies of the mark at the log's end. */
export function isMarkSettled({ mark, log }: JournalScan): boolean {
  const isAtEnd = mark.mark.sequence === log.link.sequence - 1
  return isAtEnd && !mark.isUneven && mark.badSlots.length === 0
}

/**
 * A killed process leaves its last writes in the page cache, and recovery may have read them from there. They must be synced
 * before raft relies on them.
 */
async function syncRecovered(disk: Disk, { log }: JournalScan): Promise<void> {
  const names = await disk.names('')
  if (!names.includes('snap/')) await disk.makeDir('snap') // an empty one that someone removed
  try {
    await disk.sync(log.last.name)
    await disk.sync(markName)
    await disk.syncDir('wal')
    await disk.syncDir('snap')
  } catch (cause) {
    // A read-only disk has nothing to flush; any other failed sync is final.
    if (cause instanceof DiskFailed && cause.failure === 'full') {
      throw new DiskFailed('broken', cause.file, cause.message)
    }
    throw cause
  }
}

/** The reserve is optional: the journal also works if there is no space for it. */
export async function repairReserve(disk: Disk): Promise<void> {
  if (!(await unlessTransient(createReserve(disk)))) await clean(disk, [`${reserveName}.tmp`])
}

/** Removes leftover files durably: temporary names are reused, and a crash must not bring back the old content in place of the new. */
export async function clean(disk: Disk, files: readonly string[]): Promise<void> {
  for (const file of files) await unlessBusy(removeForGood(disk, file))
}

/** Copies the torn tail to set-aside/, and truncates the log after its last intact record. On a full disk the copy comes second. */
async function cutTail(disk: Disk, { log, tornBytes, isReserveWhole }: JournalScan): Promise<void> {
  const bytes = await disk.read(log.last.name, log.end, log.end + tornBytes)
  // Padded, so that the oldest copy is the first by name.
  const location = String(log.end).padStart(10, '0')
  const copy = `${quarantineDir}/${log.last.name.slice('wal/'.length)}-${location}`
  // Without a reserve, a half-made copy could take the last space, of which the next start needs some before it gets here.
  const isCopied = isReserveWhole && (await quarantineIfFits(disk, copy, bytes))
  await withRoom(disk, () => disk.truncate(log.last.name, log.end))
  await syncOrFail(disk, log.last.name)
  if (isCopied) return
  if (!isReserveWhole) await repairReserve(disk)
  await quarantineIfFits(disk, copy, bytes)
}

async function quarantineIfFits(disk: Disk, copy: string, bytes: Uint8Array): Promise<boolean> {
  const isCopied = await unlessTransient(quarantine(disk, copy, bytes))
  if (!isCopied) await clean(disk, [`${copy}.tmp`])
  return isCopied
}

async function quarantine(disk: Disk, copy: string, bytes: Uint8Array): Promise<void> {
  await disk.makeDir(quarantineDir)
  await syncDirOrFail(disk, '')
  // Remove old copies first, so that a crash in between cannot exceed the limit.
  const copies = (await disk.list(quarantineDir)).map(({ name }) => `${quarantineDir}/${name}`)
  await clean(disk, copies.slice(0, Math.max(0, copies.length + 1 - quarantinedFilesMax)))
  await replaceFile(disk, copy, bytes)
}

export async function quarantineSnapshot(disk: Disk, file: string): Promise<void> {
  await disk.makeDir(quarantineDir)
  await disk.rename(file, `${quarantineDir}/${file.slice('snap/'.length)}`).catch(async (cause) => {
    // Ignore a missing file: it was moved earlier, or was reported because it is missing.
    if ((await disk.names('snap')).some((name) => `snap/${name}` === file)) throw cause
  })
  await syncDirOrFail(disk, quarantineDir)
  await syncDirOrFail(disk, 'snap')
}
