/** The requests between a guest and its host. All but the greeting are those that members answer to each other. */
import { z } from 'zod'
import { offerRequest as filesOfferRequest } from '../../core/attachments/carried/exchange.ts'
import { chunkRequest } from '../../core/attachments/fetcher.ts'
import { lackingRequest } from '../../core/attachments/holders.ts'
import { logRequest, snapshotRequest } from '../../core/cluster/catch-up/log-server.ts'
import { offerRequest, putRequest } from '../../core/notes/carrying/parcel-sender.ts'
import { unloggedRequest } from '../../core/notes/renaming/rename-feed.ts'
import { clusterIdSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'

/** A guest's first request on each connection. */
export const helloRequest = 'guest/hello'

/** What the first release with guests reads. Its greeting names no format. */
export const firstGuestFormat = 4

export const helloSchema = z.object({
  /** The host's id in the group whose log the guest has. */
  follows: deviceIdSchema,
  /** The newest format that the guest reads. */
  reads: z.int().min(firstGuestFormat).default(firstGuestFormat),
})

export const greetingSchema = z.object({
  hostId: deviceIdSchema,
  clusterId: clusterIdSchema,
  /** For a guest that follows a former id. Null: it follows this one, or cannot move yet. */
  move: z
    .object({
      /** The log up to here has all that the host brought along. */
      index: z.int().min(0),
      brought: z.record(z.string(), z.int().min(0)),
    })
    .nullable(),
})

export type Greeting = z.infer<typeof greetingSchema>

/** What a host answers to any guest that has greeted it. */
export const readingRequests: ReadonlySet<string> = new Set([
  logRequest,
  snapshotRequest,
  lackingRequest,
  'history/read',
  unloggedRequest,
])

/** What both sides answer, while the guest follows the host's present group. */
export const carryingRequests: ReadonlySet<string> = new Set([
  offerRequest,
  putRequest,
  filesOfferRequest,
  chunkRequest,
])

// None is `unknown-ask`, after which the sender would not ask again on this connection.
export const notAllowed: PeerError = {
  kind: 'not-allowed',
  message: 'This request is not allowed between a guest and its host.',
}
export const notNow: PeerError = { kind: 'not-now', message: 'This request can’t be answered now.' }
export const tooMany: PeerError = { kind: 'too-many', message: 'There are too many requests.' }
