import type { ConfState } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { RawNode } from '../raft/raw-node.ts'
import type { Journal, Log, Machine, Transport } from './ports.ts'
import type { SnapshotLimits } from './snapshots.ts'

export interface ReplicaPorts {
  readonly journal: Journal
  readonly transport: Transport
  readonly machine: Machine
  readonly log: Log
}

export interface ReplicaEvents {
  /** Role, leader, term, commit or applied index moved. */
  changed(): void
  /** Raft has more to do than heartbeats: a proposal, a read, an election. */
  working?(): void
  /** The disk is full: nothing is acknowledged until it has space again (null). */
  blocked(why: 'full' | 'read-only' | null): void
  /** This member never moves again: a failed disk or a broken invariant. */
  halted(error: Error): void
}

export interface ReplicaOptions {
  readonly raw: RawNode
  readonly storage: MemoryStorage
  readonly ports: ReplicaPorts
  readonly events: ReplicaEvents
  /** Eight bytes that no former life of this member had. */
  readonly nonce: Uint8Array
  /** The configuration and the index that the machine stands at: from the snapshot it was restored from. */
  readonly confState: ConfState
  readonly applied: number
  /** The real ones when not given. */
  readonly snapshotLimits?: SnapshotLimits
}

/** An entry that a quorum holds. */
export interface Agreed {
  readonly index: number
  readonly term: number
}
