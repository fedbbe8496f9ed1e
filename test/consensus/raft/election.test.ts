import { describe, expect, test } from 'vitest'
import { transferContext } from '../../../src-main/consensus/raft/election.ts'
import type { ConfChangeV2, NodeId } from '../../../src-main/consensus/raft/entry.ts'
import { type Message, newMessage } from '../../../src-main/consensus/raft/message.ts'
import { step } from '../../../src-main/consensus/raft/step.ts'
import {
  encodeConfChange,
  encodeConfChangeV2,
} from '../../../src-main/consensus/raft/wire/conf-change.ts'
import { bareRaftAs } from '../../support/bare-raft.ts'
import { entriesOf, entryOf, votersAlone } from '../../support/entries.ts'
import { Group } from '../../support/group.ts'
import { electionTick, leaderOf, Member, message } from '../../support/member.ts'
import { seededRandom } from '../../support/seeded-random.ts'

type VoteRequestType = 'MsgVote' | 'MsgPreVote'

/** Member 2 asks member 1 for its vote. */
function request(type: VoteRequestType, term: number, logTerm: number, index: number): Message {
  return message(type, 2n, { to: 1n, term, logTerm, index })
}

function isGranted(responses: readonly Message[]): boolean | null {
  const [response] = responses
  return response === undefined ? null : !response.reject
}

// A log of entries 1/1 and 2/2 is asked by candidates whose log ends elsewhere; who it has voted
// for.
test.each<[number, number, NodeId, boolean]>([
  [0, 0, 0n, false],
  [0, 1, 0n, false],
  [0, 2, 0n, false],
  [0, 3, 0n, false],
  [1, 0, 0n, false],
  [1, 1, 0n, false],
  [1, 2, 0n, false],
  [1, 3, 0n, false],
  [2, 0, 0n, false],
  [2, 1, 0n, false],
  [2, 2, 0n, true],
  [2, 3, 0n, true],
  [3, 0, 0n, true],
  [3, 1, 0n, true],
  [3, 2, 0n, true],
  [3, 3, 0n, true],
  [3, 2, 2n, true],
  [3, 2, 3n, false],
  [2, 2, 2n, true],
  [2, 2, 3n, false],
  [2, 1, 2n, false],
])('[B10] a log that ends at term %i, index %i, after a vote for %i: %s', (...row) => {
  const [logTerm, index, vote, granted] = row
  const member = new Member({ entries: entriesOf(1, 1, 2), hardState: { term: 3, vote } })
  const responses = member.receive(request('MsgVote', 3, logTerm, index))
  expect(responses).toMatchObject([{ type: 'MsgVoteResp', to: 2n, term: 3, reject: !granted }])
  expect(member.vote).toBe(granted ? 2n : vote)
})

test('[B10] a known leader of the same term blocks a fresh vote, but not one given before', () => {
  const follower = (vote: NodeId) => {
    const member = new Member({ hardState: { term: 3, vote } })
    member.receive(message('MsgHeartbeat', 3n, { to: 1n, term: 3 }))
    return member
  }
  expect(isGranted(follower(0n).receive(request('MsgVote', 3, 9, 9)))).toBe(false)
  expect(isGranted(follower(2n).receive(request('MsgVote', 3, 9, 9)))).toBe(true)
})

test('[B10] a pre-vote for a future term is granted regardless of vote and leader', () => {
  const member = new Member({ hardState: { term: 3, vote: 3n } })
  member.receive(message('MsgHeartbeat', 3n, { to: 1n, term: 3 }))
  expect(isGranted(member.receive(request('MsgPreVote', 4, 9, 9)))).toBe(true)
  expect(isGranted(member.receive(request('MsgPreVote', 3, 9, 9)))).toBe(false)
})

test.each(['follower', 'pre-candidate', 'candidate', 'leader'] as const)(
  '[B11] a %s grants a vote in a later term, and becomes a follower in it',
  (role) => {
    const raft = bareRaftAs(role)
    step(raft, request('MsgVote', raft.term + 1, 9, 9))
    const granted = { type: 'MsgVoteResp', to: 2n, term: raft.term, reject: false }
    expect(raft.promises).toMatchObject([granted])
    expect([raft.role.kind, raft.vote]).toEqual(['follower', 2n])
  },
)

test.each(['follower', 'pre-candidate', 'candidate', 'leader'] as const)(
  '[B11] a %s responds to a pre-vote without changing its state',
  (role) => {
    const raft = bareRaftAs(role)
    const before = [raft.role, raft.term, raft.vote]
    step(raft, request('MsgPreVote', raft.term + 1, 9, 9))
    expect(raft.promises).toMatchObject([{ type: 'MsgPreVoteResp', to: 2n, reject: false }])
    expect([raft.role, raft.term, raft.vote]).toEqual(before)
  },
)

test.each<[VoteRequestType, boolean, string]>([
  ['MsgVote', true, 'follower'],
  ['MsgPreVote', false, 'candidate'],
])('[B12] a granted %s resets the election timer: %s', (type, isReal, role) => {
  const member = new Member({ hardState: { term: 1 } })
  member.tick(electionTick - 1)
  const term = type === 'MsgVote' ? 1 : 2
  expect(isGranted(member.receive(request(type, term, 0, 0)))).toBe(true)
  expect(member.vote).toBe(isReal ? 2n : 0n)
  member.tick()
  expect(member.role).toBe(role)
})

test('[B12] a rejected vote does not delay the election timeout', () => {
  const member = new Member({ entries: entriesOf(1, 1), hardState: { term: 1 } })
  member.tick(electionTick - 1)
  expect(isGranted(member.receive(request('MsgVote', 1, 0, 0)))).toBe(false)
  expect(isGranted(member.receive(request('MsgPreVote', 2, 0, 0)))).toBe(false)
  member.tick()
  expect(member.role).toBe('candidate')
})

test('[B13] a pre-vote grant carries the requested term, and a rejection carries our own', () => {
  const member = new Member({ hardState: { term: 3 }, entries: entriesOf(1, 3) })
  expect(member.receive(request('MsgPreVote', 7, 3, 1))).toMatchObject([{ term: 7, reject: false }])
  expect(member.receive(request('MsgPreVote', 7, 2, 9))).toMatchObject([{ term: 3, reject: true }])
  expect(member.receive(request('MsgVote', 8, 2, 9))).toMatchObject([{ term: 8, reject: true }])
})

test('a member at term 0 rejects a shorter log without responding', () => {
  const member = new Member({ after: { term: 1, index: 5 } })
  expect([member.term, member.receive(request('MsgPreVote', 1, 0, 0))]).toEqual([0, []])
})

test('[B19] a leader that is told to campaign goes on leading', () => {
  const leader = leaderOf()
  leader.work()
  expect([leader.campaign(), leader.role, leader.term]).toEqual([[], 'leader', 1])
})

describe('[B19] with a committed change of the configuration that is not applied', () => {
  const change: ConfChangeV2 = {
    kind: 'v2',
    transition: 'ConfChangeTransitionAuto',
    changes: [{ type: 'ConfChangeRemoveNode', nodeId: 3n }],
    context: null,
  }
  const v1 = {
    kind: 'v1',
    id: 0n,
    type: 'ConfChangeRemoveNode',
    nodeId: 3n,
    context: null,
  } as const
  const older = { ...entryOf(1, 9), type: 'EntryConfChange', data: encodeConfChange(v1) } as const
  const newer = {
    ...entryOf(1, 9),
    type: 'EntryConfChangeV2',
    data: encodeConfChangeV2(change),
  } as const

  test.each([older, newer])('a member does not campaign ($type)', (entry) => {
    // The change is the last of many, so that it is found only when all pages are looked through.
    const entries = [...entriesOf(1, ...Array<number>(8).fill(1)), entry]
    const config = { maxCommittedSizePerReady: 20 }
    const member = new Member({ entries, hardState: { term: 1, commit: 9 }, config })
    member.node.campaign()
    expect(member.role).toBe('follower')
    expect(member.logger.hasLogged('still pending configuration changes to apply')).toBe(true)
    member.work()
    member.node.campaign()
    expect(member.role).toBe('candidate')
  })

  test.each([0, 60, Number.POSITIVE_INFINITY])(
    'a member does not campaign, wherever the change is in a page of %i bytes',
    (maxCommittedSizePerReady) => {
      const entries = [entryOf(1, 1), { ...newer, index: 2 }, entryOf(1, 3), entryOf(1, 4)]
      const config = { maxCommittedSizePerReady }
      const member = new Member({ entries, hardState: { term: 1, commit: 4 }, config })
      member.node.campaign()
      expect(member.role).toBe('follower')
    },
  )

  test('a member does not campaign while the change is being applied', () => {
    const entries = [{ ...newer, index: 1 }]
    const config = { asyncStorageWrites: true }
    const member = new Member({ entries, hardState: { term: 1, commit: 1 }, config })
    const { committedEntries } = member.node.ready()
    member.node.campaign()
    expect([committedEntries, member.role]).toEqual([entries, 'follower'])
  })

  test('a member does not campaign on a leadership transfer', () => {
    const entries = [{ ...newer, index: 1 }]
    const member = new Member({ entries, hardState: { term: 1, commit: 1 } })
    member.node.step(message('MsgTimeoutNow', 2n, { to: 1n, term: 1 }))
    expect(member.role).toBe('follower')
  })
})

describe('[B24] while the lease of a leader lasts', () => {
  const config = { checkQuorum: true }
  const follower = (ticks: number) => {
    const member = new Member({ config })
    member.receive(message('MsgHeartbeat', 3n, { to: 1n, term: 1 }))
    // Its own election is far off, so that only the lease decides.
    member.node.pinElectionTimeout(electionTick * 9)
    member.tick(ticks)
    return member
  }

  test.each(['MsgVote', 'MsgPreVote'] as const)('a %s is ignored', (type) => {
    const member = follower(electionTick - 1)
    expect(member.receive(request(type, 9, 9, 9))).toEqual([])
    expect([member.term, member.lead]).toEqual([1, 3n])
    expect(member.logger.hasLogged('lease is not expired (remaining ticks: 1)')).toBe(true)
  })

  test.each(['MsgVote', 'MsgPreVote'] as const)(
    'a %s is answered one tick after the lease ends',
    (type) => {
      expect(isGranted(follower(electionTick).receive(request(type, 9, 9, 9)))).toBe(true)
    },
  )

  test('a leader with an active quorum ignores vote requests', () => {
    const leader = leaderOf({ config })
    leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 1, index: 1 }))
    expect(leader.receive(request('MsgVote', 9, 9, 9))).toEqual([])
    expect([leader.role, leader.term]).toEqual(['leader', 1])
  })

  test('a vote for the target of a transfer is granted despite the lease', () => {
    const transferVote = { ...request('MsgVote', 9, 9, 9), context: transferContext }
    expect(isGranted(follower(0).receive(transferVote as Message))).toBe(true)
    const other = { ...transferVote, context: new TextEncoder().encode('CampaignTransfex') }
    expect(follower(0).receive(other as Message)).toEqual([])
  })

  test('right after a start, with no known leader, votes are granted', () => {
    expect(isGranted(new Member({ config }).receive(request('MsgVote', 9, 9, 9)))).toBe(true)
  })
})

test('[B10] a transfer target still needs an up-to-date log to get votes', () => {
  const member = new Member({ entries: entriesOf(1, 1, 2), hardState: { term: 2 } })
  const transferVote = { ...request('MsgVote', 3, 1, 9), context: transferContext }
  expect(isGranted(member.receive(transferVote as Message))).toBe(false)
})

test('the transfer context is the value that all members expect', () => {
  expect(new TextDecoder().decode(transferContext)).toBe('CampaignTransfer')
})

test('[B20] a partitioned member rejoins without raising the term', () => {
  const group = new Group({ config: { preVote: true } })
  group.elect(1n)
  group.isolate(3n)
  group.propose(1n, 'meanwhile')
  group.tick(3n, electionTick * 20)
  expect([group.member(3n).role, group.member(3n).term]).toEqual(['pre-candidate', 1])
  group.heal()
  group.tick(3n, electionTick)
  expect([group.leaders, group.member(1n).term]).toEqual([[1n], 1])
  group.tick(1n)
  expect(group.member(3n).texts).toEqual(['meanwhile'])
})

test('[B20] a split vote resolves in the next round', () => {
  const group = new Group({ config: { preVote: true } })
  group.member(2n).node.campaign()
  group.member(3n).node.campaign()
  group.isolate(1n)
  group.settle()
  expect(group.leaders).toEqual([])
  group.heal()
  group.elect(3n)
  expect(group.leaders).toEqual([3n])
})

test('[B20] members with and without pre-votes elect a leader together', () => {
  const members = new Map([[3n, { config: { preVote: false } }]])
  const group = new Group({ config: { preVote: true, random: seededRandom(5) }, members })
  group.elect(1n)
  group.isolate(3n)
  group.tick(3n, electionTick * 3) // its term runs ahead, as it asks nobody before
  expect(group.member(3n).term).toBeGreaterThan(1)
  group.propose(1n, 'meanwhile')
  group.heal()
  group.tickAll(electionTick * 6)
  expect(group.leaders.length).toBe(1)
  group.propose(group.leaders[0] ?? 0n, 'after')
  group.tickAll()
  for (const member of group.members) expect(member.texts).toEqual(['meanwhile', 'after'])
})

test('[B21] a leader may overwrite entries of a later term that were never committed', () => {
  // Member 3 led term 2 and nobody else heard of its entry; member 1 has only been told the term.
  const members = new Map([
    [1n, { hardState: { term: 2, vote: 3n }, entries: entriesOf(1, 1) }],
    [2n, { hardState: { term: 2, vote: 3n }, entries: entriesOf(1, 1) }],
    [3n, { hardState: { term: 2, vote: 3n }, entries: entriesOf(1, 1, 2) }],
    [4n, { hardState: { term: 2, vote: 3n }, entries: entriesOf(1, 1) }],
    [5n, { hardState: { term: 2, vote: 3n }, entries: entriesOf(1, 1) }],
  ])
  const group = new Group({ confState: votersAlone(1n, 2n, 3n, 4n, 5n), members })
  group.elect(1n)
  expect([group.leaders, group.member(1n).term]).toEqual([[1n], 3])
  for (const member of group.members) expect(member.log).toBe('1/1 3/2')
})

test('[B19] a MsgHup from another member is rejected', () => {
  const member = new Member()
  expect(member.step(newMessage('MsgHup', { from: 2n }))).toMatchObject({ ok: false })
})
