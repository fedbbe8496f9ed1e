import { afterEach, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device.ts'
import { applied, Household, refusal, textOf, until, value, wait } from '../support/devices.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

/** A shows a code, and N types it. */
async function asked(a: Device, n: Device, bring = false) {
  const { code, address } = value(await a.pairing.host())
  const adding = n.pairing.add({ ref: null, address, code: code ?? '', bring })
  return { adding, code, address }
}

const isAsked = (a: Device) => async () => (await a.pairing.state()).state === 'asking'

test('a newcomer that cannot be reached types the code of a member, and is let in by a person there', async () => {
  const [a, b] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  const { id } = applied(await n.notes.create({ body: 'of N' }, wait))
  const { adding } = await asked(a, n, true)
  await until('somebody is asked', isAsked(a))
  expect(await a.pairing.state()).toMatchObject({ isHost: true, detail: 'Let N in?' })
  // Nothing of the group has left it yet.
  expect((await a.status()).members).toHaveLength(2)
  expect((await n.pairing.state()).detail).toBe('A is asked to let this device in.')
  await a.pairing.answer(true)
  const { deviceId } = value(await adding)
  expect(n.id).toBe(deviceId)
  await house.settled([a, b, n])
  await until('its notes came along', async () => (await textOf(b, id)) === 'of N')
  expect(await a.pairing.state()).toMatchObject({
    state: 'joined',
    detail: 'N is in the group now.',
  })
})

test('who is turned away stays as it was, and the code is spent', async () => {
  const [a] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  const before = n.id
  const { adding, code, address } = await asked(a, n)
  await until('somebody is asked', isAsked(a))
  await a.pairing.answer(false)
  expect(refusal(await adding)).toMatchObject({ message: 'A did not let this device in.' })
  expect(n.id).toBe(before)
  expect((await a.status()).members).toHaveLength(2)
  const again = await n.pairing.add({ ref: null, address, code: code ?? '', bring: false })
  expect(again.ok).toBe(false)
})

test('a newcomer with notes is asked first whether they come along, and the code stays good', async () => {
  const [a] = (await house.group('A', 'B')) as [Device, Device]
  const n = await house.start('N')
  applied(await n.notes.create({ body: 'of N' }, wait))
  const { adding } = await asked(a, n)
  expect(refusal(await adding)).toMatchObject({ kind: 'newcomer-has-notes' })
  expect((await a.pairing.state()).state).toBe('waiting')
})

test('only a device in a group lets others in', async () => {
  const alone = await house.start('A')
  expect(refusal(await alone.pairing.host())).toMatchObject({ kind: 'not-now' })
})

test('a code of a member that wrong tries have used up says so, and the next one is long, also after a restart', async () => {
  const dir = await house.newDir()
  const a = await house.start('A', dir)
  const [b, n] = [await house.start('B'), await house.start('N')]
  await house.pair(a, b)
  await house.settled([a, b])
  const { code, address } = value(await a.pairing.host())
  const type = (typed: string) => n.pairing.add({ ref: null, address, code: typed, bring: false })
  for (let tries = 0; tries < 3; tries++) await type(code === '000000' ? '000001' : '000000')
  await until('it is void', async () => (await a.pairing.state()).state === 'burnt')
  expect((await a.pairing.state()).detail).toContain('from 127.0.0.1. If that was not you')
  expect(refusal(await type(code ?? '')).message).toContain('Wrong codes were tried')
  await house.stop(a)
  const again = await house.start('A', dir)
  await house.settled([again, b])
  expect(value(await again.pairing.host()).code).toHaveLength(10)
})
