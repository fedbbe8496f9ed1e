import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type StatusBody, until } from '../support/headless-device.ts'
import { areEqual, Ledger } from './ledger.ts'
import { Machine } from './machine.ts'
import { type Lan, makeLan } from './namespaces.ts'

interface Nearby {
  readonly devices: readonly {
    readonly ref: string
    readonly name: string
    readonly state: string
    readonly address: string
  }[]
}

/** A network with a device on each machine except the last, which is for the attacker. */
export interface Scene {
  readonly lan: Lan
  readonly machines: readonly Machine[]
  readonly outsider: number
  readonly ledger: Ledger
  close(): Promise<void>
}

/** `prepare` configures the network before the devices start. */
export async function makeScene(
  names: readonly string[],
  prepare: (lan: Lan) => unknown = () => undefined,
): Promise<Scene> {
  const folder = mkdtempSync(join(tmpdir(), 'quire-lan-'))
  const lan = makeLan(names.length + 1)
  await prepare(lan)
  const machines = await Promise.all(
    names.map((name, at) => Machine.make(lan, at + 1, { folder, name })),
  )
  // A run that is interrupted leaves no device behind.
  const interrupted = () => {
    for (const { device } of machines) device.signal('SIGKILL')
  }
  process.once('exit', interrupted)
  await Promise.all(machines.map(({ device }) => device.start()))
  return {
    lan,
    machines,
    outsider: names.length + 1,
    ledger: new Ledger(),
    close: async () => {
      process.off('exit', interrupted)
      await Promise.all(machines.map((machine) => machine.end()))
      lan.remove()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

export async function timed(doing: () => Promise<unknown>): Promise<number> {
  const begun = performance.now()
  await doing()
  return Math.round(performance.now() - begun)
}

export async function showCode({ device }: Machine): Promise<{ code: string; address: string }> {
  const opened = await device.call<{ code: string; address: string }>('POST', '/v1/pairing')
  if (opened.status !== 201) throw new Error(`pairing: ${JSON.stringify(opened.body)}`)
  return opened.body
}

/** Waits until a member discovers the joiner that shows a code, and returns its reference there. */
export async function refOf(member: Machine, joiner: Machine): Promise<string> {
  let ref: string | undefined
  await until(`${member.name} to find ${joiner.name}`, async () => {
    const { body } = await member.device.call<Nearby>('GET', '/v1/discovery')
    ref = body.devices.find(({ name, state }) => name === joiner.name && state === 'waiting')?.ref
    return ref !== undefined
  })
  return ref ?? ''
}

export async function admit(
  member: Machine,
  joiner: Machine,
  how: { code: string; notes?: 'bring' } & ({ ref: string } | { address: string }),
): Promise<void> {
  const added = await member.device.call<{ deviceId: string }>('POST', '/v1/devices', how)
  if (added.status !== 201) throw new Error(`devices: ${JSON.stringify(added.body)}`)
  await until('the newcomer to be a member', () => joiner.device.deviceId === added.body.deviceId)
}

export async function pairByRef(member: Machine, joiner: Machine): Promise<void> {
  const { code } = await showCode(joiner)
  await admit(member, joiner, { ref: await refOf(member, joiner), code })
}

export async function status({ device }: Machine): Promise<StatusBody> {
  return (await device.call<StatusBody>('GET', '/v1/status')).body
}

/** The leader, once all devices agree on it. */
export async function leader(machines: readonly Machine[]): Promise<Machine> {
  let found: Machine | undefined
  await until('a leader', async () => {
    const ids = new Set((await Promise.all(machines.map(status))).map((s) => s.cluster.leaderId))
    const [id] = ids
    found = machines.find(({ device }) => device.deviceId === id)
    return ids.size === 1 && found !== undefined
  })
  if (found === undefined) throw new Error('there is no leader')
  return found
}

/** Whether every device has a link to every other. */
export async function areLinked(machines: readonly Machine[]): Promise<boolean> {
  const ids = machines.map(({ device }) => device.deviceId)
  const views = await Promise.all(machines.map(status))
  return views.every(({ device, members }) =>
    ids.every((id) => id === device.id || members.find((each) => each.id === id)?.online === true),
  )
}

/** How long a new note takes to reach all devices. */
export function noteEverywhere(machines: readonly Machine[], msMax: number): Promise<number> {
  return timed(async () => {
    const [first, ...others] = machines
    const made = await first?.device.call<{ id: string }>('POST', '/v1/notes?wait=0', {
      body: 'new',
    })
    const path = `/v1/notes/${made?.body.id}`
    const isThere = async ({ device }: Machine) => (await device.call('GET', path)).status === 200
    const haveAll = async () => (await Promise.all(others.map(isThere))).every((is) => is)
    await until('the new note everywhere', haveAll, msMax)
  })
}

export function converge(machines: readonly Machine[], msMax: number): Promise<void> {
  return until('all devices to have the same notes', () => areEqual(machines), msMax)
}
