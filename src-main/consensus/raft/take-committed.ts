/** Accepts committed entries and snapshots from any member. The sender need not be the leader, so nothing is acknowledged [G1]. */
import { becomeFollower } from './become.ts'
import { nobody } from './entry.ts'
import type { MessageOf } from './message.ts'
import type { Raft } from './raft.ts'
import { isMeantFor, restore } from './receive.ts'

/** Shaped like a leader's message, but never stepped. It holds only what its sender has applied; `term` is the sender's term. */
export type Committed = MessageOf<'MsgApp'> | MessageOf<'MsgSnap'>

/**
 * `taken`: the commit index has advanced. `restored`: likewise, and the snapshot has replaced the log. `forked`: it contradicts
 * what is committed here, which no member of the same group can. Only the first two change anything.
 */
export type Taking = 'taken' | 'restored' | 'ignored' | 'forked'

export function takeCommitted(raft: Raft, committed: Committed): Taking {
  if (raft.role.kind === 'leader') return 'ignored'
  return committed.type === 'MsgApp' ? takeEntries(raft, committed) : takeSnapshot(raft, committed)
}

function takeEntries(raft: Raft, { index, logTerm, entries, term }: MessageOf<'MsgApp'>): Taking {
  const { log } = raft
  const previous = { index, term: logTerm }
  const isForked = [previous, ...entries].some(
    (id) => id.index <= log.committed && log.term(id.index).ok && !log.matches(id),
  )
  if (isForked) return 'forked'
  const last = index + entries.length
  if (last <= log.committed || !log.matches(previous)) return 'ignored'
  followTerm(raft, term)
  log.maybeAppend(previous, entries, last)
  return 'taken'
}

function takeSnapshot(raft: Raft, { snapshot, term }: MessageOf<'MsgSnap'>): Taking {
  const { log } = raft
  if (snapshot === null || snapshot.metadata.index <= log.committed) return 'ignored'
  if (!isMeantFor(raft, snapshot.metadata.confState)) return 'ignored'
  if (snapshot.metadata.term < log.termAt(log.committed)) return 'forked'
  followTerm(raft, Math.max(term, snapshot.metadata.term))
  return restore(raft, snapshot) ? 'restored' : 'taken'
}

/**
 * The term moves before the log does, as in `learnCommitted` [G2]. A candidate gives up, because the new commits may include a
 * configuration change.
 */
function followTerm(raft: Raft, senderTerm: number): void {
  if (raft.role.kind !== 'candidate' && senderTerm <= raft.term) return
  becomeFollower(raft, Math.max(raft.term, senderTerm), nobody)
}
