import { describe, expect, test } from 'vitest'
import type { NodeId } from '../../../src-main/consensus/raft/entry.ts'
import {
  type Message,
  type MessageType,
  newMessage,
} from '../../../src-main/consensus/raft/message.ts'
import { entriesOf, snapshotOf } from '../../support/entries.ts'
import { Member, type MemberOptions, message } from '../../support/member.ts'

/** Member 1 in a role, in term 2, with one entry of term 1 before whatever its role adds. */
function memberAs(role: string, options: MemberOptions = {}): Member {
  const isPre = role === 'pre-candidate'
  const term = role === 'follower' || isPre ? 2 : 1
  const member = new Member({
    entries: entriesOf(1, 1),
    hardState: { term },
    ...options,
    config: { preVote: isPre, ...options.config },
  })
  if (role === 'follower') return member
  member.campaign()
  if (role === 'leader') member.receive(message('MsgVoteResp', 2n, { to: 1n, term: 2 }))
  expect([member.role, member.term]).toEqual([role, 2])
  return member
}

const roles = ['follower', 'pre-candidate', 'candidate', 'leader'] as const

function received(type: MessageType, term: number, fields: Partial<Message> = {}): Message {
  return message(type, 2n, { to: 1n, term, ...fields } as Partial<Message>)
}

test('[B1] a message of term 0 is local: it is processed whatever our term', () => {
  const member = memberAs('follower')
  member.node.step(newMessage('MsgTimeoutNow', { from: 2n }))
  expect([member.role, member.term]).toEqual(['candidate', 3])
})

describe.each(roles)('%s', (role) => {
  test.each([
    'MsgApp',
    'MsgHeartbeat',
    'MsgSnap',
    'MsgVote',
    'MsgAppResp',
    'MsgVoteResp',
    'MsgPreVoteResp',
    'MsgHeartbeatResp',
    'MsgReadIndexResp',
    'MsgTimeoutNow',
  ] as const)('[B1] a %s of an earlier term never reaches the role', (type) => {
    const member = memberAs(role)
    const seen = () => {
      const { role, term, vote, log, commit, reads } = member
      return { role, term, vote, log, commit, reads: reads.length }
    }
    const before = seen()
    const snapshot = type === 'MsgSnap' ? snapshotOf(1, 9) : null
    const entries = type === 'MsgApp' || type === 'MsgReadIndexResp' ? entriesOf(2, 1) : []
    const old = received(type, 1, { index: 1, logTerm: 1, commit: 1, entries, snapshot })
    member.receive(old)
    expect(seen()).toEqual(before)
  })

  test.each<[MessageType, NodeId]>([
    ['MsgApp', 2n],
    ['MsgHeartbeat', 2n],
    ['MsgSnap', 2n],
    ['MsgVote', 0n],
    ['MsgAppResp', 0n],
    ['MsgVoteResp', 0n],
    ['MsgTransferLeader', 0n],
  ])(
    '[B2] a %s of a later term makes the member a follower in that term, with leader %i',
    (type, leader) => {
      const member = memberAs(role)
      member.receive(received(type, 3, { snapshot: type === 'MsgSnap' ? snapshotOf(0, 0) : null }))
      expect([member.role, member.term, member.lead]).toEqual(['follower', 3, leader])
    },
  )

  test('[B3] a pre-vote of a later term changes neither term nor role nor vote', () => {
    const member = memberAs(role)
    const before = [member.role, member.term, member.vote, member.lead]
    member.receive(received('MsgPreVote', 9, { index: 9, logTerm: 9 }))
    expect([member.role, member.term, member.vote, member.lead]).toEqual(before)
  })

  test('[B3] a granted pre-vote of a later term changes neither term nor role nor vote', () => {
    const member = memberAs(role)
    const before = member.term
    member.receive(received('MsgPreVoteResp', 9))
    expect(member.term).toBe(role === 'pre-candidate' ? before + 1 : before)
  })

  test('[B3] a rejected pre-vote updates the member to the later term', () => {
    const member = memberAs(role)
    member.receive(received('MsgPreVoteResp', 9, { reject: true }))
    expect([member.role, member.term]).toEqual(['follower', 9])
  })
})

describe.each([{ checkQuorum: true }, { preVote: true }])('with %o', (config) => {
  test.each(['MsgApp', 'MsgHeartbeat'] as const)(
    '[B4] a %s of an earlier term gets a response with our term that acknowledges nothing',
    (type) => {
      // The old leader must learn of the term. By then it may lead this one, where an index would count.
      const member = new Member({ entries: entriesOf(1, 1), hardState: { term: 2 }, config })
      const response = member.receive(received(type, 1))
      expect(response).toEqual([newMessage('MsgAppResp', { to: 2n, from: 1n, term: 2 })])
    },
  )
})

test.each(['MsgVote', 'MsgSnap', 'MsgAppResp', 'MsgVoteResp'] as const)(
  '[B4] a %s of an earlier term is ignored with any options',
  (type) => {
    const config = { checkQuorum: true, preVote: true }
    expect(new Member({ hardState: { term: 2 }, config }).receive(received(type, 1))).toEqual([])
  },
)

test.each(['MsgApp', 'MsgHeartbeat'] as const)(
  '[B4] without those options a %s of an earlier term is ignored',
  (type) => {
    expect(new Member({ hardState: { term: 2 } }).receive(received(type, 1))).toEqual([])
  },
)

test('[B4] a stale leader is deposed by the response of a member with a later term', () => {
  const config = { checkQuorum: true }
  const stuck = new Member({ id: 3n, hardState: { term: 5 }, config })
  const leader = memberAs('leader', { config })
  leader.receive(message('MsgAppResp', 2n, { to: 1n, term: 2, index: 2 }))
  const beats = leader.tick().filter(({ to }) => to === 3n)
  for (const beat of beats) for (const response of stuck.receive(beat)) leader.receive(response)
  expect([leader.role, leader.term]).toEqual(['follower', 5])
})

test('[B5] a pre-vote of an earlier term is rejected with our term', () => {
  const response = memberAs('follower').receive(received('MsgPreVote', 1, { index: 9, logTerm: 9 }))
  expect(response).toEqual([
    newMessage('MsgPreVoteResp', { to: 2n, from: 1n, term: 2, reject: true }),
  ])
})

describe('an append that was acknowledged in an earlier term', () => {
  const config = { asyncStorageWrites: true }

  test('[B5] does not make entries stable, because they may have been replaced', () => {
    const member = new Member({ config })
    member.step(received('MsgApp', 1, { entries: entriesOf(1, 1) }))
    const responses = member.node.ready().messages.flatMap((each) => each.responses)
    member.step(received('MsgHeartbeat', 2))
    for (const response of responses) if (response.to === 1n) member.step(response)
    expect(member.logger.hasLogged('ignored entry appends from a MsgStorageAppendResp')).toBe(true)
    // Still to be acknowledged: the next write asks for it again.
    const again = member.node.ready().messages.flatMap((each) => each.responses)
    expect(again.find(({ type }) => type === 'MsgStorageAppendResp')).toMatchObject({ index: 1 })
  })

  test('[B5] still applies a snapshot, whose entries are committed in any term', () => {
    const member = new Member({ config })
    member.step(received('MsgSnap', 1, { snapshot: snapshotOf(1, 7) }))
    const responses = member.node.ready().messages.flatMap((each) => each.responses)
    member.step(received('MsgHeartbeat', 2))
    for (const response of responses) if (response.to === 1n) member.step(response)
    expect(member.node.basicStatus().applied).toBe(7)
  })
})
