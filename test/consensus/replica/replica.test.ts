import { expect, test } from 'vitest'
import { transferContext } from '../../../src-main/consensus/raft/election.ts'
import { type Message, newMessage } from '../../../src-main/consensus/raft/message.ts'
import {
  commitFlushTicks,
  fullDiskRetryTicks,
} from '../../../src-main/consensus/replica/log-writer.ts'
import { diskBroken, diskFull, diskReadOnly, ReplicaWorld } from '../../support/replica-world.ts'

/** Asks member 2 for its vote, lease or no lease. */
function request(from: bigint, term: number, logTerm = 9): Message {
  return newMessage('MsgVote', { from, to: 2n, term, logTerm, index: 9, context: transferContext })
}

test('proposals on the leader or a follower are applied on every member in one order', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'a')
  world.propose(world.member(2), 'b')
  await world.settle()
  world.propose(world.member(3), 'c')
  await world.settle()
  await world.run(2)
  const [first, second, third] = [1, 2, 3].map((id) => world.member(id).machine.applied)
  expect(first).toHaveLength(3)
  expect(second).toEqual(first)
  expect(third).toEqual(first)
})

test('a vote does not leave before it is on disk (thesis §3.8; camunda#1068)', async () => {
  const world = new ReplicaWorld(3)
  for (const id of [2, 3]) world.member(id).journal.hold()
  world.member(1).replica.campaign()
  await world.settle()
  expect(world.leader()).toBe(undefined)
  expect(world.member(2).journal.hardState.vote).toBe(0n)
  world.member(2).journal.release()
  await world.settle()
  expect(world.leader()?.id).toBe(1n)
  expect(world.member(2).journal.hardState.vote).toBe(1n)
})

test('a vote blocked by a full disk is sent only once it is written', async () => {
  const world = new ReplicaWorld(3)
  world.isolate(3)
  const { journal } = world.member(2)
  journal.failWith = diskFull
  world.member(1).replica.campaign()
  await world.settle()
  expect(world.member(2).blocked).toBe('full')
  journal.failWith = null
  journal.hold()
  await world.run(fullDiskRetryTicks)
  expect([world.leader(), journal.waiting]).toEqual([undefined, 1])
  journal.release()
  await world.settle()
  expect([world.leader()?.id, journal.hardState.vote]).toEqual([1n, 1n])
})

test('a vote in an already known term is persisted too', async () => {
  const world = new ReplicaWorld(3)
  const { journal, replica } = world.member(2)
  replica.receive(request(3n, 5, 0)) // refused, for its log is shorter: only the term moves
  await world.settle()
  expect(journal.hardState).toMatchObject({ term: 5, vote: 0n })
  replica.receive(request(1n, 5))
  await world.settle()
  expect(journal.hardState).toMatchObject({ term: 5, vote: 1n })
})

test('a vote is persisted while a commit index is still unsaved', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'agreed')
  await world.settle()
  const { journal, replica } = world.member(2)
  const { commit = 0 } = replica.basicStatus()?.hardState ?? {}
  expect(journal.hardState.commit).toBeLessThan(commit)
  replica.receive(request(3n, 9))
  await world.settle()
  expect(journal.hardState).toEqual({ term: 9, vote: 3n, commit })
})

test('a pending commit index is still written when an acknowledgement follows it', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'agreed')
  await world.settle()
  const { journal, replica } = world.member(2)
  const { term = 0, commit = 0 } = replica.basicStatus()?.hardState ?? {}
  expect(journal.hardState.commit).toBeLessThan(commit)
  world.isolate(2)
  replica.receive(request(3n, term))
  await world.run(commitFlushTicks)
  expect(journal.hardState).toEqual({ term, vote: 1n, commit })
})

test('a pending commit index is still written when unreplicated entries follow it', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'agreed')
  await world.settle()
  const { commit = 0 } = leader.replica.basicStatus()?.hardState ?? {}
  expect(leader.journal.hardState.commit).toBeLessThan(commit)
  world.isolate(1)
  world.propose(leader, 'only here')
  await world.run(commitFlushTicks)
  expect(leader.journal.hardState.commit).toBe(commit)
})

test('a full disk is reported and cleared even when only a commit index is pending', async () => {
  const world = new ReplicaWorld(1)
  const member = await world.elect(1)
  world.propose(member, 'x')
  await world.settle()
  member.journal.failWith = diskFull
  await world.run(commitFlushTicks)
  expect(member.blocked).toBe('full')
  member.journal.failWith = null
  await world.run(fullDiskRetryTicks + 1)
  expect([member.blocked, member.halted]).toEqual([null, null])
  expect(member.journal.hardState.commit).toBe(member.replica.applied)
})

test('[R7] what is applied can be saved without waiting for a tick, also behind another write', async () => {
  const world = new ReplicaWorld(1)
  const member = await world.elect(1)
  const { journal, replica } = member
  world.propose(member, 'applied')
  await world.settle()
  const { applied } = replica
  expect(journal.hardState.commit).toBeLessThan(applied)
  await replica.saveApplied()
  expect(journal.hardState.commit).toBe(applied)

  world.propose(member, 'applied too')
  await world.settle()
  journal.hold()
  world.propose(member, 'under way')
  await world.settle()
  const saving = replica.saveApplied().then(() => journal.hardState.commit)
  await world.settle()
  journal.release()
  expect(await saving).toBeGreaterThan(applied)
})

test('[R7] saving what is applied gives up on a full disk', async () => {
  const world = new ReplicaWorld(1)
  const member = await world.elect(1)
  world.propose(member, 'applied')
  await world.settle()
  member.journal.failWith = diskFull
  await member.replica.saveApplied()
  expect([member.blocked, member.halted]).toEqual(['full', null])
})

test('a vote that waits for the disk is persisted, even if a repeated vote follows it', async () => {
  const world = new ReplicaWorld(3)
  const { journal, replica } = world.member(2)
  journal.hold()
  // The first is under way when the others come; the last repeats a promise and has nothing to write.
  for (const question of [request(3n, 2), request(1n, 3), request(1n, 3)]) {
    replica.receive(question)
    await world.settle()
  }
  journal.release()
  await world.settle()
  expect(journal.hardState).toMatchObject({ term: 3, vote: 1n })
})

test('the leader sends while its own disk works, and counts itself only when it is done (thesis §10.2.1)', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  leader.journal.hold()
  world.propose(leader, 'sent early')
  await world.settle()
  // Both others hold it: that is a majority without the leader's own disk.
  expect(world.member(2).machine.applied).toEqual(['sent early'])
  expect(leader.machine.applied).toEqual([])
  world.isolate(3)
  world.propose(leader, 'needs the leader')
  await world.run(1)
  expect(world.member(2).machine.applied).not.toContain('needs the leader')
  leader.journal.release()
  await world.run(2)
  expect(world.member(2).machine.applied).toContain('needs the leader')
})

test('entries that arrive during a write go into the next batch', async () => {
  const world = new ReplicaWorld(1)
  const leader = await world.elect(1)
  leader.journal.hold()
  world.propose(leader, 'first')
  await world.settle()
  for (let n = 0; n < 10; n++) world.propose(leader, `later ${n}`)
  await world.settle()
  expect(leader.journal.waiting).toBe(1)
  leader.journal.release()
  await world.settle()
  expect(leader.machine.applied).toHaveLength(11)
})

test.each([
  ['full', diskFull],
  ['read-only', diskReadOnly],
] as const)(
  'nothing is acknowledged while the disk is %s; work resumes automatically afterwards',
  async (reason, failure) => {
    const world = new ReplicaWorld(1)
    const leader = await world.elect(1)
    leader.journal.failWith = failure
    world.propose(leader, 'waits')
    await world.run(1)
    expect(leader.blocked).toBe(reason)
    expect(leader.machine.applied).toEqual([])
    leader.journal.failWith = null
    await world.run(fullDiskRetryTicks + 1)
    expect(leader.blocked).toBe(null)
    expect(leader.halted).toBe(null)
    expect(leader.machine.applied).toEqual(['waits'])
  },
)

test.each([2, 3])(
  'a leader whose disk is full hands over to a member that has space, and most of its log: not to %i (canonical/raft#321)',
  async (behind) => {
    const world = new ReplicaWorld(3)
    const leader = await world.elect(1)
    await world.run(2)
    world.isolate(behind)
    world.propose(leader, 'not everywhere')
    await world.settle()
    world.heal()
    leader.journal.failWith = diskFull
    world.propose(leader, 'where to?')
    await world.run(3)
    const heir = world.leader()
    expect(heir?.id).toBe(BigInt(5 - behind))
    expect(heir?.machine.applied).toContain('where to?')
  },
)

test('a broken disk is fatal: nothing is retried or acknowledged (PostgreSQL’s fsync bug of 2018)', async () => {
  const world = new ReplicaWorld(1)
  const leader = await world.elect(1)
  leader.journal.failWith = diskBroken
  world.propose(leader, 'lost?')
  await world.run(1)
  expect(leader.halted).toBe(diskBroken)
  leader.journal.failWith = null
  const { saves } = leader.journal
  await world.run(fullDiskRetryTicks * 2)
  await leader.replica.snapshot()
  expect([leader.journal.saves, leader.journal.snapshot?.metadata.index]).toEqual([saves, 1])
  expect(leader.machine.applied).toEqual([])
  expect(world.propose(leader, 'more')).toBe(false)
})

test('a transport that throws stops the member', async () => {
  const world = new ReplicaWorld(2)
  world.sent.push = () => {
    throw new Error('a bug')
  }
  world.member(1).replica.campaign()
  await world.settle()
  expect(world.member(1).halted?.message).toBe('a bug')
})

test('a state machine that fails to apply stops the member', async () => {
  const world = new ReplicaWorld(1)
  const leader = await world.elect(1)
  leader.machine.apply = async () => {
    throw new Error('a newer version is needed')
  }
  world.propose(leader, 'from the future')
  await world.run(1)
  expect(leader.halted?.message).toBe('a newer version is needed')
})

test('the commit index causes no write of its own, and is saved soon after the group goes idle', async () => {
  const world = new ReplicaWorld(1)
  const leader = await world.elect(1)
  await world.run(commitFlushTicks + 1)
  const { saves } = leader.journal
  world.propose(leader, 'one write')
  await world.settle()
  expect(leader.machine.applied).toEqual(['one write'])
  expect(leader.journal.saves).toBe(saves + 1)
  await world.run(commitFlushTicks - 1)
  expect(leader.journal.saves).toBe(saves + 1)
  await world.run(2)
  const last = leader.journal.entries.at(-1)?.index
  expect(leader.journal.hardState.commit).toBe(last)
})

test('a clean stop waits until the commit index is on disk', async () => {
  const world = new ReplicaWorld(1)
  const { replica, journal } = await world.elect(1)
  world.propose(world.member(1), 'x')
  await world.settle()
  journal.hold()
  let isDone = false
  const stopped = replica.stop().then(() => {
    isDone = true
  })
  await world.settle()
  expect([journal.waiting, isDone]).toEqual([1, false])
  journal.release()
  await stopped
  expect(journal.hardState.commit).toBe(journal.entries.at(-1)?.index)
})

test('a clean stop also saves a commit index that was applied while the disk was busy', async () => {
  const world = new ReplicaWorld(3)
  await world.elect(1)
  world.isolate(2)
  const { journal, replica, machine } = world.member(2)
  const last = journal.entries.at(-1)
  const index = last?.index ?? 0
  const logTerm = last?.term ?? 0
  const term = journal.hardState.term
  const entry = (at: number, text: string) => {
    return { type: 'EntryNormal', term, index: at, data: new TextEncoder().encode(text) } as const
  }
  const envelope = { from: 1n, to: 2n, term }
  const first = { index, logTerm, commit: index, entries: [entry(index + 1, 'agreed')] }
  replica.receive(newMessage('MsgApp', { ...envelope, ...first }))
  await world.settle()
  journal.hold()
  const second = { index: index + 1, logTerm: term, entries: [entry(index + 2, 'not yet')] }
  replica.receive(newMessage('MsgApp', { ...envelope, ...second, commit: index }))
  await world.settle()
  replica.receive(newMessage('MsgHeartbeat', { ...envelope, commit: index + 1 }))
  await world.settle()
  expect([journal.waiting, machine.applied]).toEqual([1, ['agreed']])
  const stopped = replica.stop()
  journal.release()
  await stopped
  expect(journal.hardState.commit).toBe(index + 1)
})
