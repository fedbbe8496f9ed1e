import { expect, test } from 'vitest'
import { relationTo } from '../../../src-main/features/pairing/relinking.ts'

const clusterId = 'c'.repeat(32)
const pin = 'a'.repeat(64)
const record = (id: string, addedAt: number, more = {}) => ({
  id,
  pin,
  addedAt,
  removedAt: null,
  ...more,
})

/** Device 1 was added at 20, and has applied 30. Member 2 was there before, 3 is removed, and a peer has named 4 as removed. */
function member({ self = {}, isOnline = false, isOutdated = false, met = undefined } = {}) {
  const table = [record('1', 20), record('2', 5), record('3', 6, { removedAt: 25 })]
  return {
    selfId: '1',
    identity: { clusterId },
    self,
    machine: { index: 30, state: { members: new Map(table.map((each) => [each.id, each])) } },
    roster: { addressBook: () => [...table, record('4', 31, { removedAt: 40 })] },
    network: { isOnline: () => isOnline },
    outdatedMembers: { has: () => isOutdated },
    files: { peerRecords: { get: () => met } },
  }
}

const claim = { clusterId, id: '2', pin, addedAt: 5, applied: 10, boot: 4, lastIndex: 10 }
const newcomer = { id: '9', addedAt: 31, applied: 31 }
const met = (boot: number, acknowledged: number) => ({ met: { boot, acknowledged } })

test.each([
  ['a member that has not heard of this one', {}, {}, 'member'],
  ['a member that is ahead', { applied: 50 }, {}, 'member'],
  ['a device that was added just after the applied index', newcomer, {}, 'unconfirmed'],
  ['an unknown one that claims the applied index', { ...newcomer, addedAt: 30 }, {}, 'stranger'],
  ['an unknown one that lacks its own addition', { ...newcomer, applied: 30 }, {}, 'stranger'],
  ['a member’s id with another key', { pin: 'b'.repeat(64) }, {}, 'stranger'],
  ['a removed device, however far ahead', { id: '3', applied: 50 }, {}, 'former'],
  ['one that only a peer has named as removed', { ...newcomer, id: '4' }, {}, 'former'],
  ['a member whose id is being retired', {}, { isOutdated: true }, 'former'],
  ['a member as it was last seen', {}, met(4, 10), 'member'],
  ['a copy with fewer starts', {}, met(5, 10), 'former'],
  ['a copy with a shorter log', {}, met(4, 11), 'former'],
  ['a copy that knows this device, for its hello to show', { applied: 20 }, met(5, 30), 'member'],
  ['a member that is connected', {}, { isOnline: true }, 'duplicate'],
  ['a device with this one’s id', { id: '1' }, {}, 'duplicate'],
  ['a member of another group', { clusterId: 'd'.repeat(32) }, {}, 'foreign'],
  ['anybody, once this device is removed', newcomer, { self: { isRemoved: true } }, 'foreign'],
  ['anybody, once this device is fenced', {}, { self: { isFenced: true } }, 'foreign'],
])('[E35] judging %s', (_, claimed, facts, kind) => {
  const other = { name: 'Other', addresses: [], member: { ...claim, ...claimed } }
  expect(relationTo(member(facts), other).kind).toBe(kind)
})
