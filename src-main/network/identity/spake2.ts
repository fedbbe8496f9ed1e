/**
 * SPAKE2 over P-256 with SHA-256, HKDF and HMAC (RFC 9382). Two sides confirm that they know the same short password. An
 * eavesdropper or a man in the middle learns nothing that allows offline guessing.
 */

import { p256 } from '@noble/curves/nist.js'
import { bytesToNumberBE, numberToBytesBE, numberToBytesLE } from '@noble/curves/utils.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { concatBytes } from '../../../src-shared/basics/bytes.ts'
import type { Random } from '../../../src-shared/basics/random.ts'

const { Point } = p256
type CurvePoint = InstanceType<typeof Point>

/** The points M and N (RFC 9382 §4), whose discrete logarithms are unknown. Decoding them takes too long for a start. */
const blindA = () =>
  Point.fromHex('02886e2f97ace46e55ba9dd7242579f2993b64e16ef3dcab95afd497333d8fa12f')
const blindB = () =>
  Point.fromHex('03d8bbd6c639c62937b04d997f38c3770719c629d7014d49a24b4f98baa1292b49')

const encoder = new TextEncoder()
const scalarBytes = 32
/** An uncompressed point. */
export const shareBytes = 65
/** 128 bits more than the order: the remainder shows no bias. */
const wideBytes = 48

export type Side = 'a' | 'b'

/** Identities and channel binding. Confirmation fails unless both sides use the same context. */
export interface Context {
  readonly nameA: Uint8Array
  readonly nameB: Uint8Array
  /** Goes into the confirmation keys (RFC 9382 §4). */
  readonly associated: Uint8Array
}

interface Confirmations {
  readonly a: Uint8Array
  readonly b: Uint8Array
}

export interface Exchange {
  /** To be sent. */
  readonly share: Uint8Array
  /** Null if the peer's share is invalid. */
  finish(othersShare: Uint8Array): Confirmations | null
}

/**
 * The password as a scalar. The RFC asks for a slow hash for stored passwords (§3.2). Ours is shown for two minutes, used once
 * and never stored, and no message allows offline guessing.
 */
export function wordScalar(word: string, salt: string): bigint {
  const wide = hkdf(sha256, encoder.encode(word), encoder.encode(salt), undefined, wideBytes)
  return 1n + (bytesToNumberBE(wide) % (Point.Fn.ORDER - 1n))
}

export function randomScalar(random: Random): bigint {
  return 1n + (bytesToNumberBE(random.bytes(wideBytes)) % (Point.Fn.ORDER - 1n))
}

/** Starts one side of the exchange. `scalar` is secret and must be used only once. */
export function exchange(side: Side, word: bigint, scalar: bigint, context: Context): Exchange {
  const [ourBlind, theirBlind] = side === 'a' ? [blindA(), blindB()] : [blindB(), blindA()]
  const share = Point.BASE.multiply(scalar).add(ourBlind.multiply(word)).toBytes(false)
  return {
    share,
    finish: (othersShare) => {
      const point = readShare(othersShare)
      const unblinded = point?.subtract(theirBlind.multiply(word))
      // The identity element would make the shared secret predictable (§6).
      if (unblinded === undefined || unblinded.is0()) return null
      const secret = unblinded.multiply(scalar).toBytes(false)
      const [shareA, shareB] = side === 'a' ? [share, othersShare] : [othersShare, share]
      return confirmations({ shareA, shareB, secret, word, context })
    },
  }
}

/** Null: not a point of the curve in the one form that we send. P-256 has no cofactor, so every point is in the group. */
function readShare(bytes: Uint8Array): CurvePoint | null {
  if (bytes.length !== shareBytes) return null
  try {
    return Point.fromBytes(bytes)
  } catch {
    return null // the library throws on an invalid point
  }
}

/** RFC 9382 §3.3 and §4: both sides' confirmation MACs over the whole transcript. */
function confirmations(inputs: {
  readonly shareA: Uint8Array
  readonly shareB: Uint8Array
  readonly secret: Uint8Array
  readonly word: bigint
  readonly context: Context
}): Confirmations {
  const { shareA, shareB, secret, word, context } = inputs
  const { nameA, nameB, associated } = context
  const parts = [nameA, nameB, shareA, shareB, secret, numberToBytesBE(word, scalarBytes)]
  const transcript = concatBytes(parts.flatMap((part) => [numberToBytesLE(part.length, 8), part]))
  const authentication = sha256(transcript).slice(16)
  const info = concatBytes([encoder.encode('ConfirmationKeys'), associated])
  const keys = hkdf(sha256, authentication, undefined, info, 32)
  return {
    a: hmac(sha256, keys.slice(0, 16), transcript),
    b: hmac(sha256, keys.slice(16), transcript),
  }
}
