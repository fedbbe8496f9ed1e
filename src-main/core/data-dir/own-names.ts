/** The names at the top of a data folder that encryption converts. Any other name stays as it is, because Quire may not have written it. */
import { temporarySuffix } from '../../storage/disk/durable.ts'
import { quarantineDir } from '../../storage/wal/repair.ts'
import {
  activityDir,
  assistantsDir,
  backupKeysDir,
  backupSettingsFile,
  draftsDir,
  encodingsDir,
  intentFile,
  joiningDir,
  logsDir,
  membershipDirs,
  mirrorDir,
  oldDir,
  phonesDir,
  windowStorageName,
} from './layout.ts'

const dirs: readonly string[] = [
  ...membershipDirs,
  'files',
  logsDir,
  joiningDir,
  oldDir,
  quarantineDir,
  mirrorDir,
  backupKeysDir,
  activityDir,
  phonesDir,
  draftsDir,
  encodingsDir,
  assistantsDir,
]

const files: readonly string[] = [
  'settings.json',
  'queued-additions.json',
  'auto-lock.json',
  windowStorageName,
  intentFile.path,
  backupSettingsFile,
]

/** A directory's name ends in `/`. */
export function isOwnName(name: string): boolean {
  if (name.endsWith('/')) return dirs.includes(name.slice(0, -1))
  return (
    files.some((file) => name === file || name === file + temporarySuffix) ||
    /^import-\d+\.zip$/.test(name)
  )
}
