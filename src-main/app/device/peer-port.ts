import { fail, type Outcome } from '../../../src-shared/base/outcome.ts'
import type { DeviceSettings } from '../../data-dir/device-settings.ts'
import type { ListenRefused, PeerListener } from '../../net/listener.ts'
import type { DeviceRefused } from './open-errors.ts'

/** Host null: all addresses. Port 0: the previous port if it is free, else any. */
export interface ListenAddress {
  readonly host: string | null
  readonly port: number
}

/**
 * Prefers the previous port, because the other members look for this device there. This only tests that the port is free: the
 * listener opens later, when peers need it.
 */
export async function withPort(
  { host, port }: ListenAddress,
  settings: DeviceSettings,
  make: (listen: ListenAddress) => Promise<Outcome<PeerListener, ListenRefused>>,
): Promise<Outcome<PeerListener, DeviceRefused>> {
  const ports = port === 0 && settings.peerPort !== 0 ? [settings.peerPort, 0] : [port]
  let why = ''
  for (const each of ports) {
    const listener = await make({ host, port: each })
    if (listener.ok) return listener
    why = listener.error.message
  }
  const where = host ?? 'any address of this machine'
  return fail({ kind: 'listen', message: `This device cannot listen on ${where}: ${why}.` })
}
