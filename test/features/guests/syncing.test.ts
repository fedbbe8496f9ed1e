/** A real guest, over the real listener. */
import { expect, onTestFinished, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { pairPhone, servingPhones, type TestPhone } from '../../support/phones.ts'

async function household() {
  const house = new Household()
  onTestFinished(() => house.close())
  const dir = await house.newDir()
  const start = () => house.start('Laptop', dir, servingPhones())
  return { house, dir, start, host: await start() }
}

async function phoneOf(host: Device, name?: string): Promise<TestPhone> {
  const phone = await pairPhone(host, name)
  onTestFinished(phone.close)
  return phone
}

async function shows({ guest }: TestPhone, id: string, body: string): Promise<void> {
  await until(`the phone shows ${body}`, () => {
    const { documents, machine } = guest.current
    return (documents.pending(id)?.text ?? machine.state.notes.get(id)?.body) === body
  })
}

async function write({ guest }: TestPhone, id: string, body: string): Promise<void> {
  value(await (await guest.member()).writes().putText(id, { body, baseRev: null }, { ms: 0 }))
}

const reaches = (device: Device, id: string, body: string) =>
  until(`the device has ${body}`, async () => (await textOf(device, id)) === body)

test('edits travel both ways, also after a restart of the host', async () => {
  const { house, start, host } = await household()
  const { id } = applied(await host.notes.create({ body: '- tent\n' }, wait))
  const phone = await phoneOf(host, 'Ada’s phone')
  await shows(phone, id, '- tent\n')
  await write(phone, id, '- tent\n- stove\n')
  await reaches(host, id, '- tent\n- stove\n')
  await until('it is synced', () => phone.guest.badge(id) === 'synced')
  expect(phone.link.status).toMatchObject({ connection: 'connected', hostName: 'Laptop' })
  const before = await host.phones.state()
  expect(before.phones).toEqual([
    { id: phone.guest.id, name: 'Ada’s phone', isConnected: true, lastContact: expect.any(String) },
  ])

  await house.stop(host)
  await until('the phone is offline', () => phone.link.status.connection === 'offline')
  await write(phone, id, '- tent\n- stove\n- map\n')
  expect(phone.guest.badge(id)).toBe('only-here')
  const again = await start()
  expect((await again.phones.state()).listener).toEqual(before.listener)
  await reaches(again, id, '- tent\n- stove\n- map\n')
  applied(await run(again, 'PUT /v1/notes/{id}', { id, body: '- map\n' }, wait))
  await shows(phone, id, '- map\n')
})
