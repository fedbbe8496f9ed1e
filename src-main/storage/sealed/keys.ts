/** The data key, wrapped by each secret that opens it. `key-files.ts` stores the record. */
import { z } from 'zod'
import type { Random } from '../../../src-shared/basics/random.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { decrypt, encrypt, keyBytes, keyFor, nonceBytes } from './cipher.ts'
import { recipientOf } from './envelope.ts'

/** scrypt's N is two to this power. The greatest takes 4 GiB. */
export const workFactorMax = 22
const saltBytes = 16
const recoveryCodeBytes = 16

export const keysSchema = z.object({
  state: z.enum(['sealing', 'sealed', 'unsealing']),
  /** Shows that the state was set by someone with the data key. */
  stateProof: z.string(),
  passphrase: z.object({
    salt: z.string(),
    workFactor: z.int().min(1).max(workFactorMax),
    wrapped: z.string(),
  }),
  recoveryCode: z.object({ wrapped: z.string() }),
  /** For envelopes. */
  recipient: z.string(),
  /** The key as the system's keyring has sealed it. */
  keyring: z.object({ vault: z.string(), wrapped: z.string() }).optional(),
})
export type Keys = Readonly<z.infer<typeof keysSchema>>

export interface Secret {
  readonly kind: 'passphrase' | 'recovery-code'
  readonly text: string
}

/** A passphrase that has just opened the keys. */
export interface GivenPassphrase {
  readonly text: string
  /** Of its entry in the keys, which tells whether it has been changed since. */
  readonly salt: string
}

export interface KeyPorts {
  readonly random: Random
  /** For new passphrases. */
  readonly workFactor: number
  /** scrypt, with r = 8 and p = 1. Gives `keyBytes` bytes. */
  stretch(passphrase: string, salt: Uint8Array, workFactor: number): Promise<Uint8Array>
}

export interface OpenKeys {
  readonly keys: Keys
  readonly dataKey: Uint8Array
}

/** Nothing is stored yet: the user first types the recovery code back. */
export async function createKeys(
  ports: KeyPorts,
  passphrase: string,
): Promise<OpenKeys & { readonly recoveryCode: string }> {
  const { random } = ports
  const dataKey = random.bytes(keyBytes)
  const digits = Buffer.from(random.bytes(recoveryCodeBytes)).toString('hex').toUpperCase()
  const recoveryCode = digits.replace(/(.{4})(?=.)/g, '$1-')
  const keys: Keys = {
    ...provenState(dataKey, 'sealing'),
    passphrase: await wrapByPassphrase(ports, dataKey, passphrase),
    recoveryCode: { wrapped: wrap(recoveryKeyOf(recoveryCode), dataKey, random) },
    recipient: recipientOf(dataKey),
  }
  return { keys, dataKey, recoveryCode }
}

/** Null: the secret is wrong. */
export async function unwrapKey(
  { stretch }: KeyPorts,
  { passphrase, recoveryCode }: Keys,
  { kind, text }: Secret,
): Promise<Uint8Array | null> {
  if (kind === 'recovery-code') return unwrapByCode(recoveryCode, text)
  const salt = Buffer.from(passphrase.salt, 'base64')
  return unwrap(await stretch(text.normalize(), salt, passphrase.workFactor), passphrase.wrapped)
}

/** Null: the code is wrong. */
export function unwrapByCode({ wrapped }: Keys['recoveryCode'], code: string): Uint8Array | null {
  return unwrap(recoveryKeyOf(code), wrapped)
}

/** Also checks the recipient: another one would let its owner read what is added. */
export function isStateProven({ keys, dataKey }: OpenKeys): boolean {
  const { stateProof } = provenState(dataKey, keys.state)
  return keys.stateProof === stateProof && keys.recipient === recipientOf(dataKey)
}

export function withState({ keys, dataKey }: OpenKeys, state: Keys['state']): OpenKeys {
  return { keys: { ...keys, ...provenState(dataKey, state) }, dataKey }
}

export async function withPassphrase(
  ports: KeyPorts,
  { keys, dataKey }: OpenKeys,
  text: string,
): Promise<OpenKeys> {
  return { keys: { ...keys, passphrase: await wrapByPassphrase(ports, dataKey, text) }, dataKey }
}

function provenState(
  dataKey: Uint8Array,
  state: Keys['state'],
): Pick<Keys, 'state' | 'stateProof'> {
  return { state, stateProof: keyFor(dataKey, 'state', toUtf8(state)).toString('base64') }
}

/** Keyboards differ in whether they compose an accent with its letter, so the text is normalized. */
async function wrapByPassphrase(
  { random, workFactor, stretch }: KeyPorts,
  dataKey: Uint8Array,
  text: string,
): Promise<Keys['passphrase']> {
  const salt = Buffer.from(random.bytes(saltBytes))
  const key = await stretch(text.normalize(), salt, workFactor)
  return { salt: salt.toString('base64'), workFactor, wrapped: wrap(key, dataKey, random) }
}

/** A code that was written by hand may come back in any case and grouping, and with letters for 0 and 1. */
function recoveryKeyOf(code: string): Uint8Array {
  const digits = code
    .toUpperCase()
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1')
    .replace(/[^\dA-Z]/g, '')
  return keyFor(toUtf8(digits), 'recovery code')
}

const context = toUtf8('quire data key')

function wrap(key: Uint8Array, dataKey: Uint8Array, random: Random): string {
  const nonce = random.bytes(nonceBytes)
  return Buffer.concat([nonce, encrypt({ key, nonce, context }, dataKey)]).toString('base64')
}

function unwrap(key: Uint8Array, wrapped: string): Uint8Array | null {
  const bytes = Buffer.from(wrapped, 'base64')
  return decrypt({ key, nonce: bytes.subarray(0, nonceBytes), context }, bytes.subarray(nonceBytes))
}
