import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { ConfState } from '../../consensus/raft/entry.ts'
import { type Removal, removalIn } from '../../core/cluster/conf-state.ts'
import { fenceFailures, logTruncated, toHaltFailure } from '../../core/cluster/failure.ts'
import { type FenceReason, readFenced, saveFenced } from '../../core/cluster/fenced-file.ts'
import { forkedMs } from '../../core/cluster/forks/forked-log.ts'
import { outdatedRequest } from '../../core/cluster/outdated-members.ts'
import type { Eraser } from '../../core/erasing/eraser.ts'
import type { FeatureParts } from './feature-parts.ts'
import type { GroupParts } from './group-parts.ts'
import type { Leadership } from './leadership.ts'
import { startNotes } from './stored-notes.ts'
import { closeStores, stores } from './stores.ts'

type Parts = FeatureParts & GroupParts & { readonly eraser: Eraser }

/** Starts a membership's parts, and stops them: when it closes, fails, is removed or is rejected by its group. */
export class Lifecycle {
  readonly #parts: Parts
  readonly #leadership: Leadership
  #isJoint = false
  #savingFenced: Promise<void> | null = null

  constructor(parts: Parts, leadership: Leadership) {
    this.#parts = parts
    this.#leadership = leadership
    parts.self.removal = this.#removalInLog()
  }

  /**
   * Resolves when the committed log is replayed. With a confirmed `removal` the member stays offline.
   */
  async start(removal: Removal | null = null): Promise<void> {
    const parts = this.#parts
    const { options, files, self, attachments } = parts
    self.removal = removal ?? self.removal
    self.isSilent = removal !== null
    if (files.isLogTruncated) return this.#startReadOnly()
    await startNotes(parts)
    if (self.isRemovedAndReadOnly) parts.proposer.stop()
    if (self.isSilent && self.isRemovedAndReadOnly) return
    const fenced = await readFenced(options.disk)
    if (fenced !== null) return this.fence(fenced)
    parts.eraser.start()
    if (self.isSilent) return parts.ticker.start()
    if (!self.isRemoved) parts.confirmed.start()
    parts.network.start()
    parts.ticker.start()
    parts.fetcher.begin()
    parts.forgetter.checkAll()
    parts.displacementMarker.checkAll()
    attachments.onPeerConnected()
    for (const id of parts.others()) {
      if (files.peerRecords.get(id)?.isFenced) void parts.outdatedMembers.resume(id)
    }
    this.#leadership.check()
  }

  /** Before system sleep: flushes edits and transfers leadership. */
  async sleeping(): Promise<void> {
    await this.#parts.documents.flush().catch(() => undefined) // the proposer has reported the error
    await this.#leadership.handOver()
  }

  woke(): void {
    const { contact, ticker, network } = this.#parts
    contact.onWake()
    ticker.wake()
    network.wake()
  }

  /** Transfers leadership, then stops the parts. */
  async close(): Promise<void> {
    const parts = this.#parts
    if (parts.self.isClosed) return
    await parts.documents.flush().catch(() => undefined) // the proposer has reported the error
    await parts.links.keeper.close()
    await this.#leadership.handOver()
    parts.self.isClosed = true
    this.#goOffline()
    parts.outdatedMembers.close()
    parts.conditions.close()
    parts.presence.close()
    parts.links.index.close()
    parts.view.searchIndex.close()
    parts.past.close()
    await this.#disconnect()
    parts.confirmed.save()
    parts.fetcher.close()
    parts.attachments.close()
    await this.#savingFenced
    await parts.eraser.settled()
    await parts.links.settled()
    await closeStores(parts)
  }

  /** Stops the member after a fatal error, and reports the reason. */
  halt(error: unknown): void {
    const { self, options } = this.#parts
    if (self.failure?.kind === 'halted' || self.isClosed) return
    const failure = toHaltFailure(error)
    self.health.stop(failure)
    this.#parts.saver.distrust()
    options.log.error(`app: ${failure.message}`)
    this.#goOffline()
    options.events.status()
  }

  /** A configuration change was applied. */
  membersChanged(removed: readonly DeviceId[], confState: ConfState): void {
    const { options, clock, tickMs, conditions, network, commitExchange, others } = this.#parts
    conditions.check()
    options.events.status()
    const removal = this.#removalInLog(confState)
    if (removal !== null) this.#markRemoved(removal)
    const wasJoint = this.#isJoint
    this.#isJoint = confState.votersOutgoing.length > 0
    if (removed.length === 0 && !wasJoint) return network.membersChanged()
    // Wait a tick before dropping links, so that the requester gets its answer and the others learn of the commit.
    clock.after(tickMs, () => {
      // The removed member may have been the leader, and its last commit index may not have reached the others.
      for (const id of others()) commitExchange.onConnected(id)
      network.membersChanged()
    })
  }

  /** This device has left the group at its own request. */
  left(): void {
    this.retire(this.#removalInLog() ?? { index: 0, by: this.#parts.selfId })
  }

  /** A member confirmed this device's removal: go offline, and stay readable. After a copy, stay writable too [E12]. */
  retire(removal: Removal): void {
    const { self, options } = this.#parts
    if (self.isSilent) return
    self.isSilent = true
    this.#markRemoved(removal)
    if (self.isRemovedAndReadOnly) this.#goOffline()
    else this.#goOnAlone()
    options.events.removed(self.removal ?? removal)
  }

  /** The group rejects this identity: go offline until the next start. */
  fence(as: FenceReason): void {
    const { self, options, replication, machine } = this.#parts
    self.health.stop(fenceFailures[as])
    replication.forgetRemembered()
    options.events.notes(machine.state.notes.keys())
    self.leaderId = null
    this.#goOffline()
    options.events.status()
  }

  /** Like `fence`, also after a restart. */
  fencePermanently(as: FenceReason): void {
    this.fence(as)
    const { disk, log } = this.#parts.options
    this.#savingFenced ??= saveFenced(disk, as).catch((error: unknown) => log.warn(`app: ${error}`))
  }

  /** This log has forked from a peer's. The peer is told, so that the group retires this id [E34]. */
  giveWay(to: DeviceId): void {
    const { options, self, peers } = this.#parts
    if (self.isClosed) return
    options.log.error(`app: the log has forked from that of ${to}`)
    void peers.request(to, outdatedRequest, null, forkedMs)
    // Nobody can have gone on without a sole voter, so it is the one that has lost entries.
    this.fencePermanently(this.#parts.isAlone() ? 'forgetful' : 'forked')
  }

  /** The log lost entries that this member had acknowledged: stay read-only and offline. */
  async #startReadOnly(): Promise<void> {
    const { self, options, files, proposer, documents } = this.#parts
    self.health.stop(logTruncated)
    self.isSilent = true
    proposer.stop()
    documents.resume(files.pending)
    for (const { read } of stores) await read?.(this.#parts)
    options.log.error(`app: ${logTruncated.message}`)
    options.events.status()
  }

  /**
   * The log says that this device is removed. It proposes nothing more, but keeps answering until a member confirms the removal: the
   * remaining members may not know of the commit yet, and may lack a quorum without this device [E8].
   */
  #markRemoved(removal: Removal): void {
    const { self, options, proposer, conditions } = this.#parts
    if (self.removal === null) {
      self.removal = removal
      options.log.warn(`app: removed from the group at ${removal.index}`)
    }
    self.mayPropose = false
    proposer.setMayPropose(false)
    if (self.isRemovedAndReadOnly) proposer.stop()
    options.events.status()
    conditions.check()
  }

  /** This member's removal, once it is applied and no joint configuration needs the member's vote. */
  #removalInLog(confState = this.#parts.replica.confState): Removal | null {
    const { machine, selfId } = this.#parts
    return removalIn(machine.state.members.get(selfId), confState)
  }

  /** Works on like a member whose peers are all off. Its edits wait in the outbox, from which a join takes them. */
  #goOnAlone(): void {
    const { options, replica, network } = this.#parts
    replica.forgetLeader()
    network.close().catch((error: unknown) => options.log.error(`app: closing: ${error}`))
  }

  #goOffline(): void {
    const { self, options, ticker, recount, texts, proposer, conditions } = this.#parts
    ticker.stop()
    this.#parts.eraser.stop()
    recount.close()
    texts.stop()
    proposer.stop()
    this.#parts.documents.log.stop()
    if (self.isClosed) return
    conditions.check()
    this.#disconnect().catch((error: unknown) => options.log.error(`app: closing: ${error}`))
  }

  async #disconnect(): Promise<void> {
    const { replica, machine, network, logServer } = this.#parts
    logServer.close()
    const stopping = replica.stop()
    machine.release()
    await stopping
    await network.close()
  }
}
