import { expect, test } from 'vitest'
import { Holders } from '../../../../src-main/core/attachments/holders.ts'
import {
  ConfirmedFile,
  confirmedEveryMs,
  confirmedFile,
  seenEveryMs,
  storedLacksMax,
} from '../../../../src-main/core/cluster/replication/confirmed-file.ts'
import {
  ConfirmedMemory,
  type ConfirmedMemoryPorts,
} from '../../../../src-main/core/cluster/replication/confirmed-memory.ts'
import { ReplicationStatus } from '../../../../src-main/core/cluster/replication/replication-status.ts'
import { Peers } from '../../../../src-main/network/transport/peer-requests.ts'
import { replaceFile } from '../../../../src-main/storage/disk/durable.ts'
import { fail } from '../../../../src-shared/basics/outcome.ts'
import { ManualClock } from '../../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../../support/lying-disk.ts'

const seen = '2026-11-20T11:00:00.000Z'
const hashOf = (n: number): string => n.toString(16).padStart(64, '0')
const log = { debug() {}, info() {}, warn() {}, error() {} }

async function newDisk(): Promise<LyingDisk> {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  return disk
}

/** One run of device 1, in a group with 2 and 3, whose log ends at 10. */
async function run(disk: LyingDisk, more: Partial<ConfirmedMemoryPorts> = {}) {
  const clock = new ManualClock()
  const file = await ConfirmedFile.open({ disk, clock, log })
  const replication = new ReplicationStatus('1')
  const holders = new Holders({
    selfId: '1',
    clock,
    applied: () => 10,
    memberIds: () => ['1', '2', '3'],
    records: () => [],
    here: () => new Set<string>(),
    shortageOf: () => null,
    changed() {},
    peers: new Peers({ online: () => [], request: async () => fail({ kind: 'lost' }) }),
  })
  const memory = new ConfirmedMemory({
    selfId: '1',
    file,
    replication,
    holders,
    others: () => ['2', '3'],
    applied: () => 10,
    lastIndex: () => 10,
    isFenced: () => false,
    isConnected: () => false,
    lastSeen: () => null,
    ...more,
  })
  memory.start()
  const report = (id: string, match: number, online = true) =>
    replication.receive({ term: 1, commit: 20, rows: [{ id, match, online, boot: null }] })
  const tick = (): Promise<void> => {
    memory.tick()
    return file.close()
  }
  const confirmed = () => ['2', '3'].map((id) => replication.confirmedIndex(id))
  return { clock, replication, holders, memory, report, tick, confirmed }
}

/** After a run in which 2 confirmed index 9 and all attachments but one, and 3 confirmed index 4. */
async function usedDisk(): Promise<LyingDisk> {
  const disk = await newDisk()
  const first = await run(disk, { lastSeen: (id) => (id === '2' ? seen : null) })
  first.report('2', 9)
  first.report('3', 4)
  first.holders.remember('2', { index: 8, lacks: [hashOf(1)] })
  await first.tick()
  return disk
}

const textOf = async (disk: LyingDisk): Promise<string> =>
  Buffer.from(await disk.read(confirmedFile.path, 0, 100_000)).toString()

test('[E4] confirmations and "last seen" survive restarts without contact', async () => {
  const disk = await usedDisk()
  await (await run(disk)).tick()
  const { confirmed, memory, holders } = await run(disk)
  expect(confirmed()).toEqual([9, 4])
  expect([memory.lastSeen('2'), memory.lastSeen('3')]).toEqual([seen, null])
  const has = (n: number, changedAt: number) => holders.has('2', { hash: hashOf(n), changedAt })
  expect([has(2, 8), has(1, 8), has(2, 9)]).toEqual([true, false, false])
})

test('version 1 of the file keeps its format', async () => {
  const members = `{"2":{"index":9,"seen":"${seen}","files":{"index":8,"lacks":["${hashOf(1)}"]}},"3":{"index":4,"seen":null,"files":null}}`
  expect((await textOf(await usedDisk())).replace(/\d+}$/, 'N}')).toBe(
    `{"version":1,"confirmed":{"device":"1","applied":10,"members":${members}},"crc32":N}`,
  )
})

test.each<[string, Partial<ConfirmedMemoryPorts>, number[]]>([
  ['a member that was removed', { others: () => ['3'] }, [0, 4]],
  ['a member that came back with an older copy', { isFenced: (id) => id === '2' }, [0, 4]],
  ['a log that has become shorter', { lastIndex: () => 9 }, [0, 0]],
  ['the file of another device', { selfId: '7' }, [0, 0]],
])('[E4] nothing is claimed for %s', async (_, more, expected) => {
  const { confirmed, holders } = await run(await usedDisk(), more)
  expect(confirmed()).toEqual(expected)
  expect(holders.reportOf('2', storedLacksMax)).toBeNull()
})

test.each<[string, (text: string) => string]>([
  ['a changed digit', (text) => text.replace('"index":4', '"index":9')],
  ['a torn write', (text) => text.slice(0, 40)],
  ['no content', () => ''],
  ['a newer version', (text) => text.replace('"version":1', '"version":2')],
])('a file with %s claims nothing, and is replaced', async (_, change) => {
  const disk = await usedDisk()
  await replaceFile(disk, confirmedFile.path, Buffer.from(change(await textOf(disk))))
  const second = await run(disk)
  expect(second.confirmed()).toEqual([0, 0])
  second.report('2', 7)
  await second.tick()
  expect((await run(disk)).confirmed()).toEqual([7, 0])
})

test('[E4] what a member holds now replaces what was remembered, also in the file', async () => {
  const disk = await usedDisk()
  const second = await run(disk)
  second.report('2', 0, false)
  expect(second.replication.heldIndex('2')).toBe(9)
  expect(second.report('2', 6)).toEqual({ from: 0, to: 9 })
  expect(second.replication.disprove('3', 4)).toBe(false)
  expect(second.replication.disprove('3', 3)).toBe(true)
  await second.tick()
  const third = await run(disk)
  expect(third.confirmed()).toEqual([6, 0])
  third.replication.markLost('2')
  await third.tick()
  const fourth = await run(disk)
  expect([fourth.confirmed(), fourth.holders.reportOf('2', 1)]).toEqual([[0, 0], null])
})

test('no index beyond the applied log is stored', async () => {
  const disk = await newDisk()
  const first = await run(disk)
  first.report('2', 15)
  await first.tick()
  expect((await run(disk)).confirmed()).toEqual([10, 0])
})

test(`changes are written at most every ${confirmedEveryMs} ms, and never synced`, async () => {
  const disk = await newDisk()
  disk.sync = disk.syncDir = () => Promise.reject(new Error('synced'))
  const { clock, report, tick } = await run(disk)
  report('2', 5)
  await tick()
  report('2', 6)
  clock.advance(confirmedEveryMs - 1)
  await tick()
  expect((await run(disk)).confirmed()).toEqual([5, 0])
  clock.advance(1)
  await tick()
  expect((await run(disk)).confirmed()).toEqual([6, 0])
})

test(`"last seen" of a connected member is written every ${seenEveryMs} ms`, async () => {
  const disk = await newDisk()
  let now = seen
  const { clock, tick } = await run(disk, { isConnected: () => true, lastSeen: () => now })
  await tick()
  now = '2026-11-20T11:05:00.000Z'
  clock.advance(seenEveryMs - 1)
  await tick()
  expect((await run(disk)).memory.lastSeen('2')).toBe(seen)
  clock.advance(1)
  await tick()
  expect((await run(disk)).memory.lastSeen('2')).toBe(now)
})

test(`a member that lacks more than ${storedLacksMax} attachments is stored as holding none`, async () => {
  const disk = await newDisk()
  const first = await run(disk)
  const lacking = (length: number) => ({
    index: 8,
    lacks: Array.from({ length }, (_, n) => hashOf(n)),
  })
  first.holders.remember('2', lacking(storedLacksMax))
  first.holders.remember('3', lacking(storedLacksMax + 1))
  await first.tick()
  const { holders } = await run(disk)
  expect(['2', '3'].map((id) => holders.has(id, { hash: hashOf(999), changedAt: 8 }))).toEqual([
    true,
    false,
  ])
})

test('a device that is alone writes no file', async () => {
  const disk = await newDisk()
  await (await run(disk, { others: () => [] })).tick()
  expect(await disk.list('identity')).toEqual([])
})
