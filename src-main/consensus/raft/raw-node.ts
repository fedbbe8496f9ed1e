import { assert } from '../../../src-shared/basics/assert.ts'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { objectionTo } from './admit.ts'
import { becomeFollower, stretchElection } from './become.ts'
import { asV2 } from './confchange/transition.ts'
import { type Config, settingsOf } from './config.ts'
import type { ConfChange, ConfChangeV2, ConfState, Entry, NodeId } from './entry.ts'
import type { StepError } from './errors.ts'
import { applyConfChange, applyReplacedConfChange } from './membership.ts'
import { type Message, newMessage } from './message.ts'
import { hardStateOf, type Raft } from './raft.ts'
import {
  hasReady,
  mayApplyUnstable,
  peekReady,
  type Ready,
  type ReportedState,
  softStateOf,
  storageResponses,
} from './ready.ts'
import { learnCommitted } from './receive.ts'
import { newRaft } from './start.ts'
import { type BasicStatus, basicStatusOf, type RaftStatus, statusOf } from './status.ts'
import { step } from './step.ts'
import { type Committed, type Taking, takeCommitted } from './take-committed.ts'
import { tick } from './tick.ts'
import { decodeConfChange, encodeConfChange, encodeConfChangeV2 } from './wire/conf-change.ts'

export type { StepError } from './errors.ts'
export type { BasicStatus, RaftStatus } from './status.ts'

/** A founding member; `context` is the application's, and comes with its entry. */
export interface Peer {
  readonly id: NodeId
  readonly context: Uint8Array | null
}

export type BootstrapError = 'no-peers' | 'log-not-empty'

/**
 * One member as a synchronous state machine. Ticks, proposals and messages go in; a Ready comes out, listing the writes, messages
 * and applies. The driver performs them and reports back. Nothing here waits or reads a clock.
 */
export class RawNode {
  readonly #raft: Raft
  #reported: ReportedState
  /** Storage responses for the outstanding Ready. `advance` steps them. */
  #responses: readonly Message[] = []

  /** Throws if the config is invalid. */
  constructor(config: Config) {
    this.#raft = newRaft(settingsOf(config))
    this.#reported = { softState: softStateOf(this.#raft), hardState: hardStateOf(this.#raft) }
  }

  /** One unit of time has passed. */
  tick(): void {
    tick(this.#raft)
  }

  /**
   * Overrides the configured election timeout, e.g. for slow links. Members may use different values; only lease-based reads need
   * the same value everywhere (thesis §6.4.1).
   */
  setElectionTick(ticks: number): void {
    const { heartbeatTick, readOnlyOption } = this.#raft.settings
    assert(readOnlyOption === 'safe', 'reads on a lease need one election timeout for all')
    assert(Number.isInteger(ticks) && ticks > heartbeatTick, 'an election outlasts a heartbeat')
    if (ticks !== this.#raft.electionTick) stretchElection(this.#raft, ticks)
  }

  /** Begins an election now, as after a timeout. */
  campaign(): Outcome<void, StepError> {
    return step(this.#raft, newMessage('MsgHup', { from: this.#raft.id }))
  }

  /** Success means that the entry was appended or forwarded to the leader. It may still be lost. */
  propose(data: Uint8Array): Outcome<void, StepError> {
    return this.#propose({ type: 'EntryNormal', term: 0, index: 0, data })
  }

  /** As `propose`; once it is committed, the driver decides, and calls `applyConfChange`. */
  proposeConfChange(change: ConfChange | ConfChangeV2): Outcome<void, StepError> {
    const entry: Entry =
      change.kind === 'v1'
        ? { type: 'EntryConfChange', term: 0, index: 0, data: encodeConfChange(change) }
        : { type: 'EntryConfChangeV2', term: 0, index: 0, data: encodeConfChangeV2(change) }
    return this.#propose(entry)
  }

  /**
   * Activates a committed change and returns the new configuration. Call it for every such entry, in log order. Throws if the
   * change is invalid.
   *
   * `index` is the entry's index. With asynchronous storage writes, raft may restore a snapshot that includes entries which the
   * driver is still applying. Such a change is not applied twice, and the result is the configuration at `index`.
   */
  applyConfChange(change: ConfChange | ConfChangeV2, index = Number.POSITIVE_INFINITY): ConfState {
    const raft = this.#raft
    return index <= raft.restored.index
      ? applyReplacedConfChange(raft, asV2(change))
      : applyConfChange(raft, asV2(change))
  }

  /** Takes in a message from another member or from a storage thread. */
  step(message: Message): Outcome<void, StepError> {
    const objection = objectionTo(this.#raft, message)
    return objection === null ? step(this.#raft, message) : fail(objection)
  }

  hasReady(): boolean {
    return hasReady(this.#raft, this.#reported)
  }

  /** Returns the next Ready without consuming it. */
  peek(): Ready {
    return peekReady(this.#raft, this.#reported)
  }

  /** Returns the pending work. With synchronous storage writes, call `advance` before the next `ready`. */
  ready(): Ready {
    const ready = this.peek()
    this.#accept(ready)
    return ready
  }

  /** Reports that the last Ready was processed. Only with synchronous storage writes. */
  advance(): void {
    assert(
      !this.#raft.settings.asyncStorageWrites,
      'with asynchronous storage writes the responses are stepped instead of advancing',
    )
    const responses = this.#responses
    this.#responses = []
    for (const response of responses) step(this.#raft, response)
  }

  /**
   * Marks an entry as committed, as reported by any current or former member that was in `reporterTerm`. Returns false on a
   * leader, if our log lacks the entry, or if it was committed already.
   */
  learnCommitted(term: number, index: number, reporterTerm: number): boolean {
    return learnCommitted(this.#raft, { term, index }, reporterTerm)
  }

  /** Takes entries or a snapshot that another member has applied. Ignored on a leader, and if malformed. */
  takeCommitted(committed: Committed): Taking {
    const isSound = objectionTo(this.#raft, committed) === null
    return isSound ? takeCommitted(this.#raft, committed) : 'ignored'
  }

  /** Requests a ReadState with this context. The request may be lost, so the caller must retry. */
  readIndex(context: Uint8Array): void {
    const entries: readonly Entry[] = [{ type: 'EntryNormal', term: 0, index: 0, data: context }]
    step(this.#raft, newMessage('MsgReadIndex', { entries }))
  }

  /** Asks the leader to hand over to `to`. */
  transferLeader(to: NodeId): void {
    step(this.#raft, newMessage('MsgTransferLeader', { from: to }))
  }

  /** Lets a follower vote without waiting for the lease to expire. Ignored with lease-based reads. */
  forgetLeader(): Outcome<void, StepError> {
    return step(this.#raft, newMessage('MsgForgetLeader', {}))
  }

  /** The last message to this member was not sent. */
  reportUnreachable(id: NodeId): void {
    step(this.#raft, newMessage('MsgUnreachable', { from: id }))
  }

  /** Must be called for every snapshot that raft asked to send. */
  reportSnapshot(id: NodeId, arrived: boolean): void {
    step(this.#raft, newMessage('MsgSnapStatus', { from: id, reject: !arrived }))
  }

  status(): RaftStatus {
    return statusOf(this.#raft)
  }

  basicStatus(): BasicStatus {
    return basicStatusOf(this.#raft)
  }

  /**
   * Founds a group on an empty storage, with one entry per peer. Every founder calls this with the same list. Members that join
   * later do not call it. If a crash kept only a part of the first write, the same call completes the founding.
   */
  bootstrap(peers: readonly Peer[]): Outcome<void, BootstrapError> {
    const raft = this.#raft
    if (peers.length === 0) return fail('no-peers')
    const stored = raft.settings.storage.lastIndex()
    if (stored > 0 && !isFoundingCutShort(raft, peers)) return fail('log-not-empty')
    if (raft.term === 0) becomeFollower(raft, 1, 0n)
    const type = 'ConfChangeAddNode'
    const entries = peers.map(({ id, context }, position): Entry => {
      const data = encodeConfChange({ kind: 'v1', id: 0n, type, nodeId: id, context })
      return { type: 'EntryConfChange', term: 1, index: position + 1, data }
    })
    raft.log.append(entries.slice(stored))
    raft.log.commitTo(entries.length)
    // Activate the changes now, so that an election can start. The driver applies them again as committed entries.
    for (const { id } of peers) {
      const changes = [{ type, nodeId: id }] as const
      const transition = 'ConfChangeTransitionAuto'
      applyConfChange(raft, { kind: 'v2', transition, changes, context: null })
    }
    return ok(undefined)
  }

  /** For scripted tests: fixes the random timeout until the next change of role or term. */
  pinElectionTimeout(ticks: number): void {
    this.#raft.electionTimeout = ticks
  }

  #propose(entry: Entry): Outcome<void, StepError> {
    const { id } = this.#raft
    return step(this.#raft, newMessage('MsgProp', { from: id, entries: [entry] }))
  }

  #accept(ready: Ready): void {
    const raft = this.#raft
    this.#reported = {
      softState: ready.softState ?? this.#reported.softState,
      hardState: ready.hardState ?? this.#reported.hardState,
    }
    if (!raft.settings.asyncStorageWrites) {
      assert(this.#responses.length === 0, 'a Ready is worked off before the next one is taken')
      this.#responses = storageResponses(raft, ready)
    }
    raft.messages = []
    raft.promises = []
    raft.readStates = []
    raft.log.unstable.acceptInProgress()
    raft.log.acceptApplying(ready.committedEntries, mayApplyUnstable(raft))
  }
}

/** The log holds only entries that add the first of these founders, and the commit index that was written after them is lost. */
function isFoundingCutShort({ log }: Raft, peers: readonly Peer[]): boolean {
  if (log.committed > 0 || log.lastIndex() > peers.length) return false
  const stored = log.entries(1, Number.POSITIVE_INFINITY)
  const adds = ({ type, term, data }: Entry, position: number): boolean => {
    const change = type === 'EntryConfChange' && data !== null ? decodeConfChange(data) : null
    return term === 1 && change?.ok === true && change.value.nodeId === peers[position]?.id
  }
  return stored.ok && stored.value.every(adds)
}
