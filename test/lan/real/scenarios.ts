import { until } from '../../support/headless-device.ts'
import type { Machine } from '../machine.ts'
import type { Lan } from '../namespaces.ts'
import {
  admit,
  areLinked,
  makeScene,
  noteEverywhere,
  pairByRef,
  refOf,
  type Scene,
  showCode,
  status,
  timed,
} from '../scene.ts'
import {
  avahi,
  containers,
  firewalld,
  fullTunnel,
  hogOf5353,
  prepareUfw,
  ufw,
} from './neighbors.ts'
import { slowLinks } from './slow-links.ts'

/** A new note is everywhere within this, where devices find one another by themselves. */
const noteMsMax = 3_000
const linkedMsMax = 15_000
/** From the first typed address on. */
const typedMsMax = 10_000

/** Returns what was observed, or throws. */
type Scenario = () => Promise<string>

async function on(
  names: readonly string[],
  play: (scene: Scene, machines: readonly Machine[]) => Promise<string>,
  prepare?: (lan: Lan) => unknown,
): Promise<string> {
  const scene = await makeScene(names, prepare)
  try {
    return await play(scene, scene.machines)
  } finally {
    await scene.close()
  }
}

/** Each joiner is found by the first and added. */
async function grouped(machines: readonly Machine[]): Promise<number> {
  const [first, ...joiners] = machines
  return timed(async () => {
    if (first === undefined) throw new Error('a network without a device')
    for (const joiner of joiners) await pairByRef(first, joiner)
    await until('all links', () => areLinked(machines), linkedMsMax)
  })
}

interface Report {
  readonly findings: readonly { readonly what: string; readonly detail: string }[]
}

/** The doctor's finding on one topic. */
async function finding({ device }: Machine, what: string): Promise<string> {
  const { body } = await device.call<Report>('GET', '/v1/doctor')
  const found = body.findings.find((each) => each.what === what)
  if (found !== undefined) return found.detail
  const names = body.findings.map((each) => each.what).join(', ')
  throw new Error(`the doctor has no finding “${what}”, only: ${names}`)
}

/** A minute, or as many as `QUIRE_SLOW_MINUTES` says: how long a slow network is tested. */
const slowMs = () => 60_000 * Number(process.env.QUIRE_SLOW_MINUTES ?? 1)

const inMs = (ms: number) => `a new note is everywhere after ${ms} ms`

export const scenarios: Readonly<Record<string, Scenario>> = {
  'no route to anywhere but the cable': () =>
    on(['anna', 'bert'], async (_scene, machines) => {
      await grouped(machines)
      return inMs(await noteEverywhere(machines, noteMsMax))
    }),

  'beside avahi, which is started anew meanwhile': () =>
    on(['anna', 'bert', 'cleo'], async ({ lan }, machines) => {
      const programs = await Promise.all(machines.map(({ at }) => avahi(lan, at)))
      await grouped(machines.slice(0, 2))
      for (const program of programs) program.kill('SIGTERM')
      const anew = await Promise.all(machines.map(({ at }) => avahi(lan, at)))
      await grouped([machines[0], machines[2]].filter((each) => each !== undefined))
      const ms = await noteEverywhere(machines, noteMsMax)
      for (const program of anew) program.kill('SIGTERM')
      return inMs(ms)
    }),

  'a VPN takes all that is sent': () =>
    on(['anna', 'bert'], async ({ lan }, machines) => {
      const tunnel = await fullTunnel(lan, 1)
      await grouped(machines)
      const ms = await noteEverywhere(machines, noteMsMax)
      const leaked = tunnel.leaked()
      tunnel.close()
      if (leaked > 0) throw new Error(`${leaked} packets of ours left through the tunnel`)
      return `${inMs(ms)}; nothing of ours left through the tunnel`
    }),

  'a VPN comes up while one types': () =>
    on(['anna', 'bert'], async ({ lan }, machines) => {
      await grouped(machines)
      await noteEverywhere(machines, noteMsMax)
      const tunnel = await fullTunnel(lan, 1)
      const ms = await noteEverywhere(machines, noteMsMax)
      // Long enough for every interface to be looked at again, and for a question on each.
      const later = await noteEverywhere(machines, noteMsMax)
      tunnel.close()
      if (tunnel.leaked() > 0) throw new Error('packets of ours left through the tunnel')
      return `${inMs(Math.max(ms, later))}; nothing of ours left through the tunnel`
    }),

  'one device in two networks': () =>
    on(
      ['anna', 'bert', 'cleo'],
      async (_scene, machines) => {
        const [anna, bert, cleo] = machines as [Machine, Machine, Machine]
        await pairByRef(anna, bert)
        await pairByRef(anna, cleo)
        const pairs = [
          [anna, bert],
          [anna, cleo],
        ]
        await until('a link in each network', async () => {
          return (await Promise.all(pairs.map(areLinked))).every((are) => are)
        })
        await anna.device.call('POST', '/v1/leader', { deviceId: anna.device.deviceId })
        return inMs(await noteEverywhere(machines, noteMsMax))
      },
      (lan) => {
        lan.plug(1, 'eth1', 78)
        lan.ip(3, 'link', 'set', 'eth0', 'down')
        lan.plug(3, 'eth1', 78)
      },
    ),

  'a machine with containers shows the address that a neighbour can use': () =>
    on(
      ['anna', 'bert'],
      async (_scene, machines) => {
        const [anna, bert] = machines as [Machine, Machine]
        const { code, address } = await showCode(bert)
        if (!address.startsWith('10.77.0.2:')) throw new Error(`it shows ${address}`)
        await admit(anna, bert, { code, address })
        await until('all links', () => areLinked(machines), linkedMsMax)
        return `it shows ${address}; ${inMs(await noteEverywhere(machines, noteMsMax))}`
      },
      (lan) => containers(lan, 2),
    ),

  'a new network whose switch drops multicast; an address is typed for each': () =>
    on(['anna', 'bert', 'cleo'], async ({ lan }, machines) => {
      await grouped(machines)
      const [anna, ...others] = machines as [Machine, Machine, Machine]
      for (const { at } of machines) lan.block(at, 'udp dport 5353 drop')
      for (const { at } of machines) lan.ip(at, 'link', 'set', 'eth0', 'down')
      for (const { at } of machines) {
        lan.ip(at, 'addr', 'flush', 'dev', 'eth0')
        lan.ip(at, 'addr', 'add', `10.79.0.${at}/24`, 'dev', 'eth0')
        lan.ip(at, 'link', 'set', 'eth0', 'up')
      }
      await until('nobody to lead', async () => (await status(anna)).cluster.leaderId === null)
      const begun = performance.now()
      for (const { at, device } of others) {
        const port = device.apiFile().peer.split(':').at(-1)
        const path = `/v1/devices/${device.deviceId}/address`
        const response = await anna.device.call('POST', path, { address: `10.79.0.${at}:${port}` })
        if (response.status !== 200) throw new Error(JSON.stringify(response.body))
      }
      await noteEverywhere(machines, typedMsMax)
      const ms = Math.round(performance.now() - begun)
      if (ms > typedMsMax) throw new Error(`only after ${ms} ms`)
      return `a new note is everywhere ${ms} ms after the first address`
    }),

  'ufw on the new device: the member says so, and lets it in by a code of its own': () =>
    on(
      ['anna', 'bert', 'cleo'],
      async ({ lan }, machines) => {
        const [anna, , cleo] = machines as [Machine, Machine, Machine]
        await grouped(machines.slice(0, 2))
        await ufw(lan, 3, '--force', 'enable')
        const { code } = await showCode(cleo)
        const ref = await refOf(anna, cleo)
        const rejected = await anna.device.call<{ detail: string }>('POST', '/v1/devices', {
          ref,
          code,
        })
        if (!rejected.body.detail.includes('A firewall on')) throw new Error(rejected.body.detail)
        await cleo.device.call('DELETE', '/v1/pairing')
        const pairing = await anna.device.call<{ code: string; address: string }>(
          'POST',
          '/v1/pairing/host',
        )
        const { address, code: joinerCode } = pairing.body
        const coming = cleo.device.call('POST', '/v1/devices', { address, code: joinerCode })
        const isPrompting = async () =>
          (await anna.device.call<{ state: string }>('GET', '/v1/pairing')).body.state === 'asking'
        await until('the question whether it is let in', isPrompting)
        await anna.device.call('POST', '/v1/pairing/answer', { welcome: true })
        const came = await coming
        if (came.status !== 201) throw new Error(JSON.stringify(came.body))
        await until('all links', () => areLinked(machines), linkedMsMax)
        const ms = await noteEverywhere(machines, noteMsMax)
        return `“${rejected.body.detail}” ${inMs(ms)}`
      },
      (lan) => prepareUfw(lan, 3),
    ),

  'ufw on both members: they are awake, and the doctor says what opens it': () =>
    on(
      ['anna', 'bert'],
      async ({ lan }, machines) => {
        const [anna] = machines as [Machine, Machine]
        await grouped(machines)
        for (const { device } of machines) await device.end('SIGKILL')
        for (const { at } of machines) await ufw(lan, at, '--force', 'enable')
        for (const { device } of machines) await device.start()
        const word = 'A firewall is blocking'
        await until(
          'the firewall to be named',
          async () => (await status(anna)).sentence.includes(word),
          60_000,
        )
        const response = await finding(anna, 'Connection to bert')
        const [, command = ''] = /(sudo ufw allow [0-9]+\/tcp)$/.exec(response) ?? []
        const [, ...args] = command.split(' ').slice(1)
        if (args.length === 0) throw new Error(response)
        await ufw(lan, 1, ...args)
        await until('all links', () => areLinked(machines), linkedMsMax)
        return `“${response}” Once done, ${inMs(await noteEverywhere(machines, noteMsMax))}`
      },
      (lan) => {
        for (const machine of [1, 2]) prepareUfw(lan, machine)
      },
    ),

  'firewalld on one member: the other one calls': () =>
    on(['anna', 'bert'], async ({ lan }, machines) => {
      await grouped(machines)
      const program = await firewalld(lan, 1)
      for (const cable of [false, true]) lan.cable(1, cable)
      await until('all links', () => areLinked(machines), 60_000)
      const ms = await noteEverywhere(machines, noteMsMax)
      program.kill('SIGTERM')
      return inMs(ms)
    }),

  'another program keeps the port of multicast for itself': () =>
    on(
      ['anna'],
      async (_scene, machines) => {
        const [anna] = machines as [Machine]
        const response = await finding(anna, 'Device discovery')
        if (!response.includes('is using UDP port 5353')) throw new Error(response)
        return `“${response}”`
      },
      (lan) => hogOf5353(lan, 1),
    ),

  'IPv6 alone': () =>
    on(
      ['anna', 'bert', 'cleo'],
      async (_scene, machines) => {
        await grouped(machines)
        return inMs(await noteEverywhere(machines, noteMsMax))
      },
      (lan) => {
        for (const machine of [1, 2, 3]) {
          lan.ip(machine, 'addr', 'flush', 'dev', 'eth0', 'scope', 'global')
          lan.ip(machine, 'addr', 'add', `fd77::${machine}/64`, 'dev', 'eth0', 'nodad')
        }
      },
    ),

  'link-local IPv6 alone, each machine with another name for its interface': () =>
    on(
      ['anna', 'bert', 'cleo'],
      async (_scene, machines) => {
        await grouped(machines)
        return inMs(await noteEverywhere(machines, noteMsMax))
      },
      (lan) => {
        for (const machine of [1, 2, 3]) {
          lan.ip(machine, 'link', 'set', 'eth0', 'down')
          lan.ip(machine, 'addr', 'flush', 'dev', 'eth0')
          lan.ip(machine, 'link', 'set', 'eth0', 'name', `lan${machine}`)
          lan.ip(machine, 'link', 'set', `lan${machine}`, 'up')
        }
      },
    ),

  'a second of round trip': () =>
    on(['anna', 'bert', 'cleo'], async ({ lan }, machines) => {
      await grouped(machines)
      return slowLinks(lan, machines, slowMs())
    }),

  'an interface that is plugged in late': () =>
    on(
      ['anna', 'bert'],
      async ({ lan }, machines) => {
        lan.cable(2, true)
        await grouped(machines)
        return inMs(await noteEverywhere(machines, noteMsMax))
      },
      (lan) => lan.cable(2, false),
    ),
}
