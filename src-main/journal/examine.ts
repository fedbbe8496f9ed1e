import { type Disk, DiskFailed } from '../disk/disk.ts'
import { temporarySuffix } from '../disk/durable.ts'
import { readSnapshotFile } from './chain.ts'
import { type JournalError, type JournalNotice, journalError } from './errors.ts'
import { SnapshotDamaged } from './frame-reader.ts'
import { isMarkSettled, noticesOf, quarantineDir } from './repair.ts'
import { lastIndexOf } from './replay.ts'
import { type JournalScan, scanDirectory } from './scan.ts'
import { parseSegmentName } from './segment.ts'
import { parseSnapshotName } from './snapshot-set.ts'

export type JournalVerdict = 'sound' | 'repairable' | 'damaged'

export interface JournalFinding {
  /** note: for information only. repairable: the next start repairs it without loss. */
  readonly severity: 'note' | 'repairable' | 'damaged'
  readonly file: string
  readonly offset: number | null
  readonly entryIndex: number | null
  readonly message: string
  readonly advice: string | null
}

export interface Examination {
  readonly verdict: JournalVerdict
  readonly findings: readonly JournalFinding[]
  /** One sentence on the journal's content; null if the journal is damaged. */
  readonly summary: string | null
}

/** Checks all of wal/ and snap/ without writing. No other process may be using the directory. */
export async function examineJournal(disk: Disk): Promise<Examination> {
  const scanned = await scanDirectory(disk)
  const notes = await strangers(disk)
  if (!scanned.ok) {
    const findings = [
      damagedBy(scanned.error),
      ...(await otherDamage(disk, scanned.error)),
      ...notes,
    ]
    return { verdict: 'damaged', findings, summary: null }
  }
  if (scanned.value.kind === 'unborn') {
    const left = scanned.value.unborn.leftovers.map(leftover)
    const verdict = left.length > 0 ? 'repairable' : 'sound'
    return { verdict, findings: [...left, ...notes], summary: 'Nothing has been stored here yet.' }
  }
  const { scan } = scanned.value
  const repairs = noticesOf(scan).map(repairable)
  return {
    verdict: repairs.length > 0 ? 'repairable' : 'sound',
    findings: [...repairs, ...notes, ...unevenMark(scan)],
    summary: summaryOf(scan),
  }
}

function damagedBy(error: JournalError): JournalFinding {
  const { file, offset, entryIndex, message, advice } = error
  return { severity: 'damaged', file, offset, entryIndex, message, advice }
}

function repairable({ file, message }: JournalNotice): JournalFinding {
  return { ...nowhere, severity: 'repairable', file, message }
}

function leftover(file: string): JournalFinding {
  const message = 'It belongs to a step that was interrupted.'
  return { ...nowhere, severity: 'repairable', file, message }
}

const nowhere = { offset: null, entryIndex: null, advice: null } as const

/** The scan stops at its first error, but recovery needs to know which snapshots are intact. */
async function otherDamage(disk: Disk, first: JournalError): Promise<JournalFinding[]> {
  const found: JournalFinding[] = []
  for (const { name, size } of await listOrNothing(disk, 'snap')) {
    const file = `snap/${name}`
    if (parseSnapshotName(name) === null || file === first.file) continue
    try {
      await readSnapshotFile(disk, { name: file, size })
    } catch (cause) {
      if (cause instanceof SnapshotDamaged) {
        const { offset, message, kind } = cause
        found.push(damagedBy(journalError(kind, { file, offset }, `It is damaged: ${message}.`)))
      } else if (cause instanceof DiskFailed) {
        found.push(
          damagedBy(journalError('disk', { file }, `It cannot be read: ${cause.message}.`)),
        )
      } else throw cause
    }
  }
  return found
}

/** Reports unknown files, and files that earlier starts set aside. */
async function strangers(disk: Disk): Promise<JournalFinding[]> {
  const known = ['mark', 'reserve']
  const wal = (await listOrNothing(disk, 'wal')).filter(
    ({ name }) => parseSegmentName(name) === null && !known.includes(name),
  )
  const snap = (await listOrNothing(disk, 'snap')).filter(
    ({ name }) => parseSnapshotName(name) === null,
  )
  const strange = [
    ...wal.map(({ name }) => `wal/${name}`),
    ...snap.map(({ name }) => `snap/${name}`),
  ].filter((file) => !file.endsWith(temporarySuffix))
  const quarantined = await listOrNothing(disk, quarantineDir)
  return [
    ...strange.map((file): JournalFinding => {
      const message = 'Quire did not write this file and does not use it.'
      return { ...nowhere, severity: 'note', file, message }
    }),
    ...quarantined.map(({ name }): JournalFinding => {
      const message = 'An earlier start could not read this and set it aside. Nothing needs it.'
      return { ...nowhere, severity: 'note', file: `${quarantineDir}/${name}`, message }
    }),
  ]
}

function unevenMark(scan: JournalScan): JournalFinding[] {
  if (isMarkSettled(scan)) return []
  const message = 'This device did not stop cleanly the last time. Nothing is missing.'
  return [{ ...nowhere, severity: 'note', file: 'wal/mark', message }]
}

function summaryOf({ log, chains, segments }: JournalScan): string {
  const { replay } = log
  const last = lastIndexOf(replay)
  const start = chains[0]?.[0]?.metadata.index ?? 0
  const { term, commit } = replay.hardState
  const snapshot = start === 0 ? 'no snapshot' : `a snapshot of index ${start}`
  const count = segments.length === 1 ? '1 file' : `${segments.length} files`
  return `The log has ${count} and ends at index ${last}; there is ${snapshot}; term ${term}, committed up to ${Math.max(commit, start)}.`
}

async function listOrNothing(disk: Disk, dir: string): Promise<{ name: string; size: number }[]> {
  try {
    return [...(await disk.list(dir))]
  } catch (cause) {
    if (cause instanceof DiskFailed) return [] // the scan has said so already
    throw cause
  }
}
