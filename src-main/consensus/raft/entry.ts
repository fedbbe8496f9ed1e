/** A member of the group on the wire: an unsigned 64-bit number; 0n is nobody. */
export type NodeId = bigint

export const nobody: NodeId = 0n
/** The storage threads have addresses of their own when storage writes are asynchronous. */
export const appendThread: NodeId = 2n ** 64n - 1n
export const applyThread: NodeId = 2n ** 64n - 2n

/** In the order of their numbers on the wire. */
export const entryTypes = ['EntryNormal', 'EntryConfChange', 'EntryConfChangeV2'] as const
export type EntryType = (typeof entryTypes)[number]

/**
 * One slot of the log (paper §5.3). `data` null is "no bytes field at all", unlike an empty one.
 * Never mutated.
 */
export interface Entry {
  readonly type: EntryType
  readonly term: number
  readonly index: number
  readonly data: Uint8Array | null
}

/** What must be on disk before any message leaves (thesis §3.8). All zero: nothing to save. */
export interface HardState {
  readonly term: number
  readonly vote: NodeId
  readonly commit: number
}

/** The members as an entry or a snapshot records them; joint when `votersOutgoing` is not empty. */
export interface ConfState {
  readonly voters: readonly NodeId[]
  readonly learners: readonly NodeId[]
  readonly votersOutgoing: readonly NodeId[]
  readonly learnersNext: readonly NodeId[]
  readonly autoLeave: boolean
}

export interface SnapshotMetadata {
  readonly index: number
  readonly term: number
  readonly confState: ConfState
}

/** The state that replaces a prefix of the log (paper §7). Index 0: empty. */
export interface Snapshot {
  readonly data: Uint8Array | null
  readonly metadata: SnapshotMetadata
}

/** In the order of their numbers on the wire. */
export const confChangeTypes = [
  'ConfChangeAddNode',
  'ConfChangeRemoveNode',
  'ConfChangeUpdateNode',
  'ConfChangeAddLearnerNode',
] as const
export type ConfChangeType = (typeof confChangeTypes)[number]

/** In the order of their numbers on the wire. */
export const confChangeTransitions = [
  'ConfChangeTransitionAuto',
  'ConfChangeTransitionJointImplicit',
  'ConfChangeTransitionJointExplicit',
] as const
export type ConfChangeTransition = (typeof confChangeTransitions)[number]

export interface ConfChange {
  readonly kind: 'v1'
  /** Chosen by the proposer, unsigned 64-bit; raft ignores it. */
  readonly id: bigint
  readonly type: ConfChangeType
  readonly nodeId: NodeId
  readonly context: Uint8Array | null
}

export interface ConfChangeSingle {
  readonly type: ConfChangeType
  readonly nodeId: NodeId
}

export interface ConfChangeV2 {
  readonly kind: 'v2'
  readonly transition: ConfChangeTransition
  readonly changes: readonly ConfChangeSingle[]
  readonly context: Uint8Array | null
}

export function isMemberOf({ voters, learners, votersOutgoing }: ConfState, id: NodeId): boolean {
  return voters.includes(id) || learners.includes(id) || votersOutgoing.includes(id)
}
