import { expect, test } from 'vitest'
import type { Committed } from '../../../src-main/consensus/raft/take-committed.ts'
import { entriesOf, snapshotOf, votersAlone } from '../../support/entries.ts'
import { Member, message } from '../../support/member.ts'

/** Member 1 in term 2, with entries 1/1 2/2 2/3 and the first of them committed. */
function member(): Member {
  const subject = new Member({ entries: entriesOf(1, 1, 2, 2), hardState: { term: 2, commit: 1 } })
  subject.work()
  return subject
}

function run(index: number, logTerm: number, terms: readonly number[], term = 4): Committed {
  const entries = entriesOf(index + 1, ...terms)
  return message('MsgApp', 2n, { to: 1n, term, index, logTerm, entries }) as Committed
}

function offer(term: number, index: number, confState = votersAlone(1n, 2n, 3n)): Committed {
  const snapshot = snapshotOf(term, index, confState)
  return message('MsgSnap', 2n, { to: 1n, term: 4, snapshot }) as Committed
}

test.each([
  ['entries replace a tail', run(1, 1, [3]), 'taken', '1/1 3/2', 2],
  ['entries keep a tail that agrees', run(1, 1, [2]), 'taken', '1/1 2/2 2/3', 2],
  ['entries may overlap the committed', run(0, 0, [1, 2, 2, 3]), 'taken', '1/1 2/2 2/3 3/4', 4],
  ['a snapshot replaces the log', offer(3, 9), 'restored', '', 9],
  ['a snapshot of known entries only commits them', offer(2, 2), 'taken', '1/1 2/2 2/3', 2],
])(
  '[G1] [G2] %s, adopting the sender’s term and sending no response',
  (_, passed, taking, log, commit) => {
    const subject = member()
    expect(subject.node.takeCommitted(passed)).toBe(taking)
    expect(subject.work()).toEqual([])
    expect([subject.log, subject.commit, subject.term, subject.lead]).toEqual([log, commit, 4, 0n])
  },
)

test.each([
  ['entries after a gap', run(5, 3, [3]), 'ignored'],
  ['entries after another uncommitted one', run(2, 3, [3]), 'ignored'],
  ['entries that are committed already', run(0, 0, [1]), 'ignored'],
  ['entries of a later term than their sender', run(1, 1, [5]), 'ignored'],
  ['entries after another committed one', run(1, 3, [3]), 'forked'],
  ['entries in place of committed ones', run(0, 0, [3, 3]), 'forked'],
  ['an old snapshot', offer(1, 1), 'ignored'],
  ['a snapshot without this member', offer(3, 9, votersAlone(2n, 3n)), 'ignored'],
])('%s change nothing', (_, passed, taking) => {
  const subject = member()
  expect(subject.node.takeCommitted(passed)).toBe(taking)
  expect(subject.node.hasReady()).toBe(false)
})

test('a later snapshot with a lower term than a committed entry is reported as a fork', () => {
  const subject = member()
  subject.node.learnCommitted(2, 2, 2)
  expect(subject.node.takeCommitted(offer(1, 9))).toBe('forked')
})

test('a candidate steps down and keeps its vote, and a leader ignores the entries', () => {
  const candidate = member()
  const leader = member()
  for (const each of [candidate, leader]) each.campaign()
  leader.receive(message('MsgVoteResp', 2n, { to: 1n, term: 3 }))
  expect(candidate.node.takeCommitted(run(1, 1, [2], 2))).toBe('taken')
  expect([candidate.role, candidate.term, candidate.vote]).toEqual(['follower', 3, 1n])
  expect(leader.node.takeCommitted(run(1, 1, [2]))).toBe('ignored')
  expect(leader.node.takeCommitted(offer(4, 9))).toBe('ignored')
  expect([leader.role, leader.commit]).toEqual(['leader', 1])
})
