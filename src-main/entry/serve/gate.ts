import { timingSafeEqual } from 'node:crypto'

/** Any port is allowed, because an ssh tunnel arrives with the port of its other end. */
const loopbackHost = /^(127\.0\.0\.1|localhost):[1-9]\d{0,4}$/i
const portMax = 65_535

export type GateVerdict = 'pass' | 'foreign-host' | 'foreign-origin' | 'no-token'

/**
 * Any website can make the local browser send us requests (CSRF, DNS rebinding). So Host must be a name that no website can have,
 * and Origin, if present, must be that very host and port. The token additionally keeps out other local users.
 */
export function checkOrigin(host: string | null, origin: string | null): GateVerdict {
  if (host === null || !loopbackHost.test(host)) return 'foreign-host'
  if (Number(host.split(':')[1]) > portMax) return 'foreign-host'
  return origin === null || origin === `http://${host}` ? 'pass' : 'foreign-origin'
}

export function checkBearer(token: string, authorization: string | null): GateVerdict {
  const match = /^Bearer ([^\s]+)$/i.exec(authorization ?? '')
  return match?.[1] !== undefined && isToken(token, match[1]) ? 'pass' : 'no-token'
}

/** Constant-time comparison. The token's length is not secret. */
export function isToken(token: string, given: string): boolean {
  const expected = Buffer.from(token)
  const other = Buffer.from(given)
  return expected.length === other.length && timingSafeEqual(expected, other)
}

/** The path of a request target, given as "/path?query" or as an absolute URL; null if it is neither. */
export function pathOf(target: string): string | null {
  // Concatenate, because a relative URL that begins with two slashes would be parsed as a host.
  return URL.parse(target.startsWith('/') ? `http://127.0.0.1${target}` : target)?.pathname ?? null
}
