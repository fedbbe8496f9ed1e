import { expect, test } from 'vitest'
import { revocationsMax } from '../../../src-main/core/cluster/revocation-exchange.ts'
import { guestsMax } from '../../../src-main/features/guests/guest-host.ts'
import { confirmMsMax } from '../../../src-main/features/guests/phones/invitation.ts'
import { refreshEveryMs } from '../../../src-main/features/guests/phones/phones.ts'
import { phonesFile, saveLaterMs } from '../../../src-main/features/guests/phones/phones-file.ts'
import { revokedPhones } from '../../../src-main/features/guests/phones/revoked-phones.ts'
import { triesMax, windowMs } from '../../../src-main/network/identity/pairing.ts'
import { systemRandom } from '../../../src-main/storage/host/system-random.ts'
import { isDeviceId, isPhoneId, newPhoneId } from '../../../src-shared/basics/ids.ts'
import { errorOf, value } from '../../app/support/devices.ts'
import { Rig, settled } from './rig.ts'

const otherThan = (code: string) => (code === '000000' ? '000001' : '000000')
const textOn = async ({ disk }: Rig) =>
  Buffer.from(await disk.read(phonesFile.path, 0, 1e6)).toString()

test('a phone gets a token only after the user confirms, and the host stores only its hash', async () => {
  const rig = await new Rig().start()
  rig.collection = 'Work'
  const code = await rig.invite()
  const asked = rig.ask(` ${code.slice(0, 3)} ${code.slice(3)}`, ' Ada’s\u202e phone ')
  await settled()
  expect(await rig.phones.state()).toMatchObject({
    invitation: null,
    asking: { name: 'Ada’s phone', collection: 'Work' },
    phones: [],
  })
  expect(errorOf(await rig.ask(code)).kind).toBe('no-code')
  expect(await rig.phones.confirm(true)).toMatchObject({ outcome: 'paired', asking: null })
  const pairing = value(await asked)
  expect(pairing).toMatchObject({ hostId: '7', hostName: 'Laptop' })
  expect([isDeviceId(pairing.id), isPhoneId(pairing.id)]).toEqual([true, true])
  expect(await textOn(rig)).toContain(pairing.id)
  expect(await textOn(rig)).not.toContain(pairing.token)
  expect(errorOf(await rig.ask(code)).kind).toBe('no-code')
})

test('the last attempt still counts, and the host warns of the wrong ones', async () => {
  const rig = await new Rig().start()
  const code = await rig.invite()
  for (let tries = 1; tries < triesMax; tries++) {
    expect(errorOf(await rig.ask(otherThan(code))).kind).toBe('wrong-code')
  }
  expect((await rig.phones.state()).detail).toBe('A wrong code was entered. 1 attempt is left.')
  void rig.ask(code)
  await settled()
  expect((await rig.phones.state()).asking).toEqual({ name: 'Phone' })
})

test('a stranger burns the code: both ends say so, and a new code works', async () => {
  const rig = await new Rig().start()
  const code = await rig.invite()
  await Promise.all(Array.from({ length: triesMax }, () => rig.ask(otherThan(code))))
  expect(await rig.phones.state()).toMatchObject({
    invitation: null,
    outcome: 'burnt',
    detail: expect.stringContaining('somebody else on this network'),
  })
  expect(errorOf(await rig.ask(code)).kind).toBe('burnt')
  await rig.pair()
  expect(await rig.names()).toEqual(['Phone'])
})

test('a code lasts two minutes, and the confirmation as long again', async () => {
  const rig = await new Rig().start()
  const expired = await rig.invite()
  rig.clock.advance(windowMs)
  expect((await rig.phones.state()).outcome).toBe('expired')
  expect(errorOf(await rig.ask(expired)).kind).toBe('no-code')

  const code = await rig.invite()
  rig.clock.advance(windowMs - 1)
  const asked = rig.ask(code)
  await settled()
  await rig.pass(confirmMsMax - 1, 1_000)
  expect((await rig.phones.state()).asking).not.toBeNull()
  await rig.pass(1)
  expect(errorOf(await asked).kind).toBe('expired')
  expect((await rig.phones.confirm(true)).phones).toEqual([])
})

test.for([
  ['declined', ({ phones }: Rig) => phones.confirm(false)],
  ['canceled', ({ phones }: Rig) => phones.cancel()],
  ['overtaken by a new code', (rig: Rig) => rig.invite()],
  ['turned away with the listener', ({ phones }: Rig) => phones.turnOff()],
] as const)('a phone that is %s gets no token', async ([, act]) => {
  const rig = await new Rig().start()
  const asked = rig.ask(await rig.invite())
  await settled()
  await act(rig)
  expect(errorOf(await asked).kind).toBe('declined')
  expect((await rig.phones.confirm(true)).phones).toEqual([])
})

test('a phone that is canceled while it is being stored gets no token, and is not listed', async () => {
  const rig = await new Rig().start()
  const asked = rig.ask(await rig.invite())
  await settled()
  await Promise.all([rig.phones.confirm(true), rig.phones.cancel()])
  expect(errorOf(await asked).kind).toBe('declined')
  expect(await rig.names()).toEqual([])
})

test('a phone that leaves while the user is asked is not added', async () => {
  const rig = await new Rig().start()
  const code = await rig.invite()
  const socket = rig.openSocket('')
  socket.send(JSON.stringify({ kind: 'pair', code, name: 'Phone' }))
  socket.close()
  await settled()
  expect(await rig.phones.confirm(true)).toMatchObject({ outcome: 'failed', phones: [] })
})

test('lost answers use up no places, and the last place can be filled', async () => {
  const rig = await new Rig().start()
  for (let count = 1; count < guestsMax; count++) await rig.link(await rig.pair())
  const lost = [await rig.pair('Lost'), await rig.pair('Lost')]
  await rig.crash()
  await rig.link(await rig.pair('Last'))
  const numbered = Array.from({ length: guestsMax - 2 }, (_, at) => `Phone ${at + 2}`)
  expect(await rig.names()).toEqual(['Phone', ...numbered, 'Last'])
  for (const each of lost) expect((await rig.link(each)).status.connection).toBe('revoked')
  expect(errorOf(await rig.phones.invite()).message).toContain(`at most ${guestsMax} phones`)
  value(await rig.phones.revoke((await rig.phones.state()).phones[0].id))
  await rig.pair()
})

test('after a power cut at any step a token works, or the phone can pair again [V18]', async () => {
  for (let step = 1, isCut = true; isCut; step++) {
    const rig = await new Rig().start()
    const asked = rig.ask(await rig.invite())
    await settled()
    const cutAt = rig.disk.calls + step
    rig.disk.fault = ({ number }) => (number === cutAt ? { kind: 'cut' } : null)
    await rig.phones.confirm(true)
    const first = await asked
    const link = first.ok ? await rig.link(first.value) : null
    const wasServed = link?.status.connection === 'connected'
    link?.close()
    isCut = rig.disk.calls >= cutAt
    await rig.crash()
    if (first.ok) expect(rig.stored.get(first.value.id)?.isRevoked, `step ${step}`).toBe(false)
    await rig.link(await rig.pair('Second'))
    expect(await rig.names(), `step ${step}`).toEqual(wasServed ? ['Phone', 'Second'] : ['Second'])
  }
})

test('on a full disk no phone is added, and a revocation holds and is saved later', async () => {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  const link = await rig.link(pairing)
  const asked = rig.ask(await rig.invite(), 'Second')
  await settled()
  rig.disk.capacity = 0
  expect(await rig.phones.confirm(true)).toMatchObject({
    outcome: 'failed',
    detail: expect.stringContaining('couldn’t be saved'),
  })
  expect(errorOf(await asked).kind).toBe('failed')
  expect(errorOf(await rig.phones.revoke(pairing.id)).kind).toBe('stopped')
  expect(link.status.connection).toBe('revoked')
  rig.disk.capacity = Number.POSITIVE_INFINITY
  await rig.pass(saveLaterMs, 10_000)
  await rig.crash()
  expect(await rig.names()).toEqual([])
})

test('a revocation from another member closes the phone’s link, and is kept with a limited number of others [V58]', async () => {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  const link = await rig.link(pairing)
  let changes = 0
  const revocations = () => revokedPhones({ ...rig, changed: () => changes++ })
  const others = Array.from({ length: revocationsMax + 1 }, () => newPhoneId(systemRandom))
  revocations().receive(others)
  revocations().receive(others)
  expect([changes, link.status.connection]).toEqual([1, 'connected'])
  revocations().receive([pairing.id])
  await settled()
  expect([changes, link.status.connection]).toEqual([2, 'revoked'])
  await rig.crash()
  expect(revocations().list()).toEqual([pairing.id, ...others.slice(0, revocationsMax)])
  expect(rig.phones.names()).toEqual([{ id: pairing.id, name: 'Phone' }])
})

test('a phone is not served until its first contact is saved, however often it dials [V18]', async () => {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  rig.disk.capacity = 0
  const link = await rig.link(pairing)
  await rig.pass(2_000)
  expect(link.status.connection).toBe('offline')
  rig.disk.capacity = Number.POSITIVE_INFINITY
  await rig.pass(2_000)
  expect(link.status.connection).toBe('connected')
})

test('an invitation before the start leaves one listener', async () => {
  const rig = await new Rig().start()
  await rig.invite()
  rig.phones.start()
  await settled()
  expect(rig.starts).toBe(1)
})

test('contacts are saved once a minute and at the close, however often a phone connects', async () => {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  const first = await rig.link(pairing)
  first.close()
  await settled()
  const { calls } = rig.disk
  for (let count = 0; count < 59; count++) {
    await rig.pass(1_000)
    const link = await rig.link(pairing)
    link.close()
    await settled()
  }
  const lastContact = rig.clock.wall()
  expect(rig.disk.calls).toBe(calls)
  await rig.pass(1_000)
  await rig.crash()
  expect((await rig.phones.state()).phones).toMatchObject([{ lastContact, isConnected: false }])
  await rig.link(pairing)
  await rig.phones.close()
  expect(await textOn(rig)).toContain(rig.clock.wall())
})

test('a device without phones writes nothing and starts no listener', async () => {
  const rig = await new Rig().start()
  await rig.phones.cancel()
  value(await rig.phones.turnOff())
  await rig.phones.close()
  expect([await rig.disk.names(''), rig.starts, rig.clock.alarms]).toEqual([[], 0, 0])
})

test('the listener keeps its port through restarts and pauses, and waits for it while it is busy', async () => {
  const rig = await new Rig().start()
  rig.busyPorts.add(7847)
  const link = await rig.link(await rig.pair())
  const portOf = async () => (await rig.phones.state()).listener?.port
  expect(await portOf()).toBe(7848)
  rig.busyPorts.clear()
  rig.busyPorts.add(7848)
  await rig.crash()
  expect(await rig.phones.state()).toMatchObject({ listener: null, problem: 'The port is busy.' })
  rig.busyPorts.clear()
  await rig.pass(2 * refreshEveryMs)
  expect([await portOf(), link.status.connection]).toEqual([7848, 'connected'])

  rig.busyPorts.add(9000)
  expect(errorOf(await rig.phones.invite({ port: 9000 })).message).toBe('The port is busy.')
  expect(await portOf()).toBe(7848)
  value(await rig.phones.turnOff())
  await rig.crash()
  expect([await portOf(), await rig.names()]).toEqual([undefined, ['Phone']])
  await rig.invite()
  expect(await portOf()).toBe(7848)
})

test('behind a proxy it listens on loopback, unless another address is named for that', async () => {
  const rig = await new Rig().start()
  const proxy = 'https://notes.example.org'
  const hostAfter = async (options) => value(await rig.phones.invite(options)) && rig.request.host
  expect(await hostAfter({})).toBeNull()
  expect(await hostAfter({ host: '192.168.1.7' })).toBe('192.168.1.7')
  expect(await hostAfter({ proxy })).toBe('127.0.0.1')
  expect(await hostAfter({ host: '0.0.0.0' })).toBe('0.0.0.0')
  expect(await hostAfter({ proxy })).toBe('0.0.0.0')
  expect(await hostAfter({ proxy: null })).toBeNull()
})

test('a damaged table is reported, revokes nobody, and gives way to a new one', async () => {
  const rig = await new Rig().start()
  const pairing = await rig.pair()
  await rig.disk.truncate(phonesFile.path, 20)
  await rig.disk.sync(phonesFile.path)
  await rig.crash()
  expect((await rig.phones.state()).problem).toContain('is damaged')
  await rig.pair('Second')
  expect(await rig.phones.state()).toMatchObject({ problem: null, phones: [{ name: 'Second' }] })
  expect((await rig.link(pairing)).status.connection).toBe('offline')
})
