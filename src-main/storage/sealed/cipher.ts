/** AES-256-GCM, and the keys that derive from the data key. */
import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto'

export const keyBytes = 32
export const nonceBytes = 12
export const tagBytes = 16

/** `key` is uniformly random, so one HMAC suffices (RFC 5869, §3.3). */
export function keyFor(key: Uint8Array, purpose: string, detail?: Uint8Array): Buffer {
  const hmac = createHmac('sha256', key).update(`quire ${purpose}\0`)
  return (detail === undefined ? hmac : hmac.update(detail)).digest()
}

export interface Sealing {
  readonly key: Uint8Array
  readonly nonce: Uint8Array
  /** Authenticated, but neither encrypted nor part of the result. */
  readonly context: Uint8Array
}

/** The ciphertext, and then its tag. */
export function encrypt({ key, nonce, context }: Sealing, plain: Uint8Array): Buffer {
  const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(context)
  return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()])
}

/** Null: the key is wrong, or a byte has changed. */
export function decrypt({ key, nonce, context }: Sealing, sealed: Uint8Array): Buffer | null {
  if (sealed.length < tagBytes) return null
  const decipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: tagBytes })
  decipher.setAAD(context).setAuthTag(sealed.subarray(-tagBytes))
  const plain = decipher.update(sealed.subarray(0, -tagBytes))
  try {
    decipher.final()
    return plain
  } catch {
    return null
  }
}
