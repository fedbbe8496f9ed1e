/** Reads single records of a snapshot by key. */
import type { Disk } from '../disk/disk.ts'
import type { Chain, SnapshotFile } from './chain.ts'
import { FrameReader } from './frame-reader.ts'
import { type FrameOrder, frameTypes } from './snapshot-format.ts'

interface Place extends FrameOrder {
  readonly from: number
  readonly to: number
}

/** Made when a file is first asked for a record, which most files never are. */
const placesByFile = new WeakMap<SnapshotFile, Promise<ReadonlyMap<string, Place>>>()

/** Null: the snapshot has no such record. Throws SnapshotDamaged, or what the disk throws. */
export async function findRecord(
  disk: Disk,
  chain: Chain,
  key: string,
): Promise<Uint8Array | null> {
  for (const file of chain) {
    const finding = placesByFile.get(file) ?? placesIn(disk, file)
    placesByFile.set(file, finding)
    finding.catch(() => placesByFile.delete(file)) // the next request tries again
    const place = (await finding).get(key)
    if (place === undefined) continue
    const reader = new FrameReader(disk, { name: file.name, from: place.from, size: place.to })
    reader.resume(place)
    const { type, bytes } = await reader.next()
    return type === frameTypes.deleted ? null : bytes
  }
  return null
}

async function placesIn(disk: Disk, { name, parts }: SnapshotFile): Promise<Map<string, Place>> {
  const places = new Map<string, Place>()
  for (const part of parts) {
    const reader = new FrameReader(disk, { name, from: part.from, size: part.to })
    await reader.begin()
    await reader.next() // the head
    for (;;) {
      const { position: from, order } = reader
      const { type, key, end: to } = await reader.next()
      if (type === frameTypes.foot) break
      if (!places.has(key)) places.set(key, { from, to, ...order })
    }
  }
  return places
}
