/** Decides which real devices can reach each other. All keep running, and their local APIs stay reachable. */
import { spawn } from 'node:child_process'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type DeviceHost, type Group, type HeadlessDevice, here, until } from './headless-device.ts'

const preload = join(import.meta.dirname, 'blocked-ports.cjs')

/** The host for `startGroup` that `onlyWithin` needs. It works with older releases too. */
export const separable: DeviceHost = {
  ...here,
  spawn: (file, args) =>
    spawn(process.execPath, ['--require', preload, file, ...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
    }),
}

/**
 * From now on two devices reach each other only if one circle has both; a device in no circle is alone. Resolves when all other
 * links are closed. New links open at the devices' next dial, within 5 s. The rule outlasts restarts.
 */
export async function onlyWithin(
  { devices }: Pick<Group, 'devices'>,
  ...circles: readonly (readonly HeadlessDevice[])[]
): Promise<void> {
  const separate = async (device: HeadlessDevice): Promise<void> => {
    const isApart = (other: HeadlessDevice): boolean =>
      !circles.some((circle) => circle.includes(device) && circle.includes(other))
    const rules = JSON.stringify(devices.filter(isApart).map(portOf))
    const file = `${device.dataDir}.blocked`
    writeFileSync(`${file}.tmp`, rules)
    renameSync(`${file}.tmp`, file)
    await until(
      `${device.name} to close its links`,
      () => device.pid === 0 || readFileSync(`${file}.obeyed`, 'utf8') === rules,
    )
  }
  await Promise.all(devices.map(separate))
}

const ports = new WeakMap<HeadlessDevice, number>()

/** A device keeps its port, but has no api.json while it is stopped. */
function portOf(device: HeadlessDevice): number {
  if (device.pid !== 0) ports.set(device, Number(device.apiFile().peer.split(':').at(-1)))
  return ports.get(device) ?? 0
}
