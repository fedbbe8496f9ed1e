/** Real devices that reach each other only where a router forwards a port. `test/lan/work-and-home.test.ts` has real routers. */
import { afterEach, describe, expect, test } from 'vitest'
import type { Device, DeviceOptions } from '../../../src-main/app/device/open-device.ts'
import { NameResolver } from '../../../src-main/network/transport/name-resolver.ts'
import { tlsChannel } from '../../../src-main/network/transport/tls-channel.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { fail } from '../../../src-shared/basics/outcome.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { membersOn } from '../../app/support/operations.ts'
import { TcpProxy } from '../../support/tcp-proxy.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const outside = 'home.example.net:4711'

/** A device with its data folder. It connects only where `routes` leads, which is to ports of this machine. */
class Machine {
  readonly routes: ((host: string, port: number) => number | null)[] = []
  device!: Device
  /** Refuses every connection after this many. */
  connectionsLeft = Number.POSITIVE_INFINITY
  readonly #name: string
  #dir: string | undefined

  constructor(name: string) {
    this.#name = name
  }

  get port(): number {
    return Number(this.device.peerAddress.split(':')[1])
  }

  async start(more: Partial<DeviceOptions> = {}): Promise<this> {
    this.#dir ??= await house.newDir()
    const resolver = new NameResolver(async (name) =>
      name === 'home.example.net' ? ['203.0.113.7'] : name === 'localhost' ? ['127.0.0.1'] : [],
    )
    const channel: DeviceOptions['channel'] = (credential) => {
      const real = tlsChannel(systemClock, credential, resolver)
      const connect: typeof real.connect = async (host, port, ...rest) => {
        const to = this.routes.map((route) => route(host, port)).find((each) => each !== null)
        if (to === undefined || this.connectionsLeft-- <= 0) return fail('EHOSTUNREACH')
        return real.connect('127.0.0.1', to, ...rest)
      }
      return { ...real, connect }
    }
    this.device = await house.start(this.#name, this.#dir, { channel, ...more })
    return this
  }

  stop(): Promise<void> {
    return house.stop(this.device)
  }

  async restart(): Promise<void> {
    await this.stop()
    await this.start()
  }

  reachesOutside(nas: Machine): void {
    this.routes.push((host, port) => (host === '203.0.113.7' && port === 4711 ? nas.port : null))
  }

  reachesLocally(other: Machine): void {
    this.routes.push((host, port) => (host === '127.0.0.1' && port === other.port ? port : null))
  }

  async addressesOf({ device }: Machine): Promise<readonly string[] | undefined> {
    return (await this.device.status()).members.find(({ id }) => id === device.id)?.addresses
  }
}

function machines(...names: string[]): Promise<Machine[]> {
  return Promise.all(names.map((name) => new Machine(name).start()))
}

async function pairLocally(member: Machine, joiner: Machine): Promise<void> {
  member.reachesLocally(joiner)
  joiner.reachesLocally(member)
  await house.pair(member.device, joiner.device)
  await house.settled([member.device, joiner.device])
}

type Shown = 'on the joiner' | 'on the member'

/** The NAS shows a code, and it is typed at work. */
async function typeCode(work: Machine, nas: Machine, shown: Shown, address = outside) {
  const { pairing } = nas.device
  const { code } = value(await (shown === 'on the joiner' ? pairing.open() : pairing.host(true)))
  const adding = work.device.pairing.add({
    ref: null,
    address,
    code: code ?? '',
    bring: false,
    queue: true,
  })
  if (shown === 'on the member') {
    await until('the question', async () => (await pairing.state()).state === 'asking')
    await pairing.respond(true)
  }
  return { adding }
}

async function expectInSync(one: Machine, other: Machine): Promise<void> {
  const { id } = value(await one.device.notes.create({ body: 'Call Bo' }, { ms: 0 }))
  await until('the note', async () => (await textOf(other.device, id)) === 'Call Bo')
}

describe.each<Shown>(['on the joiner', 'on the member'])(
  '[N16] with the code shown %s',
  (shown) => {
    const rolesOf = (work: Machine, nas: Machine) =>
      shown === 'on the joiner' ? [work, nas] : [nas, work]

    test('pairing finishes through a forwarded port, and the link returns after a restart of either side', async () => {
      const [work, nas] = await machines('Work', 'NAS')
      work.reachesOutside(nas)
      value(await (await typeCode(work, nas, shown)).adding)
      await house.settled([work.device, nas.device])
      for (const restarted of [work, nas]) {
        await restarted.restart()
        await expectInSync(work, nas)
      }
      expect((await work.addressesOf(nas))?.[0]).toBe(outside)
    })

    test('a waiting addition finishes through it, after a restart of both', async () => {
      const [work, nas, laptop] = await machines('Work', 'NAS', 'Laptop')
      const [member, joiner] = rolesOf(work, nas)
      await pairLocally(member, laptop)
      await laptop.stop()
      await until('no leader', async () => (await member.device.status()).cluster.leaderId === null)
      work.reachesOutside(nas)
      const { deviceId, queued } = value(await (await typeCode(work, nas, shown)).adding)
      expect(queued).toBe(true)
      await until('both wait', async () => (await nas.device.pairing.state()).state === 'queued')
      await work.restart()
      await nas.restart()
      await laptop.start()
      await until('the join', () => joiner.device.id === deviceId)
      await expectInSync(work, nas)
    })

    test('a pairing that is cut off after the code says so on both, and finishes after a restart of both', async () => {
      // With the app's own tick, the leader waits two minutes for a joiner.
      const work = await new Machine('Work').start({ tickMs: undefined })
      const nas = await new Machine('NAS').start({ tickMs: undefined })
      const [member, joiner] = rolesOf(work, nas)
      const before = joiner.device.id
      work.reachesOutside(nas)
      work.connectionsLeft = 1
      await typeCode(work, nas, shown)
      const stallOn = ({ device }: Machine) =>
        until('the stall', async () => (await device.pairing.state()).stall)
      expect(await stallOn(work)).toContain(
        `no connection to NAS. Quire has tried ${outside} and ${nas.device.peerAddress}.`,
      )
      expect(await stallOn(nas)).toContain(
        `no connection to Work. Quire has tried ${work.device.peerAddress}.`,
      )
      await joiner.restart()
      await member.stop()
      work.connectionsLeft = Number.POSITIVE_INFINITY
      await member.start()
      await until('the join', () => joiner.device.id !== before)
      await expectInSync(nas, work)
    })

    test('a tunnel at localhost is kept on the device that typed it, and no other hears of it', async () => {
      const [work, nas, laptop] = await machines('Work', 'NAS', 'Laptop')
      const tunnel = await TcpProxy.to(nas.port)
      const tunnelPort = tunnel.port
      const address = `localhost:${tunnelPort}`
      work.routes.push((_, port) => (port === tunnelPort ? port : null))
      value(await (await typeCode(work, nas, shown, address)).adding)
      await house.settled([work.device, nas.device])
      await work.restart()
      await expectInSync(work, nas)
      work.reachesLocally(laptop)
      await house.pair(work.device, laptop.device)
      await expectInSync(nas, laptop)
      expect((await work.addressesOf(nas))?.[0]).toBe(address)
      expect(await laptop.addressesOf(nas)).toEqual([nas.device.peerAddress])
      await tunnel.close()
    })
  },
)

test('[N16] a joiner that reaches only the NAS is added while another device leads', async () => {
  const [home, nas, work] = await machines('Home', 'NAS', 'Work')
  await pairLocally(home, nas)
  expect((await nas.device.status()).cluster.leaderId).toBe(home.device.id)
  const { id } = applied(await home.device.notes.create({ body: 'Plan' }, wait))
  work.reachesOutside(nas)
  value(await (await typeCode(work, nas, 'on the member')).adding)
  expect(await textOf(work.device, id)).toBe('Plan')
  await expectInSync(work, home)
})

test('[N16] a code that reconnects two members through a forwarded port leaves them connected after a restart', async () => {
  const [laptop, nas] = await machines('Laptop', 'NAS')
  await pairLocally(laptop, nas)
  laptop.routes.length = 0
  nas.routes.length = 0
  laptop.reachesOutside(nas)
  await nas.restart()
  for (const { device } of [laptop, nas])
    await until('no leader', async () => (await device.status()).cluster.leaderId === null)
  const { deviceId } = value(await (await typeCode(laptop, nas, 'on the joiner')).adding)
  expect(deviceId).toBe(nas.device.id)
  await laptop.restart()
  await expectInSync(laptop, nas)
})

test('[N16] the other members learn the typed address, so a waiting addition finishes without its host', async () => {
  const [work, nas, laptop] = await machines('Work', 'NAS', 'Laptop')
  await pairLocally(work, laptop)
  await work.stop()
  await until('no leader', async () => (await laptop.device.status()).cluster.leaderId === null)
  laptop.reachesOutside(nas)
  const { deviceId } = value(await (await typeCode(laptop, nas, 'on the joiner')).adding)
  await nas.stop()
  await work.start()
  await until('the addition', async () => {
    const [here, there] = await Promise.all([laptop.device.status(), work.device.status()])
    return (
      here.queuedAdditions?.[0]?.state === 'added' &&
      there.cluster.appliedIndex >= here.cluster.appliedIndex
    )
  })
  await laptop.stop()
  work.reachesOutside(nas)
  await nas.start()
  await until('the join', () => nas.device.id === deviceId)
})

test('a laptop that was paired at home finds the NAS from elsewhere, by its public address', async () => {
  const laptop = await new Machine('Laptop').start()
  const nas = await new Machine('NAS').start({ publicAddress: outside })
  const local = nas.device.peerAddress
  // The router does not forward from inside.
  laptop.reachesLocally(nas)
  const { code, address, otherAddresses } = value(await nas.device.pairing.open())
  expect([address, otherAddresses]).toEqual([outside, [local]])
  value(
    await laptop.device.pairing.add({ ref: null, address: local, code: code ?? '', bring: false }),
  )
  await nas.restart()
  await expectInSync(laptop, nas)
  laptop.routes.length = 0
  laptop.reachesOutside(nas)
  await laptop.restart()
  await expectInSync(nas, laptop)
})

test('a public address is remembered until it is replaced or removed', async () => {
  const nas = await new Machine('NAS').start({ publicAddress: outside })
  const shownAfter = async (more: Partial<DeviceOptions>) => {
    await nas.stop()
    await nas.start(more)
    return value(await nas.device.pairing.open()).address
  }
  expect(await shownAfter({})).toBe(outside)
  expect(await shownAfter({ publicAddress: 'nas:1' })).toBe('nas:1')
  expect(await shownAfter({ publicAddress: null })).toBe(nas.device.peerAddress)
  expect(await shownAfter({})).toBe(nas.device.peerAddress)
})

test('an address that is entered while the device is connected is used on another network', async () => {
  const [laptop, nas] = await machines('Laptop', 'NAS')
  await pairLocally(laptop, nas)
  const { detail } = value(await membersOn(laptop.device).reach(nas.device.id, outside))
  expect(detail).toContain('The address is saved')
  laptop.routes.length = 0
  nas.routes.length = 0
  laptop.reachesOutside(nas)
  await laptop.restart()
  await expectInSync(laptop, nas)
})
