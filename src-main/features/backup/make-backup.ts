/** Makes one backup in a device's set. The backup gets its final name only after a test restore. [K1] */
import { rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { syncDirOrFail } from '../../storage/disk/durable.ts'
import { withDisk } from '../../storage/host/node-disk.ts'
import { DamagedAttachment } from './errors.ts'
import { nameAt, partialSuffix, removePartial } from './folder.ts'
import { type BackupSource, type Writing, writeBackup } from './write.ts'

/** Returns the backup's path. */
export async function makeBackup(
  set: string,
  source: BackupSource,
  writing: Writing,
  verify: (path: string) => Promise<void>,
): Promise<string> {
  await stat(set) // never created here: the mount point of an unplugged disk would be filled
  await removePartial(set)
  const name = nameAt(writing.createdAt)
  const partial = name + partialSuffix
  await withDisk(set, async (disk) => {
    const replaced = new Set<string>()
    const leftOut = new Set<string>()
    const content: BackupSource['content'] = async (file) =>
      leftOut.has(file.hash) ? null : source.content(file)
    for (;;) {
      try {
        await writeBackup(disk, partial, { ...source, content }, writing)
        await verify(join(set, partial))
        break
      } catch (error) {
        await disk.close()
        await removePartial(set).catch(() => undefined)
        if (!(error instanceof DamagedAttachment) || leftOut.has(error.hash)) throw error
        // Damaged twice: this device's own copy is bad, and must not stop the backup of the rest.
        if (replaced.has(error.hash)) leftOut.add(error.hash)
        // Storing the attachment anew repairs the older backups too.
        replaced.add(error.hash)
        await rm(join(set, error.file), { force: true })
      }
    }
    await disk.close()
    await disk.rename(partial, name)
    await syncDirOrFail(disk, '')
  })
  return join(set, name)
}
