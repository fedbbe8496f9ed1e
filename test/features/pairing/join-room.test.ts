import { expect, test } from 'vitest'
import {
  bytesNeeded,
  JoinRoom,
  joinMarginBytes,
  noteOverheadBytes,
} from '../../../src-main/features/pairing/join-room.ts'
import { diskUnder } from '../../../src-main/storage/disk/disk-under.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

async function scene(free: number | null = null) {
  const disk = new LyingDisk()
  for (const dir of ['identity', 'notes']) await disk.makeDir(dir)
  const measure = async () => (free === null ? null : { free, total: 1e9 })
  return { disk, room: new JoinRoom(diskUnder(disk, ''), measure) }
}

const notes = (lengths: Record<string, number>) =>
  new Map(Object.entries(lengths).map(([id, length]) => [id, { body: { length } }]))

test('[E36] the estimate counts an own note only if the group lacks it', () => {
  expect(bytesNeeded(notes({}), notes({}))).toBe(joinMarginBytes)
  expect(bytesNeeded(notes({ a: 1_000 }), notes({ a: 1_000, b: 10 }))).toBe(
    joinMarginBytes + 2 * noteOverheadBytes + 3_000 + 40,
  )
})

test.each([
  [1_000, 1_100, false],
  [1_000, 1_101, true],
  [null, 1e12, false],
])('[E36] with %s bytes free and 100 in note files, %i exhaust the room: %s', async (...row) => {
  const [free, needed, isExhausted] = row
  const { room } = await scene(free)
  await room.disk.write('notes/a.json', 0, new Uint8Array(100))
  await room.require(needed)
  expect(room.isExhausted).toBe(isExhausted)
})

test('[E36] a write that fits only in part exhausts the room, and none follows it', async () => {
  const { disk, room } = await scene()
  disk.capacity = 99
  const write = (name: string) => room.disk.write(name, 0, new Uint8Array(100))
  await expect(write('notes/a.json')).rejects.toMatchObject({ failure: 'full' })
  await room.exhausted
  disk.capacity = Number.POSITIVE_INFINITY
  await expect(write('notes/b.json')).rejects.toMatchObject({ failure: 'full' })
  expect(await disk.names('notes')).toEqual(['a.json'])
})

test('[E36] a record beside the identity that does not fit ends no join', async () => {
  const { disk, room } = await scene()
  disk.capacity = 0
  await expect(room.disk.write('identity/hours.json', 0, new Uint8Array(9))).rejects.toThrow()
  expect(room.isExhausted).toBe(false)
})
