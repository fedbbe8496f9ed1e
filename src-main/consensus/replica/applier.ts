/**
 * Applies committed entries to the state machine, one batch at a time. Taking and installing snapshots goes through here too, so
 * that neither sees a batch half applied.
 */
import { assert } from '../../../src-shared/basics/assert.ts'
import type { ConfState, Entry, Snapshot } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import type { Message } from '../raft/message.ts'
import { confChangeOf } from './conf-change.ts'
import type { Append } from './hard-state.ts'
import type { LogWriter } from './log-writer.ts'
import type { Node } from './node.ts'
import type { ReplicaOptions, ReplicaPorts } from './options.ts'
import type { Snapshots } from './snapshots.ts'
import type { StagedSnapshots } from './staged-snapshots.ts'

type Apply = Extract<Message, { type: 'MsgStorageApply' }>

export interface ApplierHost {
  readonly node: Pick<Node, 'applyConfChange'>
  readonly writer: LogWriter
  readonly snapshots: Snapshots
  readonly staged: StagedSnapshots
  isStopped(): boolean
  respond(responses: readonly Message[]): void
  /** The state is applied up to this index. */
  advanced(index: number): void
  failed(error: unknown): void
}

export class Applier {
  readonly #ports: ReplicaPorts
  readonly #storage: MemoryStorage
  readonly #host: ApplierHost
  readonly #applies: Apply[] = []
  #applying: Promise<void> | null = null
  #confState: ConfState
  #applied: number
  /** A batch was begun and not finished, so the state machine may be ahead of `#applied`. */
  #isAhead = false

  constructor({ ports, storage, confState, applied }: ReplicaOptions, host: ApplierHost) {
    this.#ports = ports
    this.#storage = storage
    this.#host = host
    this.#confState = confState
    this.#applied = applied
  }

  get confState(): ConfState {
    return this.#confState
  }

  get applied(): number {
    return this.#applied
  }

  /** The work in progress. It never rejects. */
  get applying(): Promise<void> | null {
    return this.#applying
  }

  /** Queues an apply; `kick` starts the worker. */
  add(apply: Apply): void {
    this.#applies.push(apply)
  }

  kick(): void {
    if (this.#applying !== null || this.#host.isStopped()) return
    const confChange = this.#nextConfChange()
    if (confChange > this.#host.writer.saved.commit) {
      this.#host.writer.flushCommit(confChange)
      return
    }
    const apply = this.#applies.shift()
    if (apply === undefined) return
    this.#applying = this.#apply(apply)
      .catch((error) => this.#host.failed(error))
      .finally(() => {
        this.#applying = null
        this.kick()
      })
  }

  /**
   * Index of the last configuration change in the next apply batch; 0: none. Its commit index must be durable first [R1].
   * Otherwise a restarted member could wait forever for the votes of removed members.
   */
  #nextConfChange(): number {
    const change = this.#applies[0]?.entries.findLast(({ type }) => type !== 'EntryNormal')
    return change?.index ?? 0
  }

  /** Waits until all queued batches are applied. The log writer is waiting for the caller, so a needed commit index is saved here. */
  async #drain(): Promise<void> {
    while (!this.#host.isStopped() && (this.#applying !== null || this.#applies.length > 0)) {
      const confChange = this.#nextConfChange()
      if (this.#applying === null && confChange > this.#host.writer.saved.commit)
        await this.#host.writer.saveCommit(confChange)
      this.kick()
      await this.#applying
    }
  }

  async #apply(apply: Apply): Promise<void> {
    this.#isAhead = true
    await this.#applyEntries(apply.entries)
    if (this.#host.isStopped()) return
    this.#host.respond(apply.responses)
    const last = apply.entries.at(-1)
    if (last !== undefined) this.#moveApplied(last.index)
    this.#isAhead = false
    this.#host.snapshots.onApplied(apply.entries)
    this.snapshotIfDue()
  }

  /** Saves a commit index that covers what the state machine has now [R7]. Gives up if the disk refuses, or at a stop. */
  async saveApplied(): Promise<void> {
    // During an apply, the state may be ahead of the applied index.
    await this.#applying
    const index = this.#applied
    const { writer } = this.#host
    while (writer.saved.commit < index && !this.#host.isStopped()) {
      writer.flushCommit(index)
      if (writer.writing === null) return
      await writer.writing
    }
  }

  snapshotIfDue(): void {
    this.#host.snapshots.maybeTake(this.#applied, this.#confState, this.#ports.machine)
  }

  async #applyEntries(entries: readonly Entry[]): Promise<void> {
    let run: Entry[] = []
    for (const entry of entries) {
      if (entry.type === 'EntryNormal') {
        run.push(entry)
        continue
      }
      if (run.length > 0) await this.#ports.machine.apply(run)
      run = []
      const change = confChangeOf(entry)
      this.#confState = this.#host.node.applyConfChange(change, entry.index)
      await this.#ports.machine.applyConfChange(entry, change, this.#confState)
    }
    if (run.length > 0) await this.#ports.machine.apply(run)
  }

  #moveApplied(index: number): void {
    this.#applied = index
    this.#host.advanced(index)
  }

  /** Installs a received snapshot: first a new term [G2], then its file, then the new start of the log, then the hard state. */
  async install(append: Append): Promise<void> {
    const { snapshot } = append
    assert(snapshot !== null, 'only an append with a snapshot is installed')
    await this.#drain()
    const replacing = this.#replaceState(append, snapshot)
    // Counts as an apply, so that a local snapshot requested meanwhile waits.
    this.#applying = replacing.catch(() => undefined)
    try {
      await replacing
    } finally {
      this.#applying = null
    }
  }

  async #replaceState(append: Append, snapshot: Snapshot): Promise<void> {
    const { machine } = this.#ports
    await this.#host.snapshots.settled()
    if (this.#applied < this.#storage.lastIndex())
      await this.#ports.beforeOverwrite?.(this.#applied + 1)
    await this.#host.writer.saveTerm(append)
    const install = () => this.#install(append, snapshot)
    await (machine.replacing?.(install) ?? install())
  }

  async #install(append: Append, snapshot: Snapshot): Promise<void> {
    const { journal, machine } = this.#ports
    const { metadata } = snapshot
    const staged = this.#host.staged.get(metadata.index)
    // No staged snapshot means a retry: the first attempt installed the file and then found the disk full.
    const reader =
      staged === undefined ? await journal.openSnapshot() : await journal.installSnapshot(staged)
    const isExpected = reader !== null && reader.metadata.index === metadata.index
    assert(isExpected, 'raft accepts only a snapshot that has arrived whole')
    this.#host.staged.onInstalled(metadata.index)
    try {
      await this.#host.writer.save([append])
      // Set before the restore: listeners to membership changes read the outgoing voters from it.
      this.#confState = metadata.confState
      await machine.restore(reader.metadata, reader.records())
    } finally {
      await reader.close()
    }
    const applied = this.#storage.applySnapshot(snapshot)
    assert(applied.ok, 'an accepted snapshot is newer than the log')
    this.#storage.append(append.entries)
    this.#host.snapshots.onInstalled(metadata)
    this.#moveApplied(metadata.index)
  }

  async snapshot(prepare?: () => Promise<void>): Promise<void> {
    // During an apply, the state may be ahead of the applied index.
    while (this.#applying !== null) await this.#applying
    if (this.#host.isStopped()) return
    await this.#takeSnapshot(prepare)
  }

  /** At a stop: takes a due snapshot, or the next start would replay all these entries. */
  async takeLastSnapshot(): Promise<void> {
    if (!this.#host.snapshots.isDue || this.#isAhead) return
    await this.#takeSnapshot().catch((error: unknown) =>
      this.#ports.log.warn(`replica: cannot take a snapshot at shutdown: ${String(error)}`),
    )
  }

  #takeSnapshot(prepare?: () => Promise<void>): Promise<void> {
    const state = this.#ports.machine.freeze()
    return this.#host.snapshots.take(this.#applied, this.#confState, state, prepare)
  }
}
