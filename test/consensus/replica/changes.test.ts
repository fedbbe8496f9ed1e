import { expect, test } from 'vitest'
import type { ConfChangeSingle, Entry } from '../../../src-main/consensus/raft/entry.ts'
import { newMessage } from '../../../src-main/consensus/raft/message.ts'
import { encodeConfChangeV2 } from '../../../src-main/consensus/raft/wire/conf-change.ts'
import {
  commitFlushTicks,
  fullDiskRetryTicks,
} from '../../../src-main/consensus/replica/log-writer.ts'
import {
  diskBroken,
  diskFull,
  type Member,
  ReplicaWorld,
  stagedOf,
} from '../../support/replica-world.ts'

function removing(...ids: readonly bigint[]) {
  const changes = ids.map((nodeId): ConfChangeSingle => ({ type: 'ConfChangeRemoveNode', nodeId }))
  const transition = 'ConfChangeTransitionAuto'
  return { kind: 'v2', transition, changes, context: null } as const
}

/** Its disk takes one batch after the other, until so many changes of the configuration are in its log; then no more. */
async function holdBehindChanges(world: ReplicaWorld, member: Member, count: number) {
  member.journal.hold()
  const changes = () => member.journal.entries.filter(({ type }) => type !== 'EntryNormal')
  for (let n = 0; changes().length < count && n < 50; n++) {
    member.journal.release()
    member.journal.hold()
    await world.settle()
  }
  expect(changes()).toHaveLength(count)
}

/** The power goes before anything more is on its disk; it comes back with what is there. */
async function lastGasp(world: ReplicaWorld, id: number): Promise<Member> {
  const { journal, replica } = world.member(id)
  journal.failWith = diskBroken
  journal.release()
  await world.settle()
  await replica.stop()
  const member = await world.restart(id)
  journal.failWith = null
  return member
}

test('[R1] a configuration change is applied only once its commit is durable', async () => {
  const world = new ReplicaWorld(2)
  const leader = await world.elect(1)
  await world.run(1)
  void leader.replica.proposeConfChange(removing(2n))
  await holdBehindChanges(world, leader, 1)
  // Agreed, as the other one knows, but the leader's disk does not: the change is not in force there.
  expect(leader.journal.waiting).toBe(1)
  expect(leader.replica.confState.voters).toEqual([1n, 2n])
  leader.journal.release()
  await world.settle()
  expect(leader.replica.confState.voters).toEqual([1n])
  expect(leader.journal.hardState.commit).toBeGreaterThanOrEqual(
    leader.journal.entries.at(-1)?.index ?? Number.POSITIVE_INFINITY,
  )
  world.isolate(2)
  const again = await world.restart(1)
  await world.run(1)
  expect(again.replica.confState.voters).toEqual([1n])
  await world.elect(1)
})

test('[R1] a full disk keeps a change waiting until there is space', async () => {
  const world = new ReplicaWorld(2)
  const leader = await world.elect(1)
  await world.run(1)
  void leader.replica.proposeConfChange(removing(2n))
  await holdBehindChanges(world, leader, 1)
  leader.journal.failWith = diskFull
  leader.journal.release()
  await world.run(2)
  expect(leader.blocked).toBe('full')
  expect(leader.replica.confState.voters).toEqual([1n, 2n])
  leader.journal.failWith = null
  await world.run(fullDiskRetryTicks + 1)
  expect(leader.replica.confState.voters).toEqual([1n])
  world.propose(leader, 'alone')
  await world.settle()
  expect(leader.machine.applied).toContain('alone')
})

test.each([
  ['2 to 1', 2, [2n], 1],
  ['3 to 1', 3, [2n, 3n], 2],
] as const)(
  '[R2] %s: the last voter crashes before it learns of the change, and learns it from the removed members’ longer logs (etcd#7625)',
  async (_, voters, removed, entries) => {
    const world = new ReplicaWorld(voters)
    const leader = await world.elect(1)
    await world.run(1)
    void leader.replica.proposeConfChange(removing(...removed))
    await holdBehindChanges(world, leader, entries)
    world.propose(leader, 'never on its own disk')
    await world.run(3)
    for (const id of removed) {
      const { replica, journal } = world.member(Number(id))
      expect(replica.confState).toMatchObject({ voters: [1n], votersOutgoing: [] })
      expect(journal.entries.at(-1)?.type).toBe('EntryNormal')
    }
    const last = await lastGasp(world, 1)
    expect(last.replica.confState.voters).toHaveLength(voters)
    await world.run(60)
    expect(world.leader()).toBe(undefined)

    const committed = world.member(Number(removed[0])).replica.lastCommitted()
    if (committed === null) throw new Error('something is agreed')
    last.replica.learnCommitted(committed)
    await world.run(25)
    expect(last.replica.confState).toMatchObject({ voters: [1n], votersOutgoing: [] })
    expect(world.leader()?.id).toBe(1n)
    world.propose(last, 'goes on')
    await world.settle()
    expect(last.machine.applied).toContain('goes on')
  },
)

test('[R2] a reported commit is accepted only for a matching entry, and never by a leader', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  await world.run(1)
  for (const id of [2, 3]) world.member(id).journal.hold()
  world.propose(leader, 'only here')
  await world.settle()
  const index = leader.journal.entries.at(-1)?.index ?? 0
  const { term } = leader.journal.hardState
  leader.replica.learnCommitted({ index, term })
  await world.settle()
  expect(leader.machine.applied).toEqual([])
  const { replica, machine } = world.member(2)
  replica.learnCommitted({ index, term: term + 1 })
  replica.learnCommitted({ index: index + 1, term })
  await world.settle()
  expect(machine.applied).toEqual([])
  expect(replica.basicStatus()?.hardState.commit).toBeLessThan(index)
})

/** Member 2, cut off from the others, and what its leader would send it. */
async function followerAlone(world: ReplicaWorld) {
  const leader = await world.elect(1)
  await world.run(1)
  world.isolate(2)
  const { replica, journal } = world.member(2)
  const { index: last = 0, term = 0 } = journal.entries.at(-1) ?? {}
  const entry = (index: number, text?: string): Entry => {
    const data = text === undefined ? null : new TextEncoder().encode(text)
    return { type: 'EntryNormal', term, index, data }
  }
  const change = (index: number): Entry => {
    const changes: ConfChangeSingle[] = [{ type: 'ConfChangeUpdateNode', nodeId: 3n }]
    const transition = 'ConfChangeTransitionAuto'
    const data = encodeConfChangeV2({ kind: 'v2', transition, changes, context: null })
    return { type: 'EntryConfChangeV2', term, index, data }
  }
  const append = async (entries: readonly Entry[], commit: number) => {
    const index = (entries[0]?.index ?? 0) - 1
    const fields = { to: 2n, from: leader.id, term, index, logTerm: term, entries, commit }
    replica.receive(newMessage('MsgApp', fields))
    await world.settle()
  }
  const commit = async (index: number) => {
    replica.receive(newMessage('MsgHeartbeat', { to: 2n, from: leader.id, term, commit: index }))
    await world.settle()
  }
  return { last, entry, change, append, commit }
}

test('a configuration change is applied in order among the entries, each once', async () => {
  const world = new ReplicaWorld(3)
  const { last, entry, change, append } = await followerAlone(world)
  const { machine } = world.member(2)
  machine.applyConfChange = async () => {
    machine.applied.push('a change')
  }
  const entries = [entry(last + 1, 'a'), change(last + 2), entry(last + 3, 'b')]
  await append(entries, last + 3)
  expect(machine.applied).toEqual(['a', 'a change', 'b'])
})

test('[R1] of several changes that are applied together each waits for its own commit index', async () => {
  const world = new ReplicaWorld(3)
  const { last, entry, change, append, commit } = await followerAlone(world)
  const { machine, journal } = world.member(2)
  const durable: boolean[] = []
  machine.applyConfChange = async ({ index }) => {
    durable.push(journal.hardState.commit >= index)
  }
  await append([change(last + 1), change(last + 2)], last)
  journal.hold() // so that the commit index comes behind a write that is under way
  await append([entry(last + 3)], last)
  await commit(last + 2)
  journal.release()
  await world.settle()
  expect(durable).toEqual([true, true])
})

test('[R1] a snapshot that waits for such a change has its commit index written', async () => {
  const world = new ReplicaWorld(3)
  const { last, entry, change, append, commit } = await followerAlone(world)
  const { machine, journal, replica } = world.member(2)
  machine.hold()
  await append([entry(last + 1), change(last + 2)], last + 1)
  await commit(last + 2)
  const { term } = journal.hardState
  const confState = { ...replica.confState }
  const metadata = { index: last + 50, term, confState }
  const snapshot = { data: null, metadata }
  const message = newMessage('MsgSnap', { from: 1n, to: 2n, term, snapshot })
  replica.receiveSnapshot(message, stagedOf({ metadata, records: [] }))
  await world.settle()
  expect(machine.restores).toBe(0)
  machine.release()
  await world.settle()
  expect([machine.restores, replica.applied, world.member(2).halted]).toEqual([1, last + 50, null])
})

test('[R2] a commit report carries the terms of its entry and of its sender', async () => {
  const world = new ReplicaWorld(3)
  expect(world.member(1).replica.lastCommitted()).toEqual({ index: 1, term: 1, reporterTerm: 1 })
  const leader = await world.elect(1)
  await world.run(1)
  const committed = leader.replica.lastCommitted()
  const { index = 0, term = 0 } = leader.journal.entries.at(-1) ?? {}
  expect(committed).toEqual({ index, term, reporterTerm: term })
  world.isolate(2)
  const { replica } = world.member(2)
  replica.receive(newMessage('MsgAppResp', { to: 2n, from: 3n, term: term + 5 }))
  await world.settle()
  expect(replica.basicStatus()?.hardState.term).toBe(term + 5)
  expect(replica.lastCommitted()).toEqual({ index, term, reporterTerm: term + 5 })
})

test('[R1] a change waiting for its commit index does not overwrite a later one', async () => {
  const world = new ReplicaWorld(3)
  const { last, entry, change, append } = await followerAlone(world)
  const { journal, machine } = world.member(2)
  machine.hold()
  await append([entry(last + 1), change(last + 2)], last + 1)
  journal.hold()
  await append([entry(last + 3)], last + 3)
  machine.release() // the change is next, and its commit index is on its way to the disk
  await world.settle()
  journal.release()
  await world.settle()
  expect(journal.hardState.commit).toBe(last + 3)
  await append([entry(last + 4)], last + 3)
  expect(world.member(2).halted).toBe(null)
  expect(journal.entries.at(-1)?.index).toBe(last + 4)
  await world.run(commitFlushTicks)
  expect([world.member(2).halted, journal.hardState.commit]).toEqual([null, last + 3])
})
