import { z } from 'zod'
import { type Disk, DiskFailed, type HostDisk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  readSmallFile,
  removeForGood,
  syncDirOrFail,
  syncOrFail,
  writeAll,
} from '../../storage/disk/durable.ts'
import {
  type JsonFile,
  NewerFile,
  readJsonFile,
  removeJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'
import { quarantineDir } from '../../storage/wal/repair.ts'
import { withRoom } from '../../storage/wal/reserve.ts'
import { staleFilesIn } from './stale-files.ts'

export const mirrorDir = 'mirror'
export const encodingsDir = 'encodings'
export const backupSettingsFile = 'backups.json'
/** The desktop app's local storage, while the folder is encrypted. */
export const windowStorageName = 'window-storage.json'
export const backupKeysDir = 'backup-keys'

/**
 * The directories of a membership. The current membership is at the top of the data directory; one that is being joined is built
 * in `joining/`. When it takes over, the old directories move unchanged to `old/NAME/`.
 *
 * The switch takes several renames, so an intent file is written first. After a crash, the next start completes the switch.
 */
export const membershipDirs = [
  'identity',
  'wal',
  'snap',
  'notes',
  'outbox',
  'history',
  'names',
  'renames',
] as const
/** Attachment contents belong to the install and survive a membership switch, except when the device is erased. */
const erasedDirs = [...membershipDirs, 'files'] as const
/** A restore brings files for these directories of the install. They wait in `joining/` too, so that an unfinished one leaves none. */
const restoredDirs = ['files', backupKeysDir] as const
export const joiningDir = 'joining'
/** While this file exists, the next start resumes the join. */
export const invitationFile = `${joiningDir}/invitation.json`
export const oldDir = 'old'
const copiedBytes = 256 * 1024

const intentSchema = z.object({
  /** An intent that is written again keeps its version. */
  version: z.int(),
  /** Name of the old membership's directory under `old/`. */
  aside: z.string(),
  /** The directories at the top and in `joining/` when the switch began. */
  outgoing: z.array(z.string()),
  incoming: z.array(z.string()),
  /** Also delete all old notes, logs and keys. */
  isErasing: z.boolean().optional(),
})
type Intent = Readonly<z.infer<typeof intentSchema>>

/** Version 2 may name `renames`, and erases `mirror/` too. */
export const intentFile: JsonFile<Intent> = {
  path: 'switch.json',
  version: 2,
  schema: intentSchema,
  migrations: { 1: intentSchema },
}

/** Texts that were left for this device while it did not run, one file for each. */
export const inboxDir = 'inbox'
export const logsDir = 'logs'
export const activityDir = 'activity'
export const phonesDir = 'phones'
export const draftsDir = 'drafts'
export const assistantsDir = 'assistants'

/** Other directories that may hold user text, keys or traces of notes. Listed explicitly, because Quire must not delete files that it did not write. */
const wipedDirs = [
  oldDir,
  quarantineDir,
  inboxDir,
  mirrorDir,
  encodingsDir,
  backupKeysDir,
  activityDir,
  phonesDir,
  draftsDir,
  assistantsDir,
] as const

/** Call before opening anything else. Completes an interrupted switch, or discards a join that has no invitation. */
export async function settleLayout(disk: HostDisk): Promise<void> {
  const intent = await readJsonFile(disk, intentFile)
  if (!intent.ok) {
    const { error } = intent
    if (error.kind === 'newer') throw new NewerFile(error)
    throw new DiskFailed('broken', error.file, error.message)
  }
  if (intent.value === null) {
    const isInvited = (await readSmallFile(disk, invitationFile)) !== null
    return isInvited ? undefined : forgetJoining(disk)
  }
  await exchange(disk, intent.value).catch((cause: unknown) => {
    // A file that another program has open must not block the start. The next start wipes the rest.
    if (!(cause instanceof NotWiped)) throw cause
  })
}

/**
 * Both memberships must be closed. The joining membership becomes current as soon as the intent file is durable. Returns
 * the directory of the old one.
 */
export async function takeOver(disk: HostDisk, name: string, isErasing = false): Promise<string> {
  // There is only one intent file, so an incomplete wipe must be finished first.
  if ((await readSmallFile(disk, intentFile.path)) !== null) await wipe(disk)
  const archiveName = await freeArchiveName(disk, name)
  const outgoing = await dirsIn(disk, '', isErasing ? erasedDirs : membershipDirs)
  const incoming = await dirsIn(disk, joiningDir)
  const intent: Intent = {
    version: intentFile.version,
    aside: archiveName,
    outgoing,
    incoming,
    isErasing,
  }
  // Both memberships are closed, so a disk that has filled just now must not stop the switch.
  await withRoom(disk, () => writeJsonFile(disk, intentFile, intent))
  await exchange(disk, intent)
  return archiveDir(archiveName)
}

/** A membership that was put back from a backup is archived for the second time. */
async function freeArchiveName(disk: Disk, name: string): Promise<string> {
  for (let number = 1; ; number++) {
    const archiveName = number === 1 ? name : `${name}-${number}`
    if ((await disk.names(archiveDir(archiveName))).length === 0) return archiveName
  }
}

/** Creates the directory durably, so that a power cut cannot lose it together with the files moved into it. */
async function makeForGood(disk: Disk, old: string): Promise<void> {
  await disk.makeDir(old)
  await syncDirOrFail(disk, oldDir)
  await syncDirOrFail(disk, '')
}

/** Idempotent, so that it can be repeated after a crash. */
async function exchange(disk: HostDisk, intent: Intent): Promise<void> {
  const { aside, outgoing, incoming, isErasing = false } = intent
  const old = archiveDir(aside)
  await disk.close()
  await makeForGood(disk, old)
  const erased = await dirsIn(disk, old, erasedDirs)
  for (const dir of outgoing) {
    if (!erased.includes(dir)) await disk.rename(dir, `${old}/${dir}`)
  }
  await syncDirOrFail(disk, old)
  await syncDirOrFail(disk, '')
  const waiting = await dirsIn(disk, joiningDir)
  for (const dir of incoming) {
    if (waiting.includes(dir)) await disk.rename(`${joiningDir}/${dir}`, dir)
  }
  await syncDirOrFail(disk, joiningDir)
  await syncDirOrFail(disk, '')
  await disk.close()
  if (incoming.length > 0) {
    for (const dir of restoredDirs) await moveRestoredFiles(disk, dir)
    await forgetJoining(disk)
  }
  if (isErasing) {
    // Clear the lists: a later start that finishes the wipe must not move the directories of a new join.
    const cleared = { ...intent, outgoing: [], incoming: [] }
    if (outgoing.length + incoming.length > 0)
      await withRoom(disk, () => writeJsonFile(disk, intentFile, cleared))
    await wipe(disk)
  }
  await removeJsonFile(disk, intentFile)
}

async function moveRestoredFiles(disk: Disk, dir: string): Promise<void> {
  const from = `${joiningDir}/${dir}`
  if (!(await disk.names(joiningDir)).includes(`${dir}/`)) return
  const names = await disk.names(from)
  await makeDurableDir(disk, dir)
  for (const name of names) await disk.rename(`${from}/${name}`, `${dir}/${name}`)
  // Also without names: a killed attempt may have moved them, and a power cut would take that back.
  await syncDirOrFail(disk, dir)
  await syncDirOrFail(disk, from)
}

/** The intent file stays until the last file is deleted, so that no data survives because of a crash. */
async function wipe(disk: Disk): Promise<void> {
  const left: DiskFailed[] = []
  const remove = async (name: string): Promise<void> => {
    await disk.remove(name).catch((cause: unknown) => {
      if (!(cause instanceof DiskFailed)) throw cause
      left.push(cause)
    })
  }
  for (const dir of wipedDirs) await removeFiles(disk, dir, remove)
  for (const name of await staleFilesIn(disk)) await remove(name)
  await syncDirOrFail(disk, '')
  const [first] = left
  if (first !== undefined) throw new NotWiped(first.failure, first.file, first.message)
}

/** The switch is complete, but a file could not be deleted. */
class NotWiped extends DiskFailed {}

/** An identity that never had a log, or lost it, is not used again. */
export async function archiveMembership(disk: HostDisk, archiveName: string): Promise<void> {
  const old = archiveDir(await freeArchiveName(disk, archiveName))
  await disk.close()
  await makeForGood(disk, old)
  await disk.rename('identity', `${old}/identity`)
  await syncDirOrFail(disk, old)
  await syncDirOrFail(disk, '')
}

/** Durably copies the files of one directory (not its subdirectories), for a new membership that inherits them. */
export async function copyFiles(disk: Disk, from: string, to: string): Promise<void> {
  const files = (await disk.list(from)).filter(({ name }) => !name.endsWith('/'))
  await disk.makeDir(to)
  for (const { name, size } of files) {
    const copy = `${to}/${name}`
    for (let at = 0; at < size;) {
      const bytes = await disk.read(`${from}/${name}`, at, Math.min(size, at + copiedBytes))
      if (bytes.length === 0) break // it became shorter meanwhile
      await writeAll(disk, copy, at, bytes)
      at += bytes.length
    }
    if (size > 0) await syncOrFail(disk, copy)
  }
  await syncDirOrFail(disk, to)
}

/** Path of an archived membership, relative to the data directory. */
function archiveDir(archiveName: string): string {
  return `${oldDir}/${archiveName}`
}

/**
 * Removes the files of a finished or abandoned join. The invitation is removed first: without it no start reuses the identity,
 * which must not outlive its log.
 */
export async function forgetJoining(disk: Disk): Promise<void> {
  await removeForGood(disk, invitationFile)
  await removeFiles(disk, joiningDir)
}

/** Durably removes all files below `dir`. */
export async function removeFiles(
  disk: Disk,
  dir: string,
  remove: (name: string) => Promise<void> = (name) => disk.remove(name),
): Promise<void> {
  const names = await disk.names(dir)
  for (const name of names) {
    if (name.endsWith('/')) await removeFiles(disk, `${dir}/${name.slice(0, -1)}`, remove)
    else await remove(`${dir}/${name}`)
  }
  if (names.length > 0) await syncDirOrFail(disk, dir)
}

async function dirsIn(
  disk: Disk,
  parent: string,
  dirs: readonly string[] = membershipDirs,
): Promise<string[]> {
  const present = new Set(await disk.names(parent))
  return dirs.filter((dir) => present.has(`${dir}/`))
}
