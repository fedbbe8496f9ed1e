import { cp, rm } from 'node:fs/promises'
import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { windowMs } from '../../../src-main/network/identity/pairing.ts'
import { systemClock } from '../../../src-main/storage/host/system-clock.ts'
import type { Clock } from '../../../src-shared/basics/clock.ts'
import {
  applied,
  errorOf,
  Household,
  textOf,
  until,
  value,
  wait,
} from '../../app/support/devices.ts'
import { membersOn } from '../../app/support/operations.ts'
import { testWithLoopbackAddresses } from '../../support/skipping.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** Shows a code. After a start or a Recover even a device that is alone needs a moment to elect itself. */
async function hosted(device: Device) {
  await until('it has a leader', async () => (await device.status()).cluster.leaderId !== null)
  return value(await device.pairing.host())
}

/** A shows a code, and N types it. */
async function requestJoin(a: Device, n: Device, bring = false) {
  const { code, address } = await hosted(a)
  const adding = n.pairing.add({ ref: null, address, code: code ?? '', bring })
  return { adding, code, address }
}

const isPrompting = (a: Device) => async () => (await a.pairing.state()).state === 'asking'

test('an unreachable joiner types a member’s code and is admitted by the user there', async () => {
  const [a, b] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  const { id } = applied(await n.notes.create({ body: 'of N' }, wait))
  const { adding } = await requestJoin(a, n, true)
  await until('somebody is asked', isPrompting(a))
  expect(await a.pairing.state()).toMatchObject({ isHost: true, detail: 'Add N to your devices?' })
  // Nothing of the group has left it yet.
  expect((await a.status()).members).toHaveLength(2)
  expect((await n.pairing.state()).detail).toBe('Waiting for you to confirm on A.')
  await a.pairing.respond(true)
  const { deviceId } = value(await adding)
  expect(n.id).toBe(deviceId)
  await house.settled([a, b, n])
  await until('its notes came along', async () => (await textOf(b, id)) === 'of N')
  expect(await a.pairing.state()).toMatchObject({
    state: 'joined',
    detail: 'N was added.',
  })
})

test('a rejected joiner stays unchanged, and the code is used up', async () => {
  const [a] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  const before = n.id
  const { adding, code, address } = await requestJoin(a, n)
  await until('somebody is asked', isPrompting(a))
  await a.pairing.respond(false)
  expect(errorOf(await adding)).toMatchObject({ message: 'A declined to add this device.' })
  expect(n.id).toBe(before)
  expect((await a.status()).members).toHaveLength(2)
  const again = await n.pairing.add({ ref: null, address, code: code ?? '', bring: false })
  expect(again.ok).toBe(false)
})

test('a joiner with notes is asked first whether to bring them, and the code stays valid', async () => {
  const [a] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  applied(await n.notes.create({ body: 'of N' }, wait))
  const { adding } = await requestJoin(a, n)
  expect(errorOf(await adding)).toMatchObject({ kind: 'newcomer-has-notes' })
  expect((await a.pairing.state()).state).toBe('waiting')
})

test('a member without a leader is warned before a typed code takes it out of its group', async () => {
  const [laptop, desktop] = (await house.group('Laptop', 'Desktop')) as [Device, Device]
  const home = await house.start('Home')
  await house.stop(desktop)
  await until('it has no leader', async () => (await laptop.status()).cluster.leaderId === null)
  const { code, address } = await hosted(home)
  const request = { ref: null, address, code: code ?? '', bring: false }
  const leaving = expect.stringMatching(/stop syncing with Desktop.*group of Home/)
  value(await laptop.notes.create({ body: 'Groceries' }, { ms: 0 }))
  expect(errorOf(await laptop.pairing.add(request))).toMatchObject({
    kind: 'newcomer-has-notes',
    message: leaving,
  })
  const checked = await laptop.pairing.add({ ...request, bring: true, checkLeaving: true })
  expect(errorOf(checked)).toMatchObject({ kind: 'to-confirm', leaving })
  const adding = laptop.pairing.add({ ...request, bring: true })
  await until('the same code is accepted', isPrompting(home))
  await home.pairing.respond(true)
  expect(value(await adding).deviceId).toBe(laptop.id)
})

async function letIn(a: Device, n: Device, ...others: Device[]): Promise<void> {
  const before = n.id
  const { adding } = await requestJoin(a, n, true)
  await Promise.race([until('somebody is asked', isPrompting(a)), adding.then(value)])
  await a.pairing.respond(true)
  expect(value(await adding).deviceId).not.toBe(before)
  await house.settled([a, n, ...others])
}

test('a lone device can admit a joiner, and listens only while it shows the code', async () => {
  const a = await house.start('A')
  const n = await house.start('N')
  await hosted(a)
  expect(a.pairing.port).not.toBe(null)
  await a.pairing.close()
  await until('the port is closed', () => a.pairing.port === null)
  await letIn(a, n)
})

test('a lone device stops listening after a stranger has used up its code', async () => {
  const timers: (() => void)[] = []
  const after: Clock['after'] = (ms, call) => {
    if (ms === windowMs) timers.push(call)
    return systemClock.after(ms, call)
  }
  const a = await house.start('A', undefined, { clock: { ...systemClock, after } })
  const n = await house.start('N')
  const { code, address } = await hosted(a)
  const wrong = { ref: null, address, code: code === '000000' ? '000001' : '000000', bring: false }
  for (let tries = 0; tries < 3; tries++) await n.pairing.add(wrong)
  await until('it is void', async () => (await a.pairing.state()).state === 'burnt')
  timers.at(-1)?.()
  await until('the port is closed', () => a.pairing.port === null)
  expect((await a.pairing.state()).state).toBe('burnt')
})

test('a device without a leader admits no joiner', async () => {
  const [a, b] = (await house.group('A', 'B')) as [Device, Device]
  await house.stop(b)
  await until('A has no leader', async () => (await a.status()).cluster.leaderId === null)
  expect(errorOf(await a.pairing.host())).toMatchObject({ kind: 'not-now' })
})

test('an unreachable removed device rejoins with a member’s code, and cannot add devices itself', async () => {
  const [a, b] = (await house.group('A', 'B')) as [Device, Device]
  value(await membersOn(a).remove(b.id, null))
  await until('B knows', async () => (await b.status()).device.role === 'removed')
  const n = await house.start('N')
  const { code, address } = value(await n.pairing.open())
  const adding = await b.pairing.add({ ref: null, address, code: code ?? '', bring: true })
  expect(errorOf(adding)).toMatchObject({ kind: 'removed' })
  expect((await n.pairing.state()).state).toBe('waiting')
  await letIn(a, b)
})

async function pairWithBackup() {
  const dir = await house.newDir()
  const backup = await house.newDir()
  const a = await house.start('A')
  const b = await house.start('B', dir)
  await house.pair(a, b)
  await house.settled([a, b])
  await house.stop(b)
  await cp(dir, backup, { recursive: true })
  return { a, b: await house.start('B', dir), dir, backup }
}

test('a device restored from a backup rejoins by a member’s code after the other has recovered', async () => {
  const { a, b: original, dir, backup } = await pairWithBackup()
  const { id } = applied(await a.notes.create({ body: 'after the backup' }, wait))
  await house.settled([a, original])
  await house.stop(original)
  await rm(dir, { recursive: true })
  await cp(backup, dir, { recursive: true })
  const b = await house.start('B', dir)
  await until('B stands still', async () => (await b.status()).trouble?.includes('older copy'))
  await until('A may', async () => (await a.group.recovering()).allowed)
  value(await a.group.recover('A'))
  await letIn(a, b)
  expect(await textOf(b, id)).toBe('after the backup')
})

test('a device left behind by Recover rejoins by a member’s code and is asked about its notes', async () => {
  const dir = await house.newDir()
  const a = await house.start('A')
  let b = await house.start('B', dir)
  await house.pair(a, b)
  await house.settled([a, b])
  await house.stop(b)
  await until('A may', async () => (await a.group.recovering()).allowed)
  value(await a.group.recover('A'))
  await house.settled([a])
  b = await house.start('B', dir)
  const { id } = value(await b.notes.create({ body: 'of B' }, { ms: 0 }))
  expect(errorOf(await (await requestJoin(a, b)).adding)).toMatchObject({
    kind: 'newcomer-has-notes',
  })
  await letIn(a, b)
  await until('its note came along', async () => (await textOf(a, id)) === 'of B')
})

testWithLoopbackAddresses(
  'a clone that types a member’s code joins as a new device, and its original stays',
  async () => {
    const { a, b, backup } = await pairWithBackup()
    applied(await a.notes.create({ body: 'after the copy' }, wait))
    await house.settled([a, b])
    const copy = await house.start('B', backup, { listen: { host: '127.0.0.2', port: 0 } })
    await until('the copy knows', async () => (await copy.status()).trouble?.includes('copy'))
    await letIn(a, copy, b)
    const { id } = applied(await b.notes.create({ body: 'of the original' }, wait))
    await until('it is on the copy', async () => (await textOf(copy, id)) === 'of the original')
  },
)

test('typing a member’s code invalidates the device’s own code', async () => {
  const a = await house.start('A')
  const n = await house.start('N')
  const { code, address } = value(await n.pairing.open())
  const wrong = { ref: null, address, code: code === '000000' ? '000001' : '000000', bring: false }
  for (let tries = 0; tries < 3; tries++) await a.pairing.add(wrong)
  await until('it is void', async () => (await n.pairing.state()).state === 'burnt')
  await letIn(a, n)
  expect(errorOf(await a.pairing.add(wrong)).message).not.toContain(
    'A wrong code was entered three times',
  )
})

test('two devices that each show a code to let the other in, and type the other one, do not swap', async () => {
  const a = await house.start('A')
  const b = await house.start('B')
  const ofA = await hosted(a)
  const ofB = await hosted(b)
  const type = (on: Device, { code, address }: typeof ofA) =>
    on.pairing.add({ ref: null, address, code: code ?? '', bring: true })
  let isOver = false
  const both = Promise.all([type(a, ofB), type(b, ofA)]).finally(() => {
    isOver = true
  })
  await until('both have an answer', async () => {
    await Promise.all([a.pairing.respond(true), b.pairing.respond(true)])
    return isOver
  })
  const joined = (await both).filter(({ ok }) => ok).length
  expect(joined).toBeLessThan(2)
  for (const device of [a, b]) {
    applied(await device.notes.create({ body: 'it goes on' }, wait))
    expect((await device.status()).members).toHaveLength(1 + joined)
  }
})

test('a member’s code used up by wrong tries is reported, and the next code is long, also after a restart', async () => {
  const dir = await house.newDir()
  const a = await house.start('A', dir)
  const b = await house.start('B')
  const n = await house.start('N')
  await house.pair(a, b)
  await house.settled([a, b])
  const { code, address } = await hosted(a)
  const type = (typed: string) => n.pairing.add({ ref: null, address, code: typed, bring: false })
  for (let tries = 0; tries < 3; tries++) await type(code === '000000' ? '000001' : '000000')
  await until('it is void', async () => (await a.pairing.state()).state === 'burnt')
  expect((await a.pairing.state()).detail).toContain('from 127.0.0.1. If that wasn’t you')
  expect(errorOf(await type(code ?? '')).message).toContain('A wrong code was entered three times')
  await house.stop(a)
  const again = await house.start('A', dir)
  await house.settled([again, b])
  expect((await hosted(again)).code).toHaveLength(10)
})
