import { unreachable } from '../../../src-shared/basics/assert.ts'
import { becomeFollower } from './become.ts'
import { stepCandidate } from './candidate.ts'
import {
  describeIgnoredVote,
  handleVoteRequest,
  isUnderLease,
  rejectVote,
  startElection,
  usualCampaign,
} from './election.ts'
import { type NodeId, nobody } from './entry.ts'
import { accepted, type Stepped } from './errors.ts'
import { stepFollower } from './follower.ts'
import { stepLeader } from './leader.ts'
import type { Message } from './message.ts'
import { hex, type Raft, send } from './raft.ts'
import { appendStored, onApplied } from './stored.ts'

/** Handles one message: compares terms first (paper §5.1), then dispatches by role. */
export function step(raft: Raft, message: Message): Stepped {
  if (message.term !== 0) {
    // Local messages and forwarded proposals and reads have no term [B1] [B7].
    if (message.term < raft.term) return handleStaleMessage(raft, message)
    if (message.term > raft.term) {
      if (isUnderLease(raft, message)) {
        // A leader is known and alive: votes are not even answered (thesis §6.4.1).
        raft.logger.info(describeIgnoredVote(raft, message))
        return accepted
      }
      if (raisesTerm(message)) adoptTerm(raft, message)
    }
  }
  switch (message.type) {
    case 'MsgHup':
      startElection(raft, usualCampaign(raft))
      return accepted
    case 'MsgVote':
    case 'MsgPreVote':
      handleVoteRequest(raft, message)
      return accepted
    case 'MsgStorageAppendResp':
      appendStored(raft, message)
      return accepted
    case 'MsgStorageApplyResp':
      onApplied(raft, message)
      return accepted
    default:
      return stepRole(raft, message)
  }
}

function stepRole(raft: Raft, message: Message): Stepped {
  const { role } = raft
  switch (role.kind) {
    case 'follower':
      return stepFollower(raft, role, message)
    case 'candidate':
      return stepCandidate(raft, role, message)
    case 'leader':
      return stepLeader(raft, role, message)
    default:
      return unreachable(role)
  }
}

/** A pre-vote request and a granted pre-vote carry a future term, which must not be adopted (thesis §9.6). */
function raisesTerm({ type, reject }: Message): boolean {
  return type !== 'MsgPreVote' && (type !== 'MsgPreVoteResp' || reject)
}

function adoptTerm(raft: Raft, message: Message): void {
  const { type, from, term } = message
  raft.logger.info(
    `${hex(raft.id)} [term: ${raft.term}] received a ${type} message with higher term ` +
      `from ${hex(from)} [term: ${term}]`,
  )
  becomeFollower(raft, term, leaderNamedBy(message))
}

/** Only a leader sends these. */
function leaderNamedBy({ type, from }: Message): NodeId {
  return type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap' ? from : nobody
}

/** Handles a message from an earlier term. Some senders must be told the current term. */
function handleStaleMessage(raft: Raft, message: Message): Stepped {
  const { type, from, term } = message
  const { checkQuorum, preVote } = raft.settings
  const self = `${hex(raft.id)} [term: ${raft.term}]`
  if ((checkQuorum || preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    // The others ignored our vote requests because of their lease. This response carries our term and makes the old leader step
    // down; otherwise we could never rejoin.
    send(raft, 'MsgAppResp', { to: from })
  } else if (type === 'MsgPreVote') {
    // The rejection tells the pre-candidate the higher term (thesis §9.6).
    rejectVote(raft, message)
  } else if (type === 'MsgStorageAppendResp') {
    if (message.index !== 0) {
      // The entries may have been overwritten since, even by entries with the same index and term. A later response covers them
      // (see README.md, "Votes and acknowledgments wait for the disk").
      raft.logger.info(
        `${self} ignored entry appends from a ${type} message with lower term [term: ${term}]`,
      )
    }
    // A snapshot holds what was committed, whatever the term.
    appendStored(raft, { ...message, index: 0 })
  } else {
    raft.logger.info(
      `${self} ignored a ${type} message with lower term from ${hex(from)} [term: ${term}]`,
    )
  }
  return accepted
}
