/** Lists the attachments of a membership that does not open, for an export. It writes nothing. */
import { type FileRecord, type FileTable, fileKey } from '../../../src-shared/files/file.ts'
import { hasRecordOf, pathBeside } from '../../../src-shared/files/replacing.ts'
import { type Disk, nullIfDiskFailed } from '../../storage/disk/disk.ts'
import { namesDir } from '../notes/stored-list.ts'
import { ChangedFiles } from './changes/change.ts'
import { pendingRecordOf } from './file-commands.ts'
import { FormerPaths, shownFiles } from './former-paths.ts'
import type { QueueFormat } from './pending/durable-queue.ts'
import { batchFiles, changeFiles, commandFiles, replacementFiles } from './pending/formats.ts'

/** The files of the table, followed by the pending ones, as the device showed them. A pending content whose name is taken becomes `NAME (saved DATE).EXT`. */
export async function salvageFiles(disk: Disk, table: FileTable): Promise<readonly FileRecord[]> {
  const files = new Map(shownFiles(table).map((file) => [fileKey(file), file]))
  for (const file of await readPending(disk)) {
    const present = files.get(fileKey(file))
    if (present?.hash === file.hash && present.state === 'active') continue
    // A queue keeps an item for a while after its commit, and the file may have been deleted or replaced since.
    if (table.has(fileKey(file)) && hasRecordOf(table, { ...file, file })) continue
    const label = `saved ${file.at.slice(0, 10)}`
    const path =
      present === undefined ? file.path : pathBeside(file, label, (key) => files.has(key))
    const salvaged = { ...file, path }
    files.set(fileKey(salvaged), salvaged)
  }
  const changes = (await readQueue(disk, changeFiles)).filter(({ doneAt }) => doneAt === undefined)
  const paths = new FormerPaths(table)
  const unchangedAt = (key: string) =>
    files.get(key) ?? files.get(paths.targetOf(key) ?? '') ?? null
  const { shown } = new ChangedFiles(unchangedAt, changes)
  return Array.from(files, ([key, file]) => shown.get(key) ?? file)
}

async function readPending(disk: Disk): Promise<readonly FileRecord[]> {
  const commands = await readQueue(disk, commandFiles)
  const batches = await readQueue(disk, batchFiles)
  const replacements = await readQueue(disk, replacementFiles)
  return [
    ...commands.flatMap((command) => command.files.map((file) => pendingRecordOf(command, file))),
    ...[...batches.flat(), ...replacements].map((each) => pendingRecordOf(each, each.file)),
  ]
}

/** Skips what is damaged or unreadable. */
async function readQueue<Item>(disk: Disk, format: QueueFormat<Item>): Promise<readonly Item[]> {
  const listing = await disk.names(namesDir).catch(nullIfDiskFailed)
  const items: Item[] = []
  for (const number of format.numbersIn(listing ?? [])) {
    const item = await format.read(disk, number).catch(nullIfDiskFailed)
    if (item !== null) items.push(item)
  }
  return items
}
