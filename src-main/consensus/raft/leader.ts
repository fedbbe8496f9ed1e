import { assert } from '../../../src-shared/basics/assert.ts'
import { becomeFollower } from './become.ts'
import { nobody } from './entry.ts'
import { accepted, type Stepped } from './errors.ts'
import type { Message, MessageOf } from './message.ts'
import { propose } from './propose.ts'
import { hex, type Raft } from './raft.ts'
import { afterCommit, readAtLeader, releaseReads } from './reads.ts'
import {
  broadcastAppends,
  broadcastHeartbeats,
  commitByQuorum,
  maybeSendAppend,
  sendAppend,
} from './replicate.ts'
import type { Leader } from './role.ts'
import { describeProgress } from './tracker/describe.ts'
import {
  acknowledge,
  becomeProbe,
  becomeReplicate,
  canRaiseCommit,
  type Progress,
  recordRejection,
} from './tracker/progress.ts'
import { continueTransfer, transferTo } from './transfer.ts'

/** A leader handles proposals and reads, and tracks each peer's progress from its responses (paper §5.3). */
export function stepLeader(raft: Raft, role: Leader, message: Message): Stepped {
  switch (message.type) {
    case 'MsgBeat':
      broadcastHeartbeats(raft, role)
      return accepted
    case 'MsgCheckQuorum':
      checkQuorum(raft, role)
      return accepted
    case 'MsgProp':
      assert(message.entries.length > 0, 'a proposal has an entry')
      return propose(raft, role, message.entries)
    case 'MsgReadIndex':
      readAtLeader(raft, role, message)
      return accepted
    case 'MsgForgetLeader':
      return accepted // a no-op on the leader
    default:
      stepPeer(raft, role, message)
      return accepted
  }
}

/** Handles a message from or about one peer. */
function stepPeer(raft: Raft, role: Leader, message: Message): void {
  const { from } = message
  const progress = role.tracker.progressOf(from)
  if (progress === undefined) {
    raft.logger.debug(`${hex(raft.id)} no progress available for ${hex(from)}`)
    return
  }
  switch (message.type) {
    case 'MsgAppResp':
      progress.recentActive = true
      if (message.reject) handleAppendRejection(raft, progress, message)
      else handleAppendAck(raft, role, progress, message)
      return
    case 'MsgHeartbeatResp':
      handleHeartbeatResponse(raft, role, progress, message)
      return
    case 'MsgSnapStatus':
      handleSnapshotStatus(raft, progress, message)
      return
    case 'MsgUnreachable':
      // The appends in flight are probably lost, so probe again.
      if (progress.state === 'replicate') becomeProbe(progress)
      raft.logger.debug(
        `${hex(raft.id)} failed to send message to ${hex(from)} because it is unreachable ` +
          `[${describeProgress(progress)}]`,
      )
      return
    case 'MsgTransferLeader':
      transferTo(raft, role, from, progress)
      return
    default:
      return // meant for another role
  }
}

/** The peer lacks the entry before the appended ones. Lowers `next`, skipping whole terms (paper §5.3). */
function handleAppendRejection(
  raft: Raft,
  progress: Progress,
  message: MessageOf<'MsgAppResp'>,
): void {
  const { from, index, rejectHint, logTerm } = message
  const { logger } = raft
  const self = hex(raft.id)
  logger.debug(
    `${self} received MsgAppResp(rejected, hint: (index ${rejectHint}, term ${logTerm})) ` +
      `from ${hex(from)} for index ${index}`,
  )
  // Our entries of a later term than the hint's cannot be in its log at these indexes either.
  const hint = { term: logTerm, index: rejectHint }
  const next = logTerm > 0 ? raft.log.lastPossibleMatch(hint).index : rejectHint
  if (!recordRejection(progress, index, next)) return
  logger.debug(`${self} decreased progress of ${hex(from)} to [${describeProgress(progress)}]`)
  if (progress.state === 'replicate') becomeProbe(progress)
  sendAppend(raft, from, progress)
}

function handleAppendAck(
  raft: Raft,
  role: Leader,
  progress: Progress,
  { from, index }: MessageOf<'MsgAppResp'>,
): void {
  // A repeated acknowledgement from a probed peer still shows that replication can resume.
  const isNews = acknowledge(progress, index)
  if (!isNews && !(progress.match === index && progress.state === 'probe')) return
  advanceState(raft, progress, index, from)
  const isSelf = from === raft.id
  if (commitByQuorum(raft, role)) {
    afterCommit(raft, role)
    broadcastAppends(raft, role)
  } else if (!isSelf && canRaiseCommit(progress, raft.log.committed)) {
    sendAppend(raft, from, progress)
  }
  if (isSelf) return
  // The acknowledgement may have freed several slots of the in-flight window.
  while (maybeSendAppend(raft, from, progress, 'only entries'));
  continueTransfer(raft, role, from, progress)
}

function advanceState(raft: Raft, progress: Progress, index: number, from: bigint): void {
  switch (progress.state) {
    case 'probe':
      becomeReplicate(progress)
      return
    case 'replicate':
      progress.inflights.freeUpTo(index)
      return
    case 'snapshot':
      // If our log continues from the peer's match index, the pending snapshot is no longer needed.
      if (progress.match + 1 < raft.log.firstIndex()) return
      raft.logger.debug(
        `${hex(raft.id)} recovered from needing snapshot, resumed sending replication messages ` +
          `to ${hex(from)} [${describeProgress(progress)}]`,
      )
      becomeProbe(progress)
      becomeReplicate(progress)
      return
  }
}

function handleHeartbeatResponse(
  raft: Raft,
  role: Leader,
  progress: Progress,
  { from, context }: MessageOf<'MsgHeartbeatResp'>,
): void {
  progress.recentActive = true
  progress.appendsPaused = false
  // Resend entries that may be lost. A probed peer that is up to date needs an empty append to leave the probe state.
  if (progress.match < raft.log.lastIndex() || progress.state === 'probe') {
    sendAppend(raft, from, progress)
  }
  if (context === null || context.length === 0) return
  role.reads.acknowledge(from, context)
  releaseReads(raft, role)
}

function handleSnapshotStatus(
  raft: Raft,
  progress: Progress,
  { from, reject }: MessageOf<'MsgSnapStatus'>,
): void {
  if (progress.state !== 'snapshot') return
  // The snapshot did not arrive, so probing starts from `match`.
  if (reject) progress.pendingSnapshot = 0
  becomeProbe(progress)
  raft.logger.debug(
    `${hex(raft.id)} snapshot ${reject ? 'failed' : 'succeeded'}, resumed sending replication ` +
      `messages to ${hex(from)} [${describeProgress(progress)}]`,
  )
  // Wait for the peer's acknowledgement after a success, or for the next heartbeat response after a failure.
  progress.appendsPaused = true
}

/** A leader that has not heard from a quorum steps down (thesis §6.2). */
function checkQuorum(raft: Raft, role: Leader): void {
  if (!role.tracker.isQuorumActive()) {
    raft.logger.warn(`${hex(raft.id)} stepped down to follower since quorum is not active`)
    becomeFollower(raft, raft.term, nobody)
    return
  }
  for (const [id, progress] of role.tracker.progress) {
    if (id !== raft.id) progress.recentActive = false
  }
}
