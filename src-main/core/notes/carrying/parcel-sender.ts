import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { keyOf, type Parcel } from '../../../logic/edits/parcels/parcel.ts'
import { isUnknownRequest, type Peers } from '../../../network/transport/peer-requests.ts'
import { commandLength } from '../../../storage/outbox/update.ts'
import type { OpenNote } from '../documents/open-note.ts'
import type { CarriedNotes } from './carried-notes.ts'
import { appliedIndexOf, toShipment } from './parcel-codec.ts'

/** Request that lists parcels; the response says which of them the peer wants. */
export const offerRequest = 'parcels/offer'
/** Request that transfers parcels, in parts. The response to the last part says which notes' parcels are durable. */
export const putRequest = 'parcels/put'

/** One offer names at most this many parcels, and stops at about this much of their text, in UTF-16 units. */
export const offerKeysMax = 1_000
const offerLengthMax = 1024 * 1024
/** A part of this length fits a network frame, even if every character must be escaped. */
export const partLengthMax = 128 * 1024
/** A parcel may contain one whole note as its base, and another as its change. */
export const shipmentsLengthMax = 4 * mergedBodyBytesMax
const requestTimeoutMs = 20_000
/** The pause after a round in which the peer did not take everything. */
const retryMs = 500

export interface SenderPorts {
  readonly clock: Clock
  readonly peers: Pick<Peers, 'request'>
  readonly notes: CarriedNotes
  /** Notes with something pending here. */
  pending(): Iterable<OpenNote>
  isCutOff(): boolean
  isSealDue(open: OpenNote): boolean
}

const wantedSchema = z.array(z.array(z.string()).nullable())
const takenSchema = z.array(z.boolean())

/** A note in an offer, with its document at the time of the offer. */
interface Offered extends Pick<OpenNote, 'document'> {
  readonly open: OpenNote
  readonly parcels: readonly Parcel[]
}

/**
 * Sends one peer the parcels (sealed pending commands) that it lacks, while this device has no leader. A round seals what is due,
 * offers the parcels' keys, and transfers those that the peer asks for, one request at a time. A sender lasts as long as the
 * connection.
 */
export class ParcelSender {
  readonly #peer: DeviceId
  readonly #ports: SenderPorts
  /** The commands, and below the whole lists of parcels, that the peer is known to hold durably. */
  readonly #confirmed = new WeakSet<NoteCommand>()
  readonly #whollyConfirmed = new WeakSet<readonly Parcel[]>()
  /** Nothing is sealed for a peer until it has answered an offer: an older release takes no parcels. */
  #hasAnswered = false
  #isOlderRelease = false
  #nextRoundAt = 0

  constructor(peer: DeviceId, ports: SenderPorts) {
    this.#peer = peer
    this.#ports = ports
  }

  /** Starts a round if one is due, and otherwise returns null. */
  tick(): Promise<void> | null {
    const { clock, pending, isSealDue } = this.#ports
    if (this.#isOlderRelease || clock.now() < this.#nextRoundAt) return null
    const due = [...pending()].filter((open) => this.#hasUnconfirmed(open) || isSealDue(open))
    if (due.length === 0) return null
    this.#nextRoundAt = Number.POSITIVE_INFINITY
    return this.#runRound(due).finally(() => {
      const isDone = this.#hasAnswered && !due.some((open) => this.#hasUnconfirmed(open))
      this.#nextRoundAt = clock.now() + (isDone ? 0 : retryMs)
    })
  }

  #hasUnconfirmed({ document }: OpenNote): boolean {
    const parcels = document.pending.carried?.parcels
    return parcels !== undefined && !this.#whollyConfirmed.has(parcels)
  }

  async #runRound(due: readonly OpenNote[]): Promise<void> {
    this.#hasAnswered ||= (await this.#request(offerRequest, [], wantedSchema)) !== null
    // An import leaves thousands of notes pending, and sealing them in one turn would hold up typing.
    for (let at = 0; this.#hasAnswered && at < due.length; at += offerKeysMax) {
      if (!(await this.#send(due.slice(at, at + offerKeysMax)))) return
    }
  }

  /** False: the peer gave no answer, or this device has a leader again. */
  async #send(due: readonly OpenNote[]): Promise<boolean> {
    const { notes, isSealDue, isCutOff } = this.#ports
    if (!isCutOff()) return false
    await Promise.all(due.filter(isSealDue).map((open) => notes.seal(open)))
    const waiting = due.toReversed()
    while (waiting.length > 0) {
      if (!isCutOff()) return false
      const offered = this.#nextOffer(waiting)
      const taken = offered.length === 0 ? [] : await this.#deliver(offered)
      if (taken === null) return false
      for (const { open, parcels } of taken) {
        for (const { command } of parcels) this.#confirmed.add(command)
        waiting.push(open)
      }
    }
    return true
  }

  /** Takes notes from the end of `waiting`, as many as one offer holds. */
  #nextOffer(waiting: OpenNote[]): readonly Offered[] {
    const offered: Offered[] = []
    let count = 0
    let length = 0
    while (count < offerKeysMax && length < offerLengthMax) {
      const open = waiting.pop()
      if (open === undefined) break
      const held = this.#ports.notes.durableParcels(open)
      if (held === null) continue
      const parcels: Parcel[] = []
      for (const parcel of held) {
        if (this.#confirmed.has(parcel.command)) continue
        parcels.push(parcel)
        length += commandLength(parcel.command)
        if (++count >= offerKeysMax || length >= offerLengthMax) break
      }
      if (parcels.length > 0) offered.push({ open, document: open.document, parcels })
      else {
        this.#whollyConfirmed.add(held)
        this.#ports.notes.recordHolder(open, this.#peer)
      }
    }
    return offered
  }

  /** The notes whose offered parcels the peer holds durably now. Null: it gave no answer. */
  async #deliver(offered: readonly Offered[]): Promise<readonly Offered[] | null> {
    const offers = offered.map(({ document: { noteId: id, note }, parcels }) => {
      return { id, index: appliedIndexOf(note), keys: parcels.map(({ command }) => keyOf(command)) }
    })
    const answers = await this.#request(offerRequest, offers, wantedSchema)
    if (answers === null) return null
    const held = offered.filter((_, at) => answers[at]?.length === 0)
    const sent = offered.flatMap((each, at) => {
      const { carried } = each.document.pending
      const wanted = new Set(answers[at])
      if (carried === undefined || wanted.size === 0) return []
      return [{ each, shipment: toShipment(each.document, carried, wanted) }]
    })
    const taken = sent.length === 0 ? [] : await this.#put(sent.map(({ shipment }) => shipment))
    return taken && [...held, ...sent.filter((_, at) => taken[at]).map(({ each }) => each)]
  }

  async #put(shipments: readonly unknown[]): Promise<readonly boolean[] | null> {
    const json = JSON.stringify(shipments)
    for (let offset = 0; ; offset += partLengthMax) {
      const isLast = offset + partLengthMax >= json.length
      const part = { offset, text: json.slice(offset, offset + partLengthMax), isLast }
      const taken = await this.#request(putRequest, part, takenSchema)
      if (taken === null || isLast) return taken
    }
  }

  async #request<T>(name: string, body: unknown, schema: z.ZodType<T>): Promise<T | null> {
    const reply = await this.#ports.peers.request(this.#peer, name, body, requestTimeoutMs)
    if (reply.ok) return schema.safeParse(reply.value).data ?? null
    this.#isOlderRelease ||= isUnknownRequest(reply.error)
    return null
  }
}
