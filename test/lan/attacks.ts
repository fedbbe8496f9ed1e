import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { setTimeout as wait } from 'node:timers/promises'
import { until } from '../support/headless-device.ts'
import { firstSeed } from '../support/volume.ts'
import type { Machine } from './machine.ts'
import { admit, areLinked, converge, refOf, type Scene, showCode, status, timed } from './scene.ts'
import type { Table } from './table.ts'

const cutOffMsMax = 1_000
const foundMax = 64
const slanderMs = 10_000
const fuzzPackets = 20_000
const fuzzSeed = firstSeed(7)
const grownMibMax = 50

/** Attacks by a removed device, and by an outsider on the network. */
export async function attacks(scene: Scene, table: Table): Promise<void> {
  const { machines } = scene
  const victim = machines.at(-1)
  const rest = machines.slice(0, -1)
  const [first] = rest
  if (victim === undefined || first === undefined) throw new Error('too few devices')
  const copy = `${victim.device.dataDir}-copy`
  await table.step(`${victim.name} is removed while it runs`, async () => {
    await victim.device.end('SIGKILL')
    cpSync(victim.device.dataDir, copy, { recursive: true })
    await victim.device.start()
    await until('all links', () => areLinked(machines))
    return removed(first, victim)
  })
  await table.step(`a copy of ${victim.name}’s files from before is started`, async () => {
    await victim.device.end('SIGKILL')
    rmSync(victim.device.dataDir, { recursive: true })
    cpSync(copy, victim.device.dataDir, { recursive: true })
    return returned(rest, victim)
  })
  await table.step(`${fuzzPackets} packets of nonsense, seed ${fuzzSeed}`, () =>
    fuzzed(scene, rest),
  )
  const spoofer = scene.lan.run(scene.outsider, 'test/lan/spoofer.ts', [
    `10.77.0.${scene.outsider}`,
  ])
  try {
    await spoofed(scene, { spoofer, first, joiner: victim, rest }, table)
  } finally {
    spoofer.kill('SIGKILL')
  }
}

/** The devices must keep working under fuzzed packets, and must not grow in memory. */
async function fuzzed(scene: Scene, rest: readonly Machine[]): Promise<string> {
  const before = rest.map(residentBytes)
  const at = `10.77.0.${scene.outsider}`
  const args = [at, String(fuzzSeed), String(fuzzPackets)]
  const fuzzer = scene.lan.run(scene.outsider, 'test/lan/fuzzer.ts', args)
  const [code] = await once(fuzzer, 'exit')
  if (code !== 0) throw new Error(`the fuzzer ended with ${code}`)
  if (!(await areLinked(rest))) throw new Error('links are gone')
  await converge(rest, 5_000)
  const grown = rest.map((machine, index) => residentBytes(machine) - (before[index] ?? 0))
  const worst = Math.round(Math.max(...grown) / 1024 ** 2)
  if (worst >= grownMibMax) throw new Error(`a device holds ${worst} MiB more`)
  return `all go on, none holds more than ${Math.max(0, worst)} MiB more`
}

function residentBytes({ device }: Machine): number {
  const [, kib = '0'] =
    /VmRSS:\s+([0-9]+) kB/.exec(readFileSync(`/proc/${device.pid}/status`, 'utf8')) ?? []
  return Number(kib) * 1024
}

async function isRemoved(machine: Machine): Promise<boolean> {
  return (await status(machine)).device.role === 'removed'
}

async function removed(by: Machine, victim: Machine): Promise<string> {
  const id = victim.device.deviceId
  const removal = await by.device.call('DELETE', `/v1/devices/${id}`)
  if (removal.status !== 200) throw new Error(`DELETE: ${JSON.stringify(removal.body)}`)
  const ms = await timed(() => until('it to know', () => isRemoved(victim), cutOffMsMax))
  const write = await victim.device.call('POST', '/v1/notes', { body: 'from outside' })
  if (write.status !== 410) throw new Error(`it still writes: ${write.status}`)
  return `cut off and told ${ms} ms after the answer; its writes are 410`
}

async function returned(rest: readonly Machine[], victim: Machine): Promise<string> {
  await victim.device.start()
  const made = await victim.device.call<{ id: string }>('POST', '/v1/notes?wait=0', {
    body: 'from outside',
  })
  // The members name the older copy, and not the removal, as their reason.
  const hasStopped = async () => /stopped syncing/.test((await status(victim)).trouble ?? '')
  const ms = await timed(() => until('it to know', hasStopped, 5_000))
  for (const { device, name } of rest) {
    const note = await device.call('GET', `/v1/notes/${made.body.id}`)
    if (note.status !== 404) throw new Error(`${name} has taken its note`)
  }
  return `refused by all, and told so after ${ms} ms; nobody has its note`
}

interface Spoofed {
  readonly spoofer: ChildProcess
  readonly first: Machine
  readonly joiner: Machine
  readonly rest: readonly Machine[]
}

async function spoofed(scene: Scene, of: Spoofed, table: Table): Promise<void> {
  const { spoofer, first, joiner, rest } = of
  await table.step('goodbyes, moves and 20,000 services forged by another host', async () => {
    if (spoofer.stdout !== null) await once(spoofer.stdout, 'data')
    const { term } = (await status(first)).cluster
    const stop = new AbortController()
    const writing = scene.ledger.write(rest, stop.signal)
    await wait(slanderMs)
    stop.abort()
    await writing
    if (!(await areLinked(rest))) throw new Error('links are gone')
    await converge(rest, 2_000)
    const { body } = await first.device.call<{ devices: unknown[] }>('GET', '/v1/discovery')
    if (body.devices.length > foundMax) throw new Error(`${body.devices.length} are listed`)
    if ((await status(first)).cluster.term !== term) throw new Error('there was an election')
    return `no link lost, no election, ${body.devices.length} devices listed`
  })
  await table.step(`${joiner.name}, in the middle of that, is found and added again`, async () => {
    const { code } = await showCode(joiner)
    const foundMs = await timed(() => refOf(first, joiner))
    const ref = await refOf(first, joiner)
    await admit(first, joiner, { ref, code, notes: 'bring' })
    await until('all links', () => areLinked(scene.machines))
    await converge(scene.machines, 10_000)
    return `found after ${foundMs} ms`
  })
}
