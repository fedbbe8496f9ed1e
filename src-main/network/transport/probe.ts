import type { Clock } from '../../../src-shared/basics/clock.ts'
import { parseAddress } from './address.ts'
import type { SecureChannel } from './channel.ts'
import { unresolved } from './name-resolver.ts'
import { dialUpgrade, memberProtocol, otherKey } from './upgrade.ts'

/** The result of probing an address, for connection diagnostics. */
export type Probed =
  /** The expected member answered. */
  | 'answers'
  /** A device with another key answered. */
  | 'somebody-else'
  /** The device rejected our upgrade. */
  | 'turns-away'
  /** The machine says that nothing listens there. */
  | 'refused'
  /** The attempt timed out. */
  | 'silent'
  /** No route to the host. */
  | 'no-way'
  /** The host name leads to no IP address. */
  | 'no-name'
  /** The server speaks another protocol. */
  | 'not-ours'

const codes: Readonly<Record<string, Probed>> = {
  ECONNREFUSED: 'refused',
  ETIMEDOUT: 'silent',
  EHOSTUNREACH: 'no-way',
  ENETUNREACH: 'no-way',
  EADDRNOTAVAIL: 'no-way',
  [unresolved]: 'no-name',
  [otherKey]: 'somebody-else',
  'no answer in time': 'silent',
  'no upgrade in time': 'silent',
  'Unexpected server response: 403': 'turns-away',
  'Unexpected server response: 503': 'turns-away',
}

/** Connects and upgrades like a member, then disconnects without a hello. */
export async function probe(
  at: { readonly channel: SecureChannel; readonly clock: Clock },
  text: string,
  pin: string | null,
): Promise<Probed> {
  const address = parseAddress(text)
  if (!address.ok) return 'no-way'
  const to = { address: address.value, protocol: memberProtocol, pin } as const
  const dialed = await dialUpgrade(at.channel, at.clock, to)
  if (!dialed.ok) return codes[dialed.error] ?? 'not-ours'
  dialed.value.socket.on('error', () => undefined).terminate()
  return 'answers'
}
