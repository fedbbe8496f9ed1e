import { isIP } from 'node:net'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { Address } from './address-syntax.ts'
import type { Connected, SecureChannel } from './channel.ts'

export interface Connection extends Connected {
  /** The IP address that answered. Listeners accept nothing else as the Host header. */
  readonly address: Address
  /** The clock time at which `ms` runs out. */
  readonly deadline: number
}

export interface Target {
  readonly address: Address
  /** Starts after the lookup, which may have to wait for another name's. */
  readonly ms: number
  /** See `SecureChannel.connect`. */
  readonly onData?: (bytes: Uint8Array) => void
}

/**
 * Connects to an address. A name is resolved anew [N18], and its IP addresses are tried side by side. The first handshake wins. If
 * none succeeds, the error is that of the best address.
 */
export async function connectTo(
  channel: SecureChannel,
  clock: Clock,
  { address: { host, port }, ms, onData }: Target,
): Promise<Outcome<Connection, string>> {
  const hosts = isIP(host) === 0 ? await channel.resolve(host) : ok([host])
  if (!hosts.ok) return hosts
  const deadline = clock.now() + ms
  const attempts = hosts.value.map(async (ip): Promise<Outcome<Connection, string>> => {
    const connected = await channel.connect(ip, port, ms, onData)
    if (!connected.ok) return connected
    return ok({ ...connected.value, address: { host: ip, port }, deadline })
  })
  return firstConnected(attempts)
}

function firstConnected(
  attempts: readonly Promise<Outcome<Connection, string>>[],
): Promise<Outcome<Connection, string>> {
  return new Promise((settle, reject) => {
    let isWon = false
    const watched = attempts.map(async (attempt) => {
      const outcome = await attempt
      if (!outcome.ok) return outcome
      if (isWon) outcome.value.socket.on('error', () => undefined).destroy()
      else settle(outcome)
      isWon = true
      return outcome
    })
    Promise.all(watched).then(([best]) => best && settle(best), reject)
  })
}
