/** A folder that holds backups: one set for each device, and in a set one folder for each backup. */
import { readdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { type Manifest, manifestFile, readManifest } from './manifest.ts'
import { expired } from './retention.ts'
import { poolDir } from './write.ts'

const setPrefix = 'quire-backups-'
/** A backup has this ending until it is verified. It is never listed or restored. */
export const partialSuffix = '.partial'
const backupName = /^\d{4}-\d\d-\d\dT[\d-]+Z$/

export interface FoundBackup {
  readonly path: string
  /** Null: it cannot be read. */
  readonly manifest: Manifest | null
  readonly createdAt: string
}

/** Each device has a set of its own, so that several can share a folder without removing each other's attachments. */
export function setOf(folder: string, install: string): string {
  return join(folder, setPrefix + install.slice(0, 8))
}

/** Valid on every file system, and sorted by time. */
export function nameAt(time: string): string {
  return time.replace(/[:.]/g, '-')
}

/** Newest first. `folder` may also be one set. */
export async function backupsIn(folder: string): Promise<readonly FoundBackup[]> {
  const found: FoundBackup[] = []
  for (const name of await namesIn(folder)) {
    const path = join(folder, name)
    if (name.startsWith(setPrefix)) found.push(...(await backupsIn(path)))
    if (!backupName.test(name)) continue
    const manifest = await readManifest(path).catch(() => null)
    const createdAt = manifest?.createdAt ?? name.replace(/T(\d+)-(\d+)-(\d+)-/, 'T$1:$2:$3.')
    found.push({ path, manifest, createdAt })
  }
  return found.sort((a, b) => b.createdAt.localeCompare(a.createdAt))
}

/** For a backup that cannot be opened: a sentence that names the one before it, or nothing. */
export async function olderBackupAdvice(path: string): Promise<string> {
  if (!backupName.test(basename(path))) return ''
  const older = (await backupsIn(dirname(path))).find(
    (each) => each.manifest !== null && basename(each.path) < basename(path),
  )
  return older === undefined ? '' : ` You can try the older backup: ${older.path}`
}

export async function removePartial(set: string): Promise<void> {
  for (const name of await namesIn(set)) {
    if (name.endsWith(partialSuffix)) await rm(join(set, name), { recursive: true, force: true })
  }
}

/** Removes expired scheduled backups, and then the attachments that no backup needs. */
export async function prune(set: string): Promise<void> {
  const scheduled = (await backupsIn(set)).filter(({ manifest }) => manifest?.isScheduled)
  for (const { path } of expired(scheduled)) {
    await rm(join(path, manifestFile)) // first, so that half a backup is never taken for a whole one
    await rm(path, { recursive: true })
  }
  const left = await backupsIn(set)
  if (left.some(({ manifest }) => manifest === null)) return // it may need any of them
  const needed = new Set(
    left.flatMap(({ manifest }) => manifest?.files.map(({ hash }) => hash) ?? []),
  )
  for (const name of await namesIn(join(set, poolDir))) {
    if (/^[0-9a-f]{64}(\.tmp)?$/.test(name) && !needed.has(name)) await rm(join(set, poolDir, name))
  }
}

function namesIn(folder: string): Promise<string[]> {
  return readdir(folder).catch(() => [])
}
