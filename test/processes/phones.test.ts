/** The routes for phones, on the built program. */
import { expect, test } from 'vitest'
import { startGroup, until } from '../support/headless-device.ts'
import { pairPhone, phonesOf } from '../support/phones.ts'

test('a phone stays paired through a crash, until a script revokes it', async (context) => {
  const group = await startGroup(['Server'])
  context.onTestFinished(group.close)
  const [host] = group.devices
  expect(await phonesOf(host)).toMatchObject({ listener: null, phones: [] })
  for (const body of [
    { proxy: 'http://notes.example.org' },
    { proxy: 'https://example.org/notes' },
    { port: 65_536 },
    { host: 'example.org' },
  ]) {
    expect((await host.call('POST', '/v1/phones/invitation', body)).status).toBe(400)
  }
  const phone = await pairPhone(host, 'Ada’s phone')
  context.onTestFinished(phone.close)

  await host.end('SIGKILL')
  await host.start()
  await until('it is back', async () => (await phonesOf(host)).phones[0].isConnected)
  expect((await host.call('GET', '/v1/status')).body.members).toHaveLength(1)
  expect((await host.call('DELETE', '/v1/phones/12345')).status).toBe(404)
  expect((await host.call('DELETE', `/v1/phones/${phone.guest.id}`)).body.phones).toEqual([])
  await until('the phone knows', async () => phone.link.status.connection === 'revoked')

  const proxy = 'https://Notes.example.org/'
  expect(await host.call('POST', '/v1/phones/invitation', { proxy })).toMatchObject({
    status: 201,
    body: { listener: { appUrl: 'https://notes.example.org/', fingerprint: null } },
  })
  expect((await host.call('DELETE', '/v1/phones/invitation')).body.invitation).toBeNull()
  expect((await host.call('DELETE', '/v1/phones')).body.listener).toBeNull()
})
