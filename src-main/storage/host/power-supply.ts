/** The battery on Linux, where Electron does not know it. See the kernel's Documentation/ABI/testing/sysfs-class-power. */
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'

export const powerSupplyDir = '/sys/class/power_supply'

/** False also for a computer without a battery, and if the system does not tell. */
export async function isOnBattery(dir: string): Promise<boolean> {
  const names = await readdir(dir).catch(() => [])
  const roles = await Promise.all(names.map((name) => roleOf(join(dir, name))))
  // Some firmware calls a full battery "Discharging" although the mains are connected.
  return roles.includes('draining') && !roles.includes('mains')
}

/** A USB-C port is not asked: it is also online with a charger that is too weak, or while it feeds a phone. */
async function roleOf(supply: string): Promise<'mains' | 'draining' | null> {
  const read = async (name: string): Promise<string> =>
    (await readFile(join(supply, name), 'utf8').catch(() => '')).trim()
  // The battery of a mouse or a headset.
  if ((await read('scope')) === 'Device') return null
  const type = await read('type')
  if (type === 'Mains') return Number(await read('online')) > 0 ? 'mains' : null
  if (type !== 'Battery' || (await read('present')) === '0') return null
  return (await read('status')) === 'Discharging' ? 'draining' : null
}
