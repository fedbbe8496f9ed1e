/**
 * Writes raft's entries and hard state (term, vote and commit index) to the journal, one write at a time, and releases raft's
 * responses once they are durable. Appends that arrive during a write share the next fsync.
 */
import type { HardState } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { Message } from '../raft/message.ts'
import { batchMessages } from './batching.ts'
import { isTransient, type TransientFailure } from './failure.ts'
import { type Append, hardStateOf, needsSync } from './hard-state.ts'
import type { ReplicaPorts } from './options.ts'

/**
 * Ticks until an unsaved commit index is written, so that a member that restarts offline still applies those entries. Longer than
 * the time between two keystrokes, so that the next entry usually carries it without another fsync.
 */
export const commitFlushTicks = 5
/** Ticks between retries while the disk is full. */
export const fullDiskRetryTicks = 10

export interface LogWriterHost {
  isStopped(): boolean
  /** Writes an append that carries a snapshot. */
  install(append: Append): Promise<void>
  readonly beforeOverwrite: ReplicaPorts['beforeOverwrite']
  /** Appends are durable, so their responses may leave. */
  written(responses: readonly Message[]): void
  /** A write has ended, whether or not it succeeded. */
  idle(): void
  /** Writes began to fail for a transient reason, or work again (null). */
  blocked(failure: TransientFailure | null): void
  /** A write failed and will be retried. */
  postponed(): void
  failed(error: unknown): void
}

export class LogWriter {
  readonly #journal: ReplicaPorts['journal']
  readonly #storage: MemoryStorage
  readonly #host: LogWriterHost
  readonly #appends: Append[] = []
  #appending: Promise<void> | null = null
  /** Why writes fail at present, and the ticks until the next retry. */
  #blocked: TransientFailure | null = null
  #retryIn = 0
  /** The hard state last saved to the journal, and a newer commit index that is not saved yet. */
  #saved: HardState
  #unsavedCommit = 0
  #unsavedTicks = 0

  constructor(journal: ReplicaPorts['journal'], storage: MemoryStorage, host: LogWriterHost) {
    this.#journal = journal
    this.#storage = storage
    this.#host = host
    this.#saved = storage.initialState().hardState
  }

  get saved(): HardState {
    return this.#saved
  }

  /** The write in progress. It never rejects. */
  get writing(): Promise<void> | null {
    return this.#appending
  }

  /** Queues an append; `kick` starts the worker. */
  add(append: Append): void {
    this.#appends.push(append)
  }

  /** The indexes of the snapshots that wait to be installed. */
  queuedSnapshots(): ReadonlySet<number> {
    return new Set(this.#appends.flatMap((append) => append.snapshot?.metadata.index ?? []))
  }

  tick(): void {
    if (this.#retryIn > 0) this.#retryIn--
    if (this.#unsavedCommit > 0 && ++this.#unsavedTicks >= commitFlushTicks) this.#flushCommit()
  }

  /** Saves a commit index of at least `commit` as soon as the worker is free. False if there is none to save. */
  flushCommit(commit: number): boolean {
    this.#unsavedCommit = Math.max(this.#unsavedCommit, commit)
    if (this.#unsavedCommit === 0) return false
    this.#flushCommit()
    return true
  }

  kick(): void {
    if (this.#appending !== null || this.#appends.length === 0 || this.#host.isStopped()) return
    if (this.#retryIn > 0) return
    this.#appending = this.#appendAll()
      .catch((error) => this.#onAppendFailed(error))
      .finally(() => this.#onAppendDone())
  }

  /** Writes the queued appends with one fsync, then delivers their responses. */
  async #appendAll(): Promise<void> {
    const cut = this.#appends.findIndex((append) => append.snapshot !== null)
    const first = this.#appends[0]
    if (cut === 0 && first !== undefined) {
      await this.#host.install(first)
      this.#appends.shift()
      return this.#settleAppends([first])
    }
    const batch = this.#appends.slice(0, cut === -1 ? undefined : cut)
    const start = batch.reduce(
      (min, { entries }) => Math.min(min, entries[0]?.index ?? min),
      Infinity,
    )
    if (start <= this.#storage.lastIndex()) await this.#host.beforeOverwrite?.(start)
    if (batch.some((append) => needsSync(append, this.#saved))) await this.save(batch)
    else this.#deferCommit(batch)
    this.#appends.splice(0, batch.length)
    for (const { entries } of batch) this.#storage.append(entries)
    this.#settleAppends(batch)
  }

  /** Writes past the queue. Call it only from within this writer's current write, as `install` does. */
  async save(batch: readonly Append[]): Promise<void> {
    const journal = this.#journal
    const hardStates = batch.map((append) => this.#hardStateFor(append))
    await Promise.all(
      batch.map((append, at) => journal.save(hardStates[at] ?? null, append.entries)),
    )
    for (const hardState of hardStates) this.#saved = hardState ?? this.#saved
  }

  /** Saves a new term and its vote, but not the commit index. It has the same restriction as `save`. */
  async saveTerm({ term, vote }: Append): Promise<void> {
    if (term <= this.#saved.term) return
    const hardState = { ...this.#saved, term, vote }
    await this.#journal.save(hardState, [])
    this.#saved = hardState
  }

  /** An append without a hard state still carries the commit index that was left unwritten before it. */
  #hardStateFor(append: Append): HardState | null {
    const hardState = hardStateOf(append)
    const unsaved = this.#unsavedCommit
    this.#unsavedCommit = 0
    // A newer hard state may already have covered the unsaved commit index.
    return hardState !== null || unsaved <= this.#saved.commit
      ? hardState
      : { ...this.#saved, commit: unsaved }
  }

  #deferCommit(batch: readonly Append[]): void {
    for (const { commit } of batch) {
      if (commit === 0) continue
      this.#unsavedCommit = commit
      this.#unsavedTicks = 0
    }
  }

  #flushCommit(): void {
    if (this.#appending !== null || this.#retryIn > 0) return
    this.#appending = this.saveCommit(this.#unsavedCommit)
      .catch((error) => this.#onAppendFailed(error))
      .finally(() => this.#onAppendDone())
  }

  /** Saves only the commit index. It has the same restriction as `save`. */
  async saveCommit(commit: number): Promise<void> {
    if (commit > this.#saved.commit) {
      const hardState = { ...this.#saved, commit }
      await this.#journal.save(hardState, [])
      this.#saved = hardState
    }
    if (this.#unsavedCommit <= commit) this.#unsavedCommit = 0
    this.#unblock()
  }

  #onAppendDone(): void {
    this.#appending = null
    this.#host.idle()
    this.kick()
  }

  #unblock(): void {
    if (this.#blocked === null) return
    this.#blocked = null
    this.#host.blocked(null)
  }

  #settleAppends(batch: readonly Append[]): void {
    this.#unblock()
    this.#host.written(batchMessages(batch.flatMap(({ responses }) => responses)))
  }

  #onAppendFailed(error: unknown): void {
    if (!isTransient(error)) return this.#host.failed(error)
    const { failure } = error
    // The batch stays queued and unacknowledged, so raft sees only a slow disk. A leader transfers leadership.
    this.#retryIn = fullDiskRetryTicks
    if (this.#blocked !== failure) this.#host.blocked(failure)
    this.#blocked = failure
    this.#host.postponed()
  }
}
