/** The values are those of the kernel's Documentation/ABI/testing/sysfs-class-power. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { batteryPollMs, PictureReading } from '../../../src-main/app/device/picture-reading.ts'
import { deviceOptionsOf, type ServeOptions } from '../../../src-main/entry/serve/options.ts'
import { isOnBattery } from '../../../src-main/storage/host/power-supply.ts'
import { Household, until } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { testOnLinux } from '../../support/skipping.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-power-'))
afterAll(() => rmSync(root, { recursive: true }))

function supplies(...all: Record<string, string | number>[]): string {
  const dir = mkdtempSync(join(root, 'class-'))
  for (const [index, files] of all.entries()) {
    mkdirSync(join(dir, `supply${index}`))
    for (const [name, value] of Object.entries(files))
      writeFileSync(join(dir, `supply${index}`, name), `${value}\n`)
  }
  return dir
}

const battery = (status: string) => ({ type: 'Battery', present: 1, status })
const mains = (online: number) => ({ type: 'Mains', online })
const usb = { type: 'USB', scope: 'System', online: 1 }
const mouse = { ...battery('Discharging'), scope: 'Device' }

test.for([
  ['an unplugged laptop', true, [mains(0), battery('Discharging')]],
  ['a laptop that charges', false, [mains(1), battery('Charging')]],
  ['a battery at its charge limit', false, [mains(1), battery('Not charging')]],
  ['a full battery that says it discharges', false, [mains(1), battery('Discharging')]],
  ['one of two batteries in use', true, [battery('Not charging'), battery('Discharging')]],
  ['a USB-C charger', false, [mains(0), usb, battery('Not charging')]],
  ['a USB-C charger that is too weak', true, [mains(0), usb, battery('Discharging')]],
  ['an empty battery bay', false, [{ ...battery('Discharging'), present: 0 }]],
  ['a desktop with a wireless mouse', false, [mouse]],
  ['a desktop with an idle USB-C port', false, [{ ...usb, online: 0 }]],
  ['a server', false, []],
])('%s is on battery: %s', async ([, expected, all]) => {
  expect(await isOnBattery(supplies(...all))).toBe(expected)
})

test('a system without the folder is not on battery', async () => {
  expect(await isOnBattery(join(root, 'missing'))).toBe(false)
})

test('the battery is looked at only while reading is on', async () => {
  const clock = new ManualClock()
  const look = vi.fn(async () => false)
  const settings = {
    current: {},
    save: (change) => Object.assign(settings.current, change),
    settled: async () => undefined,
  }
  const pictures = new PictureReading(settings, { clock, isOnBattery: look }, () => undefined)
  await pictures.followBattery()
  expect([look.mock.calls.length, clock.alarms]).toEqual([0, 0])
  await pictures.choose(['eng'])
  await pictures.choose(['eng', 'deu'])
  look.mockClear().mockResolvedValue(true)
  clock.advance(batteryPollMs - 1)
  expect(look).not.toHaveBeenCalled()
  clock.advance(1)
  await until('the pause', () => pictures.isPaused)
  expect(look).toHaveBeenCalledOnce()
  await pictures.choose([])
  expect([pictures.isPaused, clock.alarms]).toEqual([false, 0])
  await pictures.choose(['eng'])
  pictures.close()
  expect(clock.alarms).toBe(0)
})

testOnLinux(
  'an unplugged device pauses when reading is turned on, and after a restart',
  async () => {
    vi.stubEnv('QUIRE_POWER_SUPPLY_DIR', supplies(mains(0), battery('Discharging')))
    const household = new Household()
    onTestFinished(async () => {
      vi.unstubAllEnvs()
      await household.close()
    })
    const options = { isOnBattery: deviceOptionsOf({} as ServeOptions, root).isOnBattery }
    const dir = await household.newDir()
    const device = await household.start('Laptop', dir, options)
    expect(await run(device, 'pictures/choose', { languages: ['eng'] })).toMatchObject({
      isPaused: true,
    })
    await household.stop(device)
    const again = await household.start('Laptop', dir, options)
    await until('the pause', () => again.pictures.isPaused)
  },
)
