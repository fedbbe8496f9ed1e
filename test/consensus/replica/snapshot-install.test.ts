/** Installing another member's snapshot in place of the local state. */
import { expect, test } from 'vitest'
import type { SnapshotMetadata } from '../../../src-main/consensus/raft/entry.ts'
import { emptyConfState } from '../../../src-main/consensus/raft/log/memory-storage.ts'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import { fullDiskRetryTicks } from '../../../src-main/consensus/replica/log-writer.ts'
import type { SnapshotLimits } from '../../../src-main/consensus/replica/snapshots.ts'
import { diskFull, type Member, ReplicaWorld, stagedOf } from '../../support/replica-world.ts'

const limits: SnapshotLimits = {
  entries: 10,
  bytes: Number.POSITIVE_INFINITY,
  trailingEntries: 2,
  trailingBytes: Number.POSITIVE_INFINITY,
}

const addLearner = {
  kind: 'v2',
  transition: 'ConfChangeTransitionAuto',
  changes: [{ type: 'ConfChangeAddLearnerNode', nodeId: 9n }],
  context: null,
} as const

async function proposeMany(world: ReplicaWorld, member: Member, count: number): Promise<void> {
  for (let n = 0; n < count; n++) world.propose(member, `entry ${n}`)
  await world.run(2)
}

test('a member that was away too long gets the same state, index and configuration by snapshot', async () => {
  const world = new ReplicaWorld(3, limits)
  const leader = await world.elect(1)
  world.isolate(3)
  void leader.replica.proposeConfChange(addLearner)
  await proposeMany(world, leader, 30)
  const late = world.member(3)
  expect(late.replica.confState.learners).toEqual([])
  world.heal()
  await world.run(15)
  expect([late.halted, late.machine.restores]).toEqual([null, 1])
  expect(late.machine.applied).toEqual(leader.machine.applied)
  expect(late.replica.applied).toBe(leader.replica.applied)
  expect(late.replica.confState.learners).toEqual([9n])
  const { hardState, snapshot } = late.journal
  expect(hardState.commit).toBeGreaterThanOrEqual(snapshot?.metadata.index ?? 0)
})

test('a member that accepts no appends gets a full snapshot on request, from the leader only', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  await world.run(2)
  const { replica, machine } = world.member(3)
  replica.holdAppends(true)
  await proposeMany(world, leader, 3)
  expect(machine.applied).toEqual([])
  await world.member(2).replica.sendState(3n)
  await world.settle()
  expect(machine.restores).toBe(0)
  await leader.replica.sendState(3n)
  await world.settle()
  expect([machine.restores, machine.applied]).toEqual([1, leader.machine.applied])
  replica.holdAppends(false)
  await proposeMany(world, leader, 1)
  expect(machine.applied).toEqual(leader.machine.applied)
})

/** Offers snapshots of these indexes to member 3 as they would arrive; tells which are thrown away. */
function offering(world: ReplicaWorld) {
  const thrownAway: number[] = []
  const { replica } = world.member(3)
  const confState = { ...emptyConfState, voters: [1n, 2n, 3n] }
  const offer = async (index: number): Promise<void> => {
    const metadata = { index, term: 2, confState }
    const snapshot = { data: null, metadata }
    const staged = stagedOf({ metadata, records: [] }, (each) => thrownAway.push(each))
    replica.receiveSnapshot(newMessage('MsgSnap', { from: 1n, to: 3n, term: 2, snapshot }), staged)
    await world.settle()
  }
  return { offer, thrownAway }
}

test('an unneeded snapshot is discarded when the next one arrives, or at shutdown', async () => {
  const world = new ReplicaWorld(3)
  const { offer, thrownAway } = offering(world)
  await offer(1)
  expect(thrownAway).toEqual([])
  await offer(5)
  expect([thrownAway, world.member(3).replica.applied]).toEqual([[1], 5])
  await offer(4)
  await world.member(3).replica.stop()
  expect(thrownAway).toEqual([1, 4])
})

test('39 (etcd#18055): a snapshot waiting for the disk is kept when the next one arrives', async () => {
  const world = new ReplicaWorld(3)
  const { offer, thrownAway } = offering(world)
  const member = world.member(3)
  member.journal.hold()
  member.replica.receive(newMessage('MsgHeartbeat', { from: 1n, to: 3n, term: 2 }))
  await world.settle()
  // This one waits for the disk too, and is no part of the snapshot behind it.
  const probe = { from: 1n, to: 3n, term: 2, index: 1, logTerm: 1 }
  member.replica.receive(newMessage('MsgApp', probe))
  await world.settle()
  await offer(5)
  await offer(9)
  member.journal.release()
  await world.settle()
  expect([member.halted, thrownAway, member.replica.applied]).toEqual([null, [], 9])
})

test('33 (etcd#2819): an installation interrupted by a full disk finishes when there is space', async () => {
  const world = new ReplicaWorld(3)
  const { offer, thrownAway } = offering(world)
  const member = world.member(3)
  member.journal.failWith = diskFull
  await offer(5)
  expect([member.blocked, member.replica.applied]).toEqual(['full', 1])
  member.journal.failWith = null
  world.isolate(3)
  await world.run(fullDiskRetryTicks)
  expect([member.blocked, member.halted, thrownAway]).toEqual([null, null, []])
  expect([member.replica.applied, member.machine.restores]).toEqual([5, 1])
})

test('[J4] a snapshot resent during a full disk is not installed twice', async () => {
  const world = new ReplicaWorld(3)
  const { offer, thrownAway } = offering(world)
  const member = world.member(3)
  member.journal.failWith = diskFull
  await offer(5)
  await offer(5)
  member.journal.failWith = null
  world.isolate(3)
  await world.run(fullDiskRetryTicks)
  expect([member.halted, thrownAway, member.replica.applied]).toEqual([null, [5], 5])
})

test('a snapshot counts as installed once its hard state is on disk and the state machine has all of it', async () => {
  const world = new ReplicaWorld(3)
  const { machine, journal, replica } = world.member(3)
  const restore = machine.restore.bind(machine)
  let goOn = (): void => undefined
  machine.restore = async (...state) => {
    await new Promise<void>((resolve) => {
      goOn = resolve
    })
    return restore(...state)
  }
  replica.receive(newMessage('MsgHeartbeat', { from: 1n, to: 3n, term: 2 }))
  await world.settle()
  journal.hold()
  await offering(world).offer(5)
  goOn()
  await world.settle()
  expect(machine.restores).toBe(0)
  journal.release()
  await world.settle()
  expect(replica.applied).toBe(1)
  goOn()
  await world.settle()
  expect([replica.applied, machine.restores]).toEqual([5, 1])
})

test('seed 700696: a local snapshot records the configuration at its index, even if a later one is already active', async () => {
  const world = new ReplicaWorld(3, { ...limits, entries: 1 })
  const leader = await world.elect(1)
  await world.run(2)
  const member = world.member(3)
  member.machine.hold()
  world.propose(leader, 'the machine is busy with this')
  await world.settle()
  void leader.replica.proposeConfChange(addLearner)
  await world.settle()
  world.isolate(3)
  const before = member.replica.applied
  const { term } = leader.journal.hardState
  const later = { ...emptyConfState, voters: [1n, 3n] }
  const metadata = { index: before + 50, term, confState: later }
  const snapshot = { data: null, metadata }
  const retained: SnapshotMetadata[] = []
  const save = member.journal.saveSnapshot.bind(member.journal)
  member.journal.saveSnapshot = async (local, ...rest) => {
    retained.push(local)
    return save(local, ...rest)
  }
  const message = newMessage('MsgSnap', { from: 1n, to: 3n, term, snapshot })
  member.replica.receiveSnapshot(message, stagedOf({ metadata, records: [] }))
  await world.settle()
  member.machine.release()
  await world.settle()
  expect(retained.map(({ confState }) => [confState.voters, confState.learners])).toContainEqual([
    [1n, 2n, 3n],
    [9n],
  ])
  expect(retained.map(({ confState }) => confState.voters)).not.toContainEqual([1n, 3n])
  expect([member.halted, member.replica.applied]).toEqual([null, before + 50])
  expect(member.replica.confState).toEqual(later)
})

test('a snapshot that failed to send is sent again', async () => {
  const world = new ReplicaWorld(3, limits)
  const leader = await world.elect(1)
  world.isolate(3)
  await proposeMany(world, leader, 30)
  const open = leader.journal.openSnapshot.bind(leader.journal)
  let failures = 1
  leader.journal.openSnapshot = async () => (failures-- > 0 ? null : open())
  world.heal()
  await world.run(15)
  expect(failures).toBeLessThan(0)
  expect(world.member(3).machine.applied).toEqual(leader.machine.applied)
})

test('a received snapshot waits for a local one that is being written', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'x')
  await world.run(2)
  world.isolate(3)
  const { journal, replica, machine } = world.member(3)
  const save = journal.saveSnapshot.bind(journal)
  let goOn = (): void => undefined
  journal.saveSnapshot = async (...snapshot) => {
    await new Promise<void>((resolve) => {
      goOn = resolve
    })
    return save(...snapshot)
  }
  const local = replica.snapshot()
  await offering(world).offer(50)
  expect(machine.restores).toBe(0)
  goOn()
  await local
  await world.settle()
  expect([machine.restores, replica.applied, journal.snapshot?.metadata.index]).toEqual([1, 50, 50])
})

test('a local snapshot waits until the state machine has finished applying', async () => {
  const world = new ReplicaWorld(1)
  const { machine, replica, journal } = await world.elect(1)
  const apply = machine.apply.bind(machine)
  let goOn = (): void => undefined
  machine.apply = async (entries) => {
    await apply(entries)
    await new Promise<void>((resolve) => {
      goOn = resolve
    })
  }
  world.propose(world.member(1), 'half applied')
  await world.settle()
  const snapshotting = replica.snapshot()
  await world.settle()
  expect(journal.snapshot?.records).toEqual([])
  goOn()
  await snapshotting
  expect([journal.snapshot?.metadata.index, journal.snapshot?.records.length]).toEqual([
    replica.applied,
    1,
  ])
})

test('entries that arrive in the same turn as a snapshot are appended after it', async () => {
  const world = new ReplicaWorld(3, limits)
  const leader = await world.elect(1)
  world.isolate(3)
  await proposeMany(world, leader, 30)
  const retained = leader.journal.snapshot
  if (retained === null) throw new Error('the leader has taken a snapshot')
  const { metadata } = retained
  const { index, term } = metadata
  const between = { from: 1n, to: 3n, term }
  const entries = [{ type: 'EntryNormal', term, index: index + 1, data: null }] as const
  const { replica } = world.member(3)
  replica.receiveSnapshot(
    newMessage('MsgSnap', { ...between, snapshot: { data: null, metadata } }),
    stagedOf(retained),
  )
  replica.receive(newMessage('MsgApp', { ...between, index, logTerm: term, entries }))
  await world.settle()
  expect(replica.logEnd).toEqual({ index: index + 1, term })
})
