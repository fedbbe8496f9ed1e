import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { SnapshotMetadata } from '../../consensus/raft/entry.ts'
import { type Disk, type DiskEntry, DiskFailed } from '../disk/disk.ts'
import { temporarySuffix } from '../disk/durable.ts'
import {
  failDamaged,
  type JournalError,
  journalError,
  newerFormat,
  readError,
} from '../framing/errors.ts'
import { type Restore, readSnapshotSet, type SnapshotsRead } from '../snapshot/read-snapshot-set.ts'
import { parseSnapshotName } from '../snapshot/snapshot-set.ts'
import { type MarkRead, markName, markStart, readMark } from './mark-file.ts'
import { type JournalRead, readLog, type SegmentFile } from './read-log.ts'
import { lastIndexOf } from './replay.ts'
import { readReserve, reserveName } from './reserve.ts'
import { parseSegmentName } from './segment.ts'

/** The result of reading a journal directory, before any repair. */
export interface JournalScan extends SnapshotsRead {
  readonly log: JournalRead
  readonly segments: readonly SegmentFile[]
  readonly mark: MarkRead
  /** Length of the torn write after the last intact record. */
  readonly tornBytes: number
  /** Half-made files. */
  readonly leftovers: readonly string[]
  readonly isReserveWhole: boolean
}

export type ScanResult =
  /** A new directory, or one whose creation was interrupted before anything was stored in it. */
  | { readonly kind: 'empty'; readonly leftovers: readonly string[] }
  | { readonly kind: 'log'; readonly scan: JournalScan }

/**
 * Reads and verifies wal/ and snap/; writes nothing. If `restore` is given, startup is waiting, so the spare snapshot is left
 * for later.
 */
export async function scanDirectory(
  disk: Disk,
  restore: Restore | null = null,
): Promise<Outcome<ScanResult, JournalError>> {
  try {
    return await scan(disk, restore)
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
    return fail(readError(cause))
  }
}

async function scan(
  disk: Disk,
  restore: Restore | null,
): Promise<Outcome<ScanResult, JournalError>> {
  const wal = await disk.list('wal')
  const snap = await disk.list('snap')
  const leftovers = [...leftoversIn('wal', wal), ...leftoversIn('snap', snap)]
  const segments = segmentsIn(wal)
  const mark = await readMark(disk)
  if (!mark.ok) return mark
  if (segments.length === 0) return judgeEmpty(mark.value, snap, leftovers)
  if (mark.value === null) {
    return failDamaged({ file: markName }, 'It is missing, though there is a log.')
  }
  const durable = mark.value.mark.sequence
  const expected = Math.max(0, ...snap.map(({ name }) => parseSnapshotName(name)?.index ?? 0))
  let { log } = await readLog(disk, segments, durable, expected)
  if (!log.ok) return log
  const short = judgeMark(log.value, mark.value)
  if (short !== null) return fail(short)
  const snapshots = await readSnapshotSet(disk, { ...log.value.replay, snap, restore })
  if (!snapshots.ok) return snapshots
  const snapshot = snapshots.value.chains[0]?.[0]?.metadata ?? null
  const start = snapshot?.index ?? 0
  // [J10] The newest file in snap/ is damaged or was never recorded, so entries before it are needed after all.
  if (start < expected) log = (await readLog(disk, segments, durable, start)).log
  if (!log.ok) return log
  const flaw = judgeLog(log.value, snapshot)
  if (flaw !== null) return fail(flaw)
  const reserve = await readReserve(disk)
  if (reserve === 'newer') return fail(newerFormat({ file: reserveName, offset: 0 }))
  return ok({
    kind: 'log',
    scan: {
      log: log.value,
      segments,
      mark: mark.value,
      tornBytes: log.value.last.size - log.value.end,
      ...snapshots.value,
      leftovers,
      isReserveWhole: reserve === 'whole',
    },
  })
}

function leftoversIn(dir: string, entries: readonly DiskEntry[]): string[] {
  const names = entries.map((entry) => entry.name)
  return names.filter((name) => name.endsWith(temporarySuffix)).map((name) => `${dir}/${name}`)
}

/** The segments in a listing of wal/, oldest first. */
export function segmentsIn(wal: readonly DiskEntry[]): SegmentFile[] {
  const segments = wal.flatMap(({ name, size }) => {
    const parsed = parseSegmentName(name)
    return parsed === null ? [] : [{ name: `wal/${name}`, size, ...parsed }]
  })
  return segments.sort((a, b) => a.number - b.number)
}

/** A directory without segments is either new or has lost its log. */
function judgeEmpty(
  mark: MarkRead | null,
  snap: readonly DiskEntry[],
  leftovers: readonly string[],
): Outcome<ScanResult, JournalError> {
  const hasSnapshot = snap.some((entry) => parseSnapshotName(entry.name) !== null)
  if (!hasSnapshot && (mark === null || mark.mark.sequence === 0)) {
    return ok({ kind: 'empty', leftovers })
  }
  const entryIndex = mark?.mark.lastIndex ?? null
  return failDamaged(
    { file: 'wal', entryIndex },
    'The files of the log are missing, though there was one.',
  )
}

function judgeMark(log: JournalRead, { mark }: MarkRead): JournalError | null {
  if (!mark.journal.equals(log.journal)) {
    return journalError('damaged', markStart, 'It belongs to another directory.')
  }
  if (mark.sequence < log.link.sequence) return null
  const last = lastIndexOf(log.replay)
  const message = `The log ends in good order after entry ${last}, but wal/mark knows that it once reached entry ${mark.lastIndex} (record ${mark.sequence}).`
  const location = { file: log.last.name, offset: log.end, entryIndex: last + 1 }
  return journalError('behind-its-mark', location, message)
}

/** Checks that the log is consistent with the snapshot that is restored. */
function judgeLog(log: JournalRead, snapshot: SnapshotMetadata | null): JournalError | null {
  const { replay } = log
  const last = lastIndexOf(replay)
  const start = snapshot?.index ?? 0
  const location = { file: log.last.name, entryIndex: last }
  if (replay.base > start) {
    const message = `The log begins after entry ${replay.base}, the snapshot ends at ${start}.`
    return journalError('damaged', { file: 'wal', entryIndex: start + 1 }, message)
  }
  const atStart = replay.entries[start - replay.base - 1]
  if (atStart !== undefined && atStart.term !== snapshot?.term) {
    const message = `Entry ${start} has another term than the snapshot that ends with it.`
    return journalError('damaged', { ...location, entryIndex: start }, message)
  }
  if (replay.hardState.commit <= Math.max(last, start)) return null
  const message = `Entries up to ${replay.hardState.commit} are committed, the log ends at ${last}.`
  return journalError('damaged', location, message)
}
