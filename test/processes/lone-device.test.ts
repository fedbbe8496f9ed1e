/** Which sockets a device opens with the default options. Every one is recorded, and none reaches beyond loopback. */
import { Server } from 'node:net'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Household, until, value } from '../app/support/devices.ts'

const multicast = vi.hoisted(() => ({ sessions: 0, advertised: [] }))
vi.mock('../../src-main/network/mdns/bonjour.ts', () => ({
  bonjourMulticast: () => ({
    open: () => {
      multicast.sessions += 1
      return {
        advertise: (service) => service !== null && multicast.advertised.push(service.txt.s),
        browse: () => undefined,
        close: async () => {
          multicast.sessions -= 1
        },
      }
    },
  }),
}))
vi.mock('node:os', async (original) => ({ ...(await original()), networkInterfaces: () => ({}) }))

const defaults = { listen: { host: null, port: 0 }, discovery: true }
let house: Household
/** The ports that were to be opened on all addresses. */
let onNetwork: number[]
/** Another program has this port on a network address, which a test on loopback does not show. */
let takenOnNetwork: number | null

beforeEach(() => {
  house = new Household()
  onNetwork = []
  takenOnNetwork = null
  multicast.advertised = []
  const { listen } = Server.prototype
  vi.spyOn(Server.prototype, 'listen').mockImplementation(function (options, ready) {
    if (options.port === undefined || options.host === '127.0.0.1')
      return listen.call(this, options, ready)
    onNetwork.push(options.port)
    if (options.port !== takenOnNetwork)
      return listen.call(this, { ...options, host: '127.0.0.1' }, ready)
    setImmediate(() =>
      this.emit('error', Object.assign(new Error('in use'), { code: 'EADDRINUSE' })),
    )
    return this
  })
})
afterEach(async () => {
  await house.close()
  vi.restoreAllMocks()
  expect(multicast.sessions).toBe(0)
})

const portOf = (device) => Number(device.peerAddress.split(':').at(-1))

test('a device that is alone opens nothing on the network, at its first start or later, until it shows a code', async () => {
  const dir = await house.newDir()
  const first = await house.start('Laptop', dir, defaults)
  const port = portOf(first)
  expect(await first.status()).not.toHaveProperty('isDiscoveryOff')
  first.woke()
  await house.stop(first)
  const device = await house.start('Laptop', dir, defaults)
  expect([port > 0, portOf(device)]).toEqual([true, port])
  await vi.dynamicImportSettled()
  expect([onNetwork, multicast]).toEqual([[], { sessions: 0, advertised: [] }])

  value(await device.pairing.open())
  await vi.dynamicImportSettled()
  expect([onNetwork, multicast]).toEqual([[port], { sessions: 1, advertised: ['waiting'] }])
  await device.pairing.close()
  await until('the sockets close', () => device.pairing.port === null && multicast.sessions === 0)
})

test('looking for devices starts discovery, but opens no port and announces nothing', async () => {
  const device = await house.start('Laptop', undefined, defaults)
  expect(await device.pairing.nearby()).toEqual([])
  await vi.dynamicImportSettled()
  expect([onNetwork, multicast]).toEqual([[], { sessions: 1, advertised: [] }])
})

test('members listen and announce from their start, on another port if theirs is taken', async () => {
  const dir = await house.newDir()
  const laptop = await house.start('Laptop', dir, defaults)
  const desktop = await house.start('Desktop', undefined, defaults)
  await house.pair(laptop, desktop)
  await house.settled([laptop, desktop])
  takenOnNetwork = portOf(laptop)
  await house.stop(laptop)
  multicast.advertised = []

  const again = await house.start('Laptop', dir, defaults)
  expect([again.pairing.port, portOf(again) === takenOnNetwork]).toEqual([portOf(again), false])
  await vi.dynamicImportSettled()
  expect(multicast.sessions).toBe(2)
  expect(multicast.advertised).toContain('other')
  await house.settled([again, desktop])
})
