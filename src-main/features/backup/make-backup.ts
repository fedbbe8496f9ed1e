/** Makes one backup in a device's set. The backup gets its final name only after a test restore. [K1] */
import { addAbortListener } from 'node:events'
import { join } from 'node:path'
import { syncDirOrFail } from '../../storage/disk/durable.ts'
import { DamagedAttachment } from './errors.ts'
import { nameAt, partialSuffix, removePartial, requireSet } from './folder.ts'
import { Patience, type PatiencePorts, writingMsMax } from './patience.ts'
import { type BackupInput, type Writing, writeBackup } from './write.ts'

/** Returns the backup's path. */
export async function makeBackup(
  set: string,
  input: BackupInput,
  writing: Writing,
  verify: (path: string) => Promise<void>,
  ports: PatiencePorts,
): Promise<string> {
  await requireSet(set) // never created here: the mount point of an unplugged disk would be filled
  // To make room. What is held does not stop the backup, and goes with the pruning.
  await removePartial(set, new Patience(ports, 0)).catch(() => undefined)
  const patience = new Patience(ports, writingMsMax)
  const name = nameAt(writing.createdAt)
  const partial = name + partialSuffix
  await patience.withDisk(set, async (disk) => {
    const replaced = new Set<string>()
    const leftOut = new Set<string>()
    const content: BackupInput['content'] = async (file) =>
      leftOut.has(file.hash) ? null : unlessAborted(input.content(file), writing.signal)
    for (;;) {
      try {
        await writeBackup(disk, partial, { ...input, content }, writing)
        await verify(join(set, partial))
        break
      } catch (error) {
        await disk.close()
        if (!(error instanceof DamagedAttachment) || leftOut.has(error.hash)) {
          await removePartial(set, new Patience(ports, 0)).catch(() => undefined)
          throw error
        }
        await patience.remove(join(set, partial))
        // Damaged twice: this device's own copy is bad, and must not stop the backup of the rest.
        if (replaced.has(error.hash)) leftOut.add(error.hash)
        // Storing the attachment anew repairs the older backups too.
        replaced.add(error.hash)
        await patience.remove(join(set, error.file))
      }
    }
    await disk.rename(partial, name)
    await syncDirOrFail(disk, '')
  })
  return join(set, name)
}

/** A content may have to be fetched first, and quitting must not wait for that. */
function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const listener = addAbortListener(signal, () => reject(signal.reason))
    void work.then(resolve, reject).finally(() => listener[Symbol.dispose]())
  })
}
