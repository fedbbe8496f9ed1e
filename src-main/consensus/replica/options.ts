/** What a replica is constructed with, and the events that it reports. */
import type { ConfState } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { RawNode } from '../raft/raw-node.ts'
import type { TransientFailure } from './failure.ts'
import type { Journal, Log, Machine, Transport } from './ports.ts'
import type { SnapshotLimits } from './snapshots.ts'

export interface ReplicaPorts {
  readonly journal: Journal
  readonly transport: Transport
  readonly machine: Machine
  readonly log: Log
  /** True while some module would need the applied entries again after a restart. Snapshots are then postponed. */
  readonly needsLog?: () => boolean
  /** The stored entries from index `first` on are about to be replaced. That waits for the promise, and fails with it [R6]. */
  readonly beforeOverwrite?: ((first: number) => Promise<void>) | undefined
}

export interface ReplicaEvents {
  /** Role, leader, term, commit or applied index moved. */
  changed(): void
  /** Raft has more to do than heartbeats: a proposal, a read, an election. */
  working?(): void
  /** The disk is not writable, so no append is acknowledged. Null: it is writable again. */
  blocked(failure: TransientFailure | null): void
  /** The member has stopped permanently, after a disk failure or a broken invariant. */
  halted(error: Error): void
}

export interface ReplicaOptions {
  readonly raw: RawNode
  readonly storage: MemoryStorage
  readonly ports: ReplicaPorts
  readonly events: ReplicaEvents
  /** Eight bytes that are unique to this run of the member. */
  readonly nonce: Uint8Array
  /** The configuration and applied index of the snapshot that the state machine was restored from. */
  readonly confState: ConfState
  readonly applied: number
  /** Defaults to the production limits. */
  readonly snapshotLimits?: SnapshotLimits
}

/** Identifies a committed entry. */
export interface CommittedEntryId {
  readonly index: number
  readonly term: number
  /** The term of the member that knew it to be committed [R2]. Absent: the entry's own. */
  readonly reporterTerm?: number | undefined
}
