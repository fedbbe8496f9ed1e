/** `backups.json` in the data directory: the schedule, and what this device remembers of its backups. */
import { z } from 'zod'
import { message } from '../../../src-shared/i18n/message.ts'
import { backupSettingsFile as file } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

/** Version 2 is written only while backups are encrypted: a release that would write plain ones cannot read it. */
const encryptedVersion = 2

const schema = z.object({
  version: z.literal([1, encryptedVersion]),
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
  /** Paths of the backups that failed a later verification. */
  failed: z.array(z.string()),
})

export type BackupSettings = Omit<z.infer<typeof schema>, 'version'>

export const unreadableSettings = message(
  'backup.settings',
  '{file} can’t be read. Choose the backup folder again.',
  { file },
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
  try {
    const bytes = await readSmallFile(disk, file)
    return bytes === null ? noSettings : schema.parse(JSON.parse(Buffer.from(bytes).toString()))
  } catch {
    return { ...noSettings, error: unreadableSettings.text }
  }
}

export function writeBackupSettings(disk: Disk, settings: BackupSettings): Promise<void> {
  const stored = { ...settings, version: settings.isEncrypted ? encryptedVersion : 1 }
  return replaceFile(disk, file, Buffer.from(`${JSON.stringify(stored, null, 2)}\n`))
}
