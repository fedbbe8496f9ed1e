import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { DeviceSettings } from '../../data-dir/device-settings.ts'
import { isOwnAddress } from '../../host/local-hosts.ts'
import type { SecureChannel } from '../../net/channel.ts'
import type { PeerListener } from '../../net/listener.ts'
import type { DeviceOpenError } from './open-errors.ts'

/** Host null: all addresses. Port 0: the previous port if it is free, else any. */
export interface ListenAddress {
  readonly host: string | null
  readonly port: number
}

/** A listener that is closed, and what it needs to open. */
export interface ListenerFactory {
  create(listen: ListenAddress): PeerListener
  readonly channel: SecureChannel
}

/**
 * Chooses the peer port, and prefers the previous one, because the other members look for this device there. This only tests
 * that the port is free: the listener opens later, when peers need it.
 */
export async function withPort(
  { host, port }: ListenAddress,
  settings: DeviceSettings,
  { create, channel }: ListenerFactory,
): Promise<Outcome<PeerListener, DeviceOpenError>> {
  const ports = port === 0 && settings.peerPort !== 0 ? [settings.peerPort, 0] : [port]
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
  const isNetwork = host === null || host === '0.0.0.0' || host === '::' || isOwnAddress(host)
  return isNetwork ? '127.0.0.1' : host
}
