import { expect, test } from 'vitest'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { Roster } from '../../../src-main/core/cluster/roster.ts'
import {
  readUnconfirmed,
  UnconfirmedMembers,
  unconfirmedMax,
} from '../../../src-main/core/cluster/unconfirmed-members.ts'
import { selectForHello } from '../../../src-main/network/transport/hello.ts'
import { LyingDisk } from '../../support/lying-disk.ts'

const record = (id: string, more = {}) => ({
  id,
  name: `Device ${id}`,
  addresses: [],
  pin: 'a'.repeat(64),
  addedAt: 20,
  removedAt: null,
  removedBy: null,
  ...more,
})

async function scene() {
  const disk = new LyingDisk()
  await disk.makeDir('identity')
  const log = { index: 10, table: new Map([['1', record('1', { addedAt: 1 })]]), changes: 0 }
  const roster = new Roster({
    selfId: '1',
    table: () => log.table,
    index: () => log.index,
    confState: () => emptyConfState,
    seeds: [],
    hints: () => [],
  })
  const members = new UnconfirmedMembers({ disk, stored: [], roster, changed: () => log.changes++ })
  const others = () => roster.otherRecords().map(({ id }) => id)
  return { disk, log, roster, members, others }
}

test('[E35] a record admits its device until the log reaches the claimed addition without it', async () => {
  const { log, roster, members, others } = await scene()
  await members.add(record('2'))
  log.index = 19
  members.check()
  expect([others(), log.changes]).toEqual([['2'], 1])
  expect(selectForHello(roster.addressBook()).map(({ id }) => id)).toEqual(['1'])
  log.index = 20
  members.check()
  expect([others(), log.changes]).toEqual([[], 2])
})

test('[E35] the log’s record replaces it, and so does a peer’s tombstone', async () => {
  const { log, roster, members } = await scene()
  await members.add(record('2'))
  await members.add(record('3'))
  log.table.set('2', record('2', { pin: 'b'.repeat(64) }))
  roster.learn([record('3', { removedAt: 30 })])
  expect(roster.otherRecords()).toEqual([log.table.get('2')])
})

test('[E35] a record that cannot be stored admits nobody', async () => {
  const { disk, members, others } = await scene()
  disk.capacity = 0
  await expect(members.add(record('2'))).rejects.toMatchObject({ failure: 'full' })
  expect(others()).toEqual([])
})

test('only the newest records are stored', async () => {
  const { disk, members } = await scene()
  const storedIds = async () => (await readUnconfirmed(disk)).map(({ id }) => id)
  for (let id = 2; id < 2 + unconfirmedMax; id++) await members.add(record(String(id)))
  expect(await storedIds()).toContain('2')
  await members.add(record('99'))
  expect(await storedIds()).toHaveLength(unconfirmedMax)
  expect(await storedIds()).not.toContain('2')
})
