/** Reads single records of a snapshot by key. */
import type { Disk } from '../disk/disk.ts'
import type { Chain, SnapshotFile } from './chain.ts'
import { FrameReader } from './frame-reader.ts'
import { type FrameOrder, frameTypes } from './snapshot-format.ts'

interface RecordLocation extends FrameOrder {
  readonly from: number
  readonly to: number
}

/** Made when a file is first asked for a record, which most files never are. */
const locationsByFile = new WeakMap<SnapshotFile, Promise<ReadonlyMap<string, RecordLocation>>>()

/** Null: the snapshot has no such record. Throws SnapshotDamaged, or what the disk throws. */
export async function findRecord(
  disk: Disk,
  chain: Chain,
  key: string,
): Promise<Uint8Array | null> {
  for (const file of chain) {
    const finding = locationsByFile.get(file) ?? locationsIn(disk, file)
    locationsByFile.set(file, finding)
    finding.catch(() => locationsByFile.delete(file)) // the next request tries again
    const location = (await finding).get(key)
    if (location === undefined) continue
    const reader = new FrameReader(disk, {
      name: file.name,
      from: location.from,
      size: location.to,
    })
    reader.resume(location)
    const { type, bytes } = await reader.next()
    return type === frameTypes.deleted ? null : bytes
  }
  return null
}

async function locationsIn(
  disk: Disk,
  { name, parts }: SnapshotFile,
): Promise<Map<string, RecordLocation>> {
  const locations = new Map<string, RecordLocation>()
  for (const part of parts) {
    const reader = new FrameReader(disk, { name, from: part.from, size: part.to })
    await reader.begin()
    await reader.next() // the head
    for (;;) {
      const { position: from, order } = reader
      const { type, key, end: to } = await reader.next()
      if (type === frameTypes.foot) break
      if (!locations.has(key)) locations.set(key, { from, to, ...order })
    }
  }
  return locations
}
