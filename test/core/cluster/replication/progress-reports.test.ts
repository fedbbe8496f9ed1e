import { expect, test } from 'vitest'
import { commitFlushTicks } from '../../../../src-main/consensus/replica/log-writer.ts'
import { NotesByIndex } from '../../../../src-main/core/cluster/replication/notes-by-index.ts'
import { ProgressReports } from '../../../../src-main/core/cluster/replication/progress-reports.ts'
import { ReplicationStatus } from '../../../../src-main/core/cluster/replication/replication-status.ts'
import type { StatusTable } from '../../../../src-main/network/transport/member-messages.ts'
import { ReplicaWorld } from '../../../support/replica-world.ts'

test('a new leader does not report entries that are not yet on its disk', async () => {
  const world = new ReplicaWorld(3)
  await world.elect(1)
  const { journal, replica } = world.member(2)
  await world.run(commitFlushTicks)
  const held = journal.entries.at(-1)?.index ?? 0
  journal.hold()
  world.propose(world.member(1), 'on the two others')
  await world.settle()
  const status = replica.status()
  if (status === null) throw new Error('it runs')
  expect(status.basic.hardState.commit).toBe(held + 1)
  expect(status.basic.durable).toBe(held)

  // As raft has it from the moment of an election on.
  const match = held + 1
  const progress = new Map(
    [...(world.member(1).replica.status()?.progress ?? [])].map(([id, each]) => [
      id,
      { ...each, match },
    ]),
  )
  const reported: StatusTable[] = []
  const standing = new ProgressReports({
    heartbeatMs: () => 200,
    selfId: '2',
    replication: new ReplicationStatus('2'),
    byIndex: new NotesByIndex(),
    hours: { local: { on: 1, of: 2 }, of: () => null, silence: () => null },
    raft: () => ({ ...status, progress }),
    applied: () => match,
    present: () => ['1', '2', '3'],
    isJoining: () => false,
    isOnline: () => true,
    roomOf: () => null,
    bootOf: () => 1,
    broadcast: (table) => reported.push(table),
    onReport: () => undefined,
    notes: () => undefined,
    status: () => undefined,
  })
  standing.report()
  expect(reported[0]?.rows.map((row) => [row.id, row.match])).toEqual([
    ['1', match],
    ['2', held],
    ['3', match],
  ])
  journal.release()
})

test.each([
  ['no note of a lone device', ['1'], []],
  ['the notes of a group', ['1', '2'], ['a']],
])('the first report after a start changes %s', (_what, members, expected) => {
  const byIndex = new NotesByIndex()
  byIndex.touch('a', 3)
  const changed: string[] = []
  const reports = new ProgressReports({
    replication: new ReplicationStatus('1'),
    byIndex,
    present: () => members,
    onReport: () => undefined,
    notes: (ids: Iterable<string>) => changed.push(...ids),
    status: () => undefined,
  } as unknown as ConstructorParameters<typeof ProgressReports>[0])
  const rows = members.map((id) => ({ id, match: 5 }))
  reports.receive({ term: 1, commit: 5, rows } as unknown as StatusTable)
  expect(changed).toEqual(expected)
})

test('a report in which only a member has gone offline changes the status', () => {
  let statuses = 0
  const reports = new ProgressReports({
    replication: new ReplicationStatus('1'),
    byIndex: new NotesByIndex(),
    present: () => ['1', '2', '3'],
    onReport: () => undefined,
    notes: () => undefined,
    status: () => statuses++,
  })
  const counts = ['123', '123', '12', '12', '123'].map((online) => {
    const rows = [...'123'].map((id) => ({ id, match: 5, online: online.includes(id) }))
    reports.receive({ term: 1, commit: 5, rows })
    return statuses
  })
  expect(counts).toEqual([1, 1, 2, 2, 3])
})
