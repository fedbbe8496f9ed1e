import { statSync } from 'node:fs'
import { open, rm, writeFile } from 'node:fs/promises'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { checkUp } from '../data-dir/inspect.ts'
import { salvaged } from '../data-dir/salvage.ts'
import type { Disk } from '../disk/disk.ts'
import { zipOfNotes } from '../export/write-zip.ts'
import { lockDirectory } from '../host/directory-lock.ts'
import { NodeDisk } from '../host/node-disk.ts'
import { systemClock } from '../host/system-clock.ts'
import { systemRandom } from '../host/system-random.ts'
import type { Examination, JournalFinding } from '../journal/examine.ts'
import { openJournal } from '../journal/open.ts'

const exitCodes = { sound: 0, repairable: 1, damaged: 2 } as const
/** Nothing was examined: wrong arguments, no such directory, or a running Quire. */
const notExamined = 3

const words = {
  sound: 'Sound: everything in this directory reads back as it was written.',
  repairable: 'Repairable: nothing that was acknowledged is missing.',
  damaged:
    'Damaged: Quire does not start on this directory as it is, or not with all that was in it. Nothing was changed.',
} as const

type Say = (line: string) => void

function wording(finding: JournalFinding): string {
  const place = [
    finding.file,
    finding.offset === null ? null : `offset ${finding.offset}`,
    finding.entryIndex === null ? null : `entry index ${finding.entryIndex}`,
  ].filter((part) => part !== null)
  const label = { note: 'Note', repairable: 'Repairable', damaged: 'Damaged' }[finding.severity]
  const advice = finding.advice === null ? '' : `\n  What to do: ${finding.advice}`
  return `${label}: ${place.join(', ')}\n  ${finding.message}${advice}`
}

function report(examination: Examination, say: Say): void {
  if (examination.summary !== null) say(examination.summary)
  for (const finding of examination.findings) say(wording(finding))
  say(words[examination.verdict])
}

/** Opening the journal performs all its repairs, so this only opens and closes it. */
async function repair(disk: Disk, say: Say): Promise<number> {
  const opened = await openJournal(disk, { clock: systemClock, random: systemRandom })
  if (!opened.ok) {
    say(`It could not be repaired: ${opened.error.message} ${opened.error.advice}`)
    return exitCodes.damaged
  }
  await opened.value.journal.close()
  const again = await checkUp(disk)
  if (again.verdict === 'sound') say('Repaired. What was cut or replaced lies in set-aside/.')
  else {
    say('The log and its snapshots are repaired. The rest is done by the next start:')
    report(again, say)
  }
  return exitCodes[again.verdict === 'damaged' ? 'damaged' : 'repairable']
}

async function examine(disk: Disk, wantsRepair: boolean, say: Say): Promise<number> {
  const examination = await checkUp(disk)
  report(examination, say)
  if (examination.verdict !== 'repairable') return exitCodes[examination.verdict]
  // --repair covers only the journal. The other modules repair their files at the next start.
  const isOfJournal = examination.findings.some(
    ({ severity, file }) => severity === 'repairable' && /^(wal|snap)\//.test(file),
  )
  if (wantsRepair && isOfJournal) return repair(disk, say)
  say(`The next start repairs it by itself${isOfJournal ? '; so does --repair' : ''}.`)
  return exitCodes.repairable
}

/** Never overwrites an existing file. */
async function exportTo(disk: Disk, path: string, say: Say): Promise<void> {
  const { notes, files } = await salvaged(disk)
  const file = await open(path, 'wx', 0o600)
  try {
    await writeFile(file, zipOfNotes(notes, files))
    await file.sync()
  } catch (cause) {
    await rm(path, { force: true })
    throw cause
  } finally {
    await file.close()
  }
  say(`${notes.length} ${notes.length === 1 ? 'note was' : 'notes were'} written to ${path}.`)
}

interface Wanted {
  readonly path: string
  readonly isRepair: boolean
  readonly exportTo: string | null
}

/** Null if the arguments are invalid. */
function wantedBy(args: readonly string[], from: string): Wanted | null {
  try {
    const { values } = parseArgs({
      args: [...args],
      options: {
        'data-dir': { type: 'string' },
        repair: { type: 'boolean', default: false },
        export: { type: 'string' },
      },
    })
    const path = values['data-dir']
    if (!path) return null
    const exportTo = values.export === undefined ? null : resolve(from, values.export)
    return { path: resolve(from, path), isRepair: values.repair, exportTo }
  } catch (cause) {
    if (!(cause instanceof TypeError)) throw cause
    return null
  }
}

/** Runs the doctor command and returns its exit code. Relative paths start at `from`. */
export async function consult(args: readonly string[], say: Say, from = '.'): Promise<number> {
  const wanted = wantedBy(args, from)
  if (wanted === null) {
    say('Usage: npm run doctor -- --data-dir DIR [--repair] [--export FILE]')
    return notExamined
  }
  const { path } = wanted
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) {
    say(`There is no directory ${path}.`)
    return notExamined
  }
  const locked = await lockDirectory(path)
  if (!locked.ok) {
    const who = locked.error.pid === null ? '' : ` (process ${locked.error.pid})`
    say(`Quire is using ${path}${who}. Quit it first, then run doctor again.`)
    return notExamined
  }
  const disk = new NodeDisk(path)
  try {
    if (wanted.exportTo !== null) await exportTo(disk, wanted.exportTo, say)
    return await examine(disk, wanted.isRepair, say)
  } catch (cause) {
    if (!(cause instanceof Error)) throw cause
    say(`That did not work: ${cause.message}.`)
    return notExamined
  } finally {
    await disk.close()
    await locked.value.release()
  }
}
