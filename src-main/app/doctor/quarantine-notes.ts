import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { zipOfNotes } from '../../features/export/write-zip.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import {
  makeDurableDir,
  removeIfThere,
  syncDirOrFail,
  syncOrFail,
  writeChunks,
} from '../../storage/disk/durable.ts'

/** Saves this device's notes as a zip of Markdown before its state is replaced. Durable when it resolves. */
export async function quarantineNotes(
  disk: Disk,
  index: number,
  notes: Iterable<ExportedNote>,
): Promise<void> {
  const file = `old/differing-at-${index}.zip`
  await makeDurableDir(disk, 'old')
  await removeIfThere(disk, file) // an earlier attempt may have left a longer file
  await writeChunks(disk, file, zipOfNotes(notes))
  await syncOrFail(disk, file)
  await syncDirOrFail(disk, 'old')
}
