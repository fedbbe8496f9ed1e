/**
 * Passes pending attachment names (additions) between devices. A device that is cut off from its group's majority offers all that it holds
 * to each connected peer. The peer stores them durably, fetches their bytes, and can propose them if it finds a leader first.
 */
import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import type { PeerError } from '../../../network/transport/member-messages.ts'
import type { PeerReply, Peers } from '../../../network/transport/peer-requests.ts'
import type { GuestPeers } from '../../cluster/guest-peers.ts'
import type { ApiError } from '../../requests/errors.ts'
import { additionsPerBatch, batchSchema } from '../pending/formats.ts'
import type { PendingChanges } from '../pending/pending-changes.ts'
import type { PendingPorts } from '../pending/ports.ts'
import { type Addition, idOf, proposedNamesIn } from './addition.ts'

export interface ExchangePorts
  extends Pick<PendingPorts, 'clock' | 'log' | 'state' | 'applied' | 'changed'> {
  readonly peers: Peers
  readonly guests?: Pick<GuestPeers, 'isAdmitted' | 'mayBring'>
  memberIds(): readonly DeviceId[]
  /** This device has been without a leader for longer than an election takes. */
  isCutOff(): boolean
  /** Why writes are rejected now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Whether pending names may be offered to peers. By default they may while writes are allowed. */
  maySend?(): boolean
}

interface Parts {
  readonly pending: Pick<PendingChanges, 'naming' | 'carried'>
  /** Hashes of the contents on this device; null until they have been listed. */
  readonly here: ReadonlySet<string> | null
  readonly fetcher: { scheduleScan(): void }
}

export const offerRequest = 'files/offer'
const offerTimeoutMs = 10_000
/** Pause between two rounds of offers to one peer. */
const roundPauseMs = 1_000
/** Pause after a round of offers, or a write, has failed. */
const failurePauseMs = 5_000
/** A device that holds this many additions accepts no more from others. */
export const carriedMax = 20_000

/** `index` is the sender's applied index. None of the additions was committed up to there. */
const offerSchema = z.object({ index: z.int().min(0), additions: batchSchema })
/** One reply for each addition. `named` means that the name is durable on the receiver, and `stored` that the bytes are too. */
const repliesSchema = z.array(z.enum(['stored', 'named', 'declined']))
type Reply = z.infer<typeof repliesSchema>[number]

interface Peer {
  /** The peer's last reply for each addition, by `idOf`. The oldest comes first, so that retries take turns. */
  readonly replies: Map<string, Reply>
  nextRoundAt: number
  /** A peer may lose data while it is disconnected, so everything is offered again when it returns. */
  wasDisconnected: boolean
}

export class Exchange {
  readonly #ports: ExchangePorts
  readonly #parts: Parts
  readonly #peers = new Map<DeviceId, Peer>()
  #nextShareAt = Number.NEGATIVE_INFINITY

  constructor(ports: ExchangePorts, parts: Parts) {
    this.#ports = ports
    this.#parts = parts
    ports.peers.on(offerRequest, offerSchema, (offer, from) => this.#handleOffer(offer, from))
  }

  /** Whether the peer has confirmed that it holds the name and the bytes of this pending file. */
  has(id: DeviceId, record: FileRecord): boolean {
    return this.#replyOf(id, record) === 'stored'
  }

  /** Whether the peer was offered this pending file, and did not confirm it. */
  lacks(id: DeviceId, record: FileRecord): boolean {
    return (this.#replyOf(id, record) ?? 'stored') !== 'stored'
  }

  /** The additions that the peer has declined, and whose bytes are on this device. */
  declinedBy(id: DeviceId): readonly Addition[] {
    const { pending, here } = this.#parts
    const replies = this.#peers.get(id)?.replies
    return pending.carried.additions.filter(
      (each) => replies?.get(idOf(each)) === 'declined' && here?.has(each.file.hash),
    )
  }

  #replyOf(id: DeviceId, record: FileRecord): Reply | undefined {
    if (Number.isFinite(record.changedAt)) return undefined
    return this.#peers.get(id)?.replies.get(idOf({ ...record, file: record }))
  }

  /** Call once per tick. */
  tick(): void {
    const { clock, peers, isCutOff, writeBlocker, maySend } = this.#ports
    const { carried } = this.#parts.pending
    if (carried.size === 0) this.#peers.clear()
    if (carried.size === 0 && !isCutOff()) return
    const online = peers.online()
    for (const [id, peer] of this.#peers) peer.wasDisconnected ||= !online.includes(id)
    if (online.length === 0 || !isCutOff() || !(maySend?.() ?? writeBlocker() === null)) return
    if (clock.now() >= this.#nextShareAt) void this.#share()
    for (const id of carried.size === 0 ? [] : online) {
      let peer = this.#peers.get(id)
      if (peer === undefined || peer.wasDisconnected) {
        peer = { replies: new Map(), nextRoundAt: Number.NEGATIVE_INFINITY, wasDisconnected: false }
        this.#peers.set(id, peer)
      }
      if (clock.now() >= peer.nextRoundAt) void this.#runRound(id, peer)
    }
  }

  async #share(): Promise<void> {
    const { clock, log } = this.#ports
    this.#nextShareAt = Number.POSITIVE_INFINITY
    try {
      await this.#parts.pending.naming.share()
      this.#nextShareAt = clock.now()
    } catch (error) {
      log.warn(`files: cannot share pending attachments; will retry: ${String(error)}`)
      this.#nextShareAt = clock.now() + failurePauseMs
    }
  }

  /** Offers all that is new to the peer, and one batch of what it has not stored yet. One request is in flight at a time. */
  async #runRound(id: DeviceId, peer: Peer): Promise<void> {
    peer.nextRoundAt = Number.POSITIVE_INFINITY
    const held = this.#parts.pending.carried.byId
    for (const key of peer.replies.keys()) if (!held.has(key)) peer.replies.delete(key)
    const fresh = [...held].flatMap(([key, { addition }]) =>
      peer.replies.has(key) ? [] : addition,
    )
    const unstored = [...peer.replies].flatMap(([key, reply]) =>
      reply === 'stored' ? [] : (held.get(key)?.addition ?? []),
    )
    const due = [...fresh, ...unstored.slice(0, additionsPerBatch)]
    let hasReplied = true
    for (let at = 0; at < due.length && hasReplied; at += additionsPerBatch) {
      hasReplied = await this.#offer(id, peer, due.slice(at, at + additionsPerBatch))
    }
    peer.nextRoundAt = this.#ports.clock.now() + (hasReplied ? roundPauseMs : failurePauseMs)
  }

  /** Sends one batch and records the replies. Returns false if the request failed. */
  async #offer(id: DeviceId, { replies }: Peer, batch: readonly Addition[]): Promise<boolean> {
    const { peers, applied, changed } = this.#ports
    const additions = batch.filter((each) => this.#parts.pending.carried.has(idOf(each)))
    if (additions.length === 0) return true
    const offer = { index: applied(), additions }
    const response = await peers.request(id, offerRequest, offer, offerTimeoutMs)
    const received = response.ok ? repliesSchema.safeParse(response.value).data : undefined
    if (received?.length !== additions.length) return false
    const hasFirstReply = additions.some((addition) => !replies.has(idOf(addition)))
    for (const [at, addition] of additions.entries()) {
      replies.delete(idOf(addition))
      replies.set(idOf(addition), received[at] ?? 'declined')
    }
    if (hasFirstReply || received.includes('stored')) changed()
    return true
  }

  async #handleOffer(
    { index, additions }: z.infer<typeof offerSchema>,
    from: DeviceId,
  ): Promise<PeerReply> {
    const { state, memberIds, guests, writeBlocker, log } = this.#ports
    const { carried } = this.#parts.pending
    const isMember = !isTombstoned(state().members, from) && memberIds().includes(from)
    if (!isMember && !guests?.isAdmitted(from)) return fail(notMember)
    if (writeBlocker() !== null) return fail(cannotStore)
    const fresh = additions
      .filter((each) => !carried.has(idOf(each)))
      .filter(({ client }) => guests?.mayBring(from, client) ?? true)
      .filter(this.#pendingFilter(index))
      .slice(0, Math.max(0, carriedMax - carried.size))
    if (fresh.length > 0) {
      try {
        await carried.add(fresh)
      } catch (error) {
        log.warn(`files: cannot store the pending attachments of ${from}: ${String(error)}`)
        return fail(cannotStore)
      }
      this.#parts.fetcher.scheduleScan()
    }
    // If this device began to join another group during the write, the additions may be left behind. Do not confirm them.
    if (writeBlocker() !== null) return fail(cannotStore)
    const replyTo = (each: Addition): Reply => {
      if (!carried.has(idOf(each))) return 'declined'
      return this.#parts.here?.has(each.file.hash) ? 'stored' : 'named'
    }
    return ok(additions.map(replyTo))
  }

  /**
   * Returns a filter for the additions that are still pending. It declines a name that has changed after the sender's `index`: the file may
   * have been committed and deleted in between without a trace in the table. The sender finds out when it applies those entries, and offers
   * the addition again if necessary.
   */
  #pendingFilter(index: number): (addition: Addition) => boolean {
    const { files } = this.#ports.state()
    const proposedNameOf = proposedNamesIn(files)
    return (addition) => {
      if ((files.get(fileKey(addition.file))?.changedAt ?? 0) > index) return false
      return addition.base > this.#ports.applied() || proposedNameOf(addition) !== null
    }
  }
}

const notMember: PeerError = { kind: 'removed', message: 'The sender is not a member.' }
const cannotStore: PeerError = {
  kind: 'not-now',
  message: 'This device can’t store attachments now.',
}
