import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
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

/**
 * Chooses the peer port, and prefers the previous one, because the other members look for this device there. This only tests
 * that the port is free: the listener opens later, when peers need it.
 */
export async function createListener(
  { host, port }: ListenAddress,
  lastPort: number,
  {
    channel,
    ...options
  }: Pick<ListenerOptions, 'clock' | 'log'> & { readonly channel: SecureChannel },
): Promise<Outcome<PeerListener, DeviceOpenError>> {
  const hosts = () => localHosts()
  const zones = () => localInterfaces().flatMap(({ zone }) => (zone === '' ? [] : [zone]))
  const create = (listen: ListenAddress) => new PeerListener({ ...options, listen, hosts, zones })
  const ports = port === 0 && lastPort !== 0 ? [lastPort, 0] : [port]
  let reason = ''
  for (const each of ports) {
    const probe = create({ host: probeHost(host), port: each })
    const started = await probe.start(channel)
    await probe.close()
    if (started.ok) return ok(create({ host, port: probe.port }))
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

/**
 * Listening on the network, even for a moment, makes Windows and macOS show their firewall prompt. So the test uses loopback.
 * An address that this machine does not have is tried as it is, for the system's error.
 */
function probeHost(host: string | null): string {
  const isNetwork = host === null || host === '0.0.0.0' || host === '::' || isLocalAddress(host)
  return isNetwork ? '127.0.0.1' : host
}
