import { describe, expect, test } from 'vitest'
import type { ConfChangeType, NodeId } from '../../../src-main/consensus/raft/entry.ts'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { pendingReadsMax } from '../../../src-main/consensus/raft/read-only.ts'
import { entryOf, votersAlone } from '../../support/entries.ts'
import { Group } from '../../support/group.ts'
import { leaderOf, Member, type MemberOptions, message } from '../../support/member.ts'

const lease = { config: { readOnlyOption: 'lease-based', checkQuorum: true } } as const

function bytes(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}

function acknowledge(from: NodeId, index: number): Message {
  return message('MsgAppResp', from, { to: 1n, term: 1, index })
}

/** A leader in term 1 that has committed its first entry. */
function committedLeader(options: MemberOptions = {}): Member {
  const leader = leaderOf(options)
  for (const id of leader.confState.voters) if (id !== 1n) leader.receive(acknowledge(id, 1))
  expect(leader.commit).toBe(1)
  leader.work()
  return leader
}

/** Asks, and answers the heartbeats that go out for it. */
function params(leader: Member, text: string): readonly Message[] {
  leader.node.readIndex(bytes(text))
  return leader.work().filter(({ type }) => type === 'MsgHeartbeat')
}

function responseTo(beat: Message | undefined): Message {
  if (beat === undefined) throw new Error('a heartbeat is expected')
  const { to, from, term, context } = beat
  return message('MsgHeartbeatResp', to, { to: from, term, context })
}

function readsOf(member: Member): readonly (readonly [number, string])[] {
  return member.reads.map(({ index, requestContext }) => [
    index,
    new TextDecoder().decode(requestContext),
  ])
}

describe('[B83] a read at a leader', () => {
  test('is confirmed by a round of heartbeats, and answered with the commit index of its beginning', () => {
    const leader = committedLeader()
    const beats = params(leader, 'a')
    expect(beats.map(({ to }) => to)).toEqual([2n, 3n])
    expect(readsOf(leader)).toEqual([])
    leader.propose('later')
    leader.receive(acknowledge(2n, 2))
    expect(leader.commit).toBe(2)
    leader.receive(responseTo(beats[0]))
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('of a single voter needs no round', () => {
    const leader = committedLeader({ confState: { ...votersAlone(1n), learners: [2n] } })
    expect(params(leader, 'a')).toEqual([])
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('for another member is answered with a message carrying the request’s entries', () => {
    const leader = committedLeader()
    const entries = [entryOf(0, 0, 'theirs')]
    const beats = leader.receive(message('MsgReadIndex', 3n, { to: 1n, entries }))
    const sent = leader.receive(responseTo(beats[0]))
    expect(sent).toMatchObject([{ type: 'MsgReadIndexResp', to: 3n, index: 1, term: 1, entries }])
    expect(readsOf(leader)).toEqual([])
  })

  test('returns the commit index to the requester, however far the leader has applied', () => {
    const leader = committedLeader()
    leader.propose('not applied here yet')
    leader.step(acknowledge(2n, 2))
    leader.step(message('MsgReadIndex', 3n, { to: 1n, entries: [entryOf(0, 0, 'theirs')] }))
    const beat = leader.node.peek().messages.find(({ type }) => type === 'MsgHeartbeat')
    leader.step(responseTo(beat))
    const response = leader.node.peek().messages.find(({ type }) => type === 'MsgReadIndexResp')
    expect([leader.node.basicStatus().applied, response?.index]).toEqual([1, 2])
  })

  test('requested by the leader itself is answered locally', () => {
    const leader = committedLeader()
    const entries = [entryOf(0, 0, 'mine')]
    const [beat] = leader.receive(message('MsgReadIndex', 1n, { to: 1n, entries }))
    leader.receive(responseTo(beat))
    expect(readsOf(leader)).toEqual([[1, 'mine']])
  })

  test('requested by a follower is delivered on that follower', () => {
    const group = new Group({ confState: { ...votersAlone(1n, 2n, 3n), learners: [4n] } })
    group.elect(1n)
    for (const id of [2n, 4n]) {
      group.member(id).node.readIndex(bytes('far'))
      group.settle()
      expect(readsOf(group.member(id))).toEqual([[1, 'far']])
    }
  })

  test.each([0, 2])('a follower accepts a response with one entry, not one with %i', (count) => {
    const follower = new Member()
    const entries = Array.from({ length: count }, () => entryOf(0, 0, 'x'))
    const response = message('MsgReadIndexResp', 2n, { to: 1n, term: 1, index: 5, entries })
    follower.receive(response)
    expect(readsOf(follower)).toEqual([])
    const line = `1 invalid format of MsgReadIndexResp from 2, entries count: ${count}`
    expect(follower.logger.hasLogged(line)).toBe(true)
  })
})

describe('[B84] before the first commit of its term', () => {
  test('a leader postpones reads, and serves them with the commit index after that commit', () => {
    const leader = leaderOf()
    expect(params(leader, 'a')).toEqual([])
    leader.node.step(message('MsgReadIndex', 3n, { to: 1n, entries: [entryOf(0, 0, 'b')] }))
    leader.work()
    leader.propose('x')
    const sent = leader.receive(acknowledge(2n, 2))
    const beats = sent.filter(({ type, to }) => type === 'MsgHeartbeat' && to === 2n)
    expect(beats).toHaveLength(2)
    const responses = leader.receive(responseTo(beats[1]))
    expect(readsOf(leader)).toEqual([[2, 'a']])
    expect(responses).toMatchObject([{ type: 'MsgReadIndexResp', to: 3n, index: 2 }])
    leader.propose('y')
    const later = leader.receive(acknowledge(2n, 3)) // a commit like any other
    expect(later.map(({ type }) => type)).not.toContain('MsgHeartbeat')
  })

  test('a leader with leases and a single voter postpone reads too', () => {
    const leased = leaderOf(lease)
    params(leased, 'a')
    expect(readsOf(leased)).toEqual([])
    leased.receive(acknowledge(2n, 1))
    expect(readsOf(leased)).toEqual([[1, 'a']])
    const single = new Member({ confState: votersAlone(1n) })
    single.node.campaign()
    single.perform(single.node.ready())
    single.node.advance()
    single.node.readIndex(bytes('a'))
    expect([single.role, single.node.peek().readStates]).toEqual(['leader', []])
    single.work()
    expect(readsOf(single)).toEqual([[1, 'a']])
  })

  test('a change that shrinks the quorum can cause that first commit', () => {
    const leader = leaderOf({ confState: votersAlone(1n, 2n) })
    params(leader, 'a')
    change(leader, 'ConfChangeRemoveNode', 2n)
    leader.work()
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('a candidate ignores reads, and a follower forwards or drops them', () => {
    const follower = new Member()
    expect(params(follower, 'a')).toEqual([])
    expect(follower.logger.hasLogged('1 no leader at term 0; dropping index reading msg')).toBe(
      true,
    )
    follower.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 1 }))
    follower.node.readIndex(bytes('a'))
    expect(follower.work()).toMatchObject([{ type: 'MsgReadIndex', to: 2n, from: 1n, term: 0 }])
    const request = { entries: [entryOf(0, 0, 'b')], context: bytes('as it is') }
    const passedOn = follower.receive(message('MsgReadIndex', 3n, { to: 1n, ...request }))
    expect(passedOn).toMatchObject([{ type: 'MsgReadIndex', to: 2n, from: 3n, ...request }])
    follower.campaign()
    expect([params(follower, 'a'), readsOf(follower)]).toEqual([[], []])
  })
})

function change(member: Member, type: ConfChangeType, nodeId: NodeId): void {
  member.node.applyConfChange({ kind: 'v1', id: 0n, type, nodeId, context: null })
}

describe('[B85] confirmations', () => {
  test('cover all earlier reads, in order', () => {
    const leader = committedLeader()
    const rounds = ['a', 'b', 'c'].map((text) => params(leader, text))
    leader.receive(responseTo(rounds[1]?.[0]))
    expect(readsOf(leader)).toEqual([
      [1, 'a'],
      [1, 'b'],
    ])
    leader.receive(responseTo(rounds[0]?.[1])) // late, and known
    expect(readsOf(leader)).toHaveLength(2)
    leader.receive(responseTo(rounds[2]?.[1]))
    expect(readsOf(leader)).toHaveLength(3)
  })

  test('need a quorum: one other of three, two of five', () => {
    const leader = committedLeader({ confState: votersAlone(1n, 2n, 3n, 4n, 5n) })
    const [first, second] = params(leader, 'a')
    leader.receive(responseTo(first))
    leader.receive(responseTo(first))
    expect(readsOf(leader)).toEqual([])
    leader.receive(responseTo(second))
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('are not undone by an older one that arrives late', () => {
    const leader = committedLeader({ confState: votersAlone(1n, 2n, 3n, 4n, 5n) })
    const older = params(leader, 'a')
    const newer = params(leader, 'b')
    for (const beat of [newer[0], older[0], newer[1]]) leader.receive(responseTo(beat))
    expect(readsOf(leader)).toHaveLength(2)
  })

  test('of learners are ignored', () => {
    const leader = committedLeader({ confState: { ...votersAlone(1n, 2n), learners: [3n] } })
    const [fromVoter, fromLearner] = params(leader, 'a')
    leader.receive(responseTo(fromLearner))
    expect(readsOf(leader)).toEqual([])
    leader.receive(responseTo(fromVoter))
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('need both majorities of a joint configuration', () => {
    const confState = { ...votersAlone(1n, 2n, 3n), votersOutgoing: [1n, 4n, 5n] }
    const leader = leaderOf({ confState })
    for (const from of [2n, 4n]) leader.receive(acknowledge(from, 1))
    leader.work()
    const beats = params(leader, 'a')
    const beatTo = (id: NodeId) => beats.find(({ to }) => to === id)
    leader.receive(responseTo(beatTo(2n)))
    leader.receive(responseTo(beatTo(3n)))
    expect(readsOf(leader)).toEqual([])
    leader.receive(responseTo(beatTo(5n)))
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })

  test('of an older round do not confirm a repeated request', () => {
    const leader = committedLeader()
    const [first] = params(leader, 'same')
    leader.receive(responseTo(first))
    expect(readsOf(leader)).toHaveLength(1)
    params(leader, 'same')
    leader.receive(responseTo(first))
    expect(readsOf(leader)).toHaveLength(1)
  })

  test('of an earlier leadership do not confirm reads of this one', () => {
    const leader = committedLeader()
    const [old] = params(leader, 'same')
    leader.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 2 }))
    leader.campaign()
    leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 3 }))
    leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 3, index: 2 }))
    params(leader, 'same')
    leader.receive(responseTo(old))
    expect([leader.role, readsOf(leader)]).toEqual(['leader', []])
  })

  test('carry the request’s position as eight little-endian bytes', () => {
    const leader = committedLeader()
    const contexts = ['a', 'b'].map((text) => params(leader, text)[0]?.context)
    const [one, two] = contexts.map((context) =>
      new DataView((context ?? new Uint8Array(8)).slice().buffer).getBigUint64(0, true),
    )
    expect(contexts.map((context) => context?.length)).toEqual([8, 8])
    expect(two).toBe((one ?? 0n) + 1n)
  })

  test.each([bytes('short'), bytes('far too long'), new Uint8Array(8).fill(0xff)])(
    'with an unknown position are ignored: %s',
    (context) => {
      const leader = committedLeader()
      params(leader, 'a')
      leader.receive(message('MsgHeartbeatResp', 2n, { to: 1n, term: 1, context }))
      expect(readsOf(leader)).toEqual([])
    },
  )

  test('that are lost are requested again with the next heartbeat', () => {
    const leader = committedLeader()
    const [beat] = params(leader, 'a')
    const again = leader.tick().filter(({ type }) => type === 'MsgHeartbeat')
    expect(again.map(({ context }) => context)).toEqual([beat?.context, beat?.context])
    leader.receive(responseTo(again[0]))
    expect(readsOf(leader)).toEqual([[1, 'a']])
    const idle = leader.tick().filter(({ type }) => type === 'MsgHeartbeat')
    expect(idle.map(({ context }) => context)).toEqual([null, null])
  })

  test('may be complete because the quorum became smaller', () => {
    const leader = committedLeader({ confState: votersAlone(1n, 2n, 3n, 4n) })
    const [beat] = params(leader, 'a')
    leader.receive(responseTo(beat))
    expect(readsOf(leader)).toEqual([])
    change(leader, 'ConfChangeRemoveNode', 4n)
    leader.work()
    expect(readsOf(leader)).toEqual([[1, 'a']])
  })
})

test('[B86] a follower echoes the context of a heartbeat unchanged', () => {
  for (const context of [null, new Uint8Array(0), bytes('whatever a leader likes')]) {
    const [response] = new Member().receive(
      message('MsgHeartbeat', 2n, { to: 1n, term: 1, context }),
    )
    expect(response).toMatchObject({ type: 'MsgHeartbeatResp', context })
  }
})

test('[B86] reads that wait for confirmation end with the leadership, postponed ones are kept', () => {
  const leader = committedLeader()
  params(leader, 'waiting')
  leader.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 2 }))
  leader.campaign()
  leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 3 }))
  params(leader, 'postponed')
  leader.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 4 }))
  leader.campaign()
  leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 5 }))
  const sent = leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 5, index: 3 }))
  const beat = sent.find(({ type }) => type === 'MsgHeartbeat')
  leader.receive(responseTo(beat))
  expect(readsOf(leader)).toEqual([[3, 'postponed']])
})

describe('[B87] with leases', () => {
  test('a read is answered at once, without a round', () => {
    const leader = committedLeader(lease)
    expect(params(leader, 'a')).toEqual([])
    expect(readsOf(leader)).toEqual([[1, 'a']])
    const entries = [entryOf(0, 0, 'b')]
    const sent = leader.receive(message('MsgReadIndex', 2n, { to: 1n, entries }))
    expect(sent).toMatchObject([{ type: 'MsgReadIndexResp', to: 2n, index: 1, entries }])
  })

  test('a follower may not forget its leader', () => {
    const follower = new Member(lease)
    follower.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 1 }))
    follower.node.forgetLeader()
    expect(follower.lead).toBe(2n)
    expect(follower.logger.hasLogged('ignoring MsgForgetLeader due to ReadOnlyLeaseBased')).toBe(
      true,
    )
  })

  test('a follower may forget its leader when leases are off', () => {
    const follower = new Member()
    follower.receive(message('MsgHeartbeat', 2n, { to: 1n, term: 1 }))
    follower.node.forgetLeader()
    expect([follower.lead, follower.role, follower.term]).toEqual([0n, 'follower', 1])
  })
})

test('waiting reads are limited, and further ones are dropped with a warning', () => {
  for (const leader of [leaderOf(), committedLeader()]) {
    for (let requestCount = 0; requestCount < pendingReadsMax; requestCount++)
      leader.node.readIndex(Uint8Array.of(1))
    expect(leader.logger.hasLogged('reads are already pending')).toBe(false)
    leader.node.readIndex(Uint8Array.of(1))
    expect(
      leader.logger.hasLogged(`1 ${pendingReadsMax} reads are already pending; dropping another`),
    ).toBe(true)
  }
})

test('a removed leader does not treat itself as the only voter', () => {
  const leader = committedLeader({ confState: votersAlone(1n, 2n) })
  change(leader, 'ConfChangeRemoveNode', 1n)
  params(leader, 'a')
  expect(readsOf(leader)).toEqual([])
})
