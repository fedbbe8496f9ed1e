import { z } from 'zod'
import { type DeviceId, isPhoneId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { deviceIdSchema } from '../../network/identity/schemas.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'

/** A member of release 0.8.0 refuses this request as unknown, which changes nothing. */
const revokedRequest = 'group/revoked'
const requestMs = 5_000
/** A device passes on so many, and stores no more for other hosts. */
export const revocationsMax = 1_024

const revokedSchema = z.array(deviceIdSchema.refine(isPhoneId)).max(revocationsMax)

/** The ids of revoked phones. They belong to the device, and outlive its memberships. */
export interface Revocations {
  list(): readonly DeviceId[]
  /** Takes effect before it returns. */
  receive(ids: readonly DeviceId[]): void
}

/** Passes the revocations of phones between members [V58]. A request that is lost with its link is repeated on the next. */
export class RevocationExchange {
  readonly #peers: Peers
  readonly #revocations: Revocations | undefined

  constructor(peers: Peers, revocations: Revocations | undefined) {
    this.#peers = peers
    this.#revocations = revocations
    peers.on(revokedRequest, revokedSchema, (ids) => {
      revocations?.receive(ids)
      return ok(null)
    })
  }

  /** Call for each new link. The ids arrive before any note, because notes wait for an answer of the peer. */
  send(to: DeviceId): void {
    const ids = this.#revocations?.list().slice(-revocationsMax) ?? []
    if (ids.length > 0) void this.#peers.request(to, revokedRequest, ids, requestMs)
  }

  sendToAll(): void {
    for (const id of this.#peers.online()) this.send(id)
  }
}
