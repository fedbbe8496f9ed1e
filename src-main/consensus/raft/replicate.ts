import { assert } from '../../../src-shared/basics/assert.ts'
import type { Entry, NodeId } from './entry.ts'
import { payloadSize } from './log/entry-size.ts'
import { hex, type Raft, send } from './raft.ts'
import type { Leader } from './role.ts'
import { describeProgress } from './tracker/describe.ts'
import {
  appendSent,
  becomeSnapshot,
  commitSent,
  isPaused,
  type Progress,
} from './tracker/progress.ts'

/** Log replication on the leader (paper §5.3). */

/** Appends to our own log. False, with nothing changed, if too much is uncommitted already. */
export function appendEntries(raft: Raft, leader: Leader, entries: readonly Entry[]): boolean {
  if (!reserve(raft, leader, payloadSize(entries))) {
    raft.logger.warn(
      `${hex(raft.id)} appending new entries to log would exceed uncommitted entry size limit; ` +
        'dropping proposal',
    )
    return false
  }
  const first = raft.log.lastIndex() + 1
  const { term } = raft
  const index = raft.log.append(
    entries.map(({ type, data }, position) => ({ type, term, index: first + position, data })),
  )
  // The leader counts towards the quorum only once the entries are on its own disk (thesis §10.2.1).
  send(raft, 'MsgAppResp', { to: raft.id, index })
  return true
}

/**
 * An oversized proposal is accepted if nothing is uncommitted; otherwise it could never be. Empty entries are always accepted,
 * because they start a term and leave a joint configuration.
 */
function reserve(raft: Raft, leader: Leader, size: number): boolean {
  const total = leader.uncommittedSize + size
  const exceeds = total > raft.settings.maxUncommittedEntriesSize
  if (leader.uncommittedSize > 0 && size > 0 && exceeds) return false
  leader.uncommittedSize = total
  return true
}

/** Clamped at 0, because applied entries of earlier leaders were never counted. */
export function releaseUncommitted(leader: Leader, size: number): void {
  leader.uncommittedSize = Math.max(0, leader.uncommittedSize - size)
}

/**
 * Commits the entries that a quorum holds. An entry of an earlier term may still be overwritten even then, so it commits only
 * together with an entry of the current term (paper §5.4.2, figure 8).
 */
export function commitByQuorum(raft: Raft, leader: Leader): boolean {
  return raft.log.maybeCommit({ term: raft.term, index: leader.tracker.quorumIndex() })
}

export function broadcastAppends(raft: Raft, leader: Leader): void {
  for (const [id, progress] of leader.tracker.progress) {
    if (id !== raft.id) sendAppend(raft, id, progress)
  }
}

export function broadcastHeartbeats(
  raft: Raft,
  leader: Leader,
  context: Uint8Array | null = leader.reads.context(),
): void {
  for (const [to, progress] of leader.tracker.progress) {
    if (to === raft.id) continue
    // Beyond `match`, the peer's log may differ from ours.
    const commit = Math.min(progress.match, raft.log.committed)
    send(raft, 'MsgHeartbeat', { to, commit, context })
    commitSent(progress, commit)
  }
}

/** Sends the peer's next entries, or an empty append with the commit index. */
export function sendAppend(raft: Raft, to: NodeId, progress: Progress): void {
  maybeSendAppend(raft, to, progress, 'also empty')
}

/** Returns whether a message was sent. `only entries` suppresses empty appends. */
export function maybeSendAppend(
  raft: Raft,
  to: NodeId,
  progress: Progress,
  what: 'also empty' | 'only entries',
): boolean {
  if (isPaused(progress)) return false
  const index = progress.next - 1
  const logTerm = raft.log.term(index)
  if (!logTerm.ok) return maybeSendSnapshot(raft, to, progress)
  // With a full window, still send an empty append: if all appends in flight were lost, its response clears the window.
  const isFull = progress.inflights.isFull()
  const found = isFull ? noEntries : raft.log.entries(progress.next, raft.settings.maxSizePerMsg)
  const entries = found.ok ? found.value : []
  if (entries.length === 0 && what === 'only entries') return false
  if (!found.ok) return maybeSendSnapshot(raft, to, progress)
  const commit = raft.log.committed
  send(raft, 'MsgApp', { to, index, logTerm: logTerm.value, entries, commit })
  appendSent(progress, entries.length, payloadSize(entries))
  commitSent(progress, commit)
  return true
}

const noEntries: { readonly ok: true; readonly value: readonly Entry[] } = { ok: true, value: [] }

/** The peer needs compacted entries, so it gets a snapshot (paper §7). */
function maybeSendSnapshot(raft: Raft, to: NodeId, progress: Progress): boolean {
  const { logger, log } = raft
  const self = hex(raft.id)
  const peer = hex(to)
  if (!progress.recentActive) {
    logger.debug(`ignore sending snapshot to ${peer} since it is not recently active`)
    return false
  }
  const found = log.snapshot()
  if (!found.ok) {
    logger.debug(
      `${self} failed to send snapshot to ${peer} because snapshot is temporarily unavailable`,
    )
    return false
  }
  const snapshot = found.value
  const { index, term } = snapshot.metadata
  assert(index > 0, 'a log that starts after its beginning has a snapshot')
  logger.debug(
    `${self} [firstindex: ${log.firstIndex()}, commit: ${log.committed}] sent snapshot` +
      `[index: ${index}, term: ${term}] to ${peer} [${describeProgress(progress)}]`,
  )
  becomeSnapshot(progress, index)
  logger.debug(
    `${self} paused sending replication messages to ${peer} [${describeProgress(progress)}]`,
  )
  send(raft, 'MsgSnap', { to, snapshot })
  return true
}
