/**
 * The asynchronous wrapper of RawNode. Calls reach raft at once, and the resulting work comes out as a stream of Readys for one
 * reader. The reader is woken in a microtask, so that calls made together produce one Ready.
 */
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import {
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  type NodeId,
  nobody,
} from '../raft/entry.ts'
import { isLocal, isStorageThread, type Message } from '../raft/message.ts'
import type { BasicStatus, RaftStatus, RawNode, StepError } from '../raft/raw-node.ts'
import type { Ready } from '../raft/ready.ts'
import type { Committed, Taking } from '../raft/take-committed.ts'
import type { Log } from './ports.ts'

/** Further queued ticks are dropped, so that a machine that slept does not run them all in a burst. */
export const ticksWaitingMax = 128
/** Limit on proposals that wait for a leader, to bound memory. */
export const proposalsWaitingMax = 4_096

export type NodeError =
  StepError | { readonly kind: 'stopped' } | { readonly kind: 'too-many-waiting' }

export class Node {
  readonly #raw: RawNode
  readonly #log: Log
  readonly #waiting: ((outcome: Outcome<void, NodeError>) => void)[] = []
  #ticks = 0
  #isTurnScheduled = false
  #leader: NodeId = nobody
  /** False while this member is not in the active configuration. */
  #mayPropose = true
  #isStopped = false
  #reader: ((next: IteratorResult<Ready>) => void) | null = null

  constructor(raw: RawNode, log: Log) {
    this.#raw = raw
    this.#log = log
  }

  /** Called every 100 ms. Beyond `ticksWaitingMax` queued ticks, ticks are dropped with a warning. */
  tick(): void {
    if (this.#isStopped) return
    if (this.#ticks >= ticksWaitingMax) {
      this.#log.warn(`raft.node: ${this.#name()} A tick missed to fire. Node blocks too long!`)
      return
    }
    this.#ticks++
    this.#scheduleTurn()
  }

  campaign(): Outcome<void, NodeError> {
    return this.#do(() => this.#raw.campaign())
  }

  /** While no leader is known it waits. Success means "handed over", not "committed": proposals can be lost without notice. */
  async proposeConfChange(change: ConfChangeV2): Promise<Outcome<void, NodeError>> {
    const waited = await this.#untilLeaderKnown()
    return waited.ok ? this.#do(() => this.#raw.proposeConfChange(change)) : waited
  }

  /** Proposes data for the log. Fails with `proposal-dropped` instead of waiting for a leader. */
  proposeNow(data: Uint8Array): Outcome<void, NodeError> {
    if (!this.#mayPropose) return fail({ kind: 'proposal-dropped' })
    return this.#do(() => this.#raw.propose(data))
  }

  /** Handles a message from a peer. Ignores local message types, and responses from peers outside the configuration. */
  step(message: Message): Outcome<void, NodeError> {
    if (isLocal(message.type) && !isStorageThread(message.from)) return ok(undefined)
    const stepped = this.#do(() => this.#raw.step(message))
    return !stepped.ok && stepped.error.kind === 'peer-not-found' ? ok(undefined) : stepped
  }

  /** Readys in order, for one reader. Ends when the node stops. */
  ready(): AsyncIterable<Ready> {
    return { [Symbol.asyncIterator]: () => ({ next: () => this.#next() }) }
  }

  /** `index` is the entry's index. A change that a snapshot includes is not applied twice. Returns the configuration at `index`. */
  applyConfChange(change: ConfChange | ConfChangeV2, index?: number): ConfState {
    const confState = this.#raw.applyConfChange(change, index)
    this.#onConfiguration()
    this.#scheduleTurn()
    return confState
  }

  learnCommitted(term: number, index: number, reporterTerm: number): void {
    this.#do(() => {
      this.#raw.learnCommitted(term, index, reporterTerm)
      return ok(undefined)
    })
  }

  takeCommitted(committed: Committed): Taking {
    if (this.#isStopped) return 'ignored'
    this.#scheduleTurn()
    return this.#raw.takeCommitted(committed)
  }

  transferLeadership(transferee: NodeId): void {
    this.#do(() => ok(this.#raw.transferLeader(transferee)))
  }

  /** See RawNode. */
  setElectionTick(ticks: number): void {
    if (!this.#isStopped) this.#raw.setElectionTick(ticks)
  }

  forgetLeader(): Outcome<void, NodeError> {
    return this.#do(() => this.#raw.forgetLeader())
  }

  readIndex(context: Uint8Array): void {
    this.#do(() => ok(this.#raw.readIndex(context)))
  }

  reportUnreachable(id: NodeId): void {
    this.#do(() => ok(this.#raw.reportUnreachable(id)))
  }

  reportSnapshot(id: NodeId, arrived: boolean): void {
    this.#do(() => ok(this.#raw.reportSnapshot(id, arrived)))
  }

  /** Null after the node has stopped. */
  status(): RaftStatus | null {
    return this.#isStopped ? null : this.#raw.status()
  }

  basicStatus(): BasicStatus | null {
    return this.#isStopped ? null : this.#raw.basicStatus()
  }

  /** Fails waiting proposals with `stopped` and ends the stream. Idempotent. */
  stop(): void {
    if (this.#isStopped) return
    this.#isStopped = true
    for (const settle of this.#waiting.splice(0)) settle(fail({ kind: 'stopped' }))
    this.#reader?.({ done: true, value: undefined })
    this.#reader = null
  }

  #do(call: () => Outcome<void, StepError>): Outcome<void, NodeError> {
    if (this.#isStopped) return fail({ kind: 'stopped' })
    const outcome = call()
    this.#scheduleTurn()
    return outcome
  }

  #next(): Promise<IteratorResult<Ready>> {
    return new Promise((resolve) => {
      if (this.#isStopped) return resolve({ done: true, value: undefined })
      this.#reader = resolve
      this.#scheduleTurn()
    })
  }

  /** Everything that happens in this turn of the event loop ends up in one Ready. */
  #scheduleTurn(): void {
    if (this.#isTurnScheduled || this.#isStopped) return
    this.#isTurnScheduled = true
    queueMicrotask(() => {
      this.#isTurnScheduled = false
      this.#turn()
    })
  }

  #turn(): void {
    if (this.#isStopped) return
    for (; this.#ticks > 0; this.#ticks--) this.#raw.tick()
    if (this.#reader === null || !this.#raw.hasReady()) return
    const ready = this.#raw.ready()
    if (ready.snapshot !== null) this.#onConfiguration()
    if (ready.softState !== null) this.#onLeader(ready.softState.lead)
    const reader = this.#reader
    this.#reader = null
    reader({ done: false, value: ready })
  }

  #onConfiguration(): void {
    const { basic, configuration } = this.#raw.status()
    const { voters, learners } = configuration
    const members = [...voters.incoming, ...voters.outgoing, ...learners]
    this.#mayPropose = members.includes(basic.id)
  }

  #onLeader(leader: NodeId): void {
    if (leader === this.#leader) return
    const { hardState } = this.#raw.basicStatus()
    const at = `at term ${hardState.term}`
    const before = this.#leader.toString(16)
    const after = leader.toString(16)
    if (this.#leader === nobody) {
      this.#log.info(`raft.node: ${this.#name()} elected leader ${after} ${at}`)
    } else if (leader === nobody) {
      this.#log.info(`raft.node: ${this.#name()} lost leader ${before} ${at}`)
    } else {
      this.#log.info(`raft.node: ${this.#name()} changed leader from ${before} to ${after} ${at}`)
    }
    this.#leader = leader
    if (leader !== nobody) for (const settle of this.#waiting.splice(0)) settle(ok(undefined))
  }

  #untilLeaderKnown(): Promise<Outcome<void, NodeError>> {
    return new Promise((resolve) => {
      if (this.#isStopped) return resolve(fail({ kind: 'stopped' }))
      if (!this.#mayPropose) return resolve(fail({ kind: 'proposal-dropped' }))
      if (this.#leader !== nobody) return resolve(ok(undefined))
      if (this.#waiting.length >= proposalsWaitingMax) {
        return resolve(fail({ kind: 'too-many-waiting' }))
      }
      this.#waiting.push(resolve)
    })
  }

  #name(): string {
    return this.#raw.basicStatus().id.toString(16)
  }
}
