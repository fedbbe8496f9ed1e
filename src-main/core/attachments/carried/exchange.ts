import { z } from 'zod'
import type { DeviceId } from '../../../../src-shared/base/ids.ts'
import { fail, ok } from '../../../../src-shared/base/outcome.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { isTombstoned } from '../../../logic/replicated/members/table.ts'
import type { PeerError } from '../../../network/transport/member-messages.ts'
import type { PeerReply, Peers } from '../../../network/transport/peer-requests.ts'
import type { GuestPeers } from '../../cluster/guest-peers.ts'
import type { ApiError } from '../../requests/errors.ts'
import type { Naming } from '../naming.ts'
import type { NamingPorts } from '../naming-ports.ts'
import { type Addition, idOf, proposedNamesIn } from './addition.ts'
import { additionsPerBatch, batchSchema } from '../queue-formats.ts'

export interface ExchangePorts
  extends Pick<NamingPorts, 'clock' | 'log' | 'state' | 'applied' | 'changed'> {
  readonly peers: Peers
  readonly guests?: Pick<GuestPeers, 'isAdmitted' | 'mayBring'>
  memberIds(): readonly DeviceId[]
  /** This device has been without a leader for longer than an election takes. */
  isCutOff(): boolean
  /** Why writes are rejected now; null: they are allowed. */
  writeBlocker(): ApiError | null
  /** Whether pending names are offered to peers. Absent: while writes are allowed. */
  maySend?(): boolean
}

interface Files {
  readonly naming: Pick<Naming, 'carried' | 'share'>
  /** Whether this device has the content's bytes. */
  isHere(hash: string): boolean
  /** Called when this device has taken additions, whose bytes it may lack. */
  taken(): void
}

/** Earlier releases answer `unknown-ask`. */
export const offerRequest = 'files/offer'
const offerTimeoutMs = 10_000
/** Pause between two rounds of offers to one peer. */
const offerAgainMs = 1_000
/** The same after a round that failed. */
const refusedPauseMs = 5_000
/** A device that holds this many additions takes no more from others. */
export const carriedMax = 20_000

/** `index`: the sender's applied index. By then, none of the additions was over. */
const offerSchema = z.object({ index: z.int().min(0), additions: batchSchema })
/** For each addition. `named`: its name is durable on the receiver. `stored`: so are its bytes. */
const answersSchema = z.array(z.enum(['stored', 'named', 'declined']))
type Answer = z.infer<typeof answersSchema>[number]

interface Peer {
  /** By `idOf`, the longest ago first. */
  readonly answers: Map<string, Answer>
  roundAt: number
  /** It may come back with less than it had, so it is asked anew. */
  wasAway: boolean
}

/** A device that is cut off from its group offers the additions that it holds to every peer. Any device accepts them. */
export class Exchange {
  readonly #ports: ExchangePorts
  readonly #files: Files
  readonly #peers = new Map<DeviceId, Peer>()
  #shareAt = Number.NEGATIVE_INFINITY

  constructor(ports: ExchangePorts, files: Files) {
    this.#ports = ports
    this.#files = files
    ports.peers.on(offerRequest, offerSchema, (offer, from) => this.#take(offer, from))
  }

  /** Whether the peer has confirmed that it holds the name and the bytes of this pending file. */
  has(id: DeviceId, record: FileRecord): boolean {
    const answers = this.#peers.get(id)?.answers
    if (answers === undefined || Number.isFinite(record.changedAt)) return false
    return answers.get(idOf({ ...record, file: record })) === 'stored'
  }

  /** Call once per tick. */
  tick(): void {
    const {
      clock,
      peers,
      isCutOff,
      writeBlocker,
      maySend = () => writeBlocker() === null,
    } = this.#ports
    const { carried } = this.#files.naming
    if (carried.size === 0) this.#peers.clear()
    if (carried.size === 0 && !isCutOff()) return
    const online = peers.online()
    for (const [id, peer] of this.#peers) peer.wasAway ||= !online.includes(id)
    if (online.length === 0 || !isCutOff() || !maySend()) return
    if (clock.now() >= this.#shareAt) void this.#share()
    for (const id of carried.size === 0 ? [] : online) {
      let peer = this.#peers.get(id)
      if (peer === undefined || peer.wasAway) {
        peer = { answers: new Map(), roundAt: Number.NEGATIVE_INFINITY, wasAway: false }
        this.#peers.set(id, peer)
      }
      if (clock.now() >= peer.roundAt) void this.#round(id, peer)
    }
  }

  async #share(): Promise<void> {
    const { clock, log } = this.#ports
    this.#shareAt = Number.POSITIVE_INFINITY
    try {
      await this.#files.naming.share()
      this.#shareAt = clock.now()
    } catch (error) {
      log.warn(`files: cannot share pending attachments; will retry: ${String(error)}`)
      this.#shareAt = clock.now() + refusedPauseMs
    }
  }

  /** Offers all that is new to the peer, and one batch of what it has not stored yet. One request is in flight at a time. */
  async #round(id: DeviceId, peer: Peer): Promise<void> {
    peer.roundAt = Number.POSITIVE_INFINITY
    const held = this.#files.naming.carried.byId
    for (const key of peer.answers.keys()) if (!held.has(key)) peer.answers.delete(key)
    const fresh = [...held].flatMap(([key, { addition }]) =>
      peer.answers.has(key) ? [] : addition,
    )
    const unstored = [...peer.answers].flatMap(([key, answer]) =>
      answer === 'stored' ? [] : (held.get(key)?.addition ?? []),
    )
    const due = [...fresh, ...unstored.slice(0, additionsPerBatch)]
    let isAnswered = true
    for (let at = 0; at < due.length && isAnswered; at += additionsPerBatch) {
      isAnswered = await this.#offer(id, peer, due.slice(at, at + additionsPerBatch))
    }
    peer.roundAt = this.#ports.clock.now() + (isAnswered ? offerAgainMs : refusedPauseMs)
  }

  async #offer(id: DeviceId, { answers }: Peer, batch: readonly Addition[]): Promise<boolean> {
    const { peers, applied, changed } = this.#ports
    const additions = batch.filter((each) => this.#files.naming.carried.has(idOf(each)))
    if (additions.length === 0) return true
    const offer = { index: applied(), additions }
    const response = await peers.request(id, offerRequest, offer, offerTimeoutMs)
    const given = response.ok ? answersSchema.safeParse(response.value).data : undefined
    if (given?.length !== additions.length) return false
    for (const [at, addition] of additions.entries()) {
      answers.delete(idOf(addition))
      answers.set(idOf(addition), given[at] ?? 'declined')
    }
    if (given.includes('stored')) changed()
    return true
  }

  async #take(
    { index, additions }: z.infer<typeof offerSchema>,
    from: DeviceId,
  ): Promise<PeerReply> {
    const { state, memberIds, guests, writeBlocker, log } = this.#ports
    const { naming, isHere, taken } = this.#files
    const { carried } = naming
    const isMember = !isTombstoned(state().members, from) && memberIds().includes(from)
    if (!isMember && !guests?.isAdmitted(from)) return fail(notMember)
    if (writeBlocker() !== null) return fail(notTaken)
    const fresh = additions
      .filter((each) => !carried.has(idOf(each)))
      .filter(({ client }) => guests?.mayBring(from, client) ?? true)
      .filter(this.#openTest(index))
      .slice(0, Math.max(0, carriedMax - carried.size))
    if (fresh.length > 0) {
      try {
        await carried.add(fresh)
      } catch (error) {
        log.warn(`files: cannot store the pending attachments of ${from}: ${String(error)}`)
        return fail(notTaken)
      }
      taken()
    }
    // Once this device moves to another group, they may stay behind.
    if (writeBlocker() !== null) return fail(notTaken)
    const answerTo = (each: Addition): Answer => {
      if (!carried.has(idOf(each))) return 'declined'
      return isHere(each.file.hash) ? 'stored' : 'named'
    }
    return ok(additions.map(answerTo))
  }

  /**
   * A name that has changed since the sender's `index` may have had the file in between, and the table no longer shows that. The
   * sender will see it when it applies those entries, and offers the addition again if it is still open.
   */
  #openTest(index: number): (addition: Addition) => boolean {
    const { files } = this.#ports.state()
    const proposedNameOf = proposedNamesIn(files)
    return (addition) => {
      if ((files.get(fileKey(addition.file))?.changedAt ?? 0) > index) return false
      return addition.base > this.#ports.applied() || proposedNameOf(addition) !== null
    }
  }
}

const notMember: PeerError = { kind: 'removed', message: 'The sender is not a member.' }
const notTaken: PeerError = { kind: 'not-now', message: 'This device can’t store attachments now.' }
