/** The devices of a test with earlier releases, or with their data. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach } from 'vitest'
import { type StoredDevice, unpack } from '../features/upgrade/fixture.ts'
import { get } from '../features/upgrade/observe.ts'
import type { Story } from '../features/upgrade/stories/story.ts'
import { HeadlessDevice, here } from '../support/headless-device.ts'

/** Gives each test of the calling file a folder, and ends its devices. */
export function devicesPerTest(host = here) {
  let folder = ''
  const devices: HeadlessDevice[] = []
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quire-upgrade-'))
  })
  afterEach(async () => {
    await Promise.all(devices.splice(0).map((device) => device.end('SIGKILL')))
    rmSync(folder, { recursive: true, force: true })
  })

  const pathOf = (name: string) => join(folder, name)

  function start(
    name: string,
    from: { program?: string; stored?: StoredDevice; dir?: string; args?: string[] } = {},
  ) {
    const dir = from.dir ?? pathOf(name)
    if (from.stored) unpack(from.stored, dir)
    const device = new HeadlessDevice(name, dir, from.args, host).use(from.program)
    devices.push(device)
    return device.start()
  }

  /** Starts these devices of a story. Each learns the addresses of the others, in case a stored port was taken. */
  async function resume({ devices: stored }: Story, ...names: string[]) {
    const started = await Promise.all(names.map((name) => start(name, { stored: stored[name] })))
    for (const { deviceId, ready } of started) {
      for (const other of devices.filter((each) => each.pid !== 0 && each.deviceId !== deviceId))
        await other.call('POST', `/v1/devices/${deviceId}/address`, { address: ready.peer })
    }
    return started
  }

  return { devices, pathOf, start, resume }
}

export const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')
export const byTitle = (notes, title: string) =>
  notes.find((note) => note.title.toLowerCase().startsWith(title.toLowerCase()))
