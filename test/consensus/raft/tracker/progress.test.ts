import { expect, test } from 'vitest'
import {
  acknowledge,
  appendSent,
  becomeProbe,
  becomeReplicate,
  becomeSnapshot,
  canRaiseCommit,
  commitSent,
  copyProgress,
  isPaused,
  newProgress,
  type Progress,
  type ProgressState,
  recordRejection,
} from '../../../../src-main/consensus/raft/tracker/progress.ts'

const limit = { messages: 2, bytes: Number.POSITIVE_INFINITY }

function progress(fields: Partial<Progress> = {}): Progress {
  return Object.assign(newProgress({ next: 1, isLearner: false, limit }), fields)
}

test('[B23] a new peer counts as recently active', () => {
  expect(progress().recentActive).toBe(true)
  expect(() => newProgress({ next: 0, isLearner: false, limit })).toThrow()
})

test.each<[ProgressState, boolean, boolean]>([
  ['probe', false, false],
  ['probe', true, true],
  ['replicate', false, false],
  ['replicate', true, true],
  ['snapshot', false, true],
  ['snapshot', true, true],
])('[B37] in %s with appends paused %s, sending is paused: %s', (state, appendsPaused, paused) => {
  expect(isPaused(progress({ state, appendsPaused }))).toBe(paused)
})

test('[B37] a probing peer gets one append with entries, and any number of empty ones', () => {
  const peer = progress({ next: 4, match: 3 })
  appendSent(peer, 0, 0)
  expect(isPaused(peer)).toBe(false)
  appendSent(peer, 2, 20)
  expect(isPaused(peer)).toBe(true)
  expect([peer.next, peer.inflights.count]).toEqual([4, 0])
})

test('[B38] appends to a replicating peer are pipelined until the window is full', () => {
  const peer = progress({ match: 3 })
  becomeReplicate(peer)
  appendSent(peer, 2, 20)
  expect([peer.next, peer.inflights.count, isPaused(peer)]).toEqual([6, 1, false])
  appendSent(peer, 1, 10)
  expect([peer.next, peer.inflights.count, isPaused(peer)]).toEqual([7, 2, true])
})

test('[B39] an empty append to a full window leaves it paused and takes no slot', () => {
  const peer = progress({ match: 3 })
  becomeReplicate(peer)
  appendSent(peer, 1, 10)
  appendSent(peer, 1, 10)
  peer.appendsPaused = false // as a heartbeat's answer does
  appendSent(peer, 0, 0)
  expect([peer.next, peer.inflights.count, isPaused(peer)]).toEqual([6, 2, true])
})

test('[B66] nothing is sent to a peer that waits for a snapshot', () => {
  const peer = progress()
  becomeSnapshot(peer, 10)
  expect(() => appendSent(peer, 1, 1)).toThrow('snapshot')
})

test('[B66] sending a snapshot sets the pending, next and sent-commit indices', () => {
  const peer = progress({ match: 1, next: 5, state: 'replicate' })
  peer.inflights.add(4, 10)
  becomeSnapshot(peer, 10)
  expect(peer).toMatchObject({ state: 'snapshot', match: 1, next: 11, pendingSnapshot: 10 })
  expect(peer.inflights.count).toBe(0)
  expect(canRaiseCommit(peer, 11)).toBe(false)
})

test.each<[string, Partial<Progress>, number]>([
  ['from replicate, after the match index', { state: 'replicate', match: 1, next: 5 }, 2],
  [
    'from a snapshot, after its index',
    { state: 'snapshot', match: 1, next: 11, pendingSnapshot: 10 },
    11,
  ],
  ['from a failed snapshot', { state: 'snapshot', match: 1, next: 11 }, 2],
  ['from an outdated snapshot', { state: 'snapshot', match: 12, pendingSnapshot: 10 }, 13],
])('[B67] probing begins %s', (_, fields, next) => {
  const peer = progress(fields)
  peer.appendsPaused = true
  becomeProbe(peer)
  expect(peer).toMatchObject({ state: 'probe', next, pendingSnapshot: 0, appendsPaused: false })
})

test('[B43] falling back to probing resets the in-flight window and the sent commit index', () => {
  const peer = progress({ match: 3 })
  becomeReplicate(peer)
  appendSent(peer, 4, 40)
  commitSent(peer, 7)
  becomeProbe(peer)
  expect(peer).toMatchObject({ state: 'probe', match: 3, next: 4, sentCommit: 3 })
  expect(peer.inflights.count).toBe(0)
  expect(canRaiseCommit(peer, 4)).toBe(false)
  commitSent(peer, 2)
  expect(canRaiseCommit(peer, 4)).toBe(true)
})

test.each([
  [2, false, 3, 5],
  [3, false, 3, 5],
  [4, true, 4, 5],
  [5, true, 5, 6],
  [9, true, 9, 10],
])(
  '[B40] an acknowledgement of %i with match 3 and next 5 advances the progress: %s',
  (index, isNews, match, next) => {
    const peer = progress({ match: 3, next: 5, appendsPaused: true })
    expect(acknowledge(peer, index)).toBe(isNews)
    expect(peer).toMatchObject({ match, next, appendsPaused: !isNews })
  },
)

test.each<[ProgressState, number, number, number, number, boolean, number]>([
  // state, match, next, rejected, hint: taken, next
  ['replicate', 5, 10, 5, 5, false, 10],
  ['replicate', 5, 10, 4, 4, false, 10],
  ['replicate', 5, 10, 9, 9, true, 6],
  ['probe', 0, 0, 0, 0, false, 0],
  ['probe', 0, 10, 5, 5, false, 10],
  ['probe', 0, 10, 9, 9, true, 9],
  ['probe', 0, 2, 1, 1, true, 1],
  ['probe', 0, 1, 0, 0, true, 1],
  ['probe', 0, 10, 9, 2, true, 3],
  ['probe', 0, 10, 9, 0, true, 1],
  ['snapshot', 0, 10, 8, 8, false, 10],
])('[B32] in %s with match %i and next %i, a rejection of %i with hint %i counts: %s', (...row) => {
  const [state, match, next, rejected, hint, counts, nextAfter] = row
  const peer = progress({ state, match, next, appendsPaused: true })
  expect(recordRejection(peer, rejected, hint)).toBe(counts)
  expect([peer.match, peer.next]).toEqual([match, nextAfter])
  if (state === 'probe') expect(peer.appendsPaused).toBe(!counts)
})

test('[B32] next never falls to match, however low the hint', () => {
  const peer = progress({ match: 4, next: 10 })
  expect(recordRejection(peer, 9, 1)).toBe(true)
  expect(peer.next).toBe(5)
})

test.each<[ProgressState, number]>([
  ['replicate', 4],
  ['probe', 6],
])(
  '[B43] in %s a rejection lowers the sent commit index to what the peer may have',
  (state, next) => {
    const peer = progress({ match: 3, next: 10, state, sentCommit: 9 })
    expect(recordRejection(peer, 9, 5)).toBe(true)
    expect(peer).toMatchObject({ next, sentCommit: next - 1 })
    const behind = progress({ match: 3, next: 10, state, sentCommit: 1 })
    expect(recordRejection(behind, 9, 5)).toBe(true)
    expect(behind.sentCommit).toBe(1)
  },
)

test('[B36] the commit index is resent only if it can advance the peer, up to next - 1', () => {
  const peer = progress({ match: 3, next: 5, state: 'replicate' })
  commitSent(peer, 3)
  expect(canRaiseCommit(peer, 3)).toBe(false)
  expect(canRaiseCommit(peer, 4)).toBe(true)
  commitSent(peer, 4)
  expect(canRaiseCommit(peer, 9)).toBe(false)
  expect(recordRejection(peer, 4, 3)).toBe(true)
  expect(peer.next).toBe(4)
  expect(canRaiseCommit(peer, 9)).toBe(false)
})

test('[B60] a cloned progress has its own in-flight window', () => {
  const peer = progress({ match: 3 })
  becomeReplicate(peer)
  appendSent(peer, 1, 10)
  const copy = copyProgress(peer)
  acknowledge(peer, 4)
  peer.inflights.freeUpTo(4)
  expect(copy).toMatchObject({ match: 3, next: 5 })
  expect(copy.inflights.count).toBe(1)
})
