import { expect, test } from 'vitest'
import { Holders, noRoomRepollMs, repollMs } from '../../../src-main/core/attachments/holders.ts'
import { Peers } from '../../../src-main/network/transport/peer-requests.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import type { RoomShortage } from '../../../src-shared/ipc/status.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'

const hash = 'a'.repeat(64)
const named = { source: '', path: 'a.png', hash, size: 1, type: 'image/png' }
const picture: FileRecord = { ...named, state: 'active', client: '1', at: '', changedAt: 5 }

/** Device 1 has the picture, and has heard what device 2 lacks. */
async function withReport(lacks: readonly string[], shortage: RoomShortage | null = null) {
  const members = ['1', '2']
  const records = [picture]
  const request = async () => ok({ index: 5, lacks, isAll: true })
  const clock = new ManualClock()
  const peers = new Peers({ online: () => ['2'], request })
  const holders = new Holders({
    selfId: '1',
    clock,
    peers,
    applied: () => 5,
    memberIds: () => members,
    records: () => records,
    here: () => new Set([hash]),
    shortageOf: () => shortage,
    changed: () => undefined,
  })
  holders.onTableChanged(5)
  const poll = async (): Promise<void> => {
    clock.advance(repollMs)
    holders.tick()
    await new Promise(setImmediate)
  }
  await poll()
  return { holders, peers, poll, members, records }
}

test('the status sentence and the badge show a new file as pending at the same time', async () => {
  const { holders, records } = await withReport([])
  expect(holders.isAnyLacking()).toBe(false)
  const added = { ...picture, path: 'b.png', changedAt: 6 }
  records.push(added)
  holders.onTableChanged(6)
  expect([holders.has('2', added), holders.isAnyLacking()]).toEqual([false, true])
})

test('no file counts as pending for a removed device', async () => {
  const { holders, members } = await withReport([hash])
  expect(holders.isAnyLacking()).toBe(true)
  members.pop()
  expect(holders.isAnyLacking()).toBe(false)
})

test('a device that fell asleep before it reported on a file may be its only holder', async () => {
  const { holders } = await withReport([hash])
  const later = { ...picture, changedAt: 6 }
  expect([holders.mayHave('2', picture), holders.mayHave('2', later)]).toEqual([false, true])
})

test.each(['tells of a loss', 'comes back'])(
  'a device that %s is queried for its files again',
  async (reason) => {
    const lacks: string[] = []
    const { holders, peers, poll } = await withReport(lacks)
    lacks.push(hash)
    await poll()
    expect(holders.has('2', picture)).toBe(true)
    if (reason === 'comes back') holders.markReportsStale()
    else await peers.handle('2', 'files/lost', null)
    await poll()
    expect(holders.has('2', picture)).toBe(false)
  },
)

test('no file counts as syncing for a device that is away', async () => {
  const { holders } = await withReport([hash])
  expect([holders.isAnyLacking(['2']), holders.isLacking('2')]).toEqual([false, true])
})

test('a device that has no room for what it lacks is polled less often', async () => {
  const lacks = [hash]
  const { holders, poll } = await withReport(lacks, { bytes: 1e6, files: 1, isFull: false })
  await poll()
  lacks.pop()
  for (let ms = repollMs; ms < noRoomRepollMs; ms += repollMs) await poll()
  expect(holders.has('2', picture)).toBe(false)
  await poll()
  expect(holders.has('2', picture)).toBe(true)
})
