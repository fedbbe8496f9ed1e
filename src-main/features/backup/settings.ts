/** `backups.json` in the data directory: the schedule, and what this device remembers of its backups. */

import { z } from 'zod'
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { backupSettingsFile } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  formatIndented,
  type JsonFile,
  newerVersionOf,
  readJsonFile,
} from '../../storage/disk/json-file.ts'
import { keysFile } from './device-keys.ts'

const schema = z.object({
  isEncrypted: z.boolean().default(false),
  /** How many of this device's backups were not encrypted, when their folders were last seen. */
  plainBackups: z.int().min(0).default(0),
  /** Where the daily backup goes, and since when. */
  schedule: z.object({ folder: z.string(), since: z.string() }).nullable(),
  /** The folders that were used, newest first. */
  folders: z.array(z.string()),
  /** The last verified backup, and the last one in the scheduled folder. */
  verifiedAt: z.string().nullable(),
  scheduledAt: z.string().nullable(),
  error: z.string().nullable(),
  /** How many attachments the last verified backup lacks. */
  missingFiles: z.int().min(0).optional(),
  /** Paths of the backups that failed a later verification. */
  failed: z.array(z.string()),
})

export type BackupSettings = z.infer<typeof schema>

export const settingsFile: JsonFile<BackupSettings> = {
  path: backupSettingsFile,
  version: 3,
  schema,
  // Version 2 adds the encryption, and 3 the missing attachments.
  migrations: { 1: schema, 2: schema },
  stringify: formatIndented,
}

export const unreadableSettings = message(
  'backup.settings',
  '{file} can’t be read. Choose the backup folder again.',
  { file: backupSettingsFile },
)

export const noSettings: BackupSettings = {
  isEncrypted: false,
  plainBackups: 0,
  schedule: null,
  folders: [],
  verifiedAt: null,
  scheduledAt: null,
  error: null,
  failed: [],
}

/** An unreadable file must not stop the device, and must not end the daily backup silently. */
export async function readBackupSettings(disk: Disk): Promise<BackupSettings> {
  const read = await readJsonFile(disk, settingsFile).catch(() => null)
  return read?.ok ? (read.value ?? noSettings) : { ...noSettings, error: unreadableSettings.text }
}

/** Why no backup can be made: a later release wrote the settings or the keys. Null: it wrote neither. */
export async function newerSettings(disk: Disk): Promise<Message | null> {
  for (const file of [settingsFile, keysFile]) {
    if ((await newerVersionOf(disk, file).catch(() => null)) === null) continue
    return message(
      'backup.newer-settings',
      'Backups are paused, because a newer version of Quire wrote {file}. Update Quire on this device.',
      { file: file.path },
    )
  }
  return null
}
