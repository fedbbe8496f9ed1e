/** Real processes that are killed during pairing. A device's progress is read from its files. */
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, watch } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as turn } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import {
  HeadlessDevice,
  leaderOf,
  type StatusBody,
  startGroup,
  until,
} from '../support/headless-device.ts'

let folder = ''
let devices: HeadlessDevice[] = []
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quire-joining-'))
})
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  devices = []
  rmSync(folder, { recursive: true, force: true })
})

async function started(...names: string[]): Promise<HeadlessDevice[]> {
  devices = names.map((name) => new HeadlessDevice(name, join(folder, name)))
  await Promise.all(devices.map((device) => device.start()))
  return devices
}

type Status = StatusBody & { readonly cluster: { readonly id: string } }
const statusOf = async (device: HeadlessDevice) =>
  (await device.call<Status>('GET', '/v1/status')).body
const presentIn = ({ members }: Status) => members.filter(({ removed }) => !removed)
const textsOf = async (device: HeadlessDevice) => {
  const { body } = await device.call<{ notes: { title: string }[] }>('GET', '/v1/notes')
  return body.notes.map(({ title }) => title).sort()
}
/** A device that was away may still be receiving them when the group is one again. */
async function haveAll(all: readonly HeadlessDevice[], titles: readonly string[]): Promise<void> {
  for (const device of all) {
    await until(
      `${titles.join(', ')} on ${device.name}`,
      async () => isDeepStrictEqual(await textsOf(device), titles),
      60_000,
    )
  }
}
const write = async (device: HeadlessDevice, body: string) => {
  const { status } = await device.call('POST', '/v1/notes', { body })
  expect([201, 202]).toContain(status)
}

/** The answer is for whoever wants it: most of these joinings are cut short. */
async function add(member: HeadlessDevice, joiner: HeadlessDevice) {
  const code = await joiner.call('POST', '/v1/pairing')
  return { answer: member.call('POST', '/v1/devices', { ...code.body, notes: 'bring' }) }
}

async function seen(what: string, check: () => boolean): Promise<void> {
  const deadline = performance.now() + 240_000
  while (!check()) {
    if (performance.now() > deadline) throw new Error(`not seen: ${what}`)
    await turn()
  }
}

const invitationOf = ({ dataDir }: HeadlessDevice) => join(dataDir, 'joining', 'invitation.json')
const isInvited = (device: HeadlessDevice) => existsSync(invitationOf(device))
const isConfirmed = (device: HeadlessDevice) =>
  isInvited(device) && /"isHeard":true/.test(readFileSync(invitationOf(device), 'utf8'))

async function areOne(all: readonly HeadlessDevice[], voters: number): Promise<void> {
  await until('one group', async () => {
    const statuses = await Promise.all(all.map(statusOf))
    const groups = new Set(statuses.map(({ cluster }) => cluster.id))
    return (
      groups.size === 1 &&
      statuses.every(
        (status) =>
          status.cluster.leaderId !== null &&
          status.outbox.pending === 0 &&
          presentIn(status).filter(({ role }) => role === 'voter').length === voters,
      )
    )
  })
}

/** Whether the switch has begun. On a busy machine its file can come and go between two looks. */
function watchSwitch({ dataDir }: HeadlessDevice): () => boolean {
  let hasBegun = false
  const watcher = watch(dataDir, (_event, name) => {
    hasBegun ||= name === 'switch.json'
  })
  onTestFinished(() => watcher.close())
  return () => hasBegun || existsSync(join(dataDir, 'switch.json'))
}

for (const [step, watchStep] of [
  ['it has the invitation', (device) => () => isInvited(device)],
  ['the group has heard from it', (device) => () => isConfirmed(device)],
  ['one membership takes the other’s place', watchSwitch],
] satisfies [string, (device: HeadlessDevice) => () => boolean][]) {
  test(`a joiner killed when ${step} costs the group no majority, and continues after a restart`, async () => {
    const [member, joiner] = (await started('Laptop', 'NAS')) as [HeadlessDevice, HeadlessDevice]
    await write(joiner, 'brought along')
    const isThere = watchStep(joiner)
    const { answer } = await add(member, joiner)
    await seen(step, isThere)
    await joiner.end('SIGKILL')
    await write(member, 'written meanwhile')
    expect((await statusOf(member)).cluster.leaderId).toBe(member.deviceId)
    await joiner.start()
    await write(joiner, 'written when it was back')
    await areOne([member, joiner], 2)
    expect((await answer).status).toBe(201)
    await haveAll(
      [member, joiner],
      ['brought along', 'written meanwhile', 'written when it was back'],
    )
  })
}

test('two devices that type each other’s code end in one group, or are both rejected and can try again', async () => {
  const [one, other] = (await started('Laptop', 'NAS')) as [HeadlessDevice, HeadlessDevice]
  await write(one, 'of the laptop')
  await write(other, 'of the NAS')
  const codes = await Promise.all([one, other].map((device) => device.call('POST', '/v1/pairing')))
  const request = (at: number) => ({ ...codes[at]?.body, notes: 'bring' })
  const responses = await Promise.all([
    one.call<{ detail?: string }>('POST', '/v1/devices', request(1)),
    other.call<{ detail?: string }>('POST', '/v1/devices', request(0)),
  ])
  const added = responses.filter(({ status }) => status === 201)
  expect(added.length).toBeLessThan(2)
  for (const { status, body } of responses) {
    if (status !== 201) expect([status, body.detail]).toEqual([409, expect.any(String)])
  }
  if (added.length === 0) {
    expect((await one.call('POST', '/v1/devices', request(1))).status).toBe(201)
  }
  await areOne([one, other], 2)
  await haveAll([one, other], ['of the NAS', 'of the laptop'])
})

test('idle connections do not block a joiner, and after guessing the next code tolerates any number of tries', async () => {
  const [member, joiner] = (await started('Laptop', 'NAS')) as [HeadlessDevice, HeadlessDevice]
  const opened = await joiner.call<{ code: string; address: string }>('POST', '/v1/pairing')
  const { address } = opened.body
  const [host = '', port] = address.split(':')
  const silent = Array.from({ length: 6 }, () => connect({ host, port: Number(port) }))
  for (const socket of silent) socket.on('error', () => undefined)
  await Promise.all(silent.map((socket) => once(socket, 'connect')))
  const guess = async (code: string) =>
    (await member.call<{ detail: string }>('POST', '/v1/devices', { address, code })).status
  const wrong = (code: string) => code.replace(/.$/, (last) => String((Number(last) + 1) % 10))
  for (let tries = 0; tries < 3; tries++) expect(await guess(wrong(opened.body.code))).toBe(403)
  expect(await guess(opened.body.code)).toBe(410)
  const { body } = await joiner.call<{ detail: string }>('GET', '/v1/pairing')
  expect(body.detail).toContain('127.0.0.1')
  const long = await joiner.call<{ code: string }>('POST', '/v1/pairing')
  expect(long.body.code).toMatch(/^[0-9]{10}$/)
  for (let tries = 0; tries < 8; tries++) expect(await guess(wrong(long.body.code))).toBe(403)
  expect(await guess(long.body.code)).toBe(201)
  for (const socket of silent) socket.destroy()
})

for (const victim of ['the device that adds it', 'the leader'] as const) {
  test(`with three devices, ${victim} dies while a fourth joins: the others go on, and all come together`, async () => {
    const { devices: three, close } = await startGroup(['Laptop', 'Desktop', 'Pi'])
    try {
      const leader = await leaderOf(three)
      const adding = three.find((device) => device !== leader) as HeadlessDevice
      const [joiner] = (await started('NAS')) as [HeadlessDevice]
      await write(joiner, 'brought along')
      const { answer } = await add(adding, joiner)
      answer.catch(() => undefined) // of a device that is killed none comes
      await seen('the invitation', () => isInvited(joiner))
      const dead = victim === 'the leader' ? leader : adding
      await dead.end('SIGKILL')
      await write(joiner, 'written meanwhile')
      const others = three.filter((device) => device !== dead)
      await areOne([...others, joiner], 3)
      await dead.start()
      await areOne([...three, joiner], 3)
      await haveAll([...three, joiner], ['brought along', 'written meanwhile'])
    } finally {
      await close()
    }
  })
}
