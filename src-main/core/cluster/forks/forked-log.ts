/**
 * A leader has every committed entry (paper §5.4), unless it was restored from a backup in which it was the only voter, and elected
 * itself. Raft cannot cope with such a leader, nor with a follower that lacks what it acknowledged. So both cases are detected here,
 * before the message that reveals them reaches raft.
 */
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { Message } from '../../../consensus/raft/message.ts'
import type { BasicStatus } from '../../../consensus/raft/status.ts'
import type { LogPosition } from '../../../logic/replicated/chain.ts'

/** Request by which a follower tells its leader that the leader's log has forked. */
export const forkedRequest = 'group/forked'
export const forkedMs = 5_000

/** On a leader: a follower acknowledges more than the leader's whole log. */
export function provesLocalFork(
  { type, reject, term, index }: Message,
  local: BasicStatus,
): boolean {
  if (type !== 'MsgAppResp' || reject || local.softState.raftState !== 'StateLeader') return false
  return term === local.hardState.term && index > local.lastIndex
}

/**
 * On a follower: the leader counts on an entry that this log lacks. A heartbeat names no index that was not acknowledged, so this
 * directory is a copy, and the leader accepted it while the original's acknowledgement was on its way.
 */
export function provesLocalLoss({ type, term, commit }: Message, local: BasicStatus): boolean {
  return type === 'MsgHeartbeat' && term >= local.hardState.term && commit > local.lastIndex
}

/** On a follower: the leader's log contradicts an applied entry. `termAt` is null for a compacted entry. */
export function provesLeadersFork(
  { type, term, index, logTerm }: Message,
  local: BasicStatus,
  termAt: (index: number) => number | null,
): boolean {
  if (type !== 'MsgApp' || term < local.hardState.term || index > local.applied) return false
  return (termAt(index) ?? logTerm) !== logTerm
}

export interface LogTerms {
  term(index: number): Outcome<number, unknown>
  snapshotMetadata(): LogPosition
}

/** On a host: this log cannot have had a guest's last entry. Terms never fall, which also speaks for compacted entries. */
export function contradictsLog({ index, term }: LogPosition, log: LogTerms): boolean {
  const own = log.term(index)
  if (own.ok) return own.value !== term
  const snapshot = log.snapshotMetadata()
  return index < snapshot.index && term > snapshot.term
}
