import { assert } from '../../../src-shared/basics/assert.ts'
import { nobody } from './entry.ts'
import { isVoter } from './quorum/joint.ts'
import { hex, type Raft, send } from './raft.ts'
import { pendingReadsMax, type ReadRequest } from './read-only.ts'
import { broadcastHeartbeats } from './replicate.ts'
import type { Leader } from './role.ts'

/** Linearizable reads without a log entry (ReadIndex, thesis §6.4). */

/** Handles a read request, local or forwarded by a follower. */
export function readAtLeader(raft: Raft, leader: Leader, request: ReadRequest): void {
  if (!hasCommittedInTerm(raft)) {
    // A new leader's commit index may be behind that of earlier leaders (thesis §6.4, step 1).
    if (raft.postponedReads.length < pendingReadsMax) raft.postponedReads.push(request)
    else warnOfFullQueue(raft)
    return
  }
  confirm(raft, leader, request)
}

/** Resumes the reads that waited for the first commit of this term. */
export function afterCommit(raft: Raft, leader: Leader): void {
  if (raft.postponedReads.length === 0) return
  if (!hasCommittedInTerm(raft)) {
    raft.logger.error(
      'pending MsgReadIndex should be released only after first commit in current term',
    )
    return
  }
  const requests = raft.postponedReads
  raft.postponedReads = []
  for (const request of requests) confirm(raft, leader, request)
}

/** Answers the reads that a quorum has confirmed. */
export function releaseReads(raft: Raft, leader: Leader): void {
  if (leader.reads.waiting === 0) return
  for (const { request, index } of leader.reads.release(raft.configuration.voters)) {
    respond(raft, request, index)
  }
}

function confirm(raft: Raft, leader: Leader, request: ReadRequest): void {
  const index = raft.log.committed
  // A lease, or being the only voter, is all the confirmation that is needed.
  if (raft.settings.readOnlyOption === 'lease-based' || isOnlyVoter(raft, leader)) {
    respond(raft, request, index)
    return
  }
  if (!leader.reads.add({ request, index })) {
    warnOfFullQueue(raft)
    return
  }
  broadcastHeartbeats(raft, leader)
}

function respond(raft: Raft, request: ReadRequest, index: number): void {
  const { from, entries } = request
  if (from !== nobody && from !== raft.id) {
    send(raft, 'MsgReadIndexResp', { to: from, index, entries })
    return
  }
  const data = entries[0]?.data
  assert(data !== undefined, 'a request to read has one entry')
  raft.readStates.push({ index, requestContext: data ?? new Uint8Array(0) })
}

function isOnlyVoter({ id, configuration }: Raft, { tracker }: Leader): boolean {
  return tracker.isSingleton() && isVoter(configuration.voters, id)
}

/** `termAt` gives 0 for an unknown entry, which never equals a leader's term. */
function hasCommittedInTerm(raft: Raft): boolean {
  return raft.log.termAt(raft.log.committed) === raft.term
}

function warnOfFullQueue(raft: Raft): void {
  raft.logger.warn(`${hex(raft.id)} ${pendingReadsMax} reads are already pending; dropping another`)
}
