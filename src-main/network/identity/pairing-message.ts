import { z } from 'zod'
import { parseJson, writeJson } from '../../../src-shared/basics/json.ts'
import { serializeMember } from '../../../src-shared/members/member.ts'
import {
  hostSchema,
  invitationSchema,
  joinerSchema,
  messageBytesMax,
  pairingErrorKinds,
  relinkerSchema,
  sideSchema,
} from './pairing.ts'
import { clusterIdSchema, lenient, queueTokenSchema, textSchema } from './schemas.ts'

/** Applies to shares as well. */
const proofBytesMax = 256
const messageLengthMax = 1_000
const triesLeftMax = 9

const bytesSchema = textSchema(proofBytesMax * 2)
  .refine(isBase64)
  .transform((text): Uint8Array => new Uint8Array(Buffer.from(text, 'base64')))

/** See queue-check.ts. */
const queueStateSchema = z.object({
  isCanceled: z.boolean(),
  /** From the joiner: the group that it waits for. */
  clusterId: lenient(clusterIdSchema),
  /** From a host that has recovered since it checked the code. */
  invitation: lenient(invitationSchema),
})
export type QueueState = Readonly<z.infer<typeof queueStateSchema>>

/** Always sent: it tells 0.8.0 from earlier releases, and 0.8.0 sends `keep-alive` only to a device that has it. */
const keepAlive = lenient(z.literal(true))

// On the wire, `joiner` is spelled `newcomer`, and `join-request` is spelled `ask-in`.
const messageSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('try'), share: bytesSchema }),
  z.object({ kind: z.literal('share'), share: bytesSchema }),
  z.object({ kind: z.literal('proof'), proof: bytesSchema }),
  z
    .object({ kind: z.literal('welcome'), proof: bytesSchema, newcomer: joinerSchema, keepAlive })
    .transform(({ newcomer, ...rest }) => ({ ...rest, joiner: newcomer })),
  z.object({ kind: z.literal('confirm'), host: hostSchema }),
  z.object({ kind: z.literal('linked'), host: hostSchema, from: lenient(relinkerSchema) }),
  z
    .object({ kind: z.literal('ask-in'), newcomer: joinerSchema, bring: z.boolean(), keepAlive })
    .transform(({ newcomer, ...rest }) => ({
      ...rest,
      kind: 'join-request' as const,
      joiner: newcomer,
    })),
  z.object({ kind: z.literal('keep-alive') }),
  z.object({ kind: z.literal('invitation'), invitation: invitationSchema }),
  z.object({ kind: z.literal('confirmed') }),
  z.object({ kind: z.literal('queue-check'), token: queueTokenSchema, ...queueStateSchema.shape }),
  z.object({ kind: z.literal('queue-state'), ...queueStateSchema.shape }),
  z.object({ kind: z.literal('abandon'), from: lenient(sideSchema) }),
  z.object({ kind: z.literal('joined') }),
  z.object({
    kind: z.literal('refused'),
    refused: z.enum(pairingErrorKinds),
    message: textSchema(messageLengthMax),
    triesLeft: z.number().min(0).max(triesLeftMax).transform(Math.floor).nullable().catch(null),
  }),
])

/** The messages of a pairing; pairing.ts shows their order. JSON in UTF-8, bytes as base64. */
export type PairingMessage = Readonly<z.infer<typeof messageSchema>>

export function encodePairing(message: PairingMessage): Uint8Array {
  switch (message.kind) {
    case 'try':
    case 'share':
      return writeJson({ kind: message.kind, share: message.share.toBase64() })
    case 'proof':
      return writeJson({ kind: message.kind, proof: message.proof.toBase64() })
    case 'welcome': {
      const { proof, joiner, keepAlive } = message
      return writeJson({ kind: 'welcome', proof: proof.toBase64(), newcomer: joiner, keepAlive })
    }
    case 'join-request': {
      const { joiner, bring, keepAlive } = message
      return writeJson({ kind: 'ask-in', newcomer: joiner, bring, keepAlive })
    }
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

function isBase64(text: string): boolean {
  const bytes = Buffer.from(text, 'base64')
  return bytes.length <= proofBytesMax && bytes.toBase64() === text
}
