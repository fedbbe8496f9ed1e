import type { NodeId } from '../entry.ts'
import {
  type AckedBy,
  committedByMajority,
  type Majority,
  type VoteOf,
  type VoteResult,
  voteOfMajority,
} from './majority.ts'

/** During joint consensus both majorities must agree (thesis §4.3). Otherwise `outgoing` is empty. */
export interface JointMajority {
  readonly incoming: Majority
  readonly outgoing: Majority
}

/** The highest index that both majorities hold; Infinity without voters. For `scratch` see `committedByMajority`. */
export function committedByJoint(
  voters: JointMajority,
  ackedBy: AckedBy,
  scratch: number[] = [],
): number {
  const incoming = committedByMajority(voters.incoming, ackedBy, scratch)
  if (voters.outgoing.length === 0) return incoming
  return Math.min(incoming, committedByMajority(voters.outgoing, ackedBy, scratch))
}

/** A vote is won if both halves are won, and lost if either is lost. */
export function voteOfJoint(voters: JointMajority, voteOf: VoteOf): VoteResult {
  const incoming = voteOfMajority(voters.incoming, voteOf)
  const outgoing = voteOfMajority(voters.outgoing, voteOf)
  if (incoming === outgoing) return incoming
  return incoming === 'lost' || outgoing === 'lost' ? 'lost' : 'pending'
}

export function isVoter(voters: JointMajority, id: NodeId): boolean {
  return voters.incoming.includes(id) || voters.outgoing.includes(id)
}

/** The distinct voters of both halves, in ascending order. */
export function allVoters(voters: JointMajority): readonly NodeId[] {
  if (voters.outgoing.length === 0) return voters.incoming
  return ascending([...voters.incoming, ...voters.outgoing])
}

/** Distinct ids in ascending order: how every list of members is kept and visited. */
export function ascending(ids: Iterable<NodeId>): readonly NodeId[] {
  return [...new Set(ids)].sort((one, other) => (one < other ? -1 : one > other ? 1 : 0))
}
