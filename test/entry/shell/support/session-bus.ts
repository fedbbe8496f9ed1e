/** A machine's own session bus, and the services on it. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Machine } from './machine.ts'
import { until } from './until.ts'

/** The bus activates no service, so it does not matter which are installed. */
export async function startBus(machine: Machine): Promise<void> {
  const { env, home } = machine
  const config = join(home, 'bus.conf')
  const rules = '<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>'
  const listen = `<listen>${env.DBUS_SESSION_BUS_ADDRESS}</listen>`
  writeFileSync(
    config,
    `<busconfig>${listen}<policy context="default">${rules}</policy></busconfig>`,
  )
  machine.spawn(['dbus-daemon', `--config-file=${config}`])
  await until('the bus', () => existsSync(join(home, 'tmp/bus')))
}

export interface NotificationDaemon {
  /** Waits until so many notifications are on the screen. */
  displayed(count: number): Promise<unknown>
  clickFirst(): Promise<unknown>
}

export async function startDunst(machine: Machine): Promise<NotificationDaemon> {
  machine.spawn(['dunst'])
  const shown = () => machine.run('dunstctl', 'count', 'displayed')
  await until('the daemon', () => shown().catch(() => null))
  return {
    displayed: (count) =>
      until(`${count} notifications`, async () => (await shown()) === `${count}`),
    clickFirst: () => machine.run('dunstctl', 'action', '0'),
  }
}
