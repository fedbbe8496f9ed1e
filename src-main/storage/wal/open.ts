import type { Clock } from '../../../src-shared/basics/clock.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Random } from '../../../src-shared/basics/random.ts'
import type { Journal, Recovered } from '../../consensus/replica/ports.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient, syncDirOrFail, unlessTransient } from '../disk/durable.ts'
import { type JournalError, type JournalNotice, journalError } from '../framing/errors.ts'
import { segmentBytesMax } from '../framing/limits.ts'
import { type Restore, readSnapshotSet } from '../snapshot/read-snapshot-set.ts'
import { SnapshotStore, snapshotSetOf } from '../snapshot/snapshot-store.ts'
import { Batch } from './batch.ts'
import { DiskJournal, type JournalParts } from './journal.ts'
import { createSegment, JournalWriter } from './journal-writer.ts'
import { emptyLog, endOf, type LogEnd, markOf } from './log-end.ts'
import { createMark, JournalMarkFile } from './mark-file.ts'
import { MarkScheduler } from './mark-scheduler.ts'
import { nothingRecovered, toRecovered } from './recovered.ts'
import {
  clean,
  noticesOf,
  quarantineSnapshot,
  repairDirectory,
  repairReserve,
  snapshotNotices,
} from './repair.ts'
import type { Replay } from './replay.ts'
import { type JournalScan, scanDirectory } from './scan.ts'
import { journalIdBytes } from './segment.ts'
import { UncoveredEntries } from './uncovered-entries.ts'

export interface JournalOptions {
  readonly clock: Clock
  readonly random: Random
  /** Smaller than the real one only on a phone and in tests. */
  readonly segmentBytesMax?: number
  /** Receives every notice, at startup and later. */
  readonly onNotice?: (notice: JournalNotice) => void
  /**
   * Receives the records of the recovered snapshot while they are verified; a second pass with `openSnapshot` would take as
   * long again. The records are valid only if `openJournal` succeeds. With this option the spare snapshot is verified later, at
   * the latest before the next snapshot is saved, and problems go to `onNotice`.
   */
  readonly restore?: Restore
}

export interface OpenedJournal {
  /** Tells this log from every other. */
  readonly id: string
  readonly journal: Journal
  readonly recovered: Recovered
  /** The repairs made, for the app's log and the screen. Empty after a clean stop. */
  readonly notices: readonly JournalNotice[]
}

/**
 * Opens or creates the log and the snapshots on `disk`. The caller must hold the directory lock. An existing journal also opens
 * on a full or read-only disk; saving then rejects until the disk is writable.
 */
export async function openJournal(
  disk: Disk,
  options: JournalOptions,
): Promise<Outcome<OpenedJournal, JournalError>> {
  const scanned = await scanDirectory(disk, options.restore)
  if (!scanned.ok) return scanned
  try {
    const found = scanned.value
    if (found.kind === 'empty') return ok(await create(disk, options, found.leftovers))
    return ok(await reopen(disk, options, found.scan))
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
    return fail(journalError('disk', cause, `It cannot be written: ${cause.message}.`))
  }
}

/** Creates the mark first, so that a log without a mark is always damaged, never new. */
async function create(
  disk: Disk,
  options: JournalOptions,
  leftovers: readonly string[],
): Promise<OpenedJournal> {
  await clean(disk, leftovers)
  await disk.makeDir('wal')
  await disk.makeDir('snap')
  await syncDirOrFail(disk, '')
  const id = Buffer.from(options.random.bytes(journalIdBytes))
  await createMark(disk, markOf(id, emptyLog))
  const first = await createSegment(disk, new Batch(), { journal: id, number: 1, end: emptyLog })
  await repairReserve(disk)
  const { journal } = assemble(disk, options, {
    id,
    end: { ...emptyLog, ...first },
    recovered: nothingRecovered,
    segments: [{ name: first.segment.name, firstIndex: 1 }],
    snapshotStore: new SnapshotStore(disk, []),
    unread: null,
    repair: null,
  })
  return { id: id.toString('hex'), journal, recovered: nothingRecovered, notices: [] }
}

async function reopen(
  disk: Disk,
  options: JournalOptions,
  scan: JournalScan,
): Promise<OpenedJournal> {
  const notices = noticesOf(scan)
  const repair = () => repairDirectory(disk, scan)
  const isRepaired = await repair().then(
    () => true,
    (cause: unknown) => {
      if (!isTransient(cause)) throw cause
      notices.push({ kind: 'not-repaired', file: cause.file, message: cause.message })
      return false
    },
  )
  if (!scan.isReserveWhole) await repairReserve(disk)
  const end = endOf(scan)
  const recovered = toRecovered(scan)
  const { snapshotSet, base } = scan.log.replay
  const { journal, writer } = assemble(disk, options, {
    id: scan.log.journal,
    end,
    recovered,
    segments: [...scan.segments],
    snapshotStore: new SnapshotStore(disk, scan.chains, scan.secondCopies),
    unread: scan.isSpareUnread ? { snapshotSet, base } : null,
    repair: isRepaired ? null : repair,
  })
  for (const notice of notices) options.onNotice?.(notice)
  if (isRepaired && scan.chains.length > 0 && scan.damagedSnapshots.length > 0) {
    await dropDamagedSnapshot(writer, scan)
  }
  return { id: scan.log.journal.toString('hex'), journal, recovered, notices }
}

/**
 * Removes a damaged snapshot from the snapshot set, so that the next start does not look for it. That snapshot may be the only
 * evidence of the commit index, so the hard state is written in the same batch.
 */
async function dropDamagedSnapshot(writer: JournalWriter, scan: JournalScan): Promise<void> {
  const { hardState } = toRecovered(scan)
  const snapshotSet = snapshotSetOf(scan.chains)
  const saved = writer.append({ kind: 'save', hardState, entries: [] })
  const recorded = writer.append({ kind: 'snapshots', snapshotSet, isInstalled: false })
  await unlessTransient(Promise.all([saved, recorded]))
}

interface Assembly extends Pick<JournalParts, 'segments' | 'snapshotStore'> {
  readonly id: Buffer
  readonly end: LogEnd
  readonly recovered: Recovered
  /** The snapshot set and base index from the log, if the spare snapshot is not verified yet. */
  readonly unread: SpareCheck['unread'] | null
  readonly repair: (() => Promise<void>) | null
}

function assemble(
  disk: Disk,
  options: JournalOptions,
  { id, end, recovered, segments, snapshotStore, unread, repair }: Assembly,
): { journal: DiskJournal; writer: JournalWriter } {
  const { clock, onNotice: notify = () => undefined } = options
  const writer = new JournalWriter({
    disk,
    journal: id,
    end,
    uncovered: new UncoveredEntries(recovered.snapshot?.index ?? 0, recovered.entries),
    segmentBytesMax: options.segmentBytesMax ?? segmentBytesMax,
    repair,
    onDurable: () => mark.onDurable(),
    onSegment: (segment) => segments.push(segment),
  })
  const mark: MarkScheduler = new MarkScheduler({
    mark: new JournalMarkFile(disk),
    clock,
    current: () => (writer.failed === null ? markOf(id, writer.end) : null),
    failed: (cause) => writer.fail(cause),
  })
  const shared = { log: writer, snapshotStore, notify }
  const check = unread === null ? null : () => checkSpare(disk, { ...shared, unread })
  const journal = new DiskJournal({ ...shared, disk, clock, mark, segments, checkSpare: check })
  return { journal, writer }
}

interface SpareCheck {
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
async function checkSpare(disk: Disk, check: SpareCheck): Promise<void> {
  const { unread, snapshotStore, log, notify } = check
  const snap = await disk.list('snap')
  const known = snapshotStore.newest
  const read = await readSnapshotSet(disk, { ...unread, snap, restore: null, known })
  if (!read.ok) throw new DiskFailed('broken', read.error.file, read.error.message)
  const { chains, damagedSnapshots, orphans, secondCopies } = read.value
  snapshotStore.adopt(chains, secondCopies)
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
