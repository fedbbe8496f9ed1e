import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import type { DeviceId, NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { mergedBodyBytesMax } from '../../../../src-shared/notes/replicated/limits.ts'
import { keyOf, type Parcel } from '../../../logic/edits/parcels/parcel.ts'
import type { Peers } from '../../../network/transport/peer-requests.ts'
import { commandLength } from '../../../storage/outbox/update.ts'
import type { OpenNote } from '../documents/open-note.ts'
import type { CarriedNotes, Offer } from './carried-notes.ts'
import { appliedIndexOf, encodePut, toShipment } from './parcel-codec.ts'

/** Request that lists parcels; the response says which of them the peer wants. */
export const offerRequest = 'parcels/offer'
/** Request that transfers parcels, in parts. The response to the last part says which notes' parcels are durable. */
export const putRequest = 'parcels/put'

/** One offer names at most this many parcels. A peer refuses more. */
export const offerKeysMax = 1_000
/** No further note joins a put that has `offerKeysMax` parcels, or about this much of their text, in UTF-16 units. */
export const offerLengthMax = 1024 * 1024
/** A part of this length fits a network frame, even if every character must be escaped. */
export const partLengthMax = 128 * 1024
/**
 * The longest JSON of one put, in UTF-16 units. A parcel may contain one whole note as its base, and another as its change. Only above
 * this length do a note's parcels arrive in several puts [G15].
 */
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

/** A note with all parcels that the peer has not confirmed, and its document at the time of the offer. */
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
  /** The notes of which everything is sealed that was written before this connection. Only they are offered [G15]. */
  readonly #sealedOnce = new WeakSet<OpenNote>()
  /** Nothing is sealed for a peer until it has answered an offer: it may take no parcels now. */
  #hasAnswered = false
  #nextRoundAt = 0

  constructor(peer: DeviceId, ports: SenderPorts) {
    this.#peer = peer
    this.#ports = ports
  }

  /** Starts a round if one is due, and otherwise returns null. */
  tick(): Promise<void> | null {
    const { clock, pending, isSealDue } = this.#ports
    if (clock.now() < this.#nextRoundAt) return null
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
    const { isCutOff } = this.#ports
    if (!isCutOff()) return false
    await Promise.all(due.map((open) => this.#seal(open)))
    const waiting = due.filter((open) => this.#sealedOnce.has(open)).reverse()
    while (waiting.length > 0) {
      if (!isCutOff()) return false
      const offered = this.#nextNotes(waiting)
      const advanced = offered.length === 0 ? [] : await this.#deliver(offered)
      if (advanced === null) return false
      for (const { open, parcels } of advanced) {
        for (const { command } of parcels) this.#confirmed.add(command)
        waiting.push(open)
      }
    }
    return true
  }

  /** Earlier parcels may end with a slip that a newer command takes back, so the first sealing waits for no pause. */
  async #seal(open: OpenNote): Promise<void> {
    const { notes, isSealDue } = this.#ports
    if (this.#sealedOnce.has(open) && !isSealDue(open)) return
    const saving = notes.seal(open)
    if (notes.isSealed(open)) this.#sealedOnce.add(open)
    await saving
  }

  /** Takes the notes for one put from the end of `waiting`. */
  #nextNotes(waiting: OpenNote[]): readonly Offered[] {
    const offered: Offered[] = []
    let count = 0
    let length = 0
    while (count < offerKeysMax && length < offerLengthMax) {
      const open = waiting.pop()
      if (open === undefined) break
      const held = this.#ports.notes.durableParcels(open)
      if (held === null) continue
      const parcels = held.filter(({ command }) => !this.#confirmed.has(command))
      count += parcels.length
      for (const { command } of parcels) length += commandLength(command)
      if (parcels.length > 0) offered.push({ open, document: open.document, parcels })
      else {
        this.#whollyConfirmed.add(held)
        this.#ports.notes.recordHolder(open, this.#peer)
      }
    }
    return offered
  }

  /** The notes that the peer has not refused, each with the parcels that it holds durably now. Null: it gave no answer. */
  async #deliver(offered: readonly Offered[]): Promise<readonly Offered[] | null> {
    const wantedOf = await this.#askWanted(offered)
    if (wantedOf === null) return null
    const held = offered.filter(({ document }) => wantedOf.get(document.noteId)?.size === 0)
    const lacking = offered.flatMap((each) => {
      const { noteId, pending } = each.document
      const wanted = wantedOf.get(noteId)
      if (pending.carried === undefined || !wanted?.size) return []
      return [{ each, wanted, shipment: toShipment(each.document, pending.carried, wanted) }]
    })
    if (lacking.length === 0) return held
    const shipments = lacking.map(({ shipment }) => shipment)
    const { json, counts } = encodePut(shipments, shipmentsLengthMax)
    const taken = await this.#put(json)
    if (taken === null) return null
    const advanced = lacking.flatMap(({ each, wanted }, at) => {
      const count = counts[at] ?? 0
      if (count > 0 && !taken[at]) return []
      const left = new Set(
        each.parcels.filter(({ command }) => wanted.has(keyOf(command))).slice(count),
      )
      return [{ ...each, parcels: each.parcels.filter((parcel) => !left.has(parcel)) }]
    })
    return [...held, ...advanced]
  }

  /** The keys that the peer wants of each note that it can take now, asked in as many offers as it takes. Null: it gave no answer. */
  async #askWanted(
    offered: readonly Offered[],
  ): Promise<ReadonlyMap<NoteId, ReadonlySet<string>> | null> {
    const wantedOf = new Map(offered.map(({ document }) => [document.noteId, new Set<string>()]))
    for (const offers of splitIntoOffers(offered)) {
      if (!offers.some(({ id }) => wantedOf.has(id))) continue
      const answers = await this.#request(offerRequest, offers, wantedSchema)
      if (answers === null) return null
      for (const [at, { id }] of offers.entries()) {
        const keys = answers[at] ?? null
        if (keys === null) wantedOf.delete(id)
        else for (const key of keys) wantedOf.get(id)?.add(key)
      }
    }
    return wantedOf
  }

  async #put(json: string): Promise<readonly boolean[] | null> {
    for (let offset = 0; ; offset += partLengthMax) {
      const isLast = offset + partLengthMax >= json.length
      const part = { offset, text: json.slice(offset, offset + partLengthMax), isLast }
      const taken = await this.#request(putRequest, part, takenSchema)
      if (taken === null || isLast) return taken
    }
  }

  async #request<T>(name: string, body: unknown, schema: z.ZodType<T>): Promise<T | null> {
    const reply = await this.#ports.peers.request(this.#peer, name, body, requestTimeoutMs)
    return reply.ok ? (schema.safeParse(reply.value).data ?? null) : null
  }
}

/** The bodies of the requests that name all these parcels. */
function* splitIntoOffers(offered: readonly Offered[]): Generator<readonly Offer[]> {
  let offers: Offer[] = []
  let room = offerKeysMax
  for (const { document, parcels } of offered) {
    for (let at = 0; at < parcels.length;) {
      const keys = parcels.slice(at, at + room).map(({ command }) => keyOf(command))
      offers.push({ id: document.noteId, index: appliedIndexOf(document.note), keys })
      at += keys.length
      room -= keys.length
      if (room > 0) continue
      yield offers
      offers = []
      room = offerKeysMax
    }
  }
  if (offers.length > 0) yield offers
}
