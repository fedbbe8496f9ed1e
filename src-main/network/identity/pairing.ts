/**
 * Adding a device by code: the joiner shows six digits, a person types them on a member. This file has the types that both
 * sides share; pairing-window.ts is the joiner, pair-with.ts the member, pairing-message.ts the messages.
 *
 *   member                              joiner
 *   try {share}            ->                       counted before anything is answered, across connections
 *                          <-  share {share}
 *   proof {proof}          ->                       wrong: refused, and the third time the code is burnt
 *                          <-  welcome {proof, joiner}
 *   (asks the leader whether a change can commit; may abandon, and the code is still good)
 *   confirm {host}         ->                       the code is spent
 *                          <-  confirmed
 *   (the leader commits the addition)
 *   invitation {cluster…}  ->                       starts its new membership; forgets it when nothing comes for a minute
 *                          <-  joined
 *
 * If too few members are online, the invitation may come before the commit, with a `queueToken`. `joined` then says that the joiner
 * has stored it, and queue-check.ts keeps the two in touch.
 *
 * `welcome` and all later messages may name a collection; nothing before them does. To ask its user first, the member sends
 * `abandon {from}`, so that the other side can show the names too.
 *
 * A device that is already in the member's group gets `linked {host, from}` instead of `confirm`. If its `welcome` had a member's
 * claim, it checks the one in `from`, and answers with `confirmed` or `refused`.
 *
 * Where a firewall keeps the member out, the member shows the code and the joiner types it. Up to `welcome` all is the same;
 * then the member sends no invitation until its user has agreed:
 *
 *   joiner                            member
 *   ask-in {joiner}      ->                       the code is spent; a person is asked
 *                          <-  keep-alive         repeated meanwhile
 *                          <-  invitation {cluster…}, or linked, or refused
 *   joined                 ->
 */

import { z } from 'zod'
import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import type { Text, Translatable, UserError } from '../../../src-shared/i18n/fields.ts'
import { cleanName } from './name.ts'
import {
  addressesSchema,
  clusterIdSchema,
  countSchema,
  deviceIdSchema,
  deviceNameSchema,
  lenient,
  membersMax,
  membersSchema,
  pinSchema,
  queueTokenSchema,
  textSchema,
  versionLengthMax,
  withoutAbsent,
} from './schemas.ts'

export const codeDigits = 6
/**
 * Used after wrong tries have invalidated a code. Wrong tries cannot invalidate a long code, and it is at least as hard to guess
 * over its whole lifetime.
 */
export const longCodeDigits = 10
export const windowMs = 120_000
/** Applies to a short code only. */
export const triesMax = 3
/** Interval between tries of a long code: its lifetime allows 1,200 guesses out of 10^10. */
export const longTryMs = 100
/** Timeout of a step that needs no user action. */
export const stepMs = 5_000
/** From a right code to the confirmation: the member asks the leader whether a change can commit. */
export const provenMs = 20_000
/** Timeout from a join request to the invitation: a user must agree, and the leader must commit. */
export const joinRequestTimeoutMs = windowMs + 60_000
/** Meanwhile the host shows this often that it is still there. One that loses power closes no connection. */
export const keepAliveMs = 5_000
/** The joiner gives up on such a host after this silence. */
export const silentHostMs = 30_000
/** Timeout from the confirmation to the invitation, while the leader commits; then the idle timeout of the join. */
export const joiningMs = 60_000
export const messageBytesMax = 64 * 1024

/** A connection to the other side of a pairing, on the joiner's peer listener. Messages are whole, in order. */
export interface PairingLink {
  /** The peer's address. */
  readonly address: string
  /** Pin of the peer's key. */
  readonly pin: string
  /** See ChannelProof. Binds the code to this channel. */
  exported(label: string, length: number): Uint8Array
  send(bytes: Uint8Array): void
  /** Call when the peer has proven the code: newer connections then cannot evict this one. */
  proven(): void
  /** Call once, immediately. `closed` is always the last event. */
  listen(listener: { message(bytes: Uint8Array): void; closed(): void }): void
  /** What was sent before still arrives. */
  close(): void
}

/** Connects to a joiner's peer listener; the error is for a person. */
export type DialPairing = (
  address: string,
) => Promise<Outcome<PairingLink, UserError<'not-allowed' | 'unreachable' | 'closed'>>>

/**
 * How the two sides show each other that they know the same code. Side A typed it, side B shows it; A proves first.
 * code-check.ts does it by a password-authenticated key exchange.
 */
export interface CodeCheck {
  typed(code: string, channel: Binding): TypedCode
  responder(code: string, channel: Binding): CodeResponder
}

/** What ties a proof to the channel: both pins, and the channel's own secret. */
export interface Binding {
  readonly typedPin: string
  readonly shownPin: string
  exported(label: string, length: number): Uint8Array
}

interface TypedCode {
  readonly share: Uint8Array
  /** Takes B's share and returns A's proof; null if the share is invalid. */
  prove(share: Uint8Array): Uint8Array | null
  /** Does B know the code too? */
  accepts(proof: Uint8Array): boolean
}

interface CodeResponder {
  /** Takes A's share and returns B's; null if the share is invalid. */
  respond(share: Uint8Array): Uint8Array | null
  /** B's own proof, if A's was right. */
  check(proof: Uint8Array): Uint8Array | null
}

const nameSchema = deviceNameSchema.transform(cleanName)

/** Absent: the collection has no name. */
const collectionSchema = lenient(nameSchema.refine((name) => name !== ''))

/** A device and its collection, as the other side shows them. */
export const sideSchema = z.object({
  name: nameSchema,
  collection: collectionSchema,
  /** Absent up to 0.8.0. */
  version: lenient(textSchema(versionLengthMax)),
})
export type Side = Readonly<z.infer<typeof sideSchema>>

const presentGroupSchema = z.object({
  clusterId: clusterIdSchema,
  /** The device's id in that group. */
  id: deviceIdSchema,
  /** The other members that the device knows. */
  others: z.array(deviceIdSchema).max(membersMax).readonly(),
  /** It can leave that group, so it joins only one that was recovered from it. */
  hasLeader: z.literal(true).optional(),
})

/** What a member says about its place in its group. The key is proven only by a link: the code may have been proven with another. */
const memberClaimSchema = z.object({
  clusterId: clusterIdSchema,
  id: deviceIdSchema,
  pin: pinSchema,
  /** The index of its addition, and the last one that it has applied. */
  addedAt: countSchema,
  applied: countSchema,
  /** As in its hello. */
  boot: countSchema,
  lastIndex: countSchema,
})
export type MemberClaim = Readonly<z.infer<typeof memberClaimSchema>>

/** A member that has typed the code of another member. */
export const relinkerSchema = z.object({
  member: memberClaimSchema,
  addresses: addressesSchema.readonly(),
})
export type Relinker = Readonly<z.infer<typeof relinkerSchema>>

/** So many fit into an invitation beside the members. A joiner tells a more distant relation from the notes. */
export const invitedAncestorsMax = 128

/** The groups that one was recovered from, nearest first, and how far their logs are the same. */
const ancestorsSchema = z
  .array(z.object({ clusterId: clusterIdSchema, index: countSchema }))
  .max(invitedAncestorsMax)
  .readonly()

/** The device that wants to join. The id is new: no identity is used twice. */
export const joinerSchema = z
  .object({
    id: deviceIdSchema,
    ...sideSchema.shape,
    /** "HOST:PORT" of its peer listener, best first. */
    addresses: addressesSchema.readonly(),
    /** Pin of the key that the device pairs with and keeps as a member. */
    pin: pinSchema,
    /** It has notes of its own, to be brought along or left. */
    hasNotes: z.boolean(),
    /** The newest command format that it reads. */
    reads: lenient(countSchema),
    /** This device shows the code to admit others, so the device that typed the code is the joiner. */
    isHost: lenient(z.literal(true)),
    /** It can wait for an addition that is queued. */
    mayQueue: lenient(z.literal(true)),
    /** The group that it is in now; absent: none. */
    present: lenient(presentGroupSchema),
    /** Absent: it is in no group. */
    member: lenient(memberClaimSchema),
    /** With `isHost`: those of its group. */
    ancestors: lenient(ancestorsSchema),
  })
  .transform(withoutAbsent)
export type JoinerInfo = Readonly<z.infer<typeof joinerSchema>>

/** The member that admits the joiner, shown on the joiner's screen. `bring`: the joiner's own notes come along. */
export const hostSchema = z.object({ id: deviceIdSchema, ...sideSchema.shape, bring: z.boolean() })
export type Host = Readonly<z.infer<typeof hostSchema>>

/** What the joiner needs to find the others. Sent once its addition is committed, or queued. */
export const invitationSchema = z.object({
  clusterId: clusterIdSchema,
  /** The id under which it was added. */
  id: deviceIdSchema,
  bring: z.boolean(),
  members: membersSchema,
  /** The addition is queued, so `members` lacks the joiner. */
  queueToken: queueTokenSchema.optional(),
  ancestors: lenient(ancestorsSchema),
})
export type Invitation = Readonly<z.infer<typeof invitationSchema>>

export const pairingErrorKinds = [
  'wrong-code',
  'burnt',
  'expired',
  'closed',
  'busy',
  'not-allowed',
  'unreachable',
  'timed-out',
  'malformed',
  'failed',
] as const
export type PairingErrorKind = (typeof pairingErrorKinds)[number]

/** As the local API says it: wrong-code 403; burnt, expired, closed 410; malformed code 400; the rest 409. */
export interface PairingError extends Translatable<'message'> {
  readonly kind: PairingErrorKind
  readonly message: string
  /** For `wrong-code`. */
  readonly triesLeft: number | null
}

/** The member's side once the code was right. Until `confirm` the code is unspent, and `abandon` leaves it so. */
export interface PairedJoiner {
  readonly joiner: JoinerInfo
  /** "HOST:PORT" as it was dialed. The code was proven over it [N16]. */
  readonly address: string
  confirm(host: Host): Promise<Outcome<null, PairingError>>
  /** Fails if the joiner rejects it. Silence is a failure only if the addition is queued. */
  complete(invitation: Invitation): Promise<Outcome<null, PairingError>>
  abandon(): void
  /** Abandons to ask the user, and tells the other side who is asking. */
  postpone(from: Side): void
  /** Tells the device that it is already in our group. Unless it refuses, the code is spent, and it keeps its old identity. */
  linked(host: Host, from?: Relinker): Promise<Outcome<null, PairingError>>
  /** Asks a device with `isHost` to admit us. After an invitation, call `joined`. */
  requestJoin(request: JoinRequest): Promise<Outcome<JoinResult, PairingError>>
  /** Null reports success; a string is the reason for failure, shown to the other device's user. */
  joined(error: string | null): void
}

/** A request to join, using a code that a member shows. */
export interface JoinRequest {
  readonly joiner: JoinerInfo
  /** Its own notes come along. */
  readonly bring: boolean
}

type JoinResult =
  | { readonly kind: 'invitation'; readonly invitation: Invitation }
  /** We are in its group already. */
  | { readonly kind: 'linked'; readonly host: Host }

/** A join request with the member's possible responses. */
export interface PendingJoin extends JoinRequest {
  /** Resolves when the connection has ended. */
  readonly closed: Promise<void>
  complete: PairedJoiner['complete']
  linked(host: Host): void
  reject(message: string): void
}

/** The state of the device that shows the code, as its user sees it. */
export type PairingWindowState =
  | {
      readonly kind: 'waiting'
      readonly code: string
      readonly expiresAt: string
      /** Null: wrong tries do not use it up. */
      readonly triesLeft: number | null
      /** The name of a device that knew the code, and was rejected because it needs an update. */
      readonly outdated?: string
      /** A device that knew the code, and is asking its user. */
      readonly postponedBy?: Side
    }
  | { readonly kind: 'joining'; readonly host: Host }
  | { readonly kind: 'joined'; readonly host: Host }
  | { readonly kind: 'queued'; readonly host: Host }
  /** A joiner has proven this member's code and asks to join. */
  | { readonly kind: 'asked'; readonly joiner: JoinerInfo }
  /** The host is in the group that this device is in already. */
  | { readonly kind: 'linked'; readonly host: Host }
  /** `hosts`: where the wrong tries came from. */
  | { readonly kind: 'burnt'; readonly hosts: readonly string[] }
  | { readonly kind: 'expired' }
  | { readonly kind: 'closed' }
  | { readonly kind: 'failed'; readonly reason: Text }
