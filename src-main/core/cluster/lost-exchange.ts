import { z } from 'zod'
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import type { Peers } from '../../network/transport/peer-requests.ts'
import { membersMax } from './group-changes.ts'
import { type LostMark, lostMarkSchema } from './lost-file.ts'

/** A member of release 0.8.0 refuses this request as unknown, which changes nothing. */
const marksRequest = 'group/lost'
const requestMs = 5_000
/** A mark for each member by each member. */
const marksMax = membersMax ** 2

/** The marks belong to the device, because it needs them before its network starts. */
export interface LostMarks {
  marksFor(peer: DeviceId): readonly LostMark[]
  receive(marks: readonly LostMark[], from: DeviceId): Promise<void>
}

/** Passes the marks of devices as lost between members [E49]. A request that is lost with its link is repeated on the next. */
export class LostExchange {
  readonly #peers: Peers
  readonly #marks: LostMarks | undefined

  constructor(peers: Peers, marks: LostMarks | undefined) {
    this.#peers = peers
    this.#marks = marks
    peers.on(marksRequest, z.array(lostMarkSchema).max(marksMax), async (received, from) => {
      await marks?.receive(received, from)
      return ok(null)
    })
  }

  /** Call for each new link. The marks arrive before any note, because notes wait for an answer of the peer. */
  send(to: DeviceId): void {
    const marks = this.#marks?.marksFor(to) ?? []
    if (marks.length > 0) void this.#peers.request(to, marksRequest, marks, requestMs)
  }

  sendToAll(): void {
    for (const id of this.#peers.online()) this.send(id)
  }
}
