/** A folder that holds backups: one set for each device, and in a set one folder for each backup. */

import { mkdir, readdir, stat } from 'node:fs/promises'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { message } from '../../../src-shared/i18n/message.ts'
import type { BackupInfo, MissingPart } from '../../../src-shared/ipc/backups.ts'
import { dayMs } from '../../../src-shared/time/local-time.ts'
import { isWithin } from '../../storage/host/paths.ts'
import type { Cipher } from './age.ts'
import type { BackupKeys } from './device-keys.ts'
import { BackupError, notAFolder, SetMissing, toBackupError } from './errors.ts'
import { isEncrypted, writeIdentityFiles } from './identity-file.ts'
import {
  type Cover,
  type Manifest,
  poolDir,
  poolName,
  readCover,
  readManifest,
} from './manifest.ts'
import type { Patience } from './patience.ts'

const setPrefix = 'quire-backups-'
/** A backup has this ending until it is verified. It is never listed or restored. */
export const partialSuffix = '.partial'
const backupName = /^\d{4}-\d\d-\d\dT[\d-]+Z$/

export interface FoundBackup extends Pick<BackupInfo, 'isEncrypted' | 'isLocked'> {
  readonly path: string
  /** Null: it is locked or cannot be read. */
  readonly manifest: Manifest | null
  readonly cover: Cover | null
  readonly createdAt: string
}

/** Each device has a set of its own, so that several can share a folder without removing each other's attachments. */
export function setOf(folder: string, install: string): string {
  return join(folder, setPrefix + install.slice(0, 8))
}

export interface NewSetRule {
  /** The folders in which this device has had a set. */
  readonly used: readonly string[]
  /** Whether to make a new set in one of those. Absent: only if the folder itself is there, so that a script may empty it. */
  readonly startNew?: boolean | undefined
}

/** [K3] Makes the device's set in a folder that the user has named. Returns the folder. */
export async function prepareFolder(
  given: string,
  device: { readonly dataDir: string; readonly install: string },
  { used, startNew }: NewSetRule,
): Promise<string> {
  if (!isAbsolute(given))
    throw new BackupError(message('backup.full-path', 'Enter the full path of the backup folder.'))
  const folder = resolve(given)
  if (isWithin(folder, device.dataDir)) {
    throw new BackupError(
      message('backup.inside-data', 'Choose a backup folder outside Quire’s data folder.'),
    )
  }
  const set = setOf(folder, device.install)
  try {
    if (await isFolder(set)) return folder
    if (used.includes(folder) && !(startNew ?? (await isFolder(folder))))
      throw new SetMissing(folder)
    await mkdir(set, { recursive: true, mode: 0o700 })
    return folder
  } catch (error) {
    throw toBackupError(error, folder)
  }
}

/** [K3] */
export async function requireSet(set: string): Promise<void> {
  if (!(await isFolder(set))) throw new SetMissing(dirname(set))
}

/** False: nothing is there. Rejects with `BackupError` if a file is in the place of the folder, or of one above it. */
async function isFolder(path: string): Promise<boolean> {
  const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT' || error.code === 'ENOTDIR') return null
    throw error
  })
  if (found?.isDirectory() === false) throw new BackupError(notAFolder(path))
  if (found === null && dirname(path) !== path) await isFolder(dirname(path))
  return found !== null
}

/** Valid on every file system, and sorted by time. */
export function nameAt(time: string): string {
  return time.replace(/[:.]/g, '-')
}

/** Newest first. `folder` may also be one set. */
export async function backupsIn(
  folder: string,
  cipher: Cipher | null,
): Promise<readonly FoundBackup[]> {
  const found: FoundBackup[] = []
  for (const name of await namesIn(folder)) {
    const path = join(folder, name)
    if (name.startsWith(setPrefix)) found.push(...(await backupsIn(path, cipher)))
    if (backupName.test(name)) found.push(await backupAt(path, cipher))
  }
  return found.sort((a, b) => b.createdAt.localeCompare(a.createdAt))
}

export async function backupAt(path: string, cipher: Cipher | null): Promise<FoundBackup> {
  const hasEncryption = await isEncrypted(path)
  const cover = hasEncryption ? await readCover(path) : null
  const isLocked = cover !== null && cipher?.keyIds.includes(cover.keyId) !== true
  const manifest = isLocked ? null : await readManifest(path, cipher).catch(() => null)
  const createdAt =
    (manifest ?? cover)?.createdAt ?? basename(path).replace(/T(\d+)-(\d+)-(\d+)-/, 'T$1:$2:$3.')
  return { path, manifest, cover, createdAt, isEncrypted: hasEncryption, isLocked }
}

export function infoOf(found: FoundBackup): BackupInfo {
  const { path, manifest, cover, createdAt, isEncrypted, isLocked } = found
  const { device = '', notes = 0, trashed = 0, files = [] } = manifest ?? {}
  const { missingFiles = 0, missingNotes = 0 } = manifest ?? {}
  return {
    path,
    createdAt,
    device,
    clusterId: (manifest ?? cover)?.clusterId ?? '',
    notes,
    trashed,
    files: files.length,
    ...(manifest?.dataNotes !== undefined && { dataNotes: manifest.dataNotes }),
    missingFiles,
    missingNotes,
    verified: manifest !== null || isLocked,
    isEncrypted,
    isLocked,
  }
}

/** The newest backup of the same device before this one whose manifest is readable, and which may have what is `missing`. */
export async function backupBefore(
  path: string,
  cipher: Cipher | null,
  missing: readonly MissingPart[],
): Promise<BackupInfo | null> {
  if (!backupName.test(basename(path))) return null
  const found = await backupsIn(dirname(path), cipher)
  const keyId = found.find((each) => basename(each.path) === basename(path))?.cover?.keyId
  // Backups with the same key, or with none, share their attachments.
  const isShared = missing.length > 0 && missing.every(({ kind }) => kind === 'attachment')
  const all = found.filter(({ cover }) => !isShared || cover?.keyId !== keyId).map(infoOf)
  return all.find((each) => each.verified && basename(each.path) < basename(path)) ?? null
}

/** Re-encrypts the identity files of all backups in the set that these keys open, so that only the current passphrase works. */
export async function shareKeys(set: string, keys: BackupKeys, patience: Patience): Promise<void> {
  await tryEach(await backupsIn(set, keys.cipher), async ({ path, cover, isLocked }) => {
    if (cover === null || isLocked) return
    await patience.withDisk(set, (disk) => writeIdentityFiles(disk, basename(path), cover, keys))
  })
}

export async function removePartial(set: string, patience: Patience): Promise<void> {
  const partial = (await namesIn(set)).filter((name) => name.endsWith(partialSuffix))
  await tryEach(partial, (name) => patience.remove(join(set, name)))
}

/** Removes expired scheduled backups, and then the attachments that no backup needs. */
export function prune(set: string, cipher: Cipher | null, patience: Patience): Promise<void> {
  const expire = async (): Promise<void> => {
    const scheduled = (await backupsIn(set, cipher)).filter(({ manifest }) => manifest?.isScheduled)
    // Renamed first, so that half a backup is never listed.
    await tryEach(findExpired(scheduled), ({ path }) => patience.rename(path, path + partialSuffix))
  }
  return tryEach([expire, () => removeUnneeded(set, cipher, patience)], (step) => step())
}

/** Removes the partial backups, and the attachments that no backup needs. */
export function removeUnneeded(
  set: string,
  cipher: Cipher | null,
  patience: Patience,
): Promise<void> {
  const steps = [() => removePartial(set, patience), () => prunePool(set, cipher, patience)]
  return tryEach(steps, (step) => step())
}

/** A failure does not stop the others. Rejects with the first one. */
async function tryEach<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const errors: unknown[] = []
  for (const item of items) await work(item).catch((error: unknown) => errors.push(error))
  if (errors.length > 0) throw errors[0]
}

/** [K4] */
async function prunePool(set: string, cipher: Cipher | null, patience: Patience): Promise<void> {
  const left: FoundBackup[] = []
  // Not `backupsIn`, to which a set that cannot be listed is empty.
  for (const name of await readdir(set))
    if (backupName.test(name)) left.push(await backupAt(join(set, name), cipher))
  const needed = new Set(
    left.flatMap(({ manifest }) => manifest?.files.map(({ hash, name }) => name ?? hash) ?? []),
  )
  // An unreadable backup may need any attachment, but a locked one needs no plain ones.
  const unread = left.filter(({ manifest }) => manifest === null)
  const mayBeNeeded = (name: string): boolean =>
    needed.has(name) || unread.some(({ isLocked }) => !isLocked || name.includes('.age'))
  const unneeded = (await namesIn(join(set, poolDir))).filter(
    (name) => poolName.test(name.replace(/\.tmp$/, '')) && !mayBeNeeded(name),
  )
  await tryEach(unneeded, (name) => patience.remove(join(set, poolDir, name)))
}

function namesIn(folder: string): Promise<string[]> {
  return readdir(folder).catch(() => [])
}

/** How many days, weeks and months keep their newest scheduled backup. Periods without a backup do not count. */
const retentionPeriods = { days: 7, weeks: 4, months: 12 } as const

/** 1 January 1970 was a Thursday, and weeks begin on Monday. */
const daysSinceMonday = 3

/** The backups that no retention period keeps. Periods are in UTC. */
export function findExpired<B extends { readonly createdAt: string }>(
  backups: readonly B[],
): readonly B[] {
  const newestFirst = backups.toSorted((a, b) => b.createdAt.localeCompare(a.createdAt))
  const newestOf = (periodOf: (time: string) => string | number, count: number): B[] => {
    const periods = Map.groupBy(newestFirst, ({ createdAt }) => periodOf(createdAt))
    return Array.from(periods.values().take(count), ([newest]) => newest as B)
  }
  const retained = new Set([
    ...newestOf((time) => time.slice(0, 10), retentionPeriods.days),
    ...newestOf(
      (time) => Math.floor((Date.parse(time) / dayMs + daysSinceMonday) / 7),
      retentionPeriods.weeks,
    ),
    ...newestOf((time) => time.slice(0, 7), retentionPeriods.months),
  ])
  return newestFirst.filter((backup) => !retained.has(backup))
}
