/** What lets the secrets of an encrypted collection open its backups. The device keeps neither secret. [K11] */
import { z } from 'zod'
import { systemRandom } from '../../storage/host/system-random.ts'
import { openEnvelope, recipientOf, sealEnvelope } from '../../storage/sealed/envelope.ts'
import { type Keys, unwrapByCode } from '../../storage/sealed/keys.ts'

export const collectionKeysSchema = z.object({
  /** The public half of the last code's data key. Null: no code opens new backups. */
  recipient: z.string().nullable(),
  /** Oldest first: a key file's recovery entry, and the identities that were sealed under its data key. */
  codes: z.array(z.object({ wrapped: z.string(), sealed: z.base64() })),
  /** All identities under the collection's passphrase, as an age file. `salt` is the key file's, which changes with it. */
  passphrase: z.object({ salt: z.string(), wrapped: z.base64() }).nullable(),
})
export type CollectionKeys = Readonly<z.infer<typeof collectionKeysSchema>>

export interface OpenedByCode {
  readonly identities: readonly string[]
  /** With that code alone. */
  readonly collection: CollectionKeys
}

/** Gives the identities to the code of `keys`. A former code keeps those that it had. */
export function withCode(
  former: CollectionKeys | null,
  { recipient, recoveryCode: { wrapped } }: Pick<Keys, 'recipient' | 'recoveryCode'>,
  identities: readonly string[],
): CollectionKeys {
  const sealed = sealEnvelope(recipient, Buffer.from(identities.join('\n')), systemRandom)
  const others = former?.codes.filter((code) => code.wrapped !== wrapped) ?? []
  const codes = [...others, { wrapped, sealed: sealed.toString('base64') }]
  return { recipient, codes, passphrase: null }
}

/** After an identity was added. That needs no data key, so the code also outlasts a restore into a plain collection. */
export function withIdentities(
  collection: CollectionKeys,
  identities: readonly string[],
): CollectionKeys {
  const { recipient } = collection
  const recoveryCode = collection.codes.at(-1)
  if (recipient === null || recoveryCode === undefined) return { ...collection, passphrase: null }
  return withCode(collection, { recipient, recoveryCode }, identities)
}

/** Null: `code` is none of the recovery codes. */
export function openByCode({ codes }: CollectionKeys, code: string): OpenedByCode | null {
  for (const entry of codes) {
    const dataKey = unwrapByCode(entry, code)
    const identities = dataKey && identitiesIn(entry.sealed, dataKey)
    if (dataKey === null || identities === null) continue
    const collection = { recipient: recipientOf(dataKey), codes: [entry], passphrase: null }
    return { identities, collection }
  }
  return null
}

/** All identities; null if the last code is another collection's. */
export function openByDataKey(
  { codes }: CollectionKeys,
  dataKey: Uint8Array,
): readonly string[] | null {
  return identitiesIn(codes.at(-1)?.sealed ?? '', dataKey)
}

function identitiesIn(sealed: string, dataKey: Uint8Array): readonly string[] | null {
  return openEnvelope(dataKey, Buffer.from(sealed, 'base64'))?.toString().split('\n') ?? null
}
