import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { entriesOf, snapshotOf, votersAlone } from '../../support/entries.ts'
import { electionTick, Member, message } from '../../support/member.ts'

const five = votersAlone(1n, 2n, 3n, 4n, 5n)

function candidate(config = {}, confState = five): Member {
  const member = new Member({ confState, config })
  member.campaign()
  return member
}

function vote(from: bigint, reject = false, term = 1): Message {
  return message('MsgVoteResp', from, { to: 1n, term, reject })
}

function preVote(from: bigint, reject = false): Message {
  return message('MsgPreVoteResp', from, { to: 1n, term: reject ? 0 : 1, reject })
}

test('[B14] a majority of votes makes a leader, in one round', () => {
  const member = candidate()
  member.receive(vote(2n))
  expect(member.role).toBe('candidate')
  member.receive(vote(3n))
  expect([member.role, member.term]).toEqual(['leader', 1])
})

test('[B14] only the first vote of each member counts', () => {
  const member = candidate()
  for (let again = 0; again < 4; again++) member.receive(vote(2n))
  expect(member.role).toBe('candidate')
  member.receive(vote(3n, true))
  member.receive(vote(3n))
  expect(member.role).toBe('candidate')
  member.receive(vote(2n, true))
  member.receive(vote(4n))
  expect(member.role).toBe('leader')
})

test('[B14] a majority of rejections makes a candidate a follower of the same term', () => {
  const member = candidate()
  for (const from of [2n, 3n, 4n]) member.receive(vote(from, true))
  expect([member.role, member.term, member.vote]).toEqual(['follower', 1, 1n])
})

test('[B14] a majority of rejections returns a pre-candidate to follower in its term', () => {
  const member = candidate({ preVote: true })
  const rejections = [2n, 3n, 4n].map((from) => ({ ...preVote(from, true), term: 0 }) as Message)
  for (const rejection of rejections) member.receive(rejection)
  expect([member.role, member.term, member.vote]).toEqual(['follower', 0, 0n])
})

test('[B15] its own vote counts once it is durable, and not before', () => {
  const member = new Member({ config: { asyncStorageWrites: true } })
  member.node.campaign()
  const ready = member.node.ready()
  member.step(vote(2n))
  expect(member.role).toBe('candidate') // one other vote of three
  const responses = ready.messages.flatMap(({ responses: selfAddressed }) => selfAddressed)
  for (const response of responses) member.step(response)
  expect(member.role).toBe('leader')
})

test('[B15] a late self-vote is ignored after the election was lost', () => {
  const member = new Member({ config: { asyncStorageWrites: true } })
  member.node.campaign()
  const responses = member.node
    .ready()
    .messages.flatMap(({ responses: selfAddressed }) => selfAddressed)
  member.step(message('MsgHeartbeat', 2n, { to: 1n, term: 1 }))
  for (const response of responses) member.step(response)
  expect([member.role, member.lead]).toEqual(['follower', 2n])
  // Nor does it count in the next election.
  member.node.campaign()
  for (const response of responses) member.step(response)
  member.step(message('MsgVoteResp', 3n, { to: 1n, term: 2 }))
  expect(member.role).toBe('candidate')
})

test('[B15] a late pre-vote for itself does not count as a vote', () => {
  const member = new Member({ config: { asyncStorageWrites: true, preVote: true } })
  member.node.campaign()
  const selfAddressed = member.node.ready().messages.flatMap(({ responses }) => responses)
  member.step(preVote(2n))
  member.step(preVote(3n))
  expect([member.role, member.term]).toEqual(['candidate', 1])
  for (const response of selfAddressed) member.step(response)
  member.step(vote(2n))
  expect(member.role).toBe('candidate') // one vote of three: its own has not been written yet
})

test('a pre-vote round does not postpone the next election', () => {
  const member = new Member({ config: { preVote: true } })
  member.tick(electionTick - 1)
  member.campaign()
  expect(member.tick().map(({ type }) => type)).toEqual(['MsgPreVote', 'MsgPreVote'])
})

test('[B15] a late vote does not count as a pre-vote', () => {
  const member = new Member({ hardState: { term: 1 }, config: { preVote: true } })
  member.campaign()
  member.receive(vote(2n)) // asked for in term 1, before it began to ask beforehand
  expect([member.role, member.term]).toEqual(['pre-candidate', 1])
})

test.each([false, true])(
  '[B16] a single voter becomes leader after its Ready is done (pre-vote: %s)',
  (preVoting) => {
    const member = new Member({ confState: votersAlone(1n), config: { preVote: preVoting } })
    member.node.campaign()
    expect(member.role).not.toBe('leader')
    const rounds = preVoting ? 2 : 1
    for (let round = 0; round < rounds; round++) {
      expect(member.role).not.toBe('leader')
      member.perform(member.node.ready())
      member.node.advance()
    }
    expect(member.role).toBe('leader')
  },
)

test.each([false, true])(
  '[B17] a leader of its own term ends an election (pre-vote: %s)',
  (preVoting) => {
    for (const type of ['MsgApp', 'MsgHeartbeat', 'MsgSnap'] as const) {
      const member = candidate({ preVote: preVoting })
      const snapshot = type === 'MsgSnap' ? snapshotOf(0, 0) : null
      const term = Math.max(1, member.term)
      const responses = member.receive(message(type, 3n, { to: 1n, term, snapshot }))
      expect([member.role, member.term, member.lead]).toEqual(['follower', term, 3n])
      expect(responses).toMatchObject([{ to: 3n }])
    }
  },
)

test.each([false, true])(
  '[B17] a candidate that steps down gets a full election timeout (pre-vote: %s)',
  (preVoting) => {
    const member = new Member({ hardState: { term: 1 }, config: { preVote: preVoting } })
    member.campaign()
    member.tick(electionTick - 1)
    member.receive(message('MsgHeartbeat', 3n, { to: 1n, term: member.term }))
    member.tick(electionTick - 1)
    expect(member.role).toBe('follower')
    member.tick()
    expect(member.role).not.toBe('follower')
  },
)

test('[B17] a candidate that steps down adopts the leader’s log', () => {
  const member = new Member({ entries: entriesOf(1, 1, 1), hardState: { term: 1 } })
  member.campaign()
  const entries = entriesOf(2, 2)
  member.receive(message('MsgApp', 3n, { to: 1n, term: 2, index: 1, logTerm: 1, entries }))
  expect([member.role, member.log]).toEqual(['follower', '1/1 2/2'])
})

test('[B35] a candidate drops proposals', () => {
  const member = candidate()
  const proposal = message('MsgProp', 2n, { entries: entriesOf(0, 0) })
  expect(member.step(proposal)).toEqual({ ok: false, error: { kind: 'proposal-dropped' } })
})

test('[B82] a candidate ignores a request to take over leadership', () => {
  const member = candidate()
  member.receive(message('MsgTimeoutNow', 2n, { to: 1n, term: 1 }))
  expect([member.role, member.term]).toEqual(['candidate', 1])
  expect(
    member.logger.hasLogged('1 [term 1 state StateCandidate] ignored MsgTimeoutNow from 2'),
  ).toBe(true)
})

test('[B84] a candidate ignores read requests', () => {
  const member = candidate()
  member.node.readIndex(Uint8Array.of(1))
  expect([member.work(), member.reads]).toEqual([[], []])
})

test('votes of non-voters do not count', () => {
  const member = candidate({}, { ...votersAlone(1n, 2n, 3n), learners: [4n] })
  member.receive(vote(4n))
  expect(member.role).toBe('candidate')
})
