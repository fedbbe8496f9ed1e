import { Low } from 'lowdb'
import { type Disk, DiskFailed } from '../disk/disk.ts'
import {
  makeDurableDir,
  removeForGood,
  smallFileBytesMax,
  temporarySuffix,
} from '../disk/durable.ts'
import { DurableFile, RecordUnreadable } from './durable-file.ts'

const listName = 'list.json'

/**
 * Reads the cached first rows of the note list, which a start shows before the log is read. The file is stored and removed with
 * the notes. It is only a cache: returns null if it is missing, damaged or of a later version.
 */
export async function readListFile<Row>(disk: Disk, dir: string): Promise<readonly Row[] | null> {
  try {
    const location = { disk, name: `${dir}/${listName}`, size: smallFileBytesMax }
    const low = new Low<readonly Row[] | null>(new DurableFile('list', location), null)
    await low.read()
    return low.data
  } catch (cause) {
    if (cause instanceof RecordUnreadable || cause instanceof DiskFailed) return null
    throw cause
  }
}

/** Atomic: a crash leaves the old file or the new one. */
export async function writeListFile<Row>(
  disk: Disk,
  dir: string,
  rows: readonly Row[],
): Promise<void> {
  await makeDurableDir(disk, dir)
  const location = { disk, name: `${dir}/${listName}` }
  await removeForGood(disk, location.name + temporarySuffix)
  await new Low(new DurableFile<readonly Row[]>('list', location), rows).write()
}
