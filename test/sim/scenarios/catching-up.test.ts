/** Committed entries pass between any two members. Quire's own rules, so the titles have no numbers. */

import { expect, test } from 'vitest'
import { logRequest, snapshotRequest } from '../../../src-main/core/cluster/catch-up/log-server.ts'
import { stride } from '../../support/volume.ts'
import { appliedAt, meet } from '../meetings.ts'
import type { Member } from '../member.ts'
import { pasteAt } from '../people.ts'
import type { Profile } from '../profile.ts'
import type { World } from '../world.ts'
import { change, confOf, endWell, leaderOf, openStory, others, writeThrough } from './story.ts'

const compacting = { snapshotEntries: 4, trailingEntries: 0 }
const paths = [
  ['entries', {}],
  ['a snapshot', compacting],
] as const

/** Of five voters, `taker` and `third` were away while the others wrote. Now everybody is alone and knows no leader. */
async function apart(over: Partial<Profile> = {}, meanwhile = write) {
  const world = await openStory({ founders: 5, ...over })
  const leader = await leaderOf(world)
  await writeThrough(world, leader)
  await world.run(1_000)
  const [taker, third, giver, fifth] = others(world, leader)
  meet(world, [leader, giver, fifth])
  await meanwhile(world, leader, taker)
  await world.run(1_000)
  meet(world)
  await world.run(6_000)
  expect(appliedAt(taker)).toBeLessThan(appliedAt(giver))
  return { world, taker, third, giver }
}

async function write(world: World, leader: Member, _away?: Member): Promise<void> {
  for (let n = 0; n < 10; n++) await writeThrough(world, leader)
}

async function becomesLevel(world: World, taker: Member, giver: Member, ms = 2_000): Promise<void> {
  const isLevel = await world.until(() => appliedAt(taker) === appliedAt(giver), ms)
  expect(world.violations).toEqual([])
  expect(isLevel, `${taker.id} is level with ${giver.id}`).toBe(true)
}

function ask(world: World, from: Member, to: Member, name: string, body: unknown) {
  return world.process(to.id).peers.handle(String(from.id), name, body)
}

test.each(paths)(
  '[G1] [G3] members pass %s from one to the next, without following a leader',
  async (_, over) => {
    const { world, taker, third, giver } = await apart(over)
    meet(world, [taker, giver])
    await becomesLevel(world, taker, giver)
    expect(taker.process.leader).toBe(0n)
    meet(world, [taker, third])
    await becomesLevel(world, third, giver)
    expect([taker, third].map(({ taken }) => taken.snapshots > 0)).toEqual(
      Array(2).fill(over === compacting),
    )
    await endWell(world)
  },
)

test.each(paths)(
  '[G2] a member that took %s of a later term deposes the earlier leader',
  async (_, over) => {
    const world = await openStory({ founders: 5, ...over })
    const stale = await leaderOf(world)
    await writeThrough(world, stale)
    await world.run(1_000)
    const [taker, ...majority] = others(world, stale)
    const { term } = stale
    // Its timers stand still, so it goes on leading. The entries that it appends now will never be committed.
    stale.incarnation.starvedUntil = world.schedule.now + 60_000_000
    meet(world, majority)
    for (let n = 0; n < 30; n++) stale.process.replica.propose(new Uint8Array([1]))
    const leader = await leaderOf(world, [stale.id])
    await write(world, leader)
    const giver = majority.find((each) => each !== leader)
    await world.run(1_000)
    // Nothing but what is passed on may tell the taker of the later term.
    world.network.censor = (message) => (message.from === BigInt(stale.id) ? message : null)
    meet(world, [taker, giver])
    await becomesLevel(world, taker, giver, 5_000)
    expect([stale.isLeader, stale.term]).toEqual([true, term])

    world.network.censor = (message) => message
    meet(world, [taker, stale])
    stale.incarnation.starvedUntil = 0
    await world.run(3_000)
    expect(world.violations).toEqual([])
    expect(taker.durable.hardState.term).toBeGreaterThan(term)
    expect(stale.isLeader).toBe(false)
    await endWell(world)
  },
)

test.each(paths)(
  '[G2] a power cut at any disk call while taking %s is harmless',
  async (_, over) => {
    const laterTerm = async (world: World, leader: Member): Promise<void> => {
      await write(world, leader)
      const next = world.all.findLast((each) => each !== leader)
      leader.process.replica.transferLeadership(BigInt(next.id))
      await world.until(() => next.isLeader, 5_000)
    }
    const { world, taker, giver } = await apart(over, laterTerm)
    const before = appliedAt(taker)
    const { term } = giver
    world.network.censor = () => null
    // Each life gets one call further than the last, and starts from what that one left.
    let cuts = 0
    for (; appliedAt(taker) < appliedAt(giver) && world.violations.length === 0; cuts += stride) {
      const usual = taker.disk.fault
      let callsLeft = cuts
      taker.disk.fault = (call) => {
        if (callsLeft-- > 0) return usual(call)
        world.crash(taker, 1)
        return new Promise(() => undefined)
      }
      meet(world, [taker, giver])
      const { process } = taker
      await world.until(
        () => taker.process !== process || appliedAt(taker) === appliedAt(giver),
        60_000,
      )
      if (taker.process === process) taker.disk.fault = usual
      meet(world)
      expect(await world.until(() => taker.process?.isOpen === true, 5_000)).toBe(true)
      if (appliedAt(taker) > before) expect(taker.term).toBe(term)
    }
    expect(cuts).toBeGreaterThan(stride)
    await endWell(world)
  },
)

test.each(paths)(
  'after passing %s each counts the other as a holder, and nobody else',
  async (_, over) => {
    const { world, taker, third, giver } = await apart(over)
    const index = appliedAt(giver)
    const holds = (judge: Member, { id }: Member): boolean =>
      judge.process.replication.confirmedIndex(String(id)) >= index
    expect([holds(giver, taker), holds(taker, giver)]).toEqual([false, false])
    meet(world, [taker, giver])
    expect(await world.until(() => holds(giver, taker), 2_000)).toBe(true)
    expect(taker.durable.log.last).toBeGreaterThanOrEqual(index)
    expect([holds(taker, giver), holds(taker, third), holds(giver, third)]).toEqual([
      true,
      false,
      false,
    ])
    await endWell(world)
  },
)

test('uncommitted entries are not passed on', async () => {
  const { world, taker, giver } = await apart({}, async (world, leader) => {
    await write(world, leader)
    await world.run(500)
    meet(world, [leader, others(world, leader)[2]])
    leader.process.replica.propose(new Uint8Array([1]))
  })
  expect(giver.believed.last).toBeGreaterThan(appliedAt(giver))
  const index = appliedAt(giver)
  meet(world, [taker, giver])
  await world.run(3_000)
  expect([appliedAt(taker), taker.believed.last]).toEqual([index, index])
  await endWell(world)
})

test('learners send and receive entries too, and a membership change is passed on like any entry', async () => {
  const world = await openStory({ founders: 5 })
  const leader = await leaderOf(world)
  const [learner, demoted, voter, last] = others(world, leader)
  await change(leader, [['AddLearnerNode', learner.id]])
  await world.run(1_000)
  meet(world, [leader, voter, last])
  await change(leader, [['AddLearnerNode', demoted.id]])
  await write(world, leader)
  await world.run(1_000)
  meet(world)
  await world.run(6_000)
  meet(world, [voter, learner])
  await becomesLevel(world, learner, voter)
  meet(world, [learner, demoted])
  await becomesLevel(world, demoted, voter)
  expect(confOf(demoted)).toBe(confOf(leader))
  expect(demoted.confState().learners).toHaveLength(2)
  await endWell(world)
})

test('a member that reaches only a follower keeps up with the group', async () => {
  const world = await openStory({ founders: 5 })
  const leader = await leaderOf(world)
  const [office, laptop, ...home] = others(world, leader)
  meet(world, [office, laptop], [laptop, leader, ...home])
  await world.run(6_000)
  for (let n = 0; n < 3; n++) {
    await writeThrough(world, leader)
    await becomesLevel(world, office, leader)
  }
  await endWell(world)
})

test('[G3] a snapshot of several chunks outlasts a silent peer, and comes from one that answers', async () => {
  const pasting = async (world: World, leader: Member): Promise<void> => {
    for (let n = 0; n < 9; n++) {
      pasteAt(world, leader)
      await write(world, leader)
    }
  }
  const { world, taker, giver } = await apart({ ...compacting, snapshotEntries: 20 }, pasting)
  const other = world.all.find((each) => each !== giver && appliedAt(each) === appliedAt(giver))
  const { peers } = giver.process
  const handle = peers.handle.bind(peers)
  let chunks = 0
  peers.handle = (from, name, body) => {
    if (name === snapshotRequest && ++chunks === 2) world.pause(giver, 20_000)
    return name === snapshotRequest && chunks >= 2
      ? new Promise(() => {})
      : handle(from, name, body)
  }
  meet(world, [taker, giver])
  expect(await world.until(() => chunks >= 2, 2_000)).toBe(true)
  meet(world, [taker, giver], [taker, other])
  await becomesLevel(world, taker, other, 9_000)
  await endWell(world)
})

test('[G8] a device that is known to be removed is given nothing', async () => {
  const removing = async (world: World, leader: Member, away: Member): Promise<void> => {
    await change(leader, [['RemoveNode', away.id]])
    await write(world, leader)
  }
  const { world, taker: removed, third, giver } = await apart(compacting, removing)
  const { index } = giver.process.storage.snapshotMetadata()
  for (const [name, body] of [
    [logRequest, { after: 1 }],
    [snapshotRequest, { index, offset: 0 }],
  ] as const) {
    const answers = [ask(world, removed, giver, name, body), ask(world, third, giver, name, body)]
    let results: boolean[] = []
    void Promise.all(answers).then((all) => {
      results = all.map(({ ok }) => ok)
    })
    // Reading the snapshot takes as long as the simulated disk likes.
    await world.until(() => results.length > 0, 2_000)
    expect(results).toEqual([false, true])
  }
  await endWell(world)
})

test('[G8] an answer is dropped if its sender has turned out to be removed meanwhile', async () => {
  const { world, taker, giver } = await apart()
  const { peers } = giver.process
  const { roster } = taker.process
  const handle = peers.handle.bind(peers)
  const tombstone = (record) =>
    record.id === String(giver.id) ? { ...record, removedAt: 1_000, removedBy: '1' } : record
  peers.handle = (from, name, body) => {
    if (name === logRequest) roster.learn(roster.addressBook().map(tombstone))
    return handle(from, name, body)
  }
  const before = appliedAt(taker)
  meet(world, [taker, giver])
  await world.run(3_000)
  expect(roster.otherRecords()).toHaveLength(3)
  expect(appliedAt(taker)).toBe(before)
})

test('a member whose log lacks a device’s addition sends it nothing, because the log may have forked', async () => {
  const { world, giver } = await apart({ newcomers: 1 })
  const { roster } = giver.process
  const [known] = roster.addressBook()
  roster.learn([...roster.addressBook(), { ...known, id: '6', addedAt: 1_000 }])
  expect(roster.otherRecords().map(({ id }) => id)).toContain('6')
  expect((await ask(world, world.member(6), giver, logRequest, { after: 1 })).ok).toBe(false)
})
