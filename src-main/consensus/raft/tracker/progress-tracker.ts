import type { NodeId } from '../entry.ts'
import { committedByJoint, voteOfJoint } from '../quorum/joint.ts'
import { emptyMembership, type Membership } from './configuration.ts'
import type { Progress } from './progress.ts'

/**
 * The leader's view of each member's progress, and the quorum decisions based on it. Members are visited by ascending id, so that
 * behavior is deterministic.
 */
export class ProgressTracker {
  #membership = emptyMembership
  // Kept, so that the commit check on every acknowledgement allocates nothing.
  readonly #scratch: number[] = []
  readonly #matchOf = (id: NodeId) => this.#membership.progress.get(id)?.match
  readonly #isActive = (id: NodeId) => this.#membership.progress.get(id)?.recentActive

  /** Includes learners. By ascending id. */
  get progress(): ReadonlyMap<NodeId, Progress> {
    return this.#membership.progress
  }

  switchTo(membership: Membership): void {
    this.#membership = membership
  }

  progressOf(id: NodeId): Progress | undefined {
    return this.#membership.progress.get(id)
  }

  /** Whether there is exactly one voter. */
  isSingleton(): boolean {
    const { incoming, outgoing } = this.#membership.configuration.voters
    return incoming.length === 1 && outgoing.length === 0
  }

  /**
   * The largest index that is on a quorum. Whether it may be committed is for the leader to say
   * (paper §5.4.2).
   */
  quorumIndex(): number {
    return committedByJoint(this.#membership.configuration.voters, this.#matchOf, this.#scratch)
  }

  /** Whether a quorum was heard since the flags were last cleared. */
  isQuorumActive(): boolean {
    return voteOfJoint(this.#membership.configuration.voters, this.#isActive) === 'won'
  }
}
