import { expect, test } from 'vitest'
import { commitFlushTicks } from '../../../src-main/consensus/replica/log-writer.ts'
import { snapshotEntries } from '../../../src-main/consensus/replica/snapshots.ts'
import { diskBroken, ReplicaWorld } from '../../support/replica-world.ts'

/** Takes so many entries in, a few hundred at a time. */
async function proposeMany(world: ReplicaWorld, count: number): Promise<void> {
  const leader = world.member(1)
  for (let n = 1; n <= count; n++) {
    expect(world.propose(leader, `entry ${n}`)).toBe(true)
    if (n % 500 === 0) await world.settle()
  }
  await world.settle()
}

/** The journal takes no snapshot until the answer is called. */
function holdSnapshots({ journal }: ReturnType<ReplicaWorld['member']>): () => void {
  const save = journal.saveSnapshot.bind(journal)
  let release = (): void => undefined
  const held = new Promise<void>((resolve) => {
    release = resolve
  })
  journal.saveSnapshot = async (...snapshot) => {
    await held
    return save(...snapshot)
  }
  return () => release()
}

test('seed 803204654: a snapshot that falls due during another is taken though nothing more is written', async () => {
  const world = new ReplicaWorld(1, {
    entries: 5,
    bytes: 1e9,
    trailingEntries: 0,
    trailingBytes: 0,
  })
  const member = await world.elect(1)
  const release = holdSnapshots(member)
  for (let n = 0; n < 20; n++) {
    world.propose(member, `entry ${n}`)
    await world.settle()
  }
  release()
  await world.run(3)
  expect((await member.journal.openSnapshot())?.metadata.index).toBe(member.replica.applied)
})

test('a stop lets pending disk writes finish, and reports no failure afterwards', async () => {
  const world = new ReplicaWorld(1)
  const { replica, journal } = await world.elect(1)
  await world.run(commitFlushTicks + 1)
  journal.hold()
  world.propose(world.member(1), 'under way')
  await world.settle()
  const read = replica.read(5)
  let isDone = false
  const stopped = replica.stop().then(() => {
    isDone = true
  })
  expect(await read).toEqual({ ok: false, error: { kind: 'stopped' } })
  await world.settle()
  expect(isDone).toBe(false)
  journal.failWith = diskBroken
  journal.release()
  await stopped
  expect(world.member(1).halted).toBe(null)
})

test('observers are notified when role, leader or log position changes', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  const follower = world.member(2)
  await world.run(commitFlushTicks + 1)
  const before = follower.changes
  await world.run(2)
  expect(follower.changes).toBe(before)
  world.propose(leader, 'x')
  await world.settle()
  expect(follower.changes).toBeGreaterThan(before)
  const then = follower.changes
  leader.replica.transferLeadership(2n)
  await world.settle()
  expect(world.leader()?.id).toBe(2n)
  expect(follower.changes).toBeGreaterThan(then)
  world.isolate(3)
  await world.run(1)
  const { changes, replica } = world.member(3)
  await world.run(25)
  expect(replica.basicStatus()?.softState.lead).toBe(0n)
  expect(world.member(3).changes).toBeGreaterThan(changes)
})

test('an applied index is reported, and reads are answered, only when the state machine has applied all of it', async () => {
  const world = new ReplicaWorld(1)
  const member = world.member(1)
  const { machine, replica } = member
  expect(replica.applied).toBe(1)
  await world.elect(1)
  const before = replica.applied
  machine.hold()
  world.propose(member, 'slow')
  await world.settle()
  let seen: readonly string[] | null = null
  const read = replica.read(20).then(() => {
    seen = [...machine.applied]
  })
  await world.settle()
  world.propose(member, 'waits for it')
  await world.settle()
  expect([replica.applied, seen]).toEqual([before, null])
  const { changes } = member
  machine.release()
  await read
  expect(seen).toEqual(['slow'])
  await world.settle()
  expect([machine.applied, replica.applied]).toEqual([['slow', 'waits for it'], before + 2])
  expect(member.changes).toBeGreaterThan(changes)
})

test('a member that restarts has all it acknowledged, and applies each entry once', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  for (let n = 0; n < 20; n++) world.propose(leader, `entry ${n}`)
  await world.run(commitFlushTicks + 1)
  const again = await world.restart(2)
  await world.run(3)
  expect(again.machine.applied).toEqual(world.member(1).machine.applied)
  expect(again.machine.applied).toHaveLength(20)
})

test('a member far behind gets a snapshot and then the log, and nothing twice', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.isolate(3)
  for (let n = 0; n < 6_000; n++) world.propose(leader, `entry ${n}`)
  await world.run(2)
  for (const id of [1, 2]) await world.member(id).replica.snapshot()
  world.propose(leader, 'after')
  world.heal()
  await world.run(15)
  const late = world.member(3)
  expect(late.machine.restores).toBe(1)
  expect(late.machine.applied).toEqual(leader.machine.applied)
  expect(late.journal.snapshot?.metadata.index).toBeGreaterThan(1)
})

test('a linearizable read waits for a majority, and is rejected without one', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  world.propose(leader, 'x')
  await world.settle()
  const read = leader.replica.read(20)
  await world.run(2)
  expect(await read).toMatchObject({ ok: true })
  const onFollower = world.member(2).replica.read(20)
  await world.run(2)
  expect(await onFollower).toMatchObject({ ok: true })
  world.isolate(1)
  const alone = leader.replica.read(5)
  await world.run(6)
  expect(await alone).toEqual({ ok: false, error: { kind: 'no-majority' } })
})

test('stopping is idempotent', async () => {
  const world = new ReplicaWorld(1)
  const { replica } = world.member(1)
  await replica.stop()
  await replica.stop()
  expect(replica.status()).toBe(null)
  expect(await replica.read(5)).toEqual({ ok: false, error: { kind: 'stopped' } })
})

test('a change that waits to be applied does not undo a snapshot installed meanwhile', async () => {
  const world = new ReplicaWorld(3)
  const leader = await world.elect(1)
  const late = world.member(3)
  const change = (type: 'ConfChangeAddLearnerNode' | 'ConfChangeRemoveNode') =>
    ({
      kind: 'v2',
      transition: 'ConfChangeTransitionAuto',
      changes: [{ type, nodeId: 4n }],
      context: null,
    }) as const
  late.machine.hold()
  world.propose(leader, 'holds the machine up')
  await world.settle()
  await leader.replica.proposeConfChange(change('ConfChangeAddLearnerNode'))
  await world.run(2)
  world.isolate(3)
  await leader.replica.proposeConfChange(change('ConfChangeRemoveNode'))
  await world.run(2)
  for (let n = 0; n < 6_000; n++) world.propose(leader, `entry ${n}`)
  await world.run(2)
  for (const id of [1, 2]) await world.member(id).replica.snapshot()
  world.heal()
  await world.run(15)
  expect(late.machine.restores, 'it waits for what is being applied').toBe(0)
  late.machine.release()
  await world.run(5)
  expect(late.halted).toBe(null)
  expect(late.machine.restores).toBe(1)
  expect(late.machine.applied).toEqual(leader.machine.applied)
  expect([...(late.replica.status()?.configuration.learners ?? [])]).toEqual([])
  expect(late.replica.confState.learners).toEqual([])
})

test('a snapshot that became due while another was written is taken at the end', async () => {
  const world = new ReplicaWorld(1)
  const member = await world.elect(1)
  const release = holdSnapshots(member)
  await proposeMany(world, 2 * snapshotEntries + 500)
  release()
  const { applied } = member.replica
  await member.replica.stop()
  expect(member.journal.snapshot?.metadata.index).toBe(applied)
  expect(member.journal.snapshot?.records).toHaveLength(2 * snapshotEntries + 500)
})

test('no final snapshot is taken of a state ahead of the applied index, or after a failure', async () => {
  const world = new ReplicaWorld(1)
  const member = await world.elect(1)
  const release = holdSnapshots(member)
  await proposeMany(world, 2 * snapshotEntries)
  const apply = member.machine.apply.bind(member.machine)
  let goOn = (): void => undefined
  member.machine.apply = async (entries) => {
    await apply(entries)
    await new Promise<void>((resolve) => {
      goOn = resolve
    })
  }
  world.propose(member, 'half applied')
  await world.settle()
  const stopped = member.replica.stop()
  goOn()
  release()
  await stopped
  const { index } = member.journal.snapshot?.metadata ?? { index: 0 }
  expect(index).toBeLessThan(2 * snapshotEntries)
  expect(member.journal.snapshot?.records.length).toBeLessThan(2 * snapshotEntries)
  const other = new ReplicaWorld(1)
  const failing = await other.elect(1)
  await proposeMany(other, snapshotEntries - 10)
  failing.journal.failWith = diskBroken
  other.propose(failing, 'lost')
  await other.settle()
  expect(failing.halted).toBe(diskBroken)
  await failing.replica.stop()
  expect(failing.journal.snapshot?.metadata.index).toBe(1)
})
