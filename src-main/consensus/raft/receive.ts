import { becomeFollower } from './become.ts'
import { type ConfState, isMemberOf, nobody, type Snapshot } from './entry.ts'
import type { EntryId } from './log/unstable.ts'
import { restoreConfState } from './membership.ts'
import type { MessageOf } from './message.ts'
import { hex, type Raft, send } from './raft.ts'

/** How a follower handles appends, heartbeats and snapshots. */

/** Entries, or only the commit index (paper §5.3, AppendEntries in figure 2). */
export function receiveAppend(raft: Raft, message: MessageOf<'MsgApp'>): void {
  const { from, index, logTerm, entries, commit } = message
  const { log } = raft
  if (index < log.committed) {
    // A delayed append. Committed entries match every leader's log, so acknowledge them.
    send(raft, 'MsgAppResp', { to: from, index: log.committed })
    return
  }
  const matched = log.maybeAppend({ term: logTerm, index }, entries, commit)
  if (matched !== null) {
    send(raft, 'MsgAppResp', { to: from, index: matched })
    return
  }
  raft.logger.debug(
    `${hex(raft.id)} [logterm: ${log.termAt(index)}, index: ${index}] rejected MsgApp ` +
      `[logterm: ${logTerm}, index: ${index}] from ${hex(from)}`,
  )
  // The hint saves the leader one round trip for each entry of a divergent tail.
  const before = { term: logTerm, index: Math.min(index, log.lastIndex()) }
  const hint = log.lastPossibleMatch(before)
  send(raft, 'MsgAppResp', {
    to: from,
    index,
    reject: true,
    rejectHint: hint.index,
    logTerm: hint.term,
  })
}

/**
 * Any member can report an entry as committed. If our log has that entry, it also has all earlier ones (§5.3). The remaining
 * members may need this from a removed member: they may lack a quorum until they apply its removal, and it cannot vote for them
 * if its log is longer (etcd#7625).
 *
 * The entry may have been committed as late as `reporterTerm`, and only leaders from then on are sure to have it (§5.4.2). So we
 * move to that term: `receiveAppend` would acknowledge the entry to an earlier leader that has another one at its index.
 */
export function learnCommitted(raft: Raft, id: EntryId, reporterTerm: number): boolean {
  const { log, role } = raft
  if (role.kind === 'leader' || !log.maybeCommit(id)) return false
  // The new commits may include a configuration change, and a member must not campaign before it has applied that.
  if (role.kind === 'candidate' || reporterTerm > raft.term) {
    becomeFollower(raft, Math.max(raft.term, reporterTerm), nobody)
  }
  return true
}

/** The response echoes the context, so that the leader knows which heartbeat was answered. */
export function receiveHeartbeat(raft: Raft, message: MessageOf<'MsgHeartbeat'>): void {
  raft.log.commitTo(message.commit)
  send(raft, 'MsgHeartbeatResp', { to: message.from, context: message.context })
}

export function receiveSnapshot(raft: Raft, message: MessageOf<'MsgSnap'>): void {
  const { from, snapshot } = message
  const { index, term } = snapshot?.metadata ?? { index: 0, term: 0 }
  const isRestored = snapshot !== null && restore(raft, snapshot)
  const { committed } = raft.log
  const verdict = isRestored ? 'restored' : 'ignored'
  raft.logger.info(
    `${hex(raft.id)} [commit: ${committed}] ${verdict} snapshot [index: ${index}, term: ${term}]`,
  )
  send(raft, 'MsgAppResp', { to: from, index: isRestored ? raft.log.lastIndex() : committed })
}

/** True if the snapshot took the place of our log; false if there was no need for it (paper §7). */
export function restore(raft: Raft, snapshot: Snapshot): boolean {
  const { log, logger } = raft
  const self = hex(raft.id)
  const { index, term, confState } = snapshot.metadata
  if (index <= log.committed) return false
  if (raft.role.kind !== 'follower') {
    logger.warn(`${self} attempted to restore snapshot as leader; should never happen`)
    becomeFollower(raft, raft.term + 1, nobody)
    return false
  }
  const { voters, learners, votersOutgoing } = confState
  if (!isMeantFor(raft, confState)) {
    logger.warn(
      `${self} attempted to restore snapshot but it is not in the ConfState ` +
        `[voters: ${voters}, learners: ${learners}, outgoing: ${votersOutgoing}]; ` +
        'should never happen',
    )
    return false
  }
  const named = `snapshot [index: ${index}, term: ${term}]`
  if (log.matches({ term, index })) {
    // Our log has all entries of the snapshot, so only the commit index must advance.
    logger.info(`${describeEnd(raft)} fast-forwarded commit to ${named}`)
    log.commitTo(index)
    return false
  }
  // No entries are handed out while a snapshot is pending, so the state machine is still before that snapshot.
  const replaced = log.snapshotPending ? raft.restored.replaced : raft.configuration
  log.restore(snapshot)
  restoreConfState(raft, confState)
  raft.restored = { index, replaced }
  logger.info(`${describeEnd(raft)} restored ${named}`)
  return true
}

/** Whether a snapshot with this configuration may replace the log. */
export function isMeantFor({ id, settings }: Raft, confState: ConfState): boolean {
  return settings.isObserver || isMemberOf(confState, id)
}

function describeEnd({ id, log }: Raft): string {
  const { term, index } = log.lastEntryId()
  return `${hex(id)} [commit: ${log.committed}, lastindex: ${index}, lastterm: ${term}]`
}
