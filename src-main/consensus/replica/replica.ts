/**
 * One member of the Raft group. It carries out each Ready, the batch of writes, messages and applies that the pure raft core asks
 * for. Disk, network and state machine work independently (asynchronous storage writes, thesis §10.2.1). Messages are sent at once,
 * except votes and acknowledgements: raft attaches those to the append as responses, so that they wait for the disk (thesis §3.8).
 * Requests for votes wait for it too [R3].
 *
 * Appends (log-writer.ts) and applies (applier.ts) each have a queue and one worker.
 */

import { assert } from '../../../src-shared/basics/assert.ts'
import { fail, type Outcome } from '../../../src-shared/basics/outcome.ts'
import type { ConfChangeV2, ConfState, Entry, NodeId } from '../raft/entry.ts'
import type { MemoryStorage } from '../raft/log/memory-storage.ts'
import { isPlainHeartbeat, type Message, type MessageOf, newMessage } from '../raft/message.ts'
import type { BasicStatus, RaftStatus } from '../raft/raw-node.ts'
import type { Ready } from '../raft/ready.ts'
import type { Committed, Taking } from '../raft/take-committed.ts'
import { Applier } from './applier.ts'
import { batchMessages, DuplicateAcks } from './batching.ts'
import { LeaderDuties } from './leader-duties.ts'
import { LogWriter } from './log-writer.ts'
import { Node, type NodeError } from './node.ts'
import type { CommittedEntryId, ReplicaEvents, ReplicaOptions, ReplicaPorts } from './options.ts'
import type { StagedSnapshot } from './ports.ts'
import { type ReadError, Reads } from './reads.ts'
import { Snapshots } from './snapshots.ts'
import { StagedSnapshots } from './staged-snapshots.ts'
import { appliedRun, entriesAfter, logEndOf } from './stored-log.ts'

export class Replica {
  readonly #node: Node
  readonly #storage: MemoryStorage
  readonly #ports: ReplicaPorts
  readonly #events: ReplicaEvents
  readonly #reads: Reads
  readonly #snapshots: Snapshots
  readonly #writer: LogWriter
  readonly #applier: Applier
  readonly #duties: LeaderDuties
  readonly #duplicateAcks = new DuplicateAcks()
  readonly #staged = new StagedSnapshots((error) => this.#halt(error))
  /** Requests for votes wait here until their term is durable [R3]. */
  #voteRequests: Message[] = []
  #term: number
  #isStopped = false
  #isHolding = false
  /** The commit index of the member that last sent entries. */
  #announcedCommit = 0
  #running: Promise<void> | null = null

  constructor(options: ReplicaOptions) {
    this.#node = new Node(options.raw, options.ports.log)
    this.#duties = new LeaderDuties(this.#node)
    this.#storage = options.storage
    this.#ports = options.ports
    this.#events = options.events
    this.#writer = new LogWriter(options.ports.journal, options.storage, {
      isStopped: () => this.#isStopped,
      install: (append) => this.#applier.install(append),
      beforeOverwrite: options.ports.beforeOverwrite,
      written: (responses) => {
        this.#sendVoteRequests()
        this.#respond(responses)
      },
      idle: () => this.#applier.kick(),
      blocked: (failure) => {
        if (failure === null) this.#duties.cancelHandOver()
        this.#events.blocked(failure)
      },
      postponed: () => this.#duties.handOver(),
      failed: (error) => this.#halt(error),
    })
    this.#term = this.#writer.saved.term
    this.#reads = new Reads(options.nonce, options.applied, (context) =>
      this.#node.readIndex(context),
    )
    this.#snapshots = new Snapshots({
      ...options.ports,
      storage: options.storage,
      limits: options.snapshotLimits,
      fresh: () => this.snapshot(),
      report: (id, arrived) => this.#node.reportSnapshot(id, arrived),
      failed: (error) => this.#halt(error),
    })
    // The state may start ahead of the snapshot. Count those entries too, or each restart would postpone the next snapshot.
    const logged = entriesAfter(options.storage, options.storage.snapshotMetadata().index)
    this.#snapshots.onApplied(logged.filter(({ index }) => index <= options.applied))
    this.#applier = new Applier(options, {
      node: this.#node,
      writer: this.#writer,
      snapshots: this.#snapshots,
      staged: this.#staged,
      isStopped: () => this.#isStopped,
      respond: (responses) => this.#respond(responses),
      advanced: (index) => {
        this.#reads.onApplied(index)
        this.#events.changed()
      },
      failed: (error) => this.#halt(error),
    })
  }

  /** Starts processing Readys. Call once. */
  start(): void {
    assert(this.#running === null, 'a replica is started once')
    // A torn write can keep entries and lose the commit index after them [R4].
    const changes = this.logAfter(this.applied).filter(({ type }) => type !== 'EntryNormal')
    const committed = changes.at(-2)
    if (committed !== undefined) this.learnCommitted(committed)
    this.#running = this.#run()
  }

  /** 100 ms have passed. */
  tick(): void {
    if (this.#isStopped) return
    this.#node.tick()
    this.#reads.tick()
    this.#writer.tick()
    this.#duties.tick(this.confState)
    this.#writer.kick()
    if (this.#applier.applying === null) this.#applier.snapshotIfDue()
  }

  /** The caller must have authenticated the sender. */
  receive(message: Message): void {
    if (this.#isHolding && message.type === 'MsgApp') return
    if (message.type === 'MsgApp') this.#announcedCommit = message.commit
    if (message.type !== 'MsgApp') this.#duplicateAcks.forget()
    const stepped = this.#node.step(message)
    if (!stepped.ok && stepped.error.kind !== 'stopped') {
      this.#ports.log.debug(`replica: rejected ${message.type}: ${stepped.error.kind}`)
    }
  }

  /** While true, appends from the leader are dropped as if lost. Snapshots are still accepted. */
  holdAppends(isHolding: boolean): void {
    this.#isHolding = isHolding
  }

  /** Leader only: sends a fresh snapshot to a member that asked for it. The member installs it if it is ahead of its log. */
  async sendState(to: NodeId): Promise<void> {
    await this.snapshot()
    const status = this.#node.basicStatus()
    if (status === null || status.softState.raftState !== 'StateLeader') return
    const { id: from, hardState } = status
    this.#snapshots.send(newMessage('MsgSnap', { to, from, term: hardState.term }))
  }

  /** Passes a fully received snapshot to raft. It is installed if raft accepts it, and discarded otherwise. */
  receiveSnapshot(message: Message, staged: StagedSnapshot): void {
    // Raft decides on a snapshot at once, so an earlier one that is not queued for installation was rejected.
    this.#staged.discardAllBut(this.#writer.queuedSnapshots())
    this.#staged.add(staged)
    this.receive(message)
  }

  /** Fails with `proposal-dropped` while there is no leader. Success does not mean that the entry will be committed. */
  propose(data: Uint8Array): Outcome<void, NodeError> {
    return this.#node.proposeNow(data)
  }

  /** The last applied entry, which is certainly committed. Null if there is none. */
  lastCommitted(): CommittedEntryId | null {
    const term = this.#storage.term(this.applied)
    if (this.applied === 0 || !term.ok) return null
    return { index: this.applied, term: term.value, reporterTerm: this.#term }
  }

  /** Whether this entry is committed here. False also if a snapshot has replaced it. */
  hasCommitted({ index, term }: CommittedEntryId): boolean {
    const stored = this.#storage.term(index)
    const commit = this.#node.basicStatus()?.hardState.commit ?? 0
    return index <= commit && stored.ok && stored.value === term
  }

  /** The current term, durable or not. No applied entry was committed in a later one. */
  get term(): number {
    return this.#term
  }

  /** The last entry on disk, committed or not. */
  get logEnd(): CommittedEntryId {
    return logEndOf(this.#storage)
  }

  /** The entries on disk after an applied index, committed or not. */
  logAfter(index: number): readonly Entry[] {
    return entriesAfter(this.#storage, index)
  }

  /** Null if a snapshot has replaced it. */
  entryAt(index: number): Entry | null {
    if (index > this.#storage.lastIndex()) return null
    const found = this.#storage.entries(index, index + 1, Number.POSITIVE_INFINITY)
    return found.ok ? (found.value[0] ?? null) : null
  }

  /** Tells raft that this entry is committed, as reported by any member or by a local file [R2]. */
  learnCommitted({ index, term, reporterTerm = term }: CommittedEntryId): void {
    this.#node.learnCommitted(term, index, reporterTerm)
  }

  /** The applied entries, or the snapshot, for a member that has committed up to `after` [R5]. Null if no more is applied here. */
  appliedAfter(after: number, to: NodeId, bytesMax: number): Committed | null {
    const status = this.#node.basicStatus()
    if (status === null || after >= this.applied) return null
    const envelope = { from: status.id, to, term: status.hardState.term }
    return appliedRun(this.#storage, { after, applied: this.applied, bytesMax }, envelope)
  }

  /** Takes the entries of another member's `appliedAfter`. */
  takeEntries(run: MessageOf<'MsgApp'>): Taking {
    this.#announcedCommit = run.commit
    return this.#isHolding ? 'ignored' : this.#node.takeCommitted(run)
  }

  /** Takes the snapshot that another member's `appliedAfter` named. It is installed if raft accepts it, and discarded otherwise. */
  takeSnapshot(offer: MessageOf<'MsgSnap'>, staged: StagedSnapshot): Taking {
    const taking = this.#node.takeCommitted(offer)
    if (taking === 'restored') this.#staged.add(staged)
    else staged.discard().catch((error: unknown) => this.#halt(error))
    return taking
  }

  proposeConfChange(change: ConfChangeV2): Promise<Outcome<void, NodeError>> {
    return this.#node.proposeConfChange(change)
  }

  /** See Reads.read. */
  read(ticksMax: number): Promise<Outcome<number, ReadError>> {
    if (this.#isStopped) return Promise.resolve(fail({ kind: 'stopped' }))
    const reading = this.#reads.read(ticksMax)
    // Without a leader no message is sent, and the timeout is counted in ticks all the same.
    this.#events.working?.()
    return reading
  }

  /** See Reads.probe. */
  probe(ticksMax: number): Promise<boolean> {
    if (this.#isStopped) return Promise.resolve(false)
    const probing = this.#reads.probe(ticksMax)
    this.#events.working?.()
    return probing
  }

  get isReading(): boolean {
    return this.#reads.isWaiting
  }

  campaign(): void {
    this.#node.campaign()
  }

  /** Sets this member's base election timeout. */
  setElectionTick(ticks: number): void {
    this.#node.setElectionTick(ticks)
  }

  /** For use when the leader is silent. The next message from a leader sets it again. */
  forgetLeader(): void {
    this.#node.forgetLeader()
  }

  transferLeadership(to: NodeId): void {
    this.#node.transferLeadership(to)
  }

  reportUnreachable(id: NodeId): void {
    this.#node.reportUnreachable(id)
  }

  /** Null once stopped. */
  status(): RaftStatus | null {
    return this.#node.status()
  }

  /** Cheaper than `status`: without the others' progress. */
  basicStatus(): BasicStatus | null {
    return this.#node.basicStatus()
  }

  get confState(): ConfState {
    return this.#applier.confState
  }

  /** How far the log is known to be committed, here or on the member that is sending it. */
  get commitInSight(): number {
    return Math.max(this.#announcedCommit, this.#node.basicStatus()?.hardState.commit ?? 0)
  }

  /** The member in reach has nothing more, whatever another has announced. */
  forgetAnnouncedCommit(): void {
    this.#announcedCommit = 0
  }

  get applied(): number {
    return this.#applier.applied
  }

  /** A restart applies the log up to this index without hearing from anybody. */
  get savedCommit(): number {
    return this.#writer.saved.commit
  }

  /** See Applier.saveApplied. */
  saveApplied(): Promise<void> {
    return this.#applier.saveApplied()
  }

  /** A snapshot will soon be taken even if the log is still needed. */
  get isSnapshotUrgent(): boolean {
    return this.#snapshots.isUrgent
  }

  /** Takes a due snapshot without waiting for the next tick. Resolves when none is being taken. */
  async snapshotIfDue(): Promise<void> {
    await this.#snapshots.settled()
    while (this.#applier.applying !== null) await this.#applier.applying
    if (!this.#isStopped) this.#applier.snapshotIfDue()
    await this.#snapshots.settled()
  }

  /** Takes a snapshot now if anything was applied since the last one. Resolves when it is durable. `prepare` runs between freezing and writing the state. */
  snapshot(prepare?: () => Promise<void>): Promise<void> {
    return this.#applier.snapshot(prepare)
  }

  /** Accepts no more work, and waits for running writes and applies. */
  async stop(): Promise<void> {
    const isSound = !this.#isStopped
    this.#isStopped = true
    this.#node.stop()
    this.#reads.stop()
    await Promise.allSettled([this.#running, this.#writer.writing, this.#applier.applying])
    // The newest commit index may still be queued. Applied entries are committed, so save at least that index.
    if (this.#writer.flushCommit(isSound ? this.applied : 0)) await this.#writer.writing
    await this.#snapshots.settled()
    if (isSound) await this.#applier.takeLastSnapshot()
    this.#staged.discardAllBut(new Set())
  }

  async #run(): Promise<void> {
    try {
      for await (const ready of this.#node.ready()) this.#route(ready)
    } catch (error) {
      this.#halt(error)
    }
  }

  #route(ready: Ready): void {
    this.#term = ready.hardState?.term ?? this.#term
    for (const message of batchMessages(ready.messages)) {
      if (message.type === 'MsgStorageAppend') this.#writer.add(message)
      else if (message.type === 'MsgStorageApply') this.#applier.add(message)
      else if (message.type === 'MsgSnap') this.#snapshots.send(message)
      else if (message.type === 'MsgVote') this.#voteRequests.push(message)
      else this.#ports.transport.send(message)
    }
    this.#sendVoteRequests()
    for (const read of ready.readStates) this.#reads.confirm(read.requestContext, read.index)
    this.#writer.kick()
    this.#applier.kick()
    if (ready.softState !== null || ready.hardState !== null) this.#events.changed()
    if (!ready.messages.every(isPlainHeartbeat)) this.#events.working?.()
  }

  /** Appends are saved in order, so with the term the log that a request names is durable as well. */
  #sendVoteRequests(): void {
    const term = this.#voteRequests.at(-1)?.term
    if (term === undefined) return
    this.#voteRequests = this.#voteRequests.filter((request) => request.term === term)
    if (term > this.#writer.saved.term) return
    for (const request of this.#voteRequests.splice(0)) this.#ports.transport.send(request)
  }

  /** Delivers the responses of a finished write or apply: to this member directly, to others over the network. */
  #respond(responses: readonly Message[]): void {
    const self = this.#node.basicStatus()?.id
    if (self === undefined) return
    for (const response of responses) {
      if (response.to === self) this.#node.step(response)
      else if (!this.#duplicateAcks.isDuplicate(response)) this.#ports.transport.send(response)
    }
  }

  /** Stops permanently after a fatal error, because a stale state is better than a wrong one. */
  #halt(error: unknown): void {
    if (this.#isStopped) return
    this.#isStopped = true
    this.#node.stop()
    this.#reads.stop()
    this.#events.halted(error instanceof Error ? error : new Error(String(error)))
  }
}
