import { expect, test } from 'vitest'
import type { Message } from '../../../src-main/consensus/raft/message.ts'
import { entriesOf, snapshotOf, votersAlone } from '../../support/entries.ts'
import { Member, message } from '../../support/member.ts'

/** Member 1 follows member 2 in term 5, with a log of these terms. */
function follower(terms: readonly number[], commit = 0): Member {
  return new Member({ entries: entriesOf(1, ...terms), hardState: { term: 5, commit } })
}

function append(fields: Partial<Message>): Message {
  return message('MsgApp', 2n, { to: 1n, term: 5, ...fields } as Partial<Message>)
}

/** The one answer, without what all answers share. */
function responseTo(member: Member, received: Message): Partial<Message> {
  const [response, ...more] = member.receive(received)
  if (response === undefined || more.length > 0) throw new Error('one answer is expected')
  expect(response).toMatchObject({ type: 'MsgAppResp', to: 2n, from: 1n, term: 5 })
  const { index, reject, rejectHint, logTerm } = response
  return reject ? { index, reject, rejectHint, logTerm } : { index, reject }
}

test('[B29] an append below the commit index is ignored and answered with the commit index', () => {
  const member = follower([1, 2, 3], 2)
  const received = append({ index: 1, logTerm: 1, entries: entriesOf(2, 4), commit: 3 })
  expect(responseTo(member, received)).toEqual({ index: 2, reject: false })
  expect([member.log, member.commit]).toEqual(['1/1 2/2 3/3', 2])
})

test.each<[string, number, number]>([
  ['of another term', 3, 2],
  ['that is not there', 5, 5],
])('[B29] an append after an entry %s is rejected', (_, index, logTerm) => {
  const member = follower([1, 2, 3])
  const received = append({ index, logTerm, entries: entriesOf(index + 1, 5), commit: 9 })
  expect(responseTo(member, received)).toMatchObject({ index, reject: true })
  expect([member.log, member.commit]).toEqual(['1/1 2/2 3/3', 0])
})

test('[B29] a conflicting suffix is replaced by the leader’s, and the response names the last new entry', () => {
  const member = follower([1, 2, 2, 2])
  const received = append({ index: 2, logTerm: 2, entries: entriesOf(3, 5), commit: 9 })
  expect(responseTo(member, received)).toEqual({ index: 3, reject: false })
  expect([member.log, member.commit]).toEqual(['1/1 2/2 5/3', 3])
})

test('[B29] the commit index advances only as far as the append proved a match', () => {
  const member = follower([1, 2, 2, 2])
  responseTo(member, append({ index: 2, logTerm: 2, commit: 4 }))
  expect(member.commit).toBe(2)
  responseTo(member, append({ index: 4, logTerm: 2, commit: 1 }))
  expect(member.commit).toBe(2) // and never back
})

test('[B30] a short, late append truncates nothing', () => {
  const member = follower([1, 2, 2, 2])
  const received = append({ index: 1, logTerm: 1, entries: entriesOf(2, 2) })
  expect(responseTo(member, received)).toEqual({ index: 2, reject: false })
  expect(member.log).toBe('1/1 2/2 2/3 2/4')
})

// What a refusal tells of the follower's log: the last entry that may agree with a leader whose
// entry before the append has this term (paper §5.3, the optimization at its end).
test.each<[readonly number[], number, number, number, number]>([
  // the follower's terms, previous index and term of the append: hint and its term
  [[1, 1, 1, 4, 4], 5, 3, 3, 1],
  [[1, 1, 1, 4, 4], 7, 5, 5, 4],
  [[1, 1, 1, 4, 4], 7, 3, 3, 1],
  [[1, 2, 2, 2, 2, 2], 4, 1, 1, 1],
  [[1, 3, 3, 3], 9, 2, 1, 1],
  [[1, 2, 2], 2, 3, 2, 2],
  [[4, 4], 2, 3, 0, 0],
  [[], 3, 2, 0, 0],
])('[B31] a log of terms %s rejects an append after %i of term %i with a hint', (terms, ...row) => {
  const [index, logTerm, rejectHint, hintTerm] = row
  const response = responseTo(follower(terms), append({ index, logTerm }))
  expect(response).toEqual({ index, reject: true, rejectHint, logTerm: hintTerm })
})

test('[B31] a follower hints term 0 where its log is compacted', () => {
  const member = new Member({
    after: { term: 4, index: 5 },
    entries: entriesOf(6, 4),
    hardState: { term: 5, commit: 5 },
  })
  expect(responseTo(member, append({ index: 6, logTerm: 3 }))).toEqual({
    index: 6,
    reject: true,
    rejectHint: 4,
    logTerm: 0,
  })
})

test.each(['follower', 'candidate', 'leader'])(
  'a %s adopts a reported commit index, unless it is the leader',
  (role) => {
    const member = new Member({ entries: entriesOf(1, 1, 1), hardState: { term: 1 } })
    if (role !== 'follower') member.campaign()
    if (role === 'leader') member.receive(message('MsgVoteResp', 2n, { to: 1n, term: 2 }))
    expect(member.node.learnCommitted(2, 2, 2)).toBe(false) // no such entry
    expect(member.node.learnCommitted(1, 2, 1)).toBe(role !== 'leader')
    expect(member.node.learnCommitted(1, 2, 1)).toBe(false) // no news
    expect([member.commit, member.role]).toEqual(role === 'leader' ? [0, role] : [2, 'follower'])
  },
)

test('a member that learns of a commit in a later term stops acknowledging the earlier leader', () => {
  const member = follower([1, 2])
  expect(member.node.learnCommitted(2, 2, 6)).toBe(true)
  // The leader of term 5 was elected without entry 2, and has its own in that place.
  const received = append({ index: 1, logTerm: 1, entries: entriesOf(2, 5) })
  expect(member.receive(received).filter(({ term, index }) => term === 5 || index > 0)).toEqual([])
})

test('[B69] an empty snapshot on another message type is ignored', () => {
  const empty = snapshotOf(0, 0, votersAlone())
  const member = follower([1, 2])
  const received = append({
    index: 2,
    logTerm: 2,
    entries: entriesOf(3, 5),
    commit: 3,
    snapshot: empty,
  })
  expect(responseTo(member, received)).toEqual({ index: 3, reject: false })
  expect([member.log, member.commit, member.storage.firstIndex()]).toEqual(['1/1 2/2 5/3', 3, 1])
  const beat = message('MsgHeartbeat', 2n, { to: 1n, term: 5, commit: 3, snapshot: empty })
  expect(member.receive(beat)).toMatchObject([{ type: 'MsgHeartbeatResp' }])
  expect(member.confState).toEqual(votersAlone(1n, 2n, 3n))
})

test('[B69] an empty snapshot in a storage response counts as no snapshot', () => {
  const member = new Member({ config: { asyncStorageWrites: true } })
  member.step(message('MsgApp', 2n, { to: 1n, term: 5, entries: entriesOf(1, 5), commit: 0 }))
  const ready = member.node.ready()
  const work = ready.messages.find(({ type }) => type === 'MsgStorageAppend')
  const stored = work?.responses.find(({ type }) => type === 'MsgStorageAppendResp')
  if (stored === undefined) throw new Error('the storage thread is asked to answer')
  member.step({ ...stored, snapshot: snapshotOf(0, 0, votersAlone()) } as Message)
  expect(member.node.basicStatus().applied).toBe(0)
  expect(member.node.hasReady()).toBe(false)
})
