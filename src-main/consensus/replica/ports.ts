/** The interfaces through which a replica reaches the disk, the network and the state machine. */
import type { ConfChangeV2, ConfState, Entry, HardState, SnapshotMetadata } from '../raft/entry.ts'
import type { Logger } from '../raft/logger.ts'
import type { Message } from '../raft/message.ts'

/** The state read from disk at startup. `snapshot` is null if the member never had one. */
export interface Recovered {
  readonly hardState: HardState
  readonly snapshot: SnapshotMetadata | null
  /** The log after the snapshot, without gaps. */
  readonly entries: readonly Entry[]
}

/** One record of the state machine, under a stable key. Null `bytes`: the record was deleted. */
export interface StateRecord {
  readonly key: string
  readonly bytes: Uint8Array | null
}

/** The state at one index. Later applies do not change what it yields, so it may be read slowly. */
export interface FrozenState {
  /**
   * Records that changed after index `since`; 0: all records, without deletions. A record that must be loaded first is yielded as
   * a promise.
   */
  records(since: number): Iterable<StateRecord | Promise<StateRecord>>
}

export interface Scrub {
  /** The newest snapshot must cover this index. */
  readonly upTo: number
  /** A second file of the snapshot takes the place of the spare. */
  readonly hasSecondCopy: boolean
}

/** The log on disk. A write is durable when its promise resolves. A rejection is fatal unless the disk is full or read-only. */
export interface Journal {
  /** Appends, overwriting any suffix from the first entry's index on. Calls made during a write share the next fsync. */
  save(hardState: HardState | null, entries: readonly Entry[]): Promise<void>
  /**
   * Writes a snapshot of our own state: file, fsync, directory, WAL record, in that order; afterwards the log up to and
   * including `releaseUpTo` may go. The journal asks `state` for what changed since the snapshot it builds on.
   */
  saveSnapshot(metadata: SnapshotMetadata, state: FrozenState, releaseUpTo: number): Promise<void>
  /** Much of the log is kept only for the spare snapshot, as after an import. One more snapshot would release it. */
  readonly isLogLong?: boolean
  /** The newest whole snapshot, for restore and for transfer. Null when there is none. */
  openSnapshot(): Promise<SnapshotReader | null>
  /** Like `openSnapshot`, but without increments, so that it holds no replaced or deleted record. It may need the space of a copy. */
  openFlatSnapshot(): Promise<SnapshotReader | null>
  /** Whether a file may hold the entry at this index, an earlier one, or a state before it. */
  reachesBackTo(index: number): boolean
  /** Leaves only the newest snapshot, in one part, and the entries after it. False: something older is left, so try again later. */
  scrub(scrub: Scrub): Promise<boolean>
  /** The same without a second copy, and only if the snapshot has one part already. So nothing large is written. */
  dropCoveredLog(): Promise<void>
  /** Starts receiving another member's snapshot. The current snapshot and log are not affected. */
  receiveSnapshot(metadata: SnapshotMetadata): Promise<SnapshotReceiver>
  /** Durably makes a snapshot that raft accepted the current one. The log then starts after it. */
  installSnapshot(staged: StagedSnapshot): Promise<SnapshotReader>
  close(): Promise<void>
}

export interface SnapshotReader {
  readonly metadata: SnapshotMetadata
  /** Size in bytes of the stream that `chunk` serves: equal bytes at equal offsets however often it is asked. */
  readonly size: number
  chunk(offset: number, length: number): Promise<Uint8Array>
  /** Every live record once, each checked against its checksum. */
  records(): AsyncIterable<StateRecord>
  /** One live record, checked likewise; null: there is none with this key. */
  record(key: string): Promise<Uint8Array | null>
  close(): Promise<void>
}

export interface SnapshotReceiver {
  /** Chunks arrive in order; a gap or a repeated offset rejects. */
  write(offset: number, bytes: Uint8Array): Promise<void>
  /** Verifies the snapshot and makes it durable without installing it. Rejects, changing nothing, on a checksum mismatch. */
  finish(): Promise<StagedSnapshot>
  discard(): Promise<void>
}

/** A received snapshot that is verified and durable, but not installed. */
export interface StagedSnapshot {
  readonly metadata: SnapshotMetadata
  discard(): Promise<void>
}

/** Sends to other members. It never blocks and may lose messages; raft retries. */
export interface Transport {
  send(message: Message): void
  /** Streams a snapshot and closes the reader. `settled` is called once, with true if the peer received all of it. */
  sendSnapshot(message: Message, reader: SnapshotReader, settled: (arrived: boolean) => void): void
}

/** The state machine: committed entries go in, in order, each exactly once after a restore. */
export interface Machine {
  /** Applies a run of committed entries (EntryNormal; data may be empty). Deterministic. Rejecting stops the member. */
  apply(entries: readonly Entry[]): Promise<void>
  /** A configuration change took effect; `change.context` is what its proposer attached. */
  applyConfChange(entry: Entry, change: ConfChangeV2, confState: ConfState): Promise<void>
  /** The state at the last applied index. */
  freeze(): FrozenState
  /** Runs `work`, which installs a snapshot and restores it. Until then the state may have to read the former one. */
  replacing?(work: () => Promise<void>): Promise<void>
  /** Replaces the whole state. */
  restore(metadata: SnapshotMetadata, records: AsyncIterable<StateRecord>): Promise<void>
}

/** Lines for the log file: ids and numbers, never note text. */
export type Log = Logger
