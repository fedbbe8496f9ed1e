/** `mirror/settings.json`: the folder that the records belong to. */

import { z } from 'zod'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { makeDurableDir } from '../../storage/disk/durable.ts'
import {
  type JsonFile,
  NewerFile,
  readJsonFile,
  writeJsonFile,
} from '../../storage/disk/json-file.ts'

const schema = z.object({
  folder: z.string(),
  /** What the folder's mark holds. */
  token: z.string(),
  /** The id of the folder's file system when it was chosen. */
  fileSystem: z.number(),
  /** `adopting`: the files that the folder had when it was chosen are still being taken in. */
  state: z.enum(['adopting', 'on', 'off']),
})

export type MirrorSettings = Readonly<z.infer<typeof schema>>

export const settingsFile: JsonFile<MirrorSettings & { readonly isMigrated?: true }> = {
  path: `${mirrorDir}/settings.json`,
  version: 2,
  schema,
  migrations: {
    1: schema
      .pick({ folder: true, fileSystem: true })
      .transform((stored) => ({ token: '', state: 'on', ...stored, isMigrated: true }) as const),
  },
}

/** Null: there never was a mirror. Throws if the file cannot be read. Upgrades it, so that an older app does not misread the records. */
export async function loadSettings(disk: Disk): Promise<MirrorSettings | null> {
  const read = await readJsonFile(disk, settingsFile)
  if (!read.ok)
    throw read.error.kind === 'newer' ? new NewerFile(read.error) : new Error(read.error.message)
  if (read.value === null) return null
  const { isMigrated, ...settings } = read.value
  if (isMigrated) await saveSettings(disk, settings)
  return settings
}

export async function saveSettings(disk: Disk, settings: MirrorSettings): Promise<void> {
  await makeDurableDir(disk, mirrorDir)
  await writeJsonFile(disk, settingsFile, settings)
}
