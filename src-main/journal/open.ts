import type { Clock } from '../../src-shared/base/clock.ts'
import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import type { Random } from '../../src-shared/base/random.ts'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import { isTransient, syncDirOrFail } from '../disk/durable.ts'
import type { Journal, Recovered } from '../replica/ports.ts'
import { Batch } from './batch.ts'
import { type JournalError, type JournalNotice, journalError } from './errors.ts'
import { DiskJournal, type LiveSegment } from './journal.ts'
import { createSegment, JournalWriter } from './journal-writer.ts'
import { segmentBytesMax } from './limits.ts'
import { endOf, type LogEnd, markOf } from './log-end.ts'
import { createMark, JournalMarkFile } from './mark-file.ts'
import { MarkScheduler } from './mark-scheduler.ts'
import type { Restore } from './read-snapshot-set.ts'
import { recoveredFrom } from './recovered.ts'
import { clean, noticesOf, repairDirectory, repairReserve } from './repair.ts'
import { emptyHardState, type Replay } from './replay.ts'
import { readReserve } from './reserve.ts'
import { type JournalScan, scanDirectory, type Unborn } from './scan.ts'
import { journalIdBytes } from './segment.ts'
import { SnapshotStore, snapshotSetOf } from './snapshot-store.ts'
import { checkSpare } from './spare.ts'

export interface JournalOptions {
  readonly clock: Clock
  readonly random: Random
  /** Smaller than the real one only in tests. */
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
    if (scanned.value.kind === 'unborn') return ok(await begin(disk, options, scanned.value.unborn))
    return ok(await goOn(disk, options, scanned.value.scan))
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
    return fail(
      journalError('disk', { file: cause.file }, `It cannot be written: ${cause.message}.`),
    )
  }
}

/** Creates the mark first, so that a log without a mark is always damaged, never new. */
async function begin(disk: Disk, options: JournalOptions, unborn: Unborn): Promise<OpenedJournal> {
  await clean(disk, unborn.leftovers)
  await disk.makeDir('wal')
  await disk.makeDir('snap')
  await syncDirOrFail(disk, '')
  const id = Buffer.from(options.random.bytes(journalIdBytes))
  const young = {
    link: { sequence: 1, checksum: 0 },
    isSealed: false,
    lastIndex: 0,
    lastTerm: 0,
    runs: [],
    hardState: emptyHardState,
    snapshotSet: [],
  }
  const nothing: LogEnd = { segment: { name: '', number: 0 }, offset: 0, ...young }
  await createMark(disk, markOf(id, nothing))
  const make = { batch: new Batch(), journal: id, number: 1, end: young }
  const end: LogEnd = { ...young, ...(await createSegment(disk, make)) }
  await repairReserve(disk)
  const segments = [{ name: end.segment.name, firstIndex: 1 }]
  const journal = assemble(disk, options, {
    id,
    end,
    segments,
    snapshotStore: new SnapshotStore(disk, []),
    unread: null,
    repair: null,
  }).journal
  return {
    journal,
    recovered: { hardState: emptyHardState, snapshot: null, entries: [] },
    notices: [],
  }
}

async function goOn(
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
      notices.push({ kind: 'not-mended', file: cause.file, message: cause.message })
      return false
    },
  )
  if (!scan.isReserveWhole) await repairReserve(disk)
  const end = endOf(scan)
  const { snapshotSet, base } = scan.log.replay
  const { journal, writer } = assemble(disk, options, {
    id: scan.log.journal,
    end,
    segments: scan.segments.map(({ name, firstIndex }) => ({ name, firstIndex })),
    snapshotStore: new SnapshotStore(disk, scan.chains),
    unread: scan.isSpareUnread ? { snapshotSet, base } : null,
    repair: isRepaired ? null : repair,
  })
  for (const notice of notices) options.onNotice?.(notice)
  if (isRepaired && scan.chains.length > 0 && scan.spoiled.length > 0) {
    await reshelve(writer, scan)
  }
  return { journal, recovered: recoveredFrom(scan), notices }
}

/**
 * Removes a damaged snapshot from the snapshot set, so that the next start does not look for it. That snapshot may be the only
 * evidence of the commit index, so the hard state is written in the same batch.
 */
async function reshelve(writer: JournalWriter, scan: JournalScan): Promise<void> {
  const { hardState } = recoveredFrom(scan)
  const snapshotSet = snapshotSetOf(scan.chains)
  try {
    await Promise.all([
      writer.append({ kind: 'save', hardState, entries: [] }),
      writer.append({ kind: 'shelve', snapshotSet, isInstalled: false }),
    ])
  } catch (cause) {
    if (!isTransient(cause)) throw cause
  }
}

function assemble(
  disk: Disk,
  options: JournalOptions,
  own: {
    id: Buffer
    end: LogEnd
    segments: LiveSegment[]
    snapshotStore: SnapshotStore
    /** The snapshot set and base index from the log, if the spare snapshot is not verified yet. */
    unread: Pick<Replay, 'snapshotSet' | 'base'> | null
    repair: (() => Promise<void>) | null
  },
): { journal: DiskJournal; writer: JournalWriter } {
  const writer = new JournalWriter({
    disk,
    journal: own.id,
    end: own.end,
    segmentBytesMax: options.segmentBytesMax ?? segmentBytesMax,
    repair: own.repair,
    onDurable: () => mark.onDurable(),
    onSegment: ({ name, firstIndex }) => own.segments.push({ name, firstIndex }),
  })
  const mark: MarkScheduler = new MarkScheduler({
    mark: new JournalMarkFile(disk),
    clock: options.clock,
    current: () => (writer.failed === null ? markOf(own.id, writer.end) : null),
    failed: (cause) => writer.fail(cause instanceof Error ? cause : new Error(String(cause))),
  })
  const notify = (notice: JournalNotice) => options.onNotice?.(notice)
  const { snapshotStore, unread } = own
  const journal = new DiskJournal({
    disk,
    clock: options.clock,
    log: writer,
    mark,
    snapshotStore,
    segments: own.segments,
    checkSpare:
      unread === null
        ? null
        : () => checkSpare(disk, { unread, snapshotStore, log: writer, notify }),
    notify,
    closing: async () => {
      if ((await readReserve(disk)) !== 'whole') await repairReserve(disk)
    },
  })
  return { journal, writer }
}
