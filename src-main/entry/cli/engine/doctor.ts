import { statSync } from 'node:fs'
import { open, rm, writeFile } from 'node:fs/promises'
import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { checkUp } from '../../../app/doctor/inspect.ts'
import { salvageNotes } from '../../../app/doctor/salvage.ts'
import { openDataDisk } from '../../../app/encryption/data-disk.ts'
import { zipOfNotes } from '../../../features/export/write-zip.ts'
import type { Disk } from '../../../storage/disk/disk.ts'
import { lockDirectory } from '../../../storage/host/directory-lock.ts'
import { NodeDisk } from '../../../storage/host/node-disk.ts'
import type { DirectoryLock } from '../../../storage/host/ownership.ts'
import { systemClock } from '../../../storage/host/system-clock.ts'
import { systemRandom } from '../../../storage/host/system-random.ts'
import type { Examination, JournalFinding } from '../../../storage/wal/examine.ts'
import { openJournal } from '../../../storage/wal/open.ts'
import type { KeyOptions } from '../../serve/headless-key.ts'
import { formatCount } from '../printable.ts'

export interface CheckRequest extends KeyOptions {
  readonly dataDir: string
  readonly isRepair: boolean
  readonly exportTo: string | null
}

export interface CheckReport extends Pick<Examination, 'verdict' | 'findings'> {
  readonly repaired: boolean
  readonly lines: readonly string[]
  readonly exitCode: number
}

const exitCodes = { sound: 0, repairable: 1, damaged: 2 } as const

const verdicts = {
  sound: 'No problems found.',
  repairable: 'The problems can be repaired. Nothing that was saved is missing.',
  damaged: 'The data is damaged, so Quire can’t open all of it. Nothing was changed.',
} as const

/** The error says why nothing was checked. */
export async function checkDirectory(request: CheckRequest): Promise<Outcome<CheckReport, string>> {
  const { dataDir, isRepair, exportTo } = request
  let lock: DirectoryLock | undefined
  const stored = new NodeDisk(dataDir)
  try {
    if (statSync(dataDir, { throwIfNoEntry: false })?.isDirectory() !== true) {
      return fail(`There is no directory ${dataDir}.`)
    }
    const locked = await lockDirectory(dataDir)
    if (!locked.ok) {
      const owner = locked.error.pid === null ? '' : ` (process ${locked.error.pid})`
      return fail(`Quire is using ${dataDir}${owner}. Quit it first, then run doctor again.`)
    }
    lock = locked.value
    // It finishes a conversion, because half of the files cannot be checked.
    const opened = await openDataDisk(stored, { ...request, random: systemRandom })
    if (!opened.ok) return fail(opened.error.message)
    const { disk } = opened.value
    const exported = exportTo === null ? [] : [await exportNotes(disk, exportTo)]
    const report = await examine(disk, isRepair)
    return ok({ ...report, lines: [...exported, ...report.lines] })
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause
    return fail(`Couldn’t finish: ${cause.message}.`)
  } finally {
    await stored.close()
    await lock?.release()
  }
}

async function examine(disk: Disk, isRepair: boolean): Promise<CheckReport> {
  const examination = await checkUp(disk)
  const { verdict, findings } = examination
  const lines = reportLines(examination)
  const report = { verdict, findings, repaired: false, lines, exitCode: exitCodes[verdict] }
  if (verdict !== 'repairable') return report
  // --repair covers only the journal. The other modules repair their files at the next start.
  const isInJournal = findings.some(
    ({ severity, file }) => severity === 'repairable' && /^(wal|snap)\//.test(file),
  )
  if (isRepair && isInJournal) return repair(disk, report)
  if (findings.every(({ severity, advice }) => severity === 'note' || advice !== null))
    return report
  const advice = `The next start repairs it automatically${isInJournal ? ', or use --repair' : ''}.`
  return { ...report, lines: [...lines, advice] }
}

/** Opening the journal performs all its repairs, so this only opens and closes it. */
async function repair(disk: Disk, before: CheckReport): Promise<CheckReport> {
  const opened = await openJournal(disk, { clock: systemClock, random: systemRandom })
  if (!opened.ok) {
    const lines = [
      ...before.lines,
      `Couldn’t repair it: ${opened.error.message} ${opened.error.advice}`,
    ]
    return { ...before, verdict: 'damaged', lines, exitCode: exitCodes.damaged }
  }
  await opened.value.journal.close()
  const after = await checkUp(disk)
  const lines =
    after.verdict === 'sound'
      ? ['Repaired. The removed data is in set-aside/.']
      : [
          'Repaired the log and its snapshots. The next start repairs the rest:',
          ...reportLines(after),
        ]
  return {
    verdict: after.verdict,
    findings: before.findings,
    repaired: true,
    lines: [...before.lines, ...lines],
    exitCode: exitCodes[after.verdict === 'damaged' ? 'damaged' : 'repairable'],
  }
}

function reportLines({ summary, findings, verdict }: Examination): readonly string[] {
  return [...(summary === null ? [] : [summary]), ...findings.map(findingText), verdicts[verdict]]
}

function findingText(finding: JournalFinding): string {
  const location = [
    finding.file,
    finding.offset === null ? null : `offset ${finding.offset}`,
    finding.entryIndex === null ? null : `entry index ${finding.entryIndex}`,
  ].filter((part) => part !== null)
  const label = { note: 'Note', repairable: 'Repairable', damaged: 'Damaged' }[finding.severity]
  const advice = finding.advice === null ? '' : `\n  What to do: ${finding.advice}`
  return `${label}: ${location.join(', ')}\n  ${finding.message}${advice}`
}

/** Never overwrites an existing file. */
async function exportNotes(disk: Disk, path: string): Promise<string> {
  const { notes, files } = await salvageNotes(disk)
  await using file = await open(path, 'wx', 0o600)
  try {
    await writeFile(file, zipOfNotes(notes, files))
    await file.sync()
  } catch (cause) {
    await rm(path, { force: true })
    throw cause
  }
  const { length } = notes.filter(({ dataKind }) => dataKind === undefined)
  return `Exported ${formatCount(length, 'note')} to ${path}`
}
