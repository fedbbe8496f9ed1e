/** The one way to a data folder's files, encrypted or not. */
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Disk, HostDisk } from '../../storage/disk/disk.ts'
import { systemRandom } from '../../storage/host/system-random.ts'
import type { DeviceOpenError } from '../device/open-errors.ts'
import type { ConversionOptions, DataDisk } from './encrypted-folder.ts'
import { type FolderKey, openKeys } from './folder-key.ts'

export interface DataDiskOptions extends ConversionOptions {
  readonly key?: FolderKey | undefined
}

/** First finishes a conversion that was begun [LK6], so the caller must have locked the folder. */
export async function openDataDisk(
  stored: HostDisk,
  options: DataDiskOptions,
): Promise<Outcome<DataDisk, DeviceOpenError>> {
  const keys = await openKeys(stored, options.key)
  if (!keys.ok) return keys
  if (keys.value === null)
    return ok({ disk: stored, stored, keys: null, storedName: (name) => name })
  const { openEncrypted } = await import('./encrypted-folder.ts')
  return openEncrypted(stored, keys.value, options)
}

/** The files that are encrypted so far, for reading without the folder's lock. */
export async function sealedPartOf(disk: Disk, key: FolderKey): Promise<Disk> {
  const { openSealed } = await import('../../storage/sealed/conversion.ts')
  return openSealed({ disk, random: systemRandom }, key)
}
