import { describe, expect, test } from 'vitest'
import { transferContext } from '../../../src-main/consensus/raft/election.ts'
import type { ConfChangeType, NodeId } from '../../../src-main/consensus/raft/entry.ts'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { entriesOf, votersAlone } from '../../support/entries.ts'
import { Group } from '../../support/group.ts'
import { electionTick, leaderOf, Member, message } from '../../support/member.ts'

/** A leader in term 1 of voters 2 and 3 and learner 4, of whom 2 has everything. */
function leaderWithOneBehind(): Member {
  const leader = leaderOf({ confState: { ...votersAlone(1n, 2n, 3n), learners: [4n] } })
  leader.receive(acknowledge(2n, 1))
  leader.receive(acknowledge(2n, 1))
  return leader
}

function acknowledge(from: NodeId, index: number): Message {
  return message('MsgAppResp', from, { to: 1n, term: 1, index })
}

function transfer(leader: Member, to: NodeId): readonly Message[] {
  leader.node.transferLeader(to)
  return leader.work()
}

function targetOf(leader: Member): NodeId {
  return leader.node.basicStatus().leadTransferee
}

function mayPropose(leader: Member): boolean {
  return leader.node.propose(Uint8Array.of(1)).ok
}

function applied(leader: Member, type: ConfChangeType, nodeId: NodeId): void {
  leader.node.applyConfChange({ kind: 'v1', id: 0n, type, nodeId, context: null })
}

describe('[B79] a transfer', () => {
  test('to an up-to-date member starts at once', () => {
    const leader = leaderWithOneBehind()
    expect(transfer(leader, 2n)).toMatchObject([{ type: 'MsgTimeoutNow', to: 2n, term: 1 }])
  })

  test('to a lagging member first sends the missing entries', () => {
    const leader = leaderWithOneBehind()
    leader.receive(message('MsgHeartbeatResp', 3n, { to: 1n, term: 1 })) // so that it may be sent to
    expect(transfer(leader, 3n).map(({ type }) => type)).not.toContain('MsgTimeoutNow')
    expect(leader.receive(acknowledge(3n, 1))).toContainEqual(
      expect.objectContaining({ type: 'MsgTimeoutNow', to: 3n }),
    )
  })

  test('proceeds when the target has the whole log, not at its first response', () => {
    const leader = leaderWithOneBehind()
    leader.propose('one more')
    transfer(leader, 3n)
    expect(leader.receive(acknowledge(3n, 1)).map(({ type }) => type)).not.toContain(
      'MsgTimeoutNow',
    )
    expect(leader.receive(acknowledge(3n, 2)).map(({ type }) => type)).toContain('MsgTimeoutNow')
  })

  test('moves leadership, in one election without pre-votes and in spite of leases', () => {
    const group = new Group({ config: { preVote: true, checkQuorum: true } })
    group.elect(1n)
    group.propose(1n, 'before')
    group.member(1n).node.transferLeader(3n)
    group.settle()
    expect([group.leaders, group.member(3n).term]).toEqual([[3n], 2])
    expect(group.sent.filter(({ type, term }) => type === 'MsgPreVote' && term > 1)).toEqual([])
  })

  test('moves it to a member that needed a snapshot first', () => {
    const group = new Group()
    group.elect(1n)
    group.isolate(3n)
    group.propose(1n, 'missed')
    group.tick(1n)
    group.member(1n).compact(2)
    group.member(1n).node.reportUnreachable(3n)
    group.heal()
    group.member(1n).node.transferLeader(3n)
    group.tick(1n)
    expect([group.leaders, group.member(3n).storage.snapshotMetadata().index]).toEqual([[3n], 2])
  })

  test('can be requested on a follower, which forwards it in the name of the target', () => {
    const follower = new Member({ id: 2n })
    follower.receive(message('MsgHeartbeat', 1n, { to: 2n, term: 1 }))
    expect(transfer(follower, 3n)).toMatchObject([
      { type: 'MsgTransferLeader', to: 1n, from: 3n, term: 1 },
    ])
    expect(transfer(new Member({ id: 2n }), 3n)).toEqual([])
    const group = new Group()
    group.elect(1n)
    group.member(2n).node.transferLeader(3n)
    group.settle()
    expect(group.leaders).toEqual([3n])
  })
})

describe('[B80] a transfer has no effect', () => {
  test.each([1n, 9n, 4n, 0n])('to %i', (to) => {
    const leader = leaderWithOneBehind()
    expect(transfer(leader, to)).toEqual([])
    expect([leader.role, targetOf(leader), mayPropose(leader)]).toEqual(['leader', 0n, true])
  })

  test('to the leader itself, except to abort one in progress', () => {
    const leader = leaderWithOneBehind()
    transfer(leader, 3n)
    expect([targetOf(leader), mayPropose(leader)]).toEqual([3n, false])
    transfer(leader, 1n)
    expect([targetOf(leader), mayPropose(leader)]).toEqual([0n, true])
  })

  test('when repeated: no new message and no new timeout', () => {
    const leader = leaderWithOneBehind()
    transfer(leader, 3n)
    leader.tick(electionTick - 1)
    expect(transfer(leader, 3n)).toEqual([])
    expect(targetOf(leader)).toBe(3n)
    leader.tick()
    expect(targetOf(leader)).toBe(0n)
  })

  test('when replaced by a transfer to another target', () => {
    const leader = leaderWithOneBehind()
    transfer(leader, 3n)
    leader.tick(electionTick - 1)
    expect(transfer(leader, 2n)).toMatchObject([{ type: 'MsgTimeoutNow', to: 2n }])
    leader.tick(electionTick - 1) // the new target has its own time
    expect(targetOf(leader)).toBe(2n)
    expect(leader.receive(acknowledge(3n, 1)).map(({ type }) => type)).not.toContain(
      'MsgTimeoutNow',
    )
  })
})

describe('[B81] a transfer in progress', () => {
  test('causes proposals to be dropped until it ends', () => {
    const leader = leaderWithOneBehind()
    transfer(leader, 3n)
    leader.tick(electionTick - 1)
    expect(mayPropose(leader)).toBe(false)
    leader.tick()
    expect([leader.role, mayPropose(leader)]).toEqual(['leader', true])
  })

  test('ends with a later term, and does not resume in the next leadership', () => {
    const leader = leaderWithOneBehind()
    transfer(leader, 3n)
    leader.receive(message('MsgVote', 2n, { to: 1n, term: 2, logTerm: 9, index: 9 }))
    expect(targetOf(leader)).toBe(0n)
    leader.campaign()
    leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 3 }))
    expect([leader.role, targetOf(leader), mayPropose(leader)]).toEqual(['leader', 0n, true])
  })

  test.each(['ConfChangeRemoveNode', 'ConfChangeAddLearnerNode'] as const)(
    'ends when its target is removed from the voters by an applied %s',
    (type) => {
      const leader = leaderWithOneBehind()
      transfer(leader, 3n)
      applied(leader, 'ConfChangeAddNode', 5n)
      expect(targetOf(leader)).toBe(3n)
      applied(leader, type, 3n)
      expect([targetOf(leader), mayPropose(leader)]).toEqual([0n, true])
    },
  )
})

describe('[B82] a request to take over leadership', () => {
  const word = message('MsgTimeoutNow', 2n, { to: 1n, term: 1 })

  test('starts an election at once, without a pre-vote, marked as a transfer', () => {
    const member = new Member({ hardState: { term: 1 }, config: { preVote: true } })
    const requests = member.receive(word)
    expect([member.role, member.term]).toEqual(['candidate', 2])
    expect(requests.map(({ type, to, context }) => [type, to, context])).toEqual([
      ['MsgVote', 2n, transferContext],
      ['MsgVote', 3n, transferContext],
    ])
  })

  test('is the only kind of election marked as a transfer', () => {
    const member = new Member()
    expect(member.campaign().map(({ context }) => context)).toEqual([null, null])
    const requester = new Member({ config: { preVote: true } })
    requester.campaign()
    const requests = requester.receive(message('MsgPreVoteResp', 2n, { to: 1n, term: 1 }))
    expect(requests.map(({ type, context }) => [type, context])).toEqual([
      ['MsgVote', null],
      ['MsgVote', null],
    ])
  })

  test.each(['candidate', 'pre-candidate'])('is ignored by a %s', (role) => {
    const member = new Member({ config: { preVote: role === 'pre-candidate' } })
    member.campaign()
    const { term } = member
    member.receive(message('MsgTimeoutNow', 2n, { to: 1n, term }))
    expect([member.role, member.term]).toEqual([role, term])
    expect(member.logger.hasLogged('ignored MsgTimeoutNow from 2')).toBe(true)
  })

  test.each([
    ['a learner', { ...votersAlone(2n, 3n), learners: [1n] }],
    ['a member that was removed', votersAlone(2n, 3n)],
  ])('is ignored by %s, which stray votes do not elect either', (_, confState) => {
    const member = new Member({ confState, hardState: { term: 1 }, entries: entriesOf(1, 1) })
    expect(member.receive(word)).toEqual([])
    expect([member.role, member.term]).toEqual(['follower', 1])
    for (const from of [2n, 3n]) {
      member.receive(message('MsgVoteResp', from, { to: 1n, term: 1 }))
      member.receive(message('MsgVoteResp', from, { to: 1n, term: 2 }))
    }
    expect(member.role).toBe('follower')
  })
})
