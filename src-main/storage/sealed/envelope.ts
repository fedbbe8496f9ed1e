/**
 * Encrypts bytes for a folder whose key the writer does not have: X25519 with a new key for each envelope, then AES-256-GCM.
 * An envelope is `QSE` 01, that key's public half, the nonce, the ciphertext and the tag.
 */
import { createPrivateKey, createPublicKey, diffieHellman, type KeyObject } from 'node:crypto'
import type { Random } from '../../../src-shared/basics/random.ts'
import { decrypt, encrypt, keyBytes, keyFor, nonceBytes } from './cipher.ts'

const marker = Buffer.from('QSE\x01')
/** What precedes a raw X25519 key in PKCS #8 and in SPKI (RFC 8410). */
const privatePrefix = Buffer.from('302e020100300506032b656e04220420', 'hex')
const publicPrefix = Buffer.from('302a300506032b656e032100', 'hex')

/** The public key to which envelopes are addressed, in base64. */
export function recipientOf(dataKey: Uint8Array): string {
  return publicHalf(ownKey(dataKey)).toString('base64')
}

export function sealEnvelope(recipient: string, plain: Uint8Array, random: Random): Buffer {
  const sender = privateKeyOf(random.bytes(keyBytes))
  const nonce = random.bytes(nonceBytes)
  const context = Buffer.concat([marker, publicHalf(sender)])
  const key = sharedKey(sender, Buffer.from(recipient, 'base64'), context)
  return Buffer.concat([context, nonce, encrypt({ key, nonce, context }, plain)])
}

/** Null: it is damaged, of a later version, or for another key. */
export function openEnvelope(dataKey: Uint8Array, envelope: Uint8Array): Buffer | null {
  const context = envelope.subarray(0, marker.length + keyBytes)
  const nonce = envelope.subarray(context.length, context.length + nonceBytes)
  if (!marker.equals(context.subarray(0, marker.length))) return null
  try {
    const key = sharedKey(ownKey(dataKey), context.subarray(marker.length), context)
    return decrypt({ key, nonce, context }, envelope.subarray(context.length + nonceBytes))
  } catch {
    return null // the sender's key is cut off, or is no point of the curve
  }
}

function ownKey(dataKey: Uint8Array): KeyObject {
  return privateKeyOf(keyFor(dataKey, 'envelopes'))
}

function privateKeyOf(bytes: Uint8Array): KeyObject {
  const key = Buffer.concat([privatePrefix, bytes])
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' })
}

function publicHalf(key: KeyObject): Buffer {
  return createPublicKey(key).export({ format: 'der', type: 'spki' }).subarray(-keyBytes)
}

function sharedKey(privateKey: KeyObject, theirs: Uint8Array, context: Uint8Array): Buffer {
  const key = Buffer.concat([publicPrefix, theirs])
  const publicKey = createPublicKey({ key, format: 'der', type: 'spki' })
  return keyFor(diffieHellman({ privateKey, publicKey }), 'envelope', context)
}
