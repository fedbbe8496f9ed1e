import { type Disk, type DiskEntry, DiskFailed, nullIfDiskFailed } from '../disk/disk.ts'
import { temporarySuffix } from '../disk/durable.ts'
import { type JournalError, journalError, readError } from '../framing/errors.ts'
import { readSnapshotFile } from '../snapshot/chain.ts'
import { SnapshotDamaged } from '../snapshot/frame-reader.ts'
import { parseSnapshotName } from '../snapshot/snapshot-set.ts'
import { markName } from './mark-file.ts'
import { cleanedNotice, isMarkSettled, noticesOf, quarantineDir } from './repair.ts'
import { lastIndexOf } from './replay.ts'
import { reserveName } from './reserve.ts'
import { type JournalScan, scanDirectory } from './scan.ts'
import { parseSegmentName } from './segment.ts'

type JournalVerdict = 'sound' | 'repairable' | 'damaged'

export interface JournalFinding extends Omit<JournalError, 'kind' | 'advice'> {
  /** note: for information only. repairable: the next start repairs it without loss. */
  readonly severity: 'note' | 'repairable' | 'damaged'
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
  const notes = await unknownFiles(disk)
  if (!scanned.ok) {
    const errors = [scanned.error, ...(await otherDamage(disk, scanned.error))]
    return examination([...errors.map(toDamageFinding), ...notes], null)
  }
  const found = scanned.value
  const notices = found.kind === 'log' ? noticesOf(found.scan) : found.leftovers.map(cleanedNotice)
  const findings = [...notices.map(({ file, message }) => repairable(file, message)), ...notes]
  if (found.kind === 'empty') return examination(findings, 'Nothing has been stored here yet.')
  if (!isMarkSettled(found.scan)) {
    findings.push(
      note(markName, 'This device did not stop cleanly the last time. Nothing is missing.'),
    )
  }
  return examination(findings, summaryOf(found.scan))
}

/** The most severe finding decides the verdict. */
export function examination(
  findings: readonly JournalFinding[],
  summary: string | null,
): Examination {
  const worst = (['damaged', 'repairable'] as const).find((verdict) =>
    findings.some(({ severity }) => severity === verdict),
  )
  return { verdict: worst ?? 'sound', findings, summary }
}

export function note(file: string, message: string): JournalFinding {
  return { offset: null, entryIndex: null, severity: 'note', file, message, advice: null }
}

export function repairable(file: string, message: string): JournalFinding {
  return { ...note(file, message), severity: 'repairable' }
}

function toDamageFinding({ kind: _, ...error }: JournalError): JournalFinding {
  return { severity: 'damaged', ...error }
}

/** The scan stops at its first error, but recovery needs to know which snapshots are intact. */
async function otherDamage(disk: Disk, first: JournalError): Promise<JournalError[]> {
  const found: JournalError[] = []
  for (const { name, size } of await listOrNothing(disk, 'snap')) {
    const file = `snap/${name}`
    if (parseSnapshotName(name) === null || file === first.file) continue
    try {
      await readSnapshotFile(disk, { name: file, size })
    } catch (cause) {
      if (cause instanceof SnapshotDamaged) {
        found.push(journalError(cause.kind, cause, `It is damaged: ${cause.message}.`))
      } else if (cause instanceof DiskFailed) found.push({ ...readError(cause), file })
      else throw cause
    }
  }
  return found
}

/** Reports unknown files, and files that earlier starts quarantined. */
async function unknownFiles(disk: Disk): Promise<JournalFinding[]> {
  const filesIn = async (dir: string, isKnown: (name: string) => boolean): Promise<string[]> =>
    (await listOrNothing(disk, dir)).flatMap(({ name }) => (isKnown(name) ? [] : `${dir}/${name}`))
  const wal = await filesIn('wal', (name) => parseSegmentName(name) !== null)
  const snap = await filesIn('snap', (name) => parseSnapshotName(name) !== null)
  const quarantined = await filesIn(quarantineDir, () => false)
  const unknown = [...wal, ...snap].filter(
    (file) => file !== markName && file !== reserveName && !file.endsWith(temporarySuffix),
  )
  const quarantinedMessage =
    'An earlier start could not read this and set it aside. Nothing needs it.'
  return [
    ...unknown.map((file) => note(file, 'Quire did not write this file and does not use it.')),
    ...quarantined.map((file) => note(file, quarantinedMessage)),
  ]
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

async function listOrNothing(disk: Disk, dir: string): Promise<readonly DiskEntry[]> {
  return (await disk.list(dir).catch(nullIfDiskFailed)) ?? [] // the scan has reported a failure
}
