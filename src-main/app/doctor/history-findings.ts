/** Checks the history files, and says where the versions are that one lacks. */
import { englishOf } from '../../../src-shared/i18n/fields.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { headOf } from '../../../src-shared/notes/title.ts'
import { type ReplayedLog, replayLog } from '../../core/state/replayed-log.ts'
import { readBackupSettings } from '../../features/backup/settings.ts'
import { backupAdvice } from '../../features/history/lost-versions.ts'
import { currentMembers } from '../../logic/replicated/members/table.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readWhole } from '../../storage/disk/durable.ts'
import {
  type FileState,
  NewerHistory,
  noteIdIn,
  readHistory,
} from '../../storage/history-files/history-file.ts'
import { hasTextAt, historyOf } from '../../storage/history-files/note-history.ts'
import {
  repairedFrames,
  salvageFrames,
  withLoggedSteps,
} from '../../storage/history-files/salvage.ts'
import type { WaitingStep } from '../../storage/history-files/waiting-steps.ts'
import { type JournalFinding, note, repairable } from '../../storage/wal/examine.ts'

export interface HistoryFindings {
  readonly findings: readonly JournalFinding[]
  /** The files that a newer version wrote. */
  readonly newer: readonly string[]
}

export async function checkHistories(disk: Disk): Promise<HistoryFindings> {
  const findings: JournalFinding[] = []
  const newer: string[] = []
  let log: ReplayedLog | undefined
  for (const name of await disk.names('history')) {
    if (!/\.(hist|part)$/.test(name)) continue
    const file = `history/${name}`
    try {
      const state = await readHistory(disk, [file], () => undefined)
      if (!state.isTorn && state.walk.isComplete) continue
      log ??= await replayLog(disk)
      const finding = await findingOf(disk, name, state, log)
      if (finding !== null) findings.push({ ...finding, offset: state.isTorn ? state.size : null })
    } catch (cause) {
      if (!(cause instanceof NewerHistory)) throw cause
      newer.push(file)
    }
  }
  return { findings, newer }
}

/** A file that is not torn has a gap. That is normal while another device may fill it. */
async function findingOf(
  disk: Disk,
  name: string,
  { isTorn }: FileState,
  log: ReplayedLog,
): Promise<JournalFinding | null> {
  const file = `history/${name}`
  const held = log.state.notes.get(noteIdIn(name))
  if (held === undefined || !isLoaded(held)) return isTorn ? repairable(file, unreadable) : null
  const isAlone = currentMembers(log.state.members).length <= 1
  if (!isTorn && !isAlone) return null
  const logged = isTorn ? log.tail.waitingSteps(held.id) : []
  const count = countLost(held, await readWhole(disk, file), logged)
  const open = `Start Quire, and open the version history of “${headOf(held).title}”.`
  if (count === 0) {
    if (!isTorn) return null
    return { ...repairable(file, `${unreadable} No version is lost.`), advice: open }
  }
  const lost = `${count} ${count === 1 ? 'version' : 'versions'} of “${headOf(held).title}”`
  const backups = englishOf(backupAdvice((await readBackupSettings(disk)).folders))
  const nowhere = `Neither the log nor another device has ${lost}.`
  if (!isTorn) return note(file, `${nowhere} ${backups}`)
  const message = isAlone
    ? `${unreadable} ${nowhere}`
    : `${unreadable} This device has lost ${lost}, which only your other devices may have.`
  const advice = isAlone
    ? `Keep using this data folder: Quire keeps a copy of the file, and shows the other versions. ${backups}`
    : `${open} Quire fetches the history when another device is online. If none has it: ${backups}`
  return { ...note(file, message), severity: 'damaged', advice }
}

const unreadable = 'The file is damaged at this offset. The text of the note is not affected.'

/** The versions that a repair would not bring back. */
function countLost(held: Note, bytes: Uint8Array, logged: readonly WaitingStep[]): number {
  const repair = withLoggedSteps({ goal: held, steps: [] }, logged)
  const history = historyOf(held, repairedFrames(salvageFrames(held.id, bytes), repair))
  const readable = [...history.known.keys()].filter((rev) => hasTextAt(history, rev))
  return held.rev - oldestRetainedRev(held) + 1 - readable.length
}
