/** `mirror/settings.json`: the folder that the records belong to. */
import { z } from 'zod'
import { readJson, writeJson } from '../../../src-shared/base/json.ts'
import { mirrorDir } from '../../core/data-dir/layout.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { makeDurableDir, readSmallFile, replaceFile } from '../../storage/disk/durable.ts'

export const settingsFile = `${mirrorDir}/settings.json`
const settingsVersion = 2

export interface MirrorSettings {
  readonly folder: string
  /** The id of the folder's file system when it was chosen. */
  readonly fileSystem: number
  /** What the folder's mark holds. */
  readonly token: string
  /** `adopting`: the files that the folder had when it was chosen are still being taken in. */
  readonly state: 'adopting' | 'on' | 'off'
}

const location = { folder: z.string(), fileSystem: z.number() }
const schema = z.discriminatedUnion('version', [
  z.object({ version: z.literal(1), ...location }),
  z.object({
    version: z.literal(settingsVersion),
    ...location,
    token: z.string(),
    state: z.enum(['adopting', 'on', 'off']),
  }),
])

/** Null: there never was a mirror. Throws if the file cannot be read. Upgrades it, so that an older app does not misread the records. */
export async function loadSettings(disk: Disk): Promise<MirrorSettings | null> {
  const bytes = await readSmallFile(disk, settingsFile)
  if (bytes === null) return null
  const { version, ...stored } = schema.parse(readJson(bytes))
  const settings: MirrorSettings = { token: '', state: 'on', ...stored }
  if (version < settingsVersion) await saveSettings(disk, settings)
  return settings
}

export async function saveSettings(disk: Disk, settings: MirrorSettings): Promise<void> {
  await makeDurableDir(disk, mirrorDir)
  await replaceFile(disk, settingsFile, writeJson({ version: settingsVersion, ...settings }))
}
