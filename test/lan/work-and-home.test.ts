/**
 * Work is behind a NAT that drops inbound connections. Home and a NAS are behind a router that forwards one port to the NAS. Both
 * networks have the same private range: Work has Home's address, and the machine beside Work has that of the NAS.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { create, get, send, settled } from '../features/upgrade/observe.ts'
import { type HeadlessDevice, until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { skipped } from '../support/skipping.ts'
import { Machine } from './machine.ts'
import { filtersSkipReason, type Lan, makeLan } from './namespaces.ts'
import { HostsFiles, makeRouter, putBehindRouter } from './routers.ts'

const workRouter = 1
const homeRouter = 2
const workNetwork = 1
const homeNetwork = 2
const places = {
  Work: { at: 3, network: workNetwork, ip: '192.168.1.10' },
  Neighbor: { at: 4, network: workNetwork, ip: '192.168.1.20' },
  Home: { at: 5, network: homeNetwork, ip: '192.168.1.10' },
  NAS: { at: 6, network: homeNetwork, ip: '192.168.1.20' },
} as const

const hostName = 'home.example.net'
const homeIp = `10.77.0.${homeRouter}`
const byName = `${hostName}:14711`
const inside = '192.168.1.20:4711'
const named = ['--public-address', byName]

let folder = ''
let lan: Lan
let hosts: HostsFiles
let machines: Machine[] = []

async function start(name: keyof typeof places, args: readonly string[] = [], program?: string) {
  const of = { folder, name, args: ['--peer-port', '4711', ...args] }
  const machine = await Machine.make(lan, places[name].at, of)
  machines.push(machine)
  return machine.device.use(program).start()
}

/** The joiner shows the code. */
async function add(member: HeadlessDevice, joiner: HeadlessDevice, address: string, queue = false) {
  const { code } = await send(joiner, 'POST', '/v1/pairing')
  return member.call('POST', '/v1/devices', { code, address, queue })
}

/** The member shows the code. */
async function enter(
  joiner: HeadlessDevice,
  member: HeadlessDevice,
  address: string,
  queue = false,
) {
  const { code } = await send(member, 'POST', `/v1/pairing/host?queue=${queue}`)
  const entering = joiner.call('POST', '/v1/devices', { code, address, queue })
  await until('the question', async () => (await get(member, '/v1/pairing')).state === 'asking')
  await send(member, 'POST', '/v1/pairing/answer', { welcome: true })
  return entering
}

async function pairLocally(member: HeadlessDevice, joiner: HeadlessDevice): Promise<void> {
  expect(await add(member, joiner, inside)).toMatchObject({ status: 201 })
  await settled(member, joiner)
}

async function expectNoteTravels(from: HeadlessDevice, to: HeadlessDevice): Promise<void> {
  const body = `From ${from.name}`
  const id = await create(from, { body }, '?wait=0')
  await until(`${to.name} to have the note of ${from.name}`, async () => {
    const note = (await to.call('GET', `/v1/notes/${id}`)).body
    return (note.draft ?? note.body) === body
  })
}

async function stopUntilLeaderless(stopped: HeadlessDevice, other: HeadlessDevice): Promise<void> {
  await stopped.end('SIGTERM')
  await until('no leader', async () => (await get(other, '/v1/status')).cluster.leaderId === null)
}

async function killAndStart(...devices: HeadlessDevice[]): Promise<void> {
  for (const device of devices) await device.end('SIGKILL')
  for (const device of devices) await device.start()
}

async function findingOn(device: HeadlessDevice, other: HeadlessDevice): Promise<string> {
  const { findings } = await get(device, '/v1/doctor')
  return findings.find(({ what }) => what === `Connection to ${other.name}`).detail
}

const reason = filtersSkipReason()
if (reason !== null) skipped('work and home behind routers', reason)
else sceneTests()

function sceneTests(): void {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quire-lan-'))
    lan = makeLan(6)
    hosts = new HostsFiles(lan)
    hosts.set({ [hostName]: homeIp })
    makeRouter(lan, workRouter, workNetwork)
    makeRouter(lan, homeRouter, homeNetwork, { outsidePort: 14711, to: inside })
    for (const { at, network, ip } of Object.values(places)) putBehindRouter(lan, at, network, ip)
  })

  afterEach(async () => {
    await Promise.all(machines.map((machine) => machine.end()))
    machines = []
    lan.remove()
    hosts.remove()
    rmSync(folder, { recursive: true, force: true })
  })

  test('the manual’s household is set up, and follows a name whose address changes overnight', async () => {
    const [home, nas, work, neighbor] = await Promise.all([
      start('Home'),
      start('NAS', named),
      start('Work'),
      start('Neighbor'),
    ])
    await send(neighbor, 'POST', '/v1/pairing/host')
    const { code, address } = await send(nas, 'POST', '/v1/pairing')
    expect(address).toBe(byName)
    const nearby = async () => (await get(home, '/v1/discovery')).devices
    await until('the NAS nearby', async () => (await nearby())[0]?.state === 'waiting')
    expect(await nearby()).toMatchObject([{ name: 'NAS', address: inside }])
    await send(home, 'POST', '/v1/devices', { code, address: inside })
    await settled(home, nas)
    expect((await get(nas, '/v1/status')).cluster.leaderId).toBe(home.deviceId)
    expect(await enter(work, nas, byName)).toMatchObject({ status: 201 })
    await settled(home, nas, work)
    await expectNoteTravels(work, home)

    await home.end('SIGTERM')
    lan.move(homeRouter, homeIp, '10.77.0.99')
    lan.ip(workRouter, 'neigh', 'flush', 'all')
    hosts.set({})
    await killAndStart(work)
    await send(neighbor, 'POST', '/v1/pairing/host')
    const finding = await findingOn(work, nas)
    expect(finding).toContain(`${byName}: The name couldn’t be found.`)
    expect(finding).toContain(`${inside}: Another device has this address now.`)
    hosts.set({ [hostName]: homeIp })
    expect(await findingOn(work, nas)).toMatch(/:14711: (No response|The address is unreachable)/)
    hosts.set({ [hostName]: '10.77.0.99' })
    const written = await work.call('POST', '/v1/notes?wait=60000', { body: 'Morning' })
    expect(written.status).toBe(201)

    await stopUntilLeaderless(nas, work)
    expect(await findingOn(work, nas)).toContain(`${byName}: The port is closed`)
  })

  test('[N16] Work adds a NAS that has no public address of its own, and a waiting addition of Home follows', async () => {
    const [home, nas, work] = await Promise.all([start('Home'), start('NAS'), start('Work')])
    expect(await add(work, nas, byName)).toMatchObject({ status: 201 })
    await settled(work, nas)
    await stopUntilLeaderless(work, nas)
    const { status, body } = await enter(home, nas, inside, true)
    expect(status).toBe(202)
    await work.start()
    await until('Home to join', () => home.deviceId === body.deviceId)
    await expectNoteTravels(home, work)
  })

  test('[N16] Work waits to be added through the forwarded port, over a kill of both sides', async () => {
    const [home, nas, work] = await Promise.all([start('Home'), start('NAS'), start('Work')])
    await pairLocally(home, nas)
    await stopUntilLeaderless(home, nas)
    const { status, body } = await enter(work, nas, byName, true)
    expect(status).toBe(202)
    await until('the NAS to wait', async () => (await get(nas, '/v1/pairing')).state === 'queued')
    await killAndStart(work, nas)
    await home.start()
    await until('Work to join', () => work.deviceId === body.deviceId)
    await expectNoteTravels(work, home)
  })

  test('[N16] the NAS waits to be added through the forwarded port, over a kill of both sides', async () => {
    const [second, nas, work] = await Promise.all([start('Neighbor'), start('NAS'), start('Work')])
    await pairLocally(work, second)
    await stopUntilLeaderless(second, work)
    const { status, body } = await add(work, nas, byName, true)
    expect(status).toBe(202)
    await killAndStart(work, nas)
    await second.start()
    await until('the NAS to join', () => nas.deviceId === body.deviceId)
    await expectNoteTravels(nas, second)
  })

  test.for(['NAS', 'Home'])(
    'Work joins by name while %s runs the previous release',
    async (old, context) => {
      const program = await releaseOrSkip(context, previousRelease)
      const [home, nas, work] = await Promise.all([
        start('Home', [], old === 'Home' ? program : undefined),
        start('NAS', named, old === 'NAS' ? program : undefined),
        start('Work'),
      ])
      await pairLocally(home, nas)
      expect(await enter(work, nas, byName)).toMatchObject({ status: 201 })
      await settled(home, nas, work)
      await expectNoteTravels(work, home)
      await expectNoteTravels(home, work)
      expect(await findingOn(nas, work)).toBe('Connected.')
    },
  )
}
