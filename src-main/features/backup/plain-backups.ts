/** The plain backups that an encrypted one makes unnecessary. [K12] */
import { message } from '../../../src-shared/i18n/message.ts'
import type { Cipher } from './age.ts'
import { BackupError } from './errors.ts'
import { backupsIn, type FoundBackup, partialSuffix, removeUnneeded, setOf } from './folder.ts'
import type { Manifest } from './manifest.ts'
import type { Patience } from './patience.ts'

export interface PlainBackups {
  /** The newest encrypted backup of the set that this device can read. */
  readonly successor: FoundBackup | null
  readonly replaced: readonly FoundBackup[]
  /** How many other plain backups the set has. */
  readonly kept: number
}

/** How many plain backups the device has in these folders. */
export async function countPlain(folders: readonly string[], install: string): Promise<number> {
  const found = await Promise.all(folders.map((folder) => backupsIn(setOf(folder, install), null)))
  return found.flat().filter(({ isEncrypted }) => !isEncrypted).length
}

/** `groups`: the device's group, and those whose notes it has brought along. */
export async function findPlain(
  set: string,
  cipher: Cipher | null,
  groups: readonly string[],
): Promise<PlainBackups> {
  const found = await backupsIn(set, cipher)
  const own = found.filter(({ manifest }) => manifest && groups.includes(manifest.clusterId))
  const successor = own.find(({ isEncrypted }) => isEncrypted) ?? null
  const replaced = own.filter(
    ({ isEncrypted, manifest }) =>
      !isEncrypted && manifest && successor?.manifest && replaces(successor.manifest, manifest),
  )
  const kept = found.filter(({ isEncrypted }) => !isEncrypted).length - replaced.length
  return { successor, replaced, kept }
}

/** Not if the plain one is newer, or may hold what the device could not read later. */
function replaces(encrypted: Manifest, plain: Manifest): boolean {
  if (encrypted.createdAt < plain.createdAt || encrypted.missingNotes > 0) return false
  if (encrypted.missingFiles === 0) return true
  const held = new Set(encrypted.files.map(({ hash }) => hash))
  return plain.files.every(({ hash }) => held.has(hash))
}

/** Deletes them with their attachments, after the successor has passed `verify` once more. */
export async function deletePlain(
  set: string,
  { successor, replaced }: PlainBackups,
  ports: { cipher: Cipher | null; patience: Patience; verify(path: string): Promise<void> },
): Promise<void> {
  const { cipher, patience, verify } = ports
  if (successor === null) throw new BackupError(noSuccessor)
  await verify(successor.path)
  // Renamed first, so that half a backup is never listed.
  for (const { path } of replaced) await patience.rename(path, path + partialSuffix)
  await removeUnneeded(set, cipher, patience)
}

const noSuccessor = message(
  'backup.no-successor',
  'Make an encrypted backup in this folder first. Nothing was deleted.',
)
