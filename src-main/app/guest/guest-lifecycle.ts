import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import type { LogFetcher } from '../../core/cluster/catch-up/log-fetcher.ts'
import { toHaltFailure } from '../../core/cluster/failure.ts'
import type { FeatureParts } from '../membership/feature-parts.ts'
import { replayMs, startNotes } from '../membership/stored-notes.ts'
import { closeStores } from '../membership/stores.ts'
import type { GuestEraser } from './guest-eraser.ts'
import { GuestTicker } from './guest-ticker.ts'

type Parts = FeatureParts & {
  readonly hostId: DeviceId
  readonly logFetcher: LogFetcher
  readonly eraser: GuestEraser
}

/** Starts, ticks and stops the parts of a guest's membership. */
export class GuestLifecycle {
  readonly #parts: Parts
  readonly ticker: GuestTicker
  #isCurrent = false
  #snapshotIndex = 0

  constructor(parts: Parts) {
    this.#parts = parts
    this.ticker = new GuestTicker(parts.clock, parts.tickMs, (isResting) => this.#tick(isResting))
  }

  /** Resolves when the stored log is replayed. Until `takeOver`, the membership only fetches the log. */
  async start(): Promise<void> {
    const parts = this.#parts
    // This ends the scans for missing histories. One that a merge or the user needs is still fetched.
    parts.fetcher.close()
    await startNotes(parts)
    parts.confirmed.start()
    if (parts.self.failure?.kind === 'halted') return
    this.ticker.start()
    await this.#sealFound()
  }

  /** An earlier run may have sent these edits without the space to record it, so no key or merge may change them [V26]. */
  async #sealFound(): Promise<void> {
    const { proposer, documents, conditions } = this.#parts
    await conditions.until(
      () => [...proposer.pending].every(({ deferredChanges }) => deferredChanges === null),
      replayMs,
    )
    await Promise.all([...proposer.pending].map((open) => documents.carried.seal(open)))
  }

  /** From now on it hands edits over, and looks after the attachments, which a guest's memberships share. */
  takeOver(): void {
    this.#isCurrent = true
  }

  #tick(isResting: boolean): void {
    const { logFetcher, replica, proposer, carrier, attachments, debounced, confirmed } =
      this.#parts
    logFetcher.tick()
    // The host takes a note's edits only from a guest that has applied as much of it, so these must not depend on its news.
    if (isResting && proposer.sizes.commands > 0) this.#poll()
    replica.tick()
    this.#parts.documents.log.mergeAwaited()
    proposer.tick()
    this.#followSnapshot()
    this.#parts.conditions.check()
    if (!this.#isCurrent) return
    carrier.tick()
    attachments.tick()
    debounced.tick()
    confirmed.tick()
    this.#parts.eraser.tick()
  }

  /** The stored state can leave out the texts of a new snapshot. A member sees to that when it closes, which a phone never does. */
  #followSnapshot(): void {
    const { files, saver } = this.#parts
    const { index } = files.storage.snapshotMetadata()
    if (index !== this.#snapshotIndex) saver.scheduleSave()
    this.#snapshotIndex = index
  }

  onConnected(): void {
    const { hostId, logFetcher, carrier, attachments, options } = this.#parts
    logFetcher.onConnected(hostId)
    this.catchUp()
    carrier.onConnectionChange(hostId)
    if (this.#isCurrent) attachments.onPeerConnected()
    options.events.status()
  }

  catchUp(): void {
    this.ticker.wake()
    this.#poll()
  }

  #poll(): void {
    const { hostId, logFetcher } = this.#parts
    logFetcher.onReport(hostId, Number.POSITIVE_INFINITY)
  }

  /**
   * Call when the guest has all of the host's log. An addition that is still pending then, and that the host declines, is one that it has
   * lost. It takes new names only under the guest's id [V14], so the guest adds the file again. One commit retires both additions.
   */
  returnLostFiles(): void {
    const { hostId, selfId, self, attachments, options } = this.#parts
    const lost = attachments.exchange.declinedBy(hostId).filter(({ client }) => client !== selfId)
    if (lost.length === 0 || self.writeBlocker() !== null) return
    attachments.pending.carried
      .add(lost.map((each) => ({ ...each, client: selfId })))
      .catch((error: unknown) =>
        options.log.warn(`files: cannot return lost attachments: ${error}`),
      )
  }

  onDisconnected(): void {
    const { hostId, carrier, confirmed, self, options } = this.#parts
    if (self.isClosed) return
    carrier.onConnectionChange(hostId)
    confirmed.save()
    options.events.status()
  }

  /** Stops after a fatal error, and reports the reason. */
  halt(error: unknown): void {
    const { self, saver, options } = this.#parts
    if (self.failure?.kind === 'halted' || self.isClosed) return
    const failure = toHaltFailure(error)
    self.health.stop(failure)
    saver.distrust()
    options.log.error(`app: ${failure.message}`)
    this.#stop().catch((cause: unknown) => options.log.error(`app: closing: ${cause}`))
    options.events.status()
  }

  async close(): Promise<void> {
    const parts = this.#parts
    if (parts.self.isClosed) return
    await parts.documents.flush().catch(() => undefined) // the proposer has reported the error
    await parts.links.keeper.close()
    parts.self.isClosed = true
    parts.conditions.close()
    parts.presence.close()
    parts.links.index.close()
    parts.view.searchIndex.close()
    await this.#stop()
    parts.confirmed.save()
    parts.attachments.close()
    await parts.links.settled()
    await parts.eraser.settled()
    await closeStores(parts)
  }

  #stop(): Promise<void> {
    const { texts, proposer, replica, machine } = this.#parts
    this.ticker.stop()
    texts.stop()
    proposer.stop()
    const stopping = replica.stop()
    machine.release()
    return stopping
  }
}
