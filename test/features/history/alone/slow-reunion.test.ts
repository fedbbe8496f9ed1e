/** Reunions of two devices whose disks are slow. */
import { setTimeout as wait } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { tickMs } from '../../../../src-main/core/cluster/timing/raft-settings.ts'
import { NodeDisk } from '../../../../src-main/storage/host/node-disk.ts'
import { until, value } from '../../../app/support/devices.ts'
import { run } from '../../../app/support/operations.ts'
import { atRest } from '../past/support.ts'
import { Pair, shownText, shownVersions } from './pair.ts'

const flushMs = 200
const plan = '# Trip\n\nWe meet at the harbor.\n\n- socks\n- socks\n'
const changed = plan.replace('harbor', 'beach')

class SlowDisk extends NodeDisk {
  override async sync(name: string): Promise<void> {
    await wait(flushMs)
    return super.sync(name)
  }

  override async syncDir(dir: string): Promise<void> {
    await wait(flushMs)
    return super.syncDir(dir)
  }
}

test.each(['Laptop', 'Desktop'])(
  'a slip that was taken back stays only in History, when the %s is switched on last',
  async (last) => {
    const {
      pair,
      ids: [id],
    } = await Pair.withNotes(plan)
    const { house, dirs, clock } = pair
    await pair.part((desktop) => pair.write(desktop, id, changed))
    await pair.write(pair.laptop, id, 'x', plan)
    const [, slip, takenBack] = await shownVersions(pair.laptop, id)
    expect([slip.text, takenBack.text]).toEqual(['x', plan])
    await house.stop(pair.laptop)

    const shown = new Set<string>()
    const start = async (name: string): Promise<Device> => {
      const dir = dirs[name === 'Laptop' ? 0 : 1]
      const device = await house.start(name, dir, { clock, tickMs, disk: new SlowDisk(dir) })
      device.subscribe(async () => shown.add(await shownText(device, id)), ['applied'])
      return device
    }
    const first = await start(last === 'Laptop' ? 'Desktop' : 'Laptop')
    const { contact } = await first.member()
    await until('the first device to find itself alone', () => contact.isCutOff)
    const devices = [first, await start(last)]
    await atRest(...devices)

    for (const device of devices) {
      expect(await shownText(device, id)).toBe(changed)
      expect(value(await run(device, 'notes/reviews', { id }))).toEqual([])
      const kept = await until('the slip in History', async () =>
        (await shownVersions(device, id, false)).find(({ at }) => at === slip.at),
      )
      expect(kept.text).toContain('x')
    }
    expect([...shown].filter((text) => text !== plan)).toEqual([changed])
  },
)
