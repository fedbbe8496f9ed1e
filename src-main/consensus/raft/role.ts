import type { NodeId } from './entry.ts'
import type { ReadOnly } from './read-only.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

/** A member's role (paper §5.1), with the state that exists only in that role. */
export type Role = Follower | Candidate | Leader

export interface Follower {
  readonly kind: 'follower'
  /** The leader of this term; `nobody` if unknown. */
  leader: NodeId
}

export interface Candidate {
  readonly kind: 'candidate'
  /** Pre-vote phase: the term is not incremented yet (thesis §9.6). */
  readonly isPre: boolean
  /** Only the first response of each voter counts. */
  readonly votes: Map<NodeId, boolean>
}

export interface Leader {
  readonly kind: 'leader'
  readonly tracker: ProgressTracker
  /** Reads that wait until a quorum has confirmed that it still leads. */
  readonly reads: ReadOnly
  heartbeatElapsed: number
  /** The target of a leadership transfer (thesis §3.10); `nobody` if there is none. */
  transferee: NodeId
  /** An unapplied configuration change may exist up to this index. No other is accepted until the index is applied. */
  pendingConfIndex: number
  /** Payload bytes of unapplied entries. May be too low, never too high. */
  uncommittedSize: number
}

/** Roles as a driver sees them. */
export type RaftState = 'StateFollower' | 'StatePreCandidate' | 'StateCandidate' | 'StateLeader'

export function raftStateOf(role: Role): RaftState {
  switch (role.kind) {
    case 'follower':
      return 'StateFollower'
    case 'candidate':
      return role.isPre ? 'StatePreCandidate' : 'StateCandidate'
    case 'leader':
      return 'StateLeader'
  }
}
