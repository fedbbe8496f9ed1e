import type { Disk } from '../../storage/disk/disk.ts'
import {
  removeForGood,
  removeIfThere,
  syncFound,
  unlessTransient,
} from '../../storage/disk/durable.ts'

/** Files that a killed process may leave at the top of a data directory: temporary files, and the zip of an import. */
const patterns = [
  /^import-\d+\.zip$/,
  /^lock\.(tmp|ask|copy)$/,
  /^(api|channel|settings|switch)\.json\.tmp$/,
] as const

/** Earlier releases cached the top of the list here. It holds titles and previews, which must not outlive their notes. */
const listCacheFiles = ['notes/list.json', 'notes/list.json.tmp'] as const

/** Top level only: each module cleans its own subdirectory. */
export async function staleFilesIn(disk: Disk): Promise<readonly string[]> {
  const names = await disk.names('')
  return names.filter((name) => patterns.some((pattern) => pattern.test(name)))
}

/** Best effort: a full or read-only disk or a busy file is not an error. */
export async function removeStaleFiles(disk: Disk): Promise<void> {
  for (const name of await staleFilesIn(disk)) await unlessTransient(removeIfThere(disk, name))
  for (const name of listCacheFiles) await unlessTransient(removeForGood(disk, name))
  // The names are used again, and a crash must not put an old content in the place of the new.
  await syncFound(disk, '')
}
