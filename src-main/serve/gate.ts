import { timingSafeEqual } from 'node:crypto'

/** What is checked on every request before anything else looks at it. */
export interface Gate {
  /** The literal addresses that may stand in Host: "127.0.0.1:PORT". */
  readonly hosts: readonly string[]
  readonly token: string
}

export type GateVerdict = 'pass' | 'foreign-host' | 'foreign-origin' | 'no-token'

/**
 * A page of another site can make this machine's browser ask us anything (cross-site requests, DNS rebinding), so Host must
 * be our literal address and an Origin, where there is one, our own. The token then keeps out other programs' users.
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

/** In time that does not depend on where they differ. How long a token is, is no secret. */
export function isToken(gate: Gate, given: string): boolean {
  const [own, other] = [Buffer.from(gate.token), Buffer.from(given)]
  return own.length === other.length && timingSafeEqual(own, other)
}
