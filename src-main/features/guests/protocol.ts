/** The requests between a guest and its host. All but the greeting are those that members answer to each other. */
import { z } from 'zod'
import { offerRequest as filesOfferRequest } from '../../core/attachments/carried/exchange.ts'
import { chunkRequest } from '../../core/attachments/content-requests.ts'
import { lackingRequest, wantingRequest } from '../../core/attachments/holders.ts'
import { logRequest, snapshotRequest } from '../../core/cluster/catch-up/log-server.ts'
import { offerRequest, putRequest } from '../../core/notes/carrying/parcel-sender.ts'
import { unloggedRequest } from '../../core/notes/renaming/rename-feed.ts'
import { clusterIdSchema, deviceIdSchema } from '../../network/identity/schemas.ts'
import type { PeerError } from '../../network/transport/member-messages.ts'

/** A guest's first request on each connection. It is repeated, because the host's situation may change. */
export const helloRequest = 'guest/hello'

/** What the first release with guests reads. Its greeting names no format. */
const firstGuestFormat = 4

/** The last thing that a host says before it is erased. */
export const erasedRequest = 'guest/erased'

const indexSchema = z.int().min(0)

/** One of a guest's logs, with its last entry. */
const copySchema = z.object({
  /** Random; the host's id for a guest's first copy, and for those that 0.5.0 has made. */
  id: z.string().regex(/^[0-9a-f]{1,16}$/),
  hostId: deviceIdSchema,
  index: indexSchema,
  term: indexSchema.optional(),
  /** The hash of what is applied. */
  state: z.object({ index: indexSchema, hash: z.string() }).optional(),
})

export type LogCopy = z.infer<typeof copySchema>

const verdictSchema = z.union([
  /** `isCompared`: the states have been found equal, now or earlier. */
  z.object({ kind: z.literal('fits'), isCompared: z.boolean() }),
  /** The host vouches for the copy only up to index `shared`. `behind`: its group may have the rest. */
  z.object({ kind: z.enum(['forked', 'behind']), shared: indexSchema }),
])

export type Verdict = z.infer<typeof verdictSchema>

/** What is read of a greeting before its release is accepted. */
export const releaseSchema = z.object({
  /** Absent up to 0.8.0. */
  version: z.string().optional(),
  /** The newest format that the guest reads. */
  reads: z.int().min(firstGuestFormat).default(firstGuestFormat),
})

export const helloSchema = z.object({
  /** The host's id in the group whose log the guest has. */
  follows: deviceIdSchema,
  /** The current one, and the next during a move. */
  copies: z.tuple([copySchema], copySchema).refine((copies) => copies.length <= 2),
  /** The current one has edits that are not committed. */
  hasPending: z.boolean(),
})

export type Hello = z.infer<typeof helloSchema>

export const greetingSchema = z.object({
  hostId: deviceIdSchema,
  clusterId: clusterIdSchema,
  /** For a guest that follows a former id, or a lost log. Null: it need not move, or cannot yet. */
  move: z
    .object({
      /** The log up to here has all that the host brought along. */
      index: z.int().min(0),
      brought: z.record(z.string(), z.int().min(0)),
    })
    .nullable(),
  /** One for each of the guest's copies; none if the host was replaced. */
  verdicts: z.array(verdictSchema),
  /** See `HostProblem`. */
  obstacle: z.enum(['removed', 'stopped', 'replaced']).nullable(),
})

export type Greeting = z.infer<typeof greetingSchema>

/** What a host answers to any guest that has greeted it. */
export const readingRequests: ReadonlySet<string> = new Set([
  logRequest,
  snapshotRequest,
  lackingRequest,
  wantingRequest,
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

// None is `unknown-ask`, after which a sender of 0.8.0 would not ask again on this connection.
export const notAllowed: PeerError = {
  kind: 'not-allowed',
  message: 'This request is not allowed between a guest and its host.',
}
export const notNow: PeerError = { kind: 'not-now', message: 'This request can’t be answered now.' }
export const malformed: PeerError = { kind: 'malformed', message: 'The request is malformed.' }
export const tooOld: PeerError = { kind: 'not-now', message: 'Update Quire on this phone first.' }
export const tooMany: PeerError = { kind: 'too-many', message: 'There are too many requests.' }
