import type { NodeId } from '../entry.ts'
import type { JointMajority } from '../quorum/joint.ts'
import type { Progress } from './progress.ts'

/** Every list is ascending and has no duplicates. */
export interface Configuration {
  readonly voters: JointMajority
  readonly learners: readonly NodeId[]
  /** Outgoing voters that become learners when the joint configuration ends. No member is both at once. */
  readonly learnersNext: readonly NodeId[]
  /** The leader proposes to leave the joint configuration as soon as it is in force. */
  readonly autoLeave: boolean
}

/** A configuration and the progress of each member, by ascending id. */
export interface Membership {
  readonly configuration: Configuration
  readonly progress: ReadonlyMap<NodeId, Progress>
}

export const emptyMembership: Membership = {
  configuration: {
    voters: { incoming: [], outgoing: [] },
    learners: [],
    learnersNext: [],
    autoLeave: false,
  },
  progress: new Map(),
}

/** Between two configurations: decisions need a majority of both (thesis §4.3). */
export function isJoint(configuration: Configuration): boolean {
  return configuration.voters.outgoing.length > 0
}
