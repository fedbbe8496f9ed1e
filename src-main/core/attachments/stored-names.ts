/** Reads the names of attachments that a device has stored, and that the group has not committed. */
import type { AddFiles } from '../../../src-shared/files/command.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { decodeEntry } from '../../logic/replicated/command-codec.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { readSmallFile } from '../../storage/disk/durable.ts'
import { namesDir } from '../notes/stored-list.ts'
import { readBatches } from './carried/stored-additions.ts'

/** Null: the file is missing or damaged. */
export async function readAddFiles(disk: Disk, file: string): Promise<AddFiles | null> {
  const bytes = await readSmallFile(disk, file)
  const decoded = bytes === null ? null : decodeEntry(bytes)
  const command = decoded?.ok && decoded.value.kind === 'command' ? decoded.value.command : null
  return command?.kind === 'files.add' ? command : null
}

export function pendingRecords({
  client,
  at,
  files,
}: Pick<AddFiles, 'client' | 'at' | 'files'>): FileRecord[] {
  const metadata = { state: 'active', client, at, changedAt: Number.POSITIVE_INFINITY } as const
  return files.map((named) => ({ ...named, ...metadata }))
}

/** All that are readable, for a membership that does not open. */
export async function storedAdditions(disk: Disk): Promise<readonly FileRecord[]> {
  const records: FileRecord[] = []
  for (const name of await disk.names(namesDir)) {
    const command = /^\d+$/.test(name) ? await readAddFiles(disk, `${namesDir}/${name}`) : null
    if (command !== null) records.push(...pendingRecords(command))
  }
  for (const { additions } of await readBatches(disk)) {
    for (const { client, at, file } of (additions.ok && additions.value) || []) {
      records.push(...pendingRecords({ client, at, files: [file] }))
    }
  }
  return records
}
