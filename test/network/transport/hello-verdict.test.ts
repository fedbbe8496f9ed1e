import { expect, test } from 'vitest'
import type { Entry, Snapshot } from '../../../src-main/consensus/raft/entry.ts'
import { messageTypes, newMessage } from '../../../src-main/consensus/raft/message.ts'
import type { ChannelProof } from '../../../src-main/network/transport/channel.ts'
import {
  judgeHello,
  judgeMessage,
  type KnownIncarnation,
} from '../../../src-main/network/transport/hello-verdict.ts'
import { logIndexMax, termLeapMax } from '../../../src-main/network/transport/limits.ts'
import { copyRemover } from '../../../src-shared/members/member.ts'
import { clusterA, clusterB, credentialFor, heartbeat, hello, member } from './examples.ts'

const self = { clusterId: clusterA, nodeId: '1', boot: 4, session: '1'.padStart(32, '0') }
const proven: ChannelProof = key(credentialFor('2').pin)

function key(pin: string): ChannelProof {
  return { pin, exported: (_label, length) => new Uint8Array(length) }
}
const pinned = 'f'.repeat(64)

function judge(
  hello: Parameters<typeof judgeHello>[0],
  more: {
    proof?: ChannelProof
    incarnations?: Map<string, KnownIncarnation>
    members?: ReturnType<typeof member>[]
  } = {},
) {
  const members = more.members ?? [member('1'), member('2')]
  const verdict = judgeHello(hello, more.proof ?? proven, {
    self,
    members,
    incarnations: more.incarnations ?? new Map(),
  })
  return verdict.kind === 'welcome' ? 'welcome' : verdict.bye
}

test('a member of the cluster is accepted', () => {
  expect(judge(hello('2'))).toBe('welcome')
})

test('[24] another cluster is rejected without learning our identity', () => {
  expect(judge(hello('2', { cluster: clusterB }))).toMatchObject({
    reason: 'foreign-cluster',
    from: null,
  })
})

test('[E12] a group that recovered after a copy tells only its original, under the id that this one knows', () => {
  const former = { ...member('7'), pin: member('1').pin }
  const original = { cluster: clusterB, version: '0.8.0', members: [former, member('2')] }
  const retired = (removedBy: string) => ({
    members: [member('1'), { ...member('2'), removedAt: 9, removedBy }],
  })
  const told = { reason: 'removed', from: '7', index: 9, by: copyRemover }
  expect(judge(hello('2', original), retired(copyRemover))).toEqual(told)
  const untold = [
    judge(hello('2', original), retired('1')),
    judge(hello('2', original), { ...retired(copyRemover), proof: key(pinned) }),
    judge(hello('2', { ...original, version: '0.7.0' }), retired(copyRemover)),
  ]
  for (const bye of untold) expect(bye).toMatchObject({ reason: 'foreign-cluster', from: null })
})

test('[N19] an old release is refused with a bye that leaves its membership alone', () => {
  const judging = { self, members: [member('1'), member('2')], incarnations: new Map() }
  expect(judgeHello(hello('2', { version: '0.7.0' }), proven, judging)).toEqual({
    kind: 'too-old',
    bye: { reason: 'closing', from: '1', index: null, by: null },
  })
  for (const version of ['0.8.0', '0.10.0']) expect(judge(hello('2', { version }))).toBe('welcome')
})

test('[N19] an old release is still told that it is removed, or a copy, and a stranger nothing', () => {
  const old = hello('2', { version: '0.7.0', boot: 1 })
  const members = [member('1'), { ...member('2'), removedAt: 9, removedBy: '1' }]
  expect(judge(old, { members })).toMatchObject({ reason: 'removed' })
  const incarnations = new Map([['2', { boot: 2, session: old.session, acknowledged: 0 }]])
  expect(judge(old, { incarnations })).toMatchObject({ reason: 'clone' })
  expect(judge(old, { proof: key(pinned) })).toMatchObject({ reason: 'wrong-key', from: null })
})

test('a device unknown to the log is rejected without learning our identity', () => {
  expect(judge(hello('3'))).toMatchObject({ reason: 'unknown-member', from: null })
})

test('a removed device is told who removed it, and at which entry', () => {
  const members = [member('1'), member('2', { removedAt: 77, removedBy: '3' })]
  expect(judge(hello('2'), { members })).toEqual({
    reason: 'removed',
    from: '1',
    index: 77,
    by: '3',
  })
})

test('an outdated copy is told that it is outdated, also after it was removed for that', () => {
  const members = [member('1'), member('2', { removedAt: 77, removedBy: '3' })]
  const incarnations = new Map([['2', { boot: 5, session: 'a'.repeat(32), acknowledged: 40 }]])
  const reasonFor = (boot, lastIndex) =>
    judge(hello('2', { boot, lastIndex, session: 'b'.repeat(32) }), { members, incarnations })
      .reason
  expect([reasonFor(5, 40), reasonFor(6, 39), reasonFor(6, 40)]).toEqual([
    'clone',
    'forgetful',
    'removed',
  ])
})

test('the right id with a wrong key, or any key where none was pinned, is rejected', () => {
  const members = [member('1'), member('2', { pin: pinned }), member('3', { pin: null })]
  expect(judge(hello('2'), { members, proof: key(pinned) })).toBe('welcome')
  expect(judge(hello('2'), { members, proof: key('e'.repeat(64)) })).toMatchObject({
    reason: 'wrong-key',
    from: null,
  })
  expect(judge(hello('3'), { members, proof: key(pinned) })).toMatchObject({ reason: 'wrong-key' })
})

test('a removed device with a wrong key learns nothing, not even that it was removed', () => {
  const members = [member('1'), member('2', { pin: pinned, removedAt: 7 })]
  expect(judge(hello('2'), { members })).toMatchObject({ reason: 'wrong-key', from: null })
})

test('one incarnation of a member may connect twice, and a later one replaces it', () => {
  const incarnations = new Map([['2', { boot: 5, session: 'a'.repeat(32), acknowledged: 0 }]])
  expect(judge(hello('2', { boot: 5, session: 'a'.repeat(32) }), { incarnations })).toBe('welcome')
  expect(judge(hello('2', { boot: 6, session: 'b'.repeat(32) }), { incarnations })).toBe('welcome')
})

test('[N5] a clone, with an equal or lower boot counter, is rejected', () => {
  const incarnations = new Map([['2', { boot: 5, session: 'a'.repeat(32), acknowledged: 0 }]])
  for (const boot of [5, 4, 0]) {
    expect(judge(hello('2', { boot, session: 'b'.repeat(32) }), { incarnations })).toMatchObject({
      reason: 'clone',
    })
  }
  expect(judge(hello('2', { boot: 4, session: 'a'.repeat(32) }), { incarnations })).toMatchObject({
    reason: 'clone',
  })
})

test('a member whose log ends before its acknowledged index is rejected, unless it reports no index', () => {
  const incarnations = new Map([['2', { boot: 5, session: 'a'.repeat(32), acknowledged: 40 }]])
  const later = { boot: 6, session: 'b'.repeat(32) }
  expect(judge(hello('2', { ...later, lastIndex: 39 }), { incarnations })).toMatchObject({
    reason: 'forgetful',
    from: '1',
  })
  expect(judge(hello('2', { ...later, lastIndex: 40 }), { incarnations })).toBe('welcome')
  expect(judge(hello('2', { ...later, lastIndex: null }), { incarnations })).toBe('welcome')
})

test('a member that has forgotten a term in which it led is rejected, however often it has started since', () => {
  const known = { boot: 5, session: 'a'.repeat(32) }
  const incarnations = new Map([['2', { ...known, acknowledged: 0, ledTerm: 3 }]])
  const later = { boot: 9, session: 'b'.repeat(32) }
  expect(judge(hello('2', { ...later, term: 2 }), { incarnations })).toMatchObject({
    reason: 'forgetful',
  })
  expect(judge(hello('2', { ...later, term: 3 }), { incarnations })).toBe('welcome')
  expect(judge(hello('2', { ...later, term: null }), { incarnations })).toBe('welcome')
  expect(judge(hello('2', { ...known, term: 2 }), { incarnations })).toBe('welcome')
})

test('a delayed hello of the same incarnation may report less than was acknowledged since', () => {
  const same = { boot: 5, session: 'a'.repeat(32) }
  const incarnations = new Map([['2', { ...same, acknowledged: 40 }]])
  expect(judge(hello('2', { ...same, lastIndex: 39 }), { incarnations })).toBe('welcome')
})

test('dialing our own address is recognized, and our id from another process is a clone', () => {
  expect(judge(hello('1', { session: self.session }))).toMatchObject({ reason: 'self' })
  expect(judge(hello('1', { session: 'e'.repeat(32) }))).toMatchObject({ reason: 'clone' })
})

const peer = 2n
const snapshotAt = (index: number, term = 1): Snapshot => ({
  data: null,
  metadata: {
    index,
    term,
    confState: {
      voters: [1n],
      learners: [],
      votersOutgoing: [],
      learnersNext: [],
      autoLeave: false,
    },
  },
})
const localTerm = 7
const judgeFrom2 = (message: Parameters<typeof judgeMessage>[0]) =>
  judgeMessage(message, { self: 1n, peer, term: localTerm })

test('[24] a message is accepted only from its sender and only if addressed to us', () => {
  expect(judgeFrom2(heartbeat('2', '1'))).toBe(null)
  expect(judgeFrom2(heartbeat('3', '1'))).not.toBe(null)
  expect(judgeFrom2(heartbeat('2', '3'))).not.toBe(null)
  expect(judgeFrom2(heartbeat('1', '1'))).not.toBe(null)
  expect(judgeFrom2(newMessage('MsgApp', { to: 1n }))).not.toBe(null)
})

test('[N2] local message types are rejected from the network', () => {
  const outside = messageTypes.filter(
    (type) =>
      judgeFrom2(newMessage(type, { from: peer, to: 1n, snapshot: snapshotAt(9) })) === null,
  )
  expect(outside).toEqual([
    'MsgProp',
    'MsgApp',
    'MsgAppResp',
    'MsgVote',
    'MsgVoteResp',
    'MsgSnap',
    'MsgHeartbeat',
    'MsgHeartbeatResp',
    'MsgTransferLeader',
    'MsgTimeoutNow',
    'MsgReadIndex',
    'MsgReadIndexResp',
    'MsgPreVote',
    'MsgPreVoteResp',
    'MsgForgetLeader',
  ])
})

test('messages claiming to come from the storage threads are rejected', () => {
  for (const from of [2n ** 64n - 1n, 2n ** 64n - 2n]) {
    expect(judgeFrom2(newMessage('MsgTransferLeader', { from, to: 1n }))).not.toBe(null)
  }
  const inner = newMessage('MsgAppResp', { from: 1n, to: 1n, index: 9 })
  expect(judgeFrom2(newMessage('MsgApp', { from: peer, to: 1n, responses: [inner] }))).not.toBe(
    null,
  )
})

test('a leadership transfer request may name the successor as its sender', () => {
  expect(judgeFrom2(newMessage('MsgTransferLeader', { from: 3n, to: 1n }))).toBe(null)
})

test('a former leader may forward proposals and reads under their senders’ ids', () => {
  for (const type of ['MsgProp', 'MsgReadIndex'] as const) {
    expect(judgeFrom2(newMessage(type, { from: 3n, to: 1n }))).toBe(null)
    expect(judgeFrom2(newMessage(type, { from: 2n ** 64n - 1n, to: 1n }))).not.toBe(null)
  }
})

test('a term is accepted up to 2^20 above ours, and no entry may have a later term than its leader', () => {
  const beat = (term: number) =>
    judgeFrom2(newMessage('MsgHeartbeat', { from: peer, to: 1n, term }))
  expect(beat(localTerm + termLeapMax)).toBe(null)
  expect(beat(localTerm + termLeapMax + 1)).not.toBe(null)
  const append = (fields: { term: number; logTerm: number; entries: readonly Entry[] }) =>
    judgeFrom2(newMessage('MsgApp', { from: peer, to: 1n, index: 4, ...fields }))
  const entry: Entry = { type: 'EntryNormal', index: 5, term: 3, data: null }
  expect(append({ term: 3, logTerm: 3, entries: [entry] })).toBe(null)
  expect(append({ term: 2, logTerm: 2, entries: [entry] })).not.toBe(null)
  expect(append({ term: 3, logTerm: 4, entries: [] })).not.toBe(null)
  expect(append({ term: 4, logTerm: 4, entries: [entry] })).not.toBe(null)
})

test('implausibly large numbers are rejected', () => {
  for (const field of ['logTerm', 'index', 'commit', 'rejectHint'] as const) {
    const at = (value: number) =>
      judgeFrom2(newMessage('MsgAppResp', { from: peer, to: 1n, [field]: value }))
    expect(at(logIndexMax), field).toBe(null)
    expect(at(logIndexMax + 1), field).not.toBe(null)
  }
})

test('entries must follow the index without gaps, and their terms must not decrease', () => {
  const entry = (index: number, term: number): Entry => ({
    type: 'EntryNormal',
    index,
    term,
    data: null,
  })
  const append = (entries: readonly Entry[]) =>
    judgeFrom2(newMessage('MsgApp', { from: peer, to: 1n, term: 9, index: 4, entries }))
  expect(append([])).toBe(null)
  expect(append([entry(5, 1), entry(6, 1), entry(7, 3)])).toBe(null)
  expect(append([entry(6, 1)])).not.toBe(null)
  expect(append([entry(5, 1), entry(7, 1)])).not.toBe(null)
  expect(append([entry(5, 1), entry(5, 1)])).not.toBe(null)
  expect(append([entry(5, 2), entry(6, 1)])).not.toBe(null)
})

test('a snapshot must carry a valid log position', () => {
  const offer = (snapshot: Snapshot | null) =>
    judgeFrom2(newMessage('MsgSnap', { from: peer, to: 1n, term: 2, snapshot }))
  expect(offer(snapshotAt(1))).toBe(null)
  expect(offer(snapshotAt(logIndexMax))).toBe(null)
  expect(offer(null)).not.toBe(null)
  expect(offer(snapshotAt(0))).not.toBe(null)
  expect(offer(snapshotAt(1, 0))).not.toBe(null)
  expect(offer(snapshotAt(logIndexMax + 1))).not.toBe(null)
})
