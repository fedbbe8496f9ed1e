import { expect, test } from 'vitest'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { Roster, type RosterPorts } from '../../../src-main/core/cluster/roster.ts'
import {
  addressesMax,
  type MemberEntry,
  type MemberTable,
} from '../../../src-shared/members/member.ts'

const entry = (id: string, more: Partial<MemberEntry> = {}): MemberEntry => ({
  id,
  name: `Device ${id}`,
  addresses: [],
  pin: null,
  addedAt: Number(id),
  changedAt: Number(id),
  removedAt: null,
  removedBy: null,
  ...more,
})
const removed = { removedAt: 9, removedBy: '1' } as const

function roster(table: readonly MemberEntry[], more: Partial<RosterPorts> = {}): Roster {
  const members: MemberTable = new Map(table.map((each) => [each.id, each]))
  return new Roster({
    selfId: '1',
    table: () => members,
    index: () => 10,
    confState: () => emptyConfState,
    seeds: [],
    isLinked: () => false,
    row: () => null,
    holdsAll: () => false,
    hints: () => [],
    chosenAt: () => undefined,
    reportOf: () => undefined,
    hours: {
      local: { on: 1, of: 1 },
      of: () => null,
      away: () => 0,
      isSettled: false,
    },
    ...more,
  })
}
const removedIn = (book: Roster): string[] =>
  book
    .addressBook()
    .filter(({ removedAt }) => removedAt !== null)
    .map(({ id }) => id)

test('a device never announces its own removal to others', () => {
  expect(removedIn(roster([entry('1', removed), entry('2'), entry('3', removed)]))).toEqual(['3'])
  const reported = roster([entry('1'), entry('2')])
  reported.learn([entry('1', removed), entry('4')])
  expect(removedIn(reported)).toEqual([])
  expect(reported.addressBook().map(({ id }) => id)).toEqual(['1', '2', '4'])
})

test('a leaving member may connect while the joint configuration includes it', () => {
  const table = [entry('1'), entry('2'), entry('3', removed)]
  const joint = { ...emptyConfState, voters: [1n, 2n], votersOutgoing: [1n, 2n, 3n] }
  let confState = joint
  const book = roster(table, { confState: () => confState })
  expect(removedIn(book)).toEqual([])
  confState = { ...joint, votersOutgoing: [] }
  expect(removedIn(book)).toEqual(['3'])
})

test('a member’s recent addresses come before its join addresses, up to the table’s limit', () => {
  const joined = Array.from({ length: addressesMax }, (_, at) => `10.0.0.${at}:1`)
  const book = roster([entry('1'), entry('2', { addresses: joined })], {
    hints: (id) => (id === '2' ? ['10.9.9.9:1', '10.0.0.1:1'] : []),
  })
  const addresses = book.addressBook()[1]?.addresses ?? []
  expect(addresses.slice(0, 3)).toEqual(['10.9.9.9:1', '10.0.0.1:1', '10.0.0.0:1'])
  expect(addresses).toHaveLength(addressesMax)
})

test.each([
  ['its hello was refused', '0.7.0', undefined, false, true],
  ['another member has refused it', null, { isOlder: true }, false, true],
  ['it has reported since, through another member', '0.7.0', {}, false, false],
  ['it is connected, and has not reported yet', '0.9.0', { isOlder: true }, true, false],
  ['it is only offline', '0.8.0', undefined, false, false],
  ['nothing is known of it', null, undefined, false, false],
])('[N19] whether a member needs an update if %s', (_, version, report, isLinked, expected) => {
  const book = roster([entry('1'), entry('2')], {
    reportOf: () => report,
    isLinked: () => isLinked,
  })
  if (version !== null) book.onHello('2', { version, isJoining: false })
  expect(book.needsUpdate('2')).toBe(expected)
})
