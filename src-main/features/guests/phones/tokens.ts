import { createHash, timingSafeEqual } from 'node:crypto'
import type { Random } from '../../../../src-shared/basics/random.ts'
import { toUtf8 } from '../../../../src-shared/basics/utf8.ts'

const tokenBytes = 32

export function newToken(random: Random): string {
  return random.bytes(tokenBytes).toHex()
}

/** A token is random and long, so it needs neither salt nor a slow hash. */
export function hashOfToken(token: string): string {
  return createHash('sha256').update(token).digest('hex')
}

export function isTokenOf(tokenHash: string, token: string): boolean {
  const expected = toUtf8(tokenHash)
  const given = toUtf8(hashOfToken(token))
  return expected.length === given.length && timingSafeEqual(expected, given)
}
