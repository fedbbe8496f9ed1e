import { describe, expect, test } from 'vitest'
import { appendThread, applyThread } from '../../../src-main/consensus/raft/entry.ts'
import {
  isLocal,
  isResponse,
  type Message,
  messageTypes,
  newMessage,
} from '../../../src-main/consensus/raft/message.ts'
import { entriesOf, entryOf, snapshotOf, votersAlone } from '../../support/entries.ts'
import { leaderOf, Member, message } from '../../support/member.ts'

const local = [
  'MsgHup',
  'MsgBeat',
  'MsgUnreachable',
  'MsgSnapStatus',
  'MsgCheckQuorum',
  'MsgStorageAppend',
  'MsgStorageAppendResp',
  'MsgStorageApply',
  'MsgStorageApplyResp',
]
const responses = [
  'MsgAppResp',
  'MsgVoteResp',
  'MsgHeartbeatResp',
  'MsgUnreachable',
  'MsgReadIndexResp',
  'MsgPreVoteResp',
  'MsgStorageAppendResp',
  'MsgStorageApplyResp',
]

test('[B6] classifies local messages and responses', () => {
  expect(messageTypes.filter(isLocal)).toEqual(local)
  expect(messageTypes.filter(isResponse)).toEqual(responses)
})

test.each(messageTypes)(
  '[B6] an empty %s causes no crash, and is rejected if it is local',
  (type) => {
    const member = new Member({ entries: entriesOf(1, 1), hardState: { term: 1, commit: 1 } })
    const stepped = member.step(newMessage(type, {}) as Message)
    member.work()
    const rejection = stepped.ok ? null : stepped.error.kind
    if (local.includes(type)) expect(rejection).toBe('local-message')
    else if (responses.includes(type)) expect(rejection).toBe('peer-not-found')
    else expect([null, 'proposal-dropped', 'malformed']).toContain(rejection)
  },
)

test.each([appendThread, applyThread])(
  '[B6] storage thread %i may send local messages',
  (thread) => {
    const member = new Member()
    expect(member.step(message('MsgStorageApplyResp', thread))).toMatchObject({ ok: true })
  },
)

test('[B6] a response from a member outside the configuration is rejected', () => {
  const member = leaderOf()
  const response = { to: 1n, term: 1, index: 1 }
  expect(member.step(message('MsgAppResp', 9n, response))).toMatchObject({
    ok: false,
    error: { kind: 'peer-not-found' },
  })
  expect(member.step(message('MsgAppResp', 2n, response))).toMatchObject({ ok: true })
})

describe('an invalid message is rejected with a reason and changes nothing', () => {
  const onlyLearners = { ...votersAlone(), learners: [1n] }
  const twice = { ...votersAlone(1n, 2n), learners: [2n] }
  const allLeaving = { ...votersAlone(), votersOutgoing: [1n] }
  test.each<[string, Message]>([
    ['a candidate without a term', message('MsgVote', 2n, { index: 9, logTerm: 9 })],
    ['a pre-candidate without a term', message('MsgPreVote', 2n, { index: 9, logTerm: 9 })],
    ['a leader without a term', message('MsgHeartbeat', 2n)],
    ['an append without a term', message('MsgApp', 2n)],
    ['an empty proposal', message('MsgProp', 2n)],
    ['a request to read without an entry', message('MsgReadIndex', 2n)],
    [
      'a gap between the entries',
      message('MsgApp', 2n, { term: 5, entries: [entryOf(5, 1), entryOf(5, 3)] }),
    ],
    ['a gap before the entries', message('MsgApp', 2n, { term: 5, entries: entriesOf(2, 5) })],
    ['a decreasing term', message('MsgApp', 2n, { term: 5, entries: entriesOf(1, 3, 2) })],
    ['an entry of a future term', message('MsgApp', 2n, { term: 5, entries: entriesOf(1, 6) })],
    [
      'a group without voters',
      message('MsgSnap', 2n, { term: 5, snapshot: snapshotOf(5, 9, onlyLearners) }),
    ],
    [
      'a joint configuration with only outgoing voters',
      message('MsgSnap', 2n, { term: 5, snapshot: snapshotOf(5, 9, allLeaving) }),
    ],
    [
      'a voter with id 0',
      message('MsgSnap', 2n, { term: 5, snapshot: snapshotOf(5, 9, votersAlone(0n, 1n)) }),
    ],
    [
      'a voter that is a learner',
      message('MsgSnap', 2n, { term: 5, snapshot: snapshotOf(5, 9, twice) }),
    ],
  ])('%s', (_, malformed) => {
    const member = new Member({ hardState: { term: 1 } })
    const before = member.node.status()
    expect(member.step(malformed)).toMatchObject({ ok: false, error: { kind: 'malformed' } })
    expect(member.node.status()).toEqual(before)
    expect(member.node.hasReady()).toBe(false)
  })

  test('an undecodable configuration change proposal is rejected', () => {
    const member = leaderOf()
    member.work()
    const entry = {
      type: 'EntryConfChangeV2',
      term: 0,
      index: 0,
      data: Uint8Array.of(0xff),
    } as const
    const stepped = member.step(message('MsgProp', 2n, { entries: [entryOf(0, 0, 'a'), entry] }))
    expect(stepped).toMatchObject({ ok: false, error: { kind: 'malformed' } })
    expect([member.node.hasReady(), member.log]).toEqual([false, '1/1'])
  })
})
