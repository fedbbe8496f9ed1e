/** A mirror takes in every file below its folder, so one that overlaps another collection's would mix their notes. */
import { message } from '../../../src-shared/i18n/message.ts'
import { readJsonFileOrNull } from '../../storage/disk/json-file.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import { isWithin } from '../../storage/host/paths.ts'
import { MirrorError } from './errors.ts'
import { settingsFile } from './settings.ts'

/** `others`: the data folders of the other collections. */
export async function refuseOverlap(folder: string, others: readonly string[]): Promise<void> {
  for (const dataDir of others) {
    for (const taken of [dataDir, ...(await mirroredFolders(dataDir))]) {
      if (!isWithin(folder, taken) && !isWithin(taken, folder)) continue
      throw new MirrorError(
        message(
          'mirror.other-collection',
          'Another collection uses {folder}. Choose a folder apart from it, or their notes would mix.',
          { folder: taken },
        ),
      )
    }
  }
}

/** The data folder of the one among `others` whose mirror has this file. */
export async function collectionMirroring(
  file: string,
  others: readonly string[],
): Promise<string | null> {
  for (const dataDir of others)
    if ((await mirroredFolders(dataDir)).some((folder) => isWithin(file, folder))) return dataDir
  return null
}

async function mirroredFolders(dataDir: string): Promise<readonly string[]> {
  const disk = new NodeDisk(dataDir)
  const settings = await readJsonFileOrNull(disk, settingsFile)
    .catch(() => null)
    .finally(() => disk.close())
  return settings === null || settings.state === 'off' ? [] : [settings.folder]
}
