import { timingSafeEqual } from 'node:crypto'

/** The values that every request is checked against before routing. */
export interface Gate {
  /** Allowed values of the Host header: "127.0.0.1:PORT". */
  readonly hosts: readonly string[]
  readonly token: string
}

export type GateVerdict = 'pass' | 'foreign-host' | 'foreign-origin' | 'no-token'

/**
 * Any website can make the local browser send us requests (CSRF, DNS rebinding). So Host must be our literal address, and
 * Origin, if present, must be our own. The token additionally keeps out other local users.
 */
export function checkOrigin(gate: Gate, host: string | null, origin: string | null): GateVerdict {
  if (host === null || !gate.hosts.includes(host)) return 'foreign-host'
  if (origin !== null && !gate.hosts.some((own) => origin === `http://${own}`)) {
    return 'foreign-origin'
  }
  return 'pass'
}

export function checkBearer(gate: Gate, authorization: string | null): GateVerdict {
  const match = /^Bearer ([^\s]+)$/i.exec(authorization ?? '')
  return match?.[1] !== undefined && isToken(gate, match[1]) ? 'pass' : 'no-token'
}

/** Constant-time comparison. The token's length is not secret. */
export function isToken(gate: Gate, given: string): boolean {
  const [own, other] = [Buffer.from(gate.token), Buffer.from(given)]
  return own.length === other.length && timingSafeEqual(own, other)
}
