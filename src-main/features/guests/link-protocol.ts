/**
 * The text messages on a phone's socket. The phone's first message is `pair` or `connect`, or `challenge` at a new address. After `welcome`,
 * binary messages carry the requests. A cached app may be older than its host, so a phone ignores messages that it does not know.
 */
import { z } from 'zod'
import { sha256Hex } from '../../../src-shared/notes/replicated/sha256.ts'
import { clusterIdSchema, deviceIdSchema } from '../../network/identity/schemas.ts'

export const socketPath = '/phone/socket'

/** The host sends `alive` at this interval, and the phone answers. A browser can neither send nor see pings. */
export const aliveEveryMs = 10_000
/** Both ends close a socket that has been silent for so long. */
export const silentMsMax = 30_000

const tokenSchema = z.string().regex(/^[0-9a-f]{64}$/)

export const nonceBytes = 16
const nonceSchema = z.hex().length(2 * nonceBytes)

/** Shows that a host has the hash of a phone's token, and gives away neither [V28]. */
export function proofOf(tokenHash: string, nonce: string): string {
  return sha256Hex(`host proof ${nonce} ${tokenHash}`)
}

/** What a phone must store to connect again. The token is a secret. */
export type Pairing = Readonly<z.infer<typeof pairingSchema>>
export const pairingSchema = z.object({
  id: deviceIdSchema,
  token: tokenSchema,
  hostId: deviceIdSchema,
  clusterId: clusterIdSchema,
  hostName: z.string(),
})

export type PhoneMessage = z.infer<typeof phoneMessage>
export const phoneMessage = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('pair'), code: z.string(), name: z.string() }),
  z.object({ kind: z.literal('challenge'), id: deviceIdSchema, nonce: nonceSchema }),
  z.object({ kind: z.literal('connect'), id: deviceIdSchema, token: tokenSchema }),
  z.object({ kind: z.literal('alive') }),
])

export type PairingRefusal = z.infer<typeof pairingRefusal>
const pairingRefusal = z.enum(['wrong-code', 'burnt', 'no-code', 'declined', 'expired', 'failed'])

export type HostMessage = z.infer<typeof hostMessage>
export const hostMessage = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('confirming'), hostName: z.string() }),
  z.object({ kind: z.literal('paired'), pairing: pairingSchema }),
  z.object({ kind: z.literal('refused'), reason: pairingRefusal.catch('failed') }),
  z.object({ kind: z.literal('proof'), proof: z.string() }),
  z.object({ kind: z.literal('welcome'), hostName: z.string() }),
  /** The log has grown, so the phone need not wait for its next poll. */
  z.object({ kind: z.literal('news') }),
  /** Only a host that has the hash of the phone's token says this. */
  z.object({ kind: z.literal('revoked') }),
  /** Said by a host that has forgotten the phone, and by any other Quire. */
  z.object({ kind: z.literal('unknown') }),
  z.object({ kind: z.literal('alive') }),
])
