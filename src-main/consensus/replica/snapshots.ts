import { assert } from '../../../src-shared/basics/assert.ts'
import {
  type ConfState,
  type Entry,
  isMemberOf,
  type NodeId,
  type SnapshotMetadata,
} from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { MessageOf } from '../raft/message.ts'
import { isTransient } from './failure.ts'
import type { FrozenState, Journal, Log, Machine, Transport } from './ports.ts'

/** A snapshot is due after this many applied entries or bytes, whichever comes first. */
export const snapshotEntries = 5_000
export const snapshotBytes = 16 * 1024 * 1024
/** While the log must be retained, the snapshot thresholds are multiplied by this factor. */
export const heldBackFactor = 15
/** From this factor on, a writer of many entries should wait until the log need not be retained. */
export const urgentFactor = 13
/** How much log is kept before a snapshot's index, so that a briefly offline member needs no snapshot. */
export const trailingEntriesMax = 5_000
export const trailingBytesMax = 8 * 1024 * 1024

/** When to take a snapshot, and how much log to keep. Only tests override the defaults. */
export interface SnapshotLimits {
  readonly entries: number
  readonly bytes: number
  readonly trailingEntries: number
  readonly trailingBytes: number
}

const realLimits: SnapshotLimits = {
  entries: snapshotEntries,
  bytes: snapshotBytes,
  trailingEntries: trailingEntriesMax,
  trailingBytes: trailingBytesMax,
}

interface SnapshotsOptions {
  readonly journal: Journal
  readonly transport: Transport
  readonly storage: MemoryStorage
  readonly log: Log
  readonly limits: SnapshotLimits | undefined
  readonly needsLog?: (() => boolean) | undefined
  /** Takes a snapshot of the state as it is now. */
  fresh(): Promise<void>
  report(id: NodeId, arrived: boolean): void
  failed(error: unknown): void
}

/** Takes snapshots, compacts the log, and sends snapshots to members that are too far behind. */
export class Snapshots {
  readonly #options: SnapshotsOptions
  readonly #limits: SnapshotLimits
  #entriesSince = 0
  #bytesSince = 0
  #lastIndex: number
  #taking: Promise<void> | null = null
  /** A counter for stream ids, and the id of the newest stream to each member. */
  #streams = 0
  readonly #sending = new Map<NodeId, number>()

  constructor(options: SnapshotsOptions) {
    this.#options = options
    this.#limits = options.limits ?? realLimits
    this.#lastIndex = options.storage.snapshotMetadata().index
  }

  onApplied(entries: readonly Entry[]): void {
    this.#entriesSince += entries.length
    for (const entry of entries) this.#bytesSince += entry.data?.length ?? 0
  }

  get isDue(): boolean {
    const factor = this.#options.needsLog?.() ? heldBackFactor : 1
    if (factor === 1 && this.#entriesSince > 0 && this.#options.journal.isLogLong) return true
    return this.#hasReached(factor)
  }

  get isUrgent(): boolean {
    return this.#hasReached(urgentFactor)
  }

  #hasReached(factor: number): boolean {
    const { entries, bytes } = this.#limits
    return this.#entriesSince >= factor * entries || this.#bytesSince >= factor * bytes
  }

  /** Takes one snapshot at a time. If another is due meanwhile, a later apply or tick starts it. */
  maybeTake(applied: number, confState: ConfState, machine: Machine): void {
    if (this.#taking !== null || !this.isDue) return
    this.take(applied, confState, machine.freeze()).catch((error) => this.#onFailure(error))
  }

  /** A full disk only delays compaction: the next due snapshot tries again. */
  #onFailure(error: unknown): void {
    if (!isTransient(error)) return this.#options.failed(error)
    this.#options.log.warn('replica: not enough disk space for a snapshot')
  }

  /** Resolves when the snapshot is durable and the log is compacted. It is written only once `prepare` has succeeded. */
  async take(
    applied: number,
    confState: ConfState,
    state: FrozenState,
    prepare?: () => Promise<void>,
  ): Promise<void> {
    // Checked again after each wait: another caller may have been waiting too.
    while (this.#taking !== null) await this.settled()
    if (applied <= this.#lastIndex) return
    const { storage, log } = this.#options
    const term = storage.term(applied)
    assert(term.ok, 'an applied entry after the last snapshot is in the log')
    const metadata: SnapshotMetadata = { index: applied, term: term.value, confState }
    this.#entriesSince = 0
    this.#bytesSince = 0
    const write = () => this.#write(metadata, state)
    this.#taking = prepare === undefined ? write() : prepare().then(write)
    try {
      await this.#taking
      log.info(`replica: snapshot at index ${applied}`)
    } finally {
      this.#taking = null
    }
  }

  async #write(metadata: SnapshotMetadata, state: FrozenState): Promise<void> {
    const { journal, storage } = this.#options
    const releaseUpTo = this.#compactionIndex(metadata.index)
    await journal.saveSnapshot(metadata, state, releaseUpTo)
    // A received snapshot may have been installed during the write. Then there is nothing to compact.
    if (metadata.index <= storage.snapshotMetadata().index) return
    const created = storage.createSnapshot(metadata.index, metadata.confState, null)
    assert(created.ok, 'a snapshot is newer than the one before it')
    this.#lastIndex = metadata.index
    if (releaseUpTo >= storage.firstIndex()) storage.compact(releaseUpTo)
  }

  /** Called after a received snapshot has replaced the state. */
  onInstalled(metadata: SnapshotMetadata): void {
    this.#lastIndex = metadata.index
    this.#entriesSince = 0
    this.#bytesSince = 0
  }

  /** Streams the newest snapshot; it may be newer than the one raft named, which serves as well. */
  send(message: MessageOf<'MsgSnap'>): void {
    this.#send(message).catch((error) => {
      if (isTransient(error)) this.#options.report(message.to, false)
      this.#onFailure(error)
    })
  }

  async #send(message: MessageOf<'MsgSnap'>): Promise<void> {
    const { journal, transport, report, storage, fresh } = this.#options
    const { to } = message
    const stream = ++this.#streams
    this.#sending.set(to, stream)
    // Do not report a superseded stream. Raft would attribute its failure to the new stream and start a third, which would
    // supersede the second, and so on forever.
    const isCurrent = (): boolean => this.#sending.get(to) === stream
    // A member rejects a snapshot whose configuration lacks it, so a new member needs a fresh one.
    if (!isMemberOf(storage.snapshotMetadata().confState, to)) await fresh()
    const reader = await journal.openSnapshot()
    if (!isCurrent()) return await reader?.close()
    if (reader === null) return report(to, false)
    const snapshot = { data: null, metadata: reader.metadata }
    transport.sendSnapshot({ ...message, snapshot }, reader, (arrived) => {
      if (isCurrent()) report(to, arrived)
    })
  }

  async settled(): Promise<void> {
    while (this.#taking !== null) await this.#taking.catch(() => undefined) // `take` reports the failure
  }

  /** The last index that may be compacted. The kept entries are bounded by count and by bytes. */
  #compactionIndex(index: number): number {
    const { storage } = this.#options
    const { trailingEntries, trailingBytes } = this.#limits
    const first = Math.max(storage.firstIndex(), index - trailingEntries + 1)
    const retained = storage.entries(first, index + 1, Number.POSITIVE_INFINITY)
    assert(retained.ok, 'what was applied since the last snapshot is in the log')
    let bytes = 0
    for (const entry of retained.value.toReversed()) {
      bytes += entry.data?.length ?? 0
      if (bytes > trailingBytes) return entry.index
    }
    return first - 1
  }
}
