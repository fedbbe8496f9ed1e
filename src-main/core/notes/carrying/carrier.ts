/**
 * Passes pending edits, as parcels, between devices that are connected but have no majority. This file answers the peers' requests,
 * and runs a `ParcelSender` for each peer. See "Carrying" in ../README.md.
 */
import { z } from 'zod'
import type { Clock } from '../../../../src-shared/basics/clock.ts'
import { type DeviceId, isNoteId, type NoteId } from '../../../../src-shared/basics/ids.ts'
import { fail, ok } from '../../../../src-shared/basics/outcome.ts'
import type { PeerReply, Peers } from '../../../network/transport/peer-requests.ts'
import type { CarriedNotes } from './carried-notes.ts'
import { type Shipment, shipmentSchema } from './parcel-codec.ts'
import {
  offerKeysMax,
  offerRequest,
  ParcelSender,
  partLengthMax,
  putRequest,
  type SenderPorts,
  shipmentsLengthMax,
} from './parcel-sender.ts'
import { SealTimes } from './seal-times.ts'

export interface CarrierPorts extends Omit<SenderPorts, 'isSealDue'> {
  readonly clock: Clock
  readonly peers: Peers
  readonly notes: CarriedNotes
  /** False while this device refuses writes. */
  mayWrite(): boolean
  /** Whether this device may send its parcels. The default is `mayWrite`. */
  maySend?(): boolean
  isRemoved(id: DeviceId): boolean
  /** Whether this peer may bring that author's parcels. Absent: any peer may. */
  mayBring?(from: DeviceId, author: DeviceId): boolean
  /** Parcels of these notes are durable here now. */
  arrived(from: DeviceId, ids: readonly NoteId[]): void
  failed(error: unknown): void
}

const offerSchema = z
  .array(
    z.object({ id: z.string().refine(isNoteId), index: z.int().min(0), keys: z.array(z.string()) }),
  )
  .refine((offers) => offers.reduce((sum, { keys }) => sum + keys.length, 0) <= offerKeysMax)

const putSchema = z.object({
  /** Where this part begins in the JSON of all shipments, in UTF-16 units. */
  offset: z.int().min(0).max(shipmentsLengthMax),
  text: z.string().max(partLengthMax),
  isLast: z.boolean(),
})

const notNow = fail({ kind: 'not-now', message: 'This device takes no edits now.' })
const malformed = fail({ kind: 'malformed', message: 'The parcels are malformed.' })

export class Carrier {
  readonly #ports: CarrierPorts
  readonly #senders = new Map<DeviceId, ParcelSender>()
  /** For each peer: the JSON of the parts that have arrived so far. */
  readonly #arriving = new Map<DeviceId, string>()
  readonly #sealTimes = new SealTimes()

  constructor(ports: CarrierPorts) {
    this.#ports = ports
    ports.peers.on(offerRequest, offerSchema, (offers, from) =>
      this.#acceptsFrom(from) ? ok(offers.map((offer) => ports.notes.missingKeys(offer))) : notNow,
    )
    ports.peers.on(putRequest, putSchema, (part, from) =>
      this.#acceptsFrom(from) ? this.#receivePart(part, from) : notNow,
    )
  }

  /** Forgets what is known of the peer: it may have restarted with an older copy of its data. */
  onConnectionChange(id: DeviceId): void {
    this.#senders.delete(id)
    this.#arriving.delete(id)
  }

  tick(): void {
    const { peers, clock, notes, pending, failed } = this.#ports
    if (!this.#ports.isCutOff()) return
    const online = peers.online().filter((id) => this.#sendsTo(id))
    if (online.length === 0) return
    for (const open of pending()) {
      if (open.document.replay?.isKept) notes.replayKept(open).catch(failed)
    }
    this.#sealTimes.watch(pending(), clock.now())
    for (const id of online) this.#senderTo(id).tick()?.catch(failed)
  }

  /** A device that cannot write accepts no parcels, and none are accepted from a removed device [G8]. */
  #acceptsFrom(id: DeviceId): boolean {
    return this.#ports.mayWrite() && !this.#ports.isRemoved(id)
  }

  #sendsTo(id: DeviceId): boolean {
    const { mayWrite, maySend = mayWrite, isRemoved } = this.#ports
    return maySend() && !isRemoved(id)
  }

  #senderTo(id: DeviceId): ParcelSender {
    const { clock, isCutOff } = this.#ports
    const sender: ParcelSender =
      this.#senders.get(id) ??
      new ParcelSender(id, {
        ...this.#ports,
        isCutOff: () => isCutOff() && this.#sendsTo(id) && this.#senders.get(id) === sender,
        isSealDue: (open) => this.#sealTimes.isDue(open, clock.now()),
      })
    this.#senders.set(id, sender)
    return sender
  }

  async #receivePart(part: z.infer<typeof putSchema>, from: DeviceId): Promise<PeerReply> {
    const before = part.offset === 0 ? '' : this.#arriving.get(from)
    this.#arriving.delete(from)
    if (before?.length !== part.offset) return notNow
    if (!part.isLast) {
      this.#arriving.set(from, before + part.text)
      return ok([])
    }
    const shipments = shipmentsIn(before + part.text)
    if (shipments === null) return malformed
    const { notes, mayBring } = this.#ports
    const mayTake = (author: DeviceId) =>
      this.#acceptsFrom(from) && (mayBring?.(from, author) ?? true)
    const receiving = shipments.map((each) =>
      notes.receive(each, mayTake).catch(this.#reportFailure),
    )
    const taken = await Promise.all(receiving)
    const ids = shipments.flatMap(({ id }, at) => (taken[at] ? [id] : []))
    if (ids.length > 0) this.#ports.arrived(from, ids)
    return ok(taken)
  }

  readonly #reportFailure = (error: unknown): false => {
    this.#ports.failed(error)
    return false
  }
}

function shipmentsIn(json: string): readonly Shipment[] | null {
  try {
    return z.array(shipmentSchema).parse(JSON.parse(json))
  } catch {
    return null
  }
}
