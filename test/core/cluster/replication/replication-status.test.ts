import { expect, test } from 'vitest'
import {
  durabilityOf,
  ReplicationStatus,
} from '../../../../src-main/core/cluster/replication/replication-status.ts'

const members = ['1', '2', '3']
const table = (term: number, ...matches: number[]) => ({
  term,
  commit: 100,
  rows: matches.map((match, at) => ({ id: String(at + 1), match, online: true, boot: 1 })),
})
const rung = (
  replication: ReplicationStatus,
  index: number,
  more: { pending?: number; applied?: number } = {},
) =>
  durabilityOf(
    replication,
    { index, pending: more.pending ?? 0 },
    { members, applied: more.applied ?? index },
  )

test('a note on a lone device is reported as saved, never as safe', () => {
  const alone = { members: ['1'], applied: 9 }
  expect(durabilityOf(new ReplicationStatus('1'), { index: 5, pending: 0 }, alone)).toEqual({
    state: 'saved',
    holders: 1,
    members: 1,
  })
})

test('the replication level follows acknowledged indices', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 7, 5))
  expect(rung(replication, 5)).toEqual({ state: 'all', holders: 3, members: 3 })
  expect(rung(replication, 7)).toEqual({ state: 'safe', holders: 2, members: 3 })
  expect(rung(replication, 8)).toEqual({ state: 'saved', holders: 1, members: 3 })
})

test('a pending edit counts as saved on this device only', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 10, 10))
  expect(rung(replication, 5, { pending: 1 })).toEqual({ state: 'saved', holders: 1, members: 3 })
})

test('a new leader keeps the known progress of an offline member', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 7, 5))
  const asleep = { id: '2', match: 0, online: false, boot: 1 }
  replication.receive({ ...table(3, 10), rows: [...table(3, 10).rows, asleep] })
  expect(replication.heldIndex('2')).toBe(7)
  replication.receive({ ...table(3, 10), rows: [{ ...asleep, id: '9' }] })
  expect(replication.heldIndex('9')).toBe(null)
  replication.receive({ ...table(3, 10), rows: [{ ...asleep, id: '9', online: true }] })
  expect(replication.heldIndex('9')).toBe(0)
})

test('without a leader the count is unknown, and edits known to be safe stay safe', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 7, 5))
  expect(replication.tick(2)).toBe(false)
  expect(replication.tick(2)).toBe(true)
  expect(replication.tick(2)).toBe(false)
  expect(rung(replication, 7)).toEqual({ state: 'safe', holders: null, members: 3 })
  expect(replication.row('2')).toBeNull()
})

test('reports of a deposed leader are ignored', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(5, 10, 7, 5))
  expect(replication.receive(table(4, 99, 99, 99))).toBeNull()
  expect(rung(replication, 50)).toEqual({ state: 'saved', holders: 1, members: 3 })
})

test('reports which indices gained a holder', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 7, 5))
  expect(replication.receive(table(2, 10, 7, 5))).toBeNull()
  expect(replication.receive(table(2, 12, 9, 5))).toEqual({ from: 7, to: 12 })
})

test('uncommitted entries do not count as replicated', () => {
  const replication = new ReplicationStatus('1')
  replication.receive({ ...table(2, 10, 10, 5), commit: 9 })
  expect(rung(replication, 9)).toEqual({ state: 'safe', holders: 2, members: 3 })
  expect(rung(replication, 10)).toEqual({ state: 'saved', holders: 1, members: 3 })
})

test('a note is only as safe as the files that it shows', () => {
  const replication = new ReplicationStatus('1')
  const rows = ['1', '2', '3'].map((id) => ({ id, match: 9, online: true, boot: 1 }))
  replication.receive({ term: 1, commit: 9, rows })
  const group = { members: ['1', '2', '3'], applied: 9 }
  const rung = (...having: string[]) =>
    durabilityOf(
      replication,
      { index: 9, pending: 0, hasFiles: (id) => having.includes(id) },
      group,
    )
  expect(rung('1')).toEqual({ state: 'saved', holders: 1, members: 3, filesOn: 1 })
  expect(rung('1', '3')).toEqual({ state: 'safe', holders: 2, members: 3, filesOn: 2 })
  expect(rung('1', '2', '3')).toEqual({ state: 'all', holders: 3, members: 3 })
})

test('a member that has lost its log no longer counts as holding what it had acknowledged', () => {
  const replication = new ReplicationStatus('1')
  replication.receive(table(2, 10, 7, 5))
  replication.markLost('2')
  expect(rung(replication, 7)).toEqual({ state: 'saved', holders: 1, members: 3 })
  replication.receive(table(2, 10, 7, 5))
  expect(rung(replication, 5)).toEqual({ state: 'safe', holders: 2, members: 3 })
})
