import { expect, test } from 'vitest'
import { leaderOf, Member, message } from '../../support/member.ts'

const size = 100
const payload = new Uint8Array(size)

function leaderWith(maxUncommittedEntriesSize: number): Member {
  return leaderOf({ config: { maxUncommittedEntriesSize } })
}

function isAccepted(leader: Member, data = payload): boolean {
  const proposed = leader.node.propose(data)
  if (!proposed.ok) expect(proposed.error).toEqual({ kind: 'proposal-dropped' })
  leader.work()
  return proposed.ok
}

test('[B44] unapplied entries may reach the limit, and one byte more is rejected', () => {
  const leader = leaderWith(3 * size)
  expect([1, 2, 3].map(() => isAccepted(leader))).toEqual([true, true, true])
  expect(isAccepted(leader, new Uint8Array(1))).toBe(false)
  expect(leader.storage.lastIndex()).toBe(4)
  expect(
    leader.logger.hasLogged('would exceed uncommitted entry size limit; dropping proposal'),
  ).toBe(true)
})

test('[B44] a single proposal above the limit is accepted while nothing else is pending', () => {
  const leader = leaderWith(size - 1)
  expect(isAccepted(leader)).toBe(true)
  expect(isAccepted(leader, new Uint8Array(1))).toBe(false)
})

test('[B44] a proposal without data is never rejected and never counts', () => {
  const leader = leaderWith(size - 1) // which one payload on its own already exceeds
  const empty = new Uint8Array()
  expect([empty, empty, payload, empty, empty].map((data) => isAccepted(leader, data))).toEqual([
    true,
    true,
    true,
    true,
    true,
  ])
  expect(isAccepted(leader)).toBe(false)
})

test('[B45] the quota is released when entries are applied, not when they are committed', () => {
  const leader = leaderWith(2 * size)
  isAccepted(leader)
  isAccepted(leader)
  leader.step(message('MsgAppResp', 2n, { to: 1n, term: 1, index: 3 }))
  expect(leader.commit).toBe(3)
  expect(leader.node.propose(payload).ok).toBe(false)
  const ready = leader.node.ready()
  leader.perform(ready)
  expect(leader.node.propose(payload).ok).toBe(false) // handed out, and not yet said to be applied
  leader.node.advance()
  expect(leader.node.propose(payload).ok).toBe(true)
})

test('[B45] applying an entry frees exactly its own size', () => {
  const leader = leaderWith(3 * size)
  for (let count = 0; count < 3; count++) isAccepted(leader)
  leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 1, index: 2 }))
  expect([isAccepted(leader), isAccepted(leader, new Uint8Array(1))]).toEqual([true, false])
})

test('[B44] a configuration change dropped for size does not block a later one', () => {
  const leader = leaderWith(1)
  isAccepted(leader)
  const change = {
    kind: 'v1',
    id: 0n,
    type: 'ConfChangeAddNode',
    nodeId: 4n,
    context: null,
  } as const
  expect(leader.node.proposeConfChange(change).ok).toBe(false)
  leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 1, index: 2 }))
  leader.node.proposeConfChange(change)
  expect(leader.node.peek().entries).toMatchObject([{ type: 'EntryConfChange', index: 3 }])
})

test('[B45] a leader that was cut off keeps no more than the limit, however much is proposed', () => {
  const leader = leaderWith(16 * size)
  for (let count = 0; count < 1024; count++) isAccepted(leader)
  expect(leader.storage.lastIndex()).toBe(1 + 16)
})

test('[B45] applying entries of earlier leaders leaves the uncommitted size at zero', () => {
  const leader = leaderWith(2 * size)
  const followed = new Member({ config: { maxUncommittedEntriesSize: 2 * size } })
  const entries = [1, 2, 3, 4, 5].map((index) => {
    return { type: 'EntryNormal' as const, term: 1, index, data: payload }
  })
  followed.receive(message('MsgApp', 2n, { to: 1n, term: 1, entries }))
  followed.campaign()
  followed.receive(message('MsgVoteResp', 2n, { to: 1n, term: 2 }))
  followed.receive(message('MsgAppResp', 2n, { to: 1n, term: 2, index: 6 }))
  expect([followed.role, followed.node.basicStatus().applied]).toEqual(['leader', 6])
  expect([1, 2, 3].map(() => isAccepted(followed))).toEqual([true, true, false])
  expect([1, 2, 3].map(() => isAccepted(leader))).toEqual([true, true, false])
})

test('[B45] a new leadership resets the uncommitted size', () => {
  const leader = leaderWith(2 * size)
  isAccepted(leader)
  isAccepted(leader)
  leader.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 2 }))
  leader.campaign()
  leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 3 }))
  expect([leader.role, leader.commit]).toEqual(['leader', 0])
  expect([1, 2, 3].map(() => isAccepted(leader))).toEqual([true, true, false])
})
