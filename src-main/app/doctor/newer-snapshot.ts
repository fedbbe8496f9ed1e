import { snapshotVersion } from '../../logic/replicated/snapshot-codec.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { salvage } from '../../storage/wal/salvage.ts'
import type { Newer } from './newer-files.ts'

/** A snapshot's file can be of a known version, and its records of a later one. A record begins with its version. */
export async function newerSnapshot(disk: Disk): Promise<readonly Newer[]> {
  for await (const { bytes } of (await salvage(disk)).records) {
    const version = bytes?.[0] ?? 0
    if (version > snapshotVersion) return [{ file: 'snap', version }]
  }
  return []
}
