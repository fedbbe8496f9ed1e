import { existsSync } from 'node:fs'
import { isAbsolute, resolve } from 'node:path'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import type { BackupInfo } from '../../../src-shared/ipc/backups.ts'
import type { Cipher } from './age.ts'
import { backupAt, backupsIn, infoOf, partialSuffix } from './folder.ts'
import { incompleteBackup, whyNoManifest } from './manifest.ts'
import { indexFileOf } from './record-index.ts'

/** The backups that the user may mean by a folder, newest first: the one that it is, or those in it. Never empty. */
export async function findBackups(
  given: string,
  cipher: Cipher | null,
): Promise<Outcome<readonly BackupInfo[], Message>> {
  if (!isAbsolute(given))
    return fail(message('backup.full-path', 'Enter the full path of the backup folder.'))
  const folder = resolve(given)
  if (folder.endsWith(partialSuffix)) return fail(incompleteBackup(folder))
  const found = await backupsIn(folder, cipher)
  if (found.length > 0) return ok(found.map(infoOf))
  const itself = infoOf(await backupAt(folder, cipher))
  // The index stands in for a damaged manifest.
  const hasIndex = existsSync(resolve(folder, indexFileOf(itself.isEncrypted)))
  if (itself.verified || hasIndex) return ok([itself])
  if (existsSync(folder)) return fail(await whyNoManifest(folder))
  return fail(
    message('backup.no-folder', 'There is no folder {folder}. Is its disk connected?', { folder }),
  )
}
