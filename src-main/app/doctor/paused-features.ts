import { mirrorDir } from '../../core/data-dir/layout.ts'
import { keysFile } from '../../features/backup/device-keys.ts'
import { settingsFile as backupSettings } from '../../features/backup/settings.ts'
import { recordFiles } from '../../features/mirror/record-codec.ts'
import { settingsFile as mirrorSettings } from '../../features/mirror/settings.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { isDeclaredBy, type JsonFile, newerVersionOf } from '../../storage/disk/json-file.ts'
import type { Newer } from './newer-files.ts'

/** The first file of a later release that pauses backups, and the first that pauses the mirror. The device runs without them. */
export async function pausingFiles(disk: Disk): Promise<readonly (Newer & { effect: string })[]> {
  const records = (await disk.names(mirrorDir))
    .map((name) => ({ ...recordFiles, path: `${mirrorDir}/${name}` }))
    .filter(({ path }) => isDeclaredBy(recordFiles, path))
  const backup = await firstNewer(disk, [backupSettings, keysFile])
  const mirror = await firstNewer(disk, [mirrorSettings, ...records])
  return [
    ...(backup === null ? [] : [{ ...backup, effect: 'Backups are paused.' }]),
    ...(mirror === null ? [] : [{ ...mirror, effect: 'Mirroring is paused.' }]),
  ]
}

async function firstNewer(
  disk: Disk,
  files: readonly JsonFile<unknown, never>[],
): Promise<Newer | null> {
  for (const file of files) {
    const version = await newerVersionOf(disk, file)
    if (version !== null) return { file: file.path, version }
  }
  return null
}
