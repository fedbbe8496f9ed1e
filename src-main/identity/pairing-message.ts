import { z } from 'zod'
import { parseJson, writeJson } from '../../src-shared/base/json.ts'
import { serializeMember } from '../../src-shared/members/member.ts'
import { cleanName } from './name.ts'
import type { PairingErrorKind } from './pairing.ts'
import {
  type Host,
  type Invitation,
  type JoinerInfo,
  type JoinRequest,
  messageBytesMax,
} from './pairing.ts'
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
  textSchema,
  withoutAbsent,
} from './schemas.ts'

/** The messages of a pairing; pairing.ts shows their order. JSON in UTF-8, bytes as base64. */
export type PairingMessage =
  | { readonly kind: 'try'; readonly share: Uint8Array }
  | { readonly kind: 'share'; readonly share: Uint8Array }
  | { readonly kind: 'proof'; readonly proof: Uint8Array }
  | { readonly kind: 'welcome'; readonly proof: Uint8Array; readonly joiner: JoinerInfo }
  | { readonly kind: 'abandon' }
  | { readonly kind: 'confirm'; readonly host: Host }
  | { readonly kind: 'linked'; readonly host: Host }
  | ({ readonly kind: 'join-request' } & JoinRequest)
  | { readonly kind: 'confirmed' }
  | { readonly kind: 'invitation'; readonly invitation: Invitation }
  | { readonly kind: 'joined' }
  | {
      readonly kind: 'refused'
      readonly refused: PairingErrorKind
      readonly message: string
      readonly triesLeft: number | null
    }

/** Applies to shares as well. */
const proofBytesMax = 256
const messageLengthMax = 1_000
const triesLeftMax = 9

const errorKinds = [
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
] as const satisfies readonly PairingErrorKind[]

const bytesSchema = textSchema(proofBytesMax * 2)
  .refine(isBase64)
  .transform((text) => new Uint8Array(Buffer.from(text, 'base64')))
const nameSchema = deviceNameSchema.transform(cleanName)
const hostSchema = z.object({ id: deviceIdSchema, name: nameSchema, bring: z.boolean() })

const joinerSchema = z
  .object({
    id: deviceIdSchema,
    name: nameSchema,
    addresses: addressesSchema,
    pin: pinSchema,
    hasNotes: z.boolean(),
    reads: lenient(countSchema),
    isHost: lenient(z.literal(true)),
    present: lenient(
      z.object({
        clusterId: clusterIdSchema,
        id: deviceIdSchema,
        others: z.array(deviceIdSchema).max(membersMax),
      }),
    ),
  })
  .transform(withoutAbsent)

const invitationSchema = z.object({
  clusterId: clusterIdSchema,
  id: deviceIdSchema,
  bring: z.boolean(),
  members: membersSchema,
  parent: z.object({ clusterId: clusterIdSchema, index: countSchema }).nullable().catch(null),
})

// On the wire, `joiner` is spelled `newcomer`, and `join-request` is spelled `ask-in`.
const messageSchema: z.ZodType<PairingMessage> = z.discriminatedUnion('kind', [
  z.object({ kind: z.enum(['try', 'share']), share: bytesSchema }),
  z.object({ kind: z.literal('proof'), proof: bytesSchema }),
  z
    .object({ kind: z.literal('welcome'), proof: bytesSchema, newcomer: joinerSchema })
    .transform(({ kind, proof, newcomer }) => ({ kind, proof, joiner: newcomer })),
  z.object({ kind: z.enum(['confirm', 'linked']), host: hostSchema }),
  z
    .object({ kind: z.literal('ask-in'), newcomer: joinerSchema, bring: z.boolean() })
    .transform(({ newcomer, bring }) => ({
      kind: 'join-request' as const,
      joiner: newcomer,
      bring,
    })),
  z.object({ kind: z.literal('invitation'), invitation: invitationSchema }),
  z.object({ kind: z.enum(['abandon', 'confirmed', 'joined']) }),
  z.object({
    kind: z.literal('refused'),
    refused: z.enum(errorKinds),
    message: textSchema(messageLengthMax),
    triesLeft: z.number().min(0).max(triesLeftMax).transform(Math.floor).nullable().catch(null),
  }),
])

export function encodePairing(message: PairingMessage): Uint8Array {
  switch (message.kind) {
    case 'try':
    case 'share':
      return writeJson({ kind: message.kind, share: base64(message.share) })
    case 'proof':
      return writeJson({ kind: message.kind, proof: base64(message.proof) })
    case 'welcome':
      return writeJson({ kind: 'welcome', proof: base64(message.proof), newcomer: message.joiner })
    case 'join-request':
      return writeJson({ kind: 'ask-in', newcomer: message.joiner, bring: message.bring })
    case 'invitation': {
      const members = message.invitation.members.map(serializeMember)
      return writeJson({ ...message, invitation: { ...message.invitation, members } })
    }
    default:
      return writeJson(message)
  }
}

/** Null: not a message of a pairing. */
export function decodePairing(bytes: Uint8Array): PairingMessage | null {
  return bytes.length > messageBytesMax ? null : parseJson(bytes, messageSchema)
}

function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('base64')
}

function isBase64(text: string): boolean {
  const bytes = Buffer.from(text, 'base64')
  return bytes.length <= proofBytesMax && base64(bytes) === text
}
