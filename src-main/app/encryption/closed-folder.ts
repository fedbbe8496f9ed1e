import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { DeviceKeys } from '../../features/backup/device-keys.ts'
import { fileVault } from '../../network/identity/vault.ts'
import { DiskFailed } from '../../storage/disk/disk.ts'
import { lockAfterCommands } from '../../storage/host/directory-lock.ts'
import { NodeDisk } from '../../storage/host/node-disk.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import { type DeviceOpenError, inUse, unusable } from '../device/open-errors.ts'
import { type DataDiskOptions, openDataDisk } from './data-disk.ts'
import type { DataDisk } from './encrypted-folder.ts'

type Options = Omit<DataDiskOptions, 'random'>

/** Locks a data folder in which no device runs, finishes its conversion, and runs `work` on its files. */
export async function withClosedFolder<T>(
  dataDir: string,
  options: Options,
  work: (data: DataDisk) => Promise<T>,
): Promise<Outcome<T, DeviceOpenError>> {
  try {
    const lock = await lockAfterCommands(dataDir)
    if (!lock.ok) return fail(inUse(dataDir, lock.error.pid))
    const stored = new NodeDisk(dataDir, undefined, undefined, lock.value.check)
    try {
      const opened = await openDataDisk(stored, { ...options, random: systemRandom })
      return opened.ok ? ok(await work(opened.value)) : opened
    } finally {
      await stored.close()
      await lock.value.release()
    }
  } catch (cause) {
    if (!(cause instanceof DiskFailed || (cause instanceof Error && 'syscall' in cause)))
      throw cause
    return fail(unusable(dataDir, cause))
  }
}

/** Puts the next backups under the folder's present secrets. If that fails, the recovery code still opens them. */
export async function updateBackupKeys(data: DataDisk, key: Options['key']): Promise<void> {
  const keys = new DeviceKeys(data.disk, fileVault, () => data.keys)
  await keys.follow(key?.takePassphrase?.()).catch(() => undefined)
}

/** For the shell whose device has turned encryption on or off, and is closed now. */
export function convertFolder(
  dataDir: string,
  options: Options,
): Promise<Outcome<null, DeviceOpenError>> {
  return withClosedFolder(dataDir, options, async () => null)
}
