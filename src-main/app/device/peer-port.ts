import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { SecureChannel } from '../../network/transport/channel.ts'
import { type ListenerOptions, PeerListener } from '../../network/transport/listener.ts'
import { isLocalAddress, localHosts, localInterfaces } from '../../storage/host/local-hosts.ts'
import type { DeviceOpenError } from './open-errors.ts'

/** Host null: all addresses. Port 0: the previous port if it is free, else any. */
export interface ListenAddress {
  readonly host: string | null
  readonly port: number
}

type ProbeOptions = Pick<ListenerOptions, 'clock' | 'log'> & { readonly channel: SecureChannel }

/**
 * Chooses the peer port, and prefers the previous one, because the other members look for this device there. This only tests
 * that the port is free: the listener opens later, when peers need it.
 */
export async function choosePort(
  { host, port }: ListenAddress,
  lastPort: number,
  { channel, ...options }: ProbeOptions,
): Promise<Outcome<number, DeviceOpenError>> {
  const ports = port === 0 && lastPort !== 0 ? [lastPort, 0] : [port]
  let reason = ''
  for (const each of ports) {
    const listen = { host: probeHost(host), port: each }
    const probe = new PeerListener({ ...options, listen, hosts: () => [] })
    const started = await probe.start(channel)
    await probe.close()
    if (started.ok) return ok(probe.port)
    reason = started.error.message
  }
  return fail(
    userError(
      'listen',
      message('start.listen', 'This device can’t listen on {host}: {cause}.', {
        host: host ?? message('start.any-address', 'any address'),
        cause: reason,
      }),
    ),
  )
}

/** The device's listener, which is not listening yet. */
export function createListener(
  listen: ListenAddress,
  options: Pick<ListenerOptions, 'clock' | 'log' | 'publicAddress'>,
): PeerListener {
  const hosts = () => localHosts()
  const zones = () => localInterfaces().flatMap(({ zone }) => (zone === '' ? [] : [zone]))
  return new PeerListener({ ...options, listen, hosts, zones })
}

/**
 * Listening on the network, even for a moment, makes Windows and macOS show their firewall prompt. So the test uses loopback.
 * An address that this machine does not have is tried as it is, for the system's error.
 */
function probeHost(host: string | null): string {
  const isNetwork = host === null || host === '0.0.0.0' || host === '::' || isLocalAddress(host)
  return isNetwork ? '127.0.0.1' : host
}
