import { batchFiles } from '../../core/attachments/pending/formats.ts'
import { readSettings, settingsFile } from '../../core/data-dir/device-settings.ts'
import {
  inboxDir,
  intentFile,
  invitationFile,
  joiningDir,
  membershipDirs,
} from '../../core/data-dir/layout.ts'
import { isOwnName } from '../../core/data-dir/own-names.ts'
import { staleFilesIn } from '../../core/data-dir/stale-files.ts'
import { lossMessage, unsentMissing } from '../../core/data-dir/unsent-mark.ts'
import { namesDir } from '../../core/notes/stored-list.ts'
import { activityFile, readActivity } from '../../features/activity/activity-file.ts'
import { textDir } from '../../features/attachment-text/text-dir.ts'
import { readOldOutbox } from '../../features/upgrade/old-outbox.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { isFirstRelease, readFirstIdentity, readIdentity } from '../../network/identity/identity.ts'
import { fileVault } from '../../network/identity/vault.ts'
import { type Disk, DiskFailed } from '../../storage/disk/disk.ts'
import { readSmallFile } from '../../storage/disk/durable.ts'
import { type JsonFileError, memberOf, readJsonFile } from '../../storage/disk/json-file.ts'
import { type OutboxError, openOutbox } from '../../storage/outbox/outbox.ts'
import { listLogs } from '../../storage/outbox/outbox-files.ts'
import { commandCount } from '../../storage/outbox/update.ts'
import { keyFileNames, sealedDir } from '../../storage/sealed/top-names.ts'
import { scan } from '../../storage/store/scan.ts'
import {
  type Examination,
  examination,
  examineJournal,
  type JournalFinding,
  note,
  repairable,
} from '../../storage/wal/examine.ts'
import { checkHistories } from './history-findings.ts'
import { type Newer, newerFiles } from './newer-files.ts'
import { newerSnapshot } from './newer-snapshot.ts'
import { pausingFiles } from './paused-features.ts'

/**
 * Read-only check of a data directory that no process is using. `examineJournal` checks the log and its snapshots; this function
 * adds all other files.
 */
export async function checkUp(disk: Disk): Promise<Examination> {
  // What cannot be read is reported by the other checks.
  const newer = (await newerFiles(disk).catch(() => [])).map(newerFinding)
  const halfWay = await catchReadError(intentFile.path, () => intentFindings(disk))
  // A membership switch is half done, so missing directories would be false alarms.
  if (halfWay.length > 0) return examination(newer.length > 0 ? newer : halfWay, null)
  const journal = await examineJournal(disk)
  const findings = [
    ...journal.findings,
    ...(journal.verdict === 'damaged'
      ? []
      : await catchReadError('snap', () => snapshotFindings(disk))),
    ...(await catchReadError('identity', () => membershipFindings(disk))),
    ...(await catchReadError(settingsFile.path, () => settingsFindings(disk))),
    ...(await pausedFindings(disk)),
    ...(await catchReadError(activityFile, () => activityFindings(disk))),
    ...(await catchReadError(textDir, () => attachmentTextFindings(disk))),
    ...(await catchReadError('.', () => topFindings(disk))),
  ]
  const others = findings.filter(({ file }) => !newer.some((each) => each.file === file))
  return examination([...newer, ...others], journal.summary)
}

async function membershipFindings(disk: Disk): Promise<JournalFinding[]> {
  // An unreadable identity is reported below.
  if (await isFirstRelease(disk).catch(() => false)) return firstReleaseFindings(disk)
  return [
    ...(await catchReadError('identity', () => identityFindings(disk))),
    ...(await catchReadError('outbox', () => outboxFindings(disk))),
    ...(await catchReadError('names', () => carriedFindings(disk))),
    ...(await catchReadError('notes', () => notesFindings(disk))),
    ...(await catchReadError('history', () => historyFindings(disk))),
  ]
}

/** The conversion needs the journal, the identity and the outbox. It takes what it can read of the histories. */
async function firstReleaseFindings(disk: Disk): Promise<JournalFinding[]> {
  const identity = await readFirstIdentity(disk)
  if (!identity.ok) {
    const { file, message } = identity.error
    return [damageFinding(file, `The device’s identity cannot be read: ${message}.`, restoreAdvice)]
  }
  const { pending, isDamaged } = await readOldOutbox(disk, () => null)
  const isLacking = isDamaged || (await unsentMissing(disk, pending)) > 0
  return [
    note('identity', toConvert),
    ...(isLacking
      ? [damageFinding('outbox', 'Some pending edits cannot be read.', missingAdvice)]
      : []),
    ...unsyncedFindings(pending),
  ]
}

const toConvert =
  'An earlier release of Quire wrote this directory. The next start converts it, and keeps the old files in old/. The device is then a group of one.'

/** Reports a read error as damage, so that an unreadable file never counts as sound. */
async function catchReadError(
  file: string,
  inspect: () => Promise<JournalFinding[]>,
): Promise<JournalFinding[]> {
  try {
    return await inspect()
  } catch (cause) {
    if (!(cause instanceof DiskFailed)) throw cause
    return [damageFinding(cause.file || file, `It cannot be read: ${cause.message}.`, diskAdvice)]
  }
}

const diskAdvice = 'Check the disk and its permissions, then run doctor again.'
const updateAdvice =
  'Update Quire on this device to the version that wrote this directory, or a later one.'
const restoreAdvice =
  'Restore the directory from a backup, or start from an empty directory and add this device to its group again.'

async function identityFindings(disk: Disk): Promise<JournalFinding[]> {
  const present = new Set<string>()
  for (const dir of membershipDirs) if ((await disk.names(dir)).length > 0) present.add(dir)
  const read = await readIdentity(disk, fileVault)
  if (!read.ok) {
    const { kind, file, message } = read.error
    if (kind === 'locked') return [note(file, `Its key was not checked: ${message}.`)]
    const text = `The device’s identity cannot be read: ${message}.`
    return [damageFinding(file, text, kind === 'newer' ? updateAdvice : restoreAdvice)]
  }
  if (read.value === null && present.has('wal')) {
    return [damageFinding('identity', 'It is missing, though there is a log.', restoreAdvice)]
  }
  if (present.has('wal')) return []
  return ['snap', 'notes', 'outbox']
    .filter((dir) => present.has(dir))
    .map((dir) => damageFinding('wal', `It is missing, though ${dir} is there.`, restoreAdvice))
}

async function outboxFindings(disk: Disk): Promise<JournalFinding[]> {
  const opened = await openOutbox(disk, { dir: 'outbox' })
  if (!opened.ok) return [describeOpenError(opened.error, diskAdvice)]
  const { staleFiles } = await listLogs(disk, 'outbox')
  const { notices, pending } = opened.value
  const missing = await unsentMissing(disk, pending)
  const loss = lossMessage(missing, [])
  return [
    ...(loss === null ? [] : [damageFinding('outbox', loss.text, missingAdvice)]),
    ...notices.flatMap(({ kind, file, offset, message }): JournalFinding[] => {
      if (kind === 'torn' && missing > 0) return [] // Edits are missing, so this is not a torn write.
      if (kind === 'torn') return [{ ...repairable(file, message), offset }]
      const advice = 'Start Quire: it recovers the readable edits and keeps a copy of the file.'
      return [{ ...damageFinding(file, message, advice), offset }]
    }),
    ...staleFiles.map((file) => repairable(file, interrupted)),
    ...unsyncedFindings(pending),
  ]
}

const missingAdvice =
  'Restore the missing files in outbox/, or a backup of the whole directory, before you start Quire.'

function unsyncedFindings(pending: readonly PendingNote[]): JournalFinding[] {
  const edits = commandCount(pending)
  const notes = pending.length
  const what = `${edits} ${edits === 1 ? 'edit' : 'edits'} in ${notes} ${notes === 1 ? 'note' : 'notes'}`
  return edits === 0 ? [] : [note('outbox', `Not synced yet: ${what}.`)]
}

async function carriedFindings(disk: Disk): Promise<JournalFinding[]> {
  const findings: JournalFinding[] = []
  let count = 0
  for (const number of batchFiles.numbersIn(await disk.names(namesDir))) {
    const additions = await readJsonFile(disk, memberOf(batchFiles, number))
    if (additions.ok) count += additions.value?.length ?? 0
    else findings.push(damageFinding(additions.error.file, carriedDamaged, carriedAdvice))
  }
  const what = `${count} ${count === 1 ? 'attachment' : 'attachments'}`
  return count === 0 ? findings : [...findings, note('names', `Not synced yet: ${what}.`)]
}

const carriedDamaged = 'Some pending attachment names cannot be read.'
const carriedAdvice =
  'Delete the file. A device that got these attachments brings them to the group; attach any that stay missing again.'

/** Damage to note files is repairable, because they can be rebuilt from the log and its snapshots. */
async function notesFindings(disk: Disk): Promise<JournalFinding[]> {
  const found = await scan(disk, 'notes')
  return [
    ...found.damaged.map(({ file, reason }) => repairable(file, `${reason} ${rebuilt}`)),
    ...found.staleFiles.map((file) => repairable(file, interrupted)),
  ]
}

const rebuilt = 'The next start keeps a copy and rebuilds it from the log and its snapshot.'
const interrupted = 'It belongs to a step that was interrupted. The next start removes it.'

async function historyFindings(disk: Disk): Promise<JournalFinding[]> {
  const unfinished = (await disk.names('history')).filter((name) => name.endsWith('.tmp'))
  const { findings, newer } = await checkHistories(disk)
  const isNewer = 'It was written by a newer version of Quire.'
  return [
    ...unfinished.map((name) => repairable(`history/${name}`, interrupted)),
    ...findings,
    ...newer.map((file) => damageFinding(file, isNewer, updateAdvice)),
  ]
}

async function settingsFindings(disk: Disk): Promise<JournalFinding[]> {
  const read = await readSettings(disk)
  const advice = 'Fix or delete the file. If you delete it, name this device again.'
  return read.ok ? [] : [describeOpenError(read.error, advice)]
}

async function snapshotFindings(disk: Disk): Promise<JournalFinding[]> {
  return (await newerSnapshot(disk)).map(newerFinding)
}

/** Never damage: the device starts, and says itself if it cannot read these files. */
async function pausedFindings(disk: Disk): Promise<JournalFinding[]> {
  return (await pausingFiles(disk).catch(() => [])).map((newer) => {
    const finding = newerFinding(newer)
    return { ...finding, severity: 'note', message: `${finding.message} ${newer.effect}` }
  })
}

/** Never damage: no note depends on this file. */
async function activityFindings(disk: Disk): Promise<JournalFinding[]> {
  const { isNewer, isDamaged } = await readActivity(disk)
  if (isNewer) return [note(activityFile, activityNewer)]
  return isDamaged ? [note(activityFile, activityDamaged)] : []
}

/** Never damage: it is a cache. */
async function attachmentTextFindings(disk: Disk): Promise<JournalFinding[]> {
  const { unusableTexts } = await import('../../features/attachment-text/text-check.ts')
  const message =
    'This cached text of a PDF is unusable here, as after a crash or if the desktop app wrote it. Quire reads the PDF again when it needs to.'
  return (await unusableTexts(disk)).map((file) => note(file, message))
}

const activityNewer = 'A newer version of Quire wrote it. This one does not add to it.'
const activityDamaged =
  'Some of its lines cannot be read, and are missing from Activity. The notes are not affected.'

/** Besides those that encryption converts. */
const known = [`${inboxDir}/`, `${sealedDir}/`, ...keyFileNames, 'lock', 'lock.guard']

const removedAtStop = ['api.json', 'channel.json']
const uncleanStop = 'It was left by a process that did not stop cleanly.'
const unused = 'Quire does not use this file.'

async function topFindings(disk: Disk): Promise<JournalFinding[]> {
  const names = await disk.names('')
  const staleFiles = await staleFilesIn(disk)
  const unknown = names.filter(
    (name) => !known.includes(name) && !isOwnName(name) && !staleFiles.includes(name),
  )
  return [
    ...staleFiles.map((file) => repairable(file, interrupted)),
    ...unknown.map((name) => note(name, removedAtStop.includes(name) ? uncleanStop : unused)),
    ...((await hasFiles(disk, joiningDir, names)) ? [await joiningFinding(disk)] : []),
    ...(names.includes('old/')
      ? [note('old', 'This is data from earlier groups of this device. It is not checked.')]
      : []),
  ]
}

async function joiningFinding(disk: Disk): Promise<JournalFinding> {
  const isInvited = (await readSmallFile(disk, invitationFile)) !== null
  const resumed = 'This device is being added to a group. Joining continues at the next start.'
  const failed = 'It is left over from a failed attempt to join a group. The next start removes it.'
  return isInvited ? note(joiningDir, resumed) : repairable(joiningDir, failed)
}

async function intentFindings(disk: Disk): Promise<JournalFinding[]> {
  const names = await disk.names('')
  return names.includes(intentFile.path) ? [repairable(intentFile.path, changingGroups)] : []
}

const changingGroups =
  'Quire stopped while this device was switching groups. Start Quire to finish switching, then run doctor again.'

async function hasFiles(disk: Disk, dir: string, names: readonly string[]): Promise<boolean> {
  if (!names.includes(`${dir}/`)) return false
  for (const name of await disk.names(dir)) {
    if (!name.endsWith('/')) return true
    if ((await disk.names(`${dir}/${name.slice(0, -1)}`)).length > 0) return true
  }
  return false
}

function damageFinding(file: string, message: string, advice: string): JournalFinding {
  return { ...note(file, message), severity: 'damaged', advice }
}

/** For a file that is from a newer version, or cannot be read. */
function describeOpenError(error: OutboxError | JsonFileError, advice: string): JournalFinding {
  if (error.kind === 'unreadable') {
    return damageFinding(error.file, `It cannot be read: ${error.message}.`, advice)
  }
  return newerFinding(error)
}

function newerFinding({ file, version }: Newer): JournalFinding {
  const message = `It was written by a newer version of Quire (format ${version}).`
  return damageFinding(file, message, updateAdvice)
}
