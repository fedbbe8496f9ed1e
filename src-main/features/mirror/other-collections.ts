/** A mirror takes in every file below its folder, so one that overlaps another collection's would mix their notes. */
import { dirname, join } from 'node:path'
import { message } from '../../../src-shared/i18n/message.ts'
import { readJsonFileOrNull } from '../../storage/disk/json-file.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import { isWithin } from '../../storage/host/paths.ts'
import { keyFileNames } from '../../storage/sealed/top-names.ts'
import { MirrorError } from './errors.ts'
import type { MirrorFolder } from './folder.ts'
import { settingsFile } from './settings.ts'

/**
 * `others`: the data folders of the other collections. An encrypted one's settings cannot be read, so its mirror is found by its
 * mark. `isMarked`: whether another group has left one in a folder.
 */
export async function refuseOverlap(
  folder: MirrorFolder,
  others: readonly string[],
  isMarked: (dir: string) => Promise<boolean>,
): Promise<void> {
  const { root } = folder
  for (const dataDir of others) {
    for (const taken of [dataDir, ...(await mirroredFolders(dataDir))])
      if (isWithin(root, taken) || isWithin(taken, root)) throw overlapError(taken)
  }
  if (!(await Promise.all(others.map(isEncrypted))).includes(true)) return
  for (const dir of await foldersAboveAndBelow(folder))
    if (await isMarked(dir)) throw overlapError(dir)
}

function overlapError(folder: string): MirrorError {
  return new MirrorError(
    message(
      'mirror.other-collection',
      'Another collection uses {folder}. Choose a folder apart from it, or their notes would mix.',
      { folder },
    ),
  )
}

/** Without the folder itself: the user may share that with another computer on purpose, and is asked about a mark there. */
async function foldersAboveAndBelow(folder: MirrorFolder): Promise<readonly string[]> {
  const dirs: string[] = []
  for (let dir = folder.root; dirname(dir) !== dir; dir = dirname(dir)) dirs.push(dirname(dir))
  const enter = async (dir: string): Promise<void> => {
    if (dir !== '') dirs.push(join(folder.root, dir))
  }
  await Array.fromAsync(folder.paths(() => null, enter))
  return dirs
}

async function isEncrypted(dataDir: string): Promise<boolean> {
  const disk = new NodeDisk(dataDir)
  const names = await disk
    .names('')
    .catch((): string[] => [])
    .finally(() => disk.close())
  return keyFileNames.some((name) => names.includes(name))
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
