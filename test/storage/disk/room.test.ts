import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  editsReserveBytesMax,
  editsReserveShareMax,
  Room,
  remeasureBytes,
} from '../../../src-main/storage/disk/room.ts'
import { measureSpace } from '../../../src-main/storage/host/disk-space.ts'
import { roomy } from '../../support/room.ts'

function roomOn(total: number, free: number) {
  const disk = { total, free, snapshots: [] as number[], listings: 0 }
  const room = new Room({
    measure: async () => disk,
    snapshotIndex: () => disk.snapshots.length,
    listSnapshots: async () => {
      disk.listings++
      return disk.snapshots.map((size) => ({ name: 'snapshot', size }))
    },
  })
  return { room, disk }
}

const edge = editsReserveBytesMax / editsReserveShareMax

test.each([
  [1e12, editsReserveBytesMax],
  [edge, editsReserveBytesMax],
  [edge - 8, editsReserveBytesMax - 2],
])(
  'a disk of %i bytes keeps %i for edits, and half of that from own files',
  async (total, kept) => {
    const { room } = roomOn(total, kept)
    expect([await room.spare('fetched'), await room.spare('own')]).toEqual([0, kept / 2])
  },
)

test('the reserve grows with the snapshots, which are listed once each', async () => {
  const { room, disk } = roomOn(1e12, editsReserveBytesMax)
  disk.snapshots = [700, 50]
  expect([await room.spare('fetched'), await room.spare('fetched')]).toEqual([-750, -750])
  expect(disk.listings).toBe(1)
})

test('a guarded write may take the last spare byte, and not one more', async () => {
  const { room, disk } = roomOn(1e12, editsReserveBytesMax + 10)
  const requireRoom = room.guard('fetched', 'film')
  await requireRoom(10)
  disk.free -= 10
  await expect(requireRoom(1)).rejects.toMatchObject({ failure: 'full' })
})

test('a guarded write notices in time that another program has taken the room', async () => {
  const { room, disk } = roomOn(1e12, 1e11)
  const requireRoom = room.guard('own', 'film')
  await requireRoom(1)
  disk.free = 0
  await requireRoom(remeasureBytes - 1)
  await expect(requireRoom(1)).rejects.toMatchObject({ failure: 'full' })
})

test('everything seems to fit where the system does not tell the free space', async () => {
  expect(await measureSpace(join(tmpdir(), 'no', 'such', 'folder'))).toBeNull()
  expect(await roomy.spare('fetched')).toBe(Number.POSITIVE_INFINITY)
})
