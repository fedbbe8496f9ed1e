/** A real guest, over the real listener. */
import { once } from 'node:events'
import { cpSync, readdirSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { membersOn, run, versionsOf } from '../../app/support/operations.ts'
import { invitePhone, pairPhone, servingPhones, type TestPhone } from '../../support/phones.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'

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

async function sentencesOn(device: Device): Promise<string[]> {
  const { events } = await run(device, 'GET /v1/activity', { limit: 100 })
  return events.map(({ sentence }) => sentence)
}

test('edits travel both ways, also after a restart of the host', async () => {
  const { house, start, host } = await household()
  const { id } = applied(await host.notes.create({ body: '- tent\n' }, wait))
  const phone = await phoneOf(host, 'Ada’s phone')
  await shows(phone, id, '- tent\n')
  await write(phone, id, '- tent\n- stove\n')
  await reaches(host, id, '- tent\n- stove\n')
  await until('it is synced', () => phone.guest.badge(id) === 'synced')
  expect(phone.link.status).toMatchObject({ connection: 'connected', hostName: 'Laptop' })
  expect((await sentencesOn(host)).filter((each) => each.includes('arrived'))).toHaveLength(1)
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

test('a host without a majority takes a phone’s edits, shows its own, and revokes', async () => {
  const { house, host } = await household()
  const desktopDir = await house.newDir()
  const desktop = await house.start('Desktop', desktopDir)
  await house.pair(host, desktop)
  await house.settled([host, desktop])
  const { id } = applied(await host.notes.create({ body: '- tent\n' }, wait))
  await house.stop(desktop)
  await until('it has no leader', async () => (await host.status()).cluster.leaderId === null)

  const phone = await phoneOf(host, 'Ada’s phone')
  await shows(phone, id, '- tent\n')
  await write(phone, id, '- tent\n- stove\n')
  await until('the host holds it', () => phone.guest.badge(id) === 'on-host')
  value(await run(host, 'PUT /v1/notes/{id}', { id, body: '- map\n- tent\n- stove\n' }))
  await shows(phone, id, '- map\n- tent\n- stove\n')
  value(await host.phones.revoke(phone.guest.id))
  await until('the phone knows', () => phone.link.status.connection === 'revoked')
  await write(phone, id, '- map\n- tent\n- stove\n- too late\n')

  const back = await house.start('Desktop', desktopDir)
  for (const device of [host, back]) await reaches(device, id, '- map\n- tent\n- stove\n')
  expect(phone.guest.badge(id)).toBe('only-here')
  expect(await sentencesOn(host)).toEqual(
    expect.arrayContaining([
      'Ada’s phone was paired with this device',
      'Ada’s phone can no longer connect to this device',
      expect.stringMatching(/arrived directly from Ada’s phone$/),
      expect.stringMatching(/arrived from Ada’s phone$/),
    ]),
  )
  expect(await sentencesOn(back)).toContainEqual(expect.stringMatching(/arrived from Phone$/))
  expect((await host.status()).phoneNames).toEqual([{ id: phone.guest.id, name: 'Ada’s phone' }])
  expect(await back.status()).not.toHaveProperty('phoneNames')
})

test('a phone follows a host that has joined another group and restarted; erasing revokes it', async () => {
  const { house, dir, start, host } = await household()
  const { id } = applied(await host.notes.create({ body: '- tent\n' }, wait))
  const phone = await phoneOf(host)
  await shows(phone, id, '- tent\n')
  await write(phone, id, '- tent\n- stove\n')
  await reaches(host, id, '- tent\n- stove\n')
  value(await host.phones.turnOff())
  await write(phone, id, '- tent\n- stove\n- map\n')

  const desktop = await house.start('Desktop')
  const { id: other } = applied(await desktop.notes.create({ body: 'Rent' }, wait))
  await house.pair(desktop, host, true)
  await house.settled([desktop, host])
  await reaches(desktop, id, '- tent\n- stove\n')
  await house.stop(host)
  const again = await start()
  value(await again.phones.invite())
  await shows(phone, other, 'Rent')
  await reaches(desktop, id, '- tent\n- stove\n- map\n')
  await until('it is synced', () => phone.guest.badge(id) === 'synced')
  const { versions } = value(await versionsOf(desktop).list(id, { limit: 10, cursor: null }))
  expect(versions.filter(({ deviceId }) => deviceId === phone.guest.id)).toHaveLength(2)

  await house.settled([desktop, again])
  value(await membersOn(desktop).remove(again.id))
  await until('it knows', async () => (await again.status()).device.role === 'removed')
  await until('the phone is connected', () => phone.link.status.connection === 'connected')
  value(await again.group.erase('Laptop'))
  await until('the phone knows', () => phone.link.status.connection === 'revoked')
  expect(await again.phones.state()).toMatchObject({ listener: null, problem: null, phones: [] })
  await house.stop(again)
  expect(readdirSync(join(dir, 'phones'))).toEqual([])
})

test('a busy port is reported, and the device starts all the same', async () => {
  const { house, start, host } = await household()
  const { port } = await invitePhone(host)
  await house.stop(host)
  const other = createServer().listen(port, '127.0.0.1')
  onTestFinished(() => void other.close())
  await once(other, 'listening')
  const again = await start()
  applied(await again.notes.create({ body: 'Milk' }, wait))
  expect(await again.phones.state()).toMatchObject({
    listener: null,
    problem: expect.stringContaining(`another program is using port ${port}`),
  })
  expect(value(await again.phones.invite({ port: 0 })).problem).toBeNull()
})

test('[V58] a host that is put back from a system backup learns of a later revocation, and serves the other phone', async () => {
  const { house, dir, start, host: first } = await household()
  const desktopDir = await house.newDir()
  const listen = { host: '127.0.0.1', port: await unassignedPort() }
  const startDesktop = () => house.start('Desktop', desktopDir, { listen })
  let desktop = await startDesktop()
  await house.pair(first, desktop)
  await house.settled([first, desktop])
  const { id } = applied(await first.notes.create({ body: '- tent\n' }, wait))
  const stolen = await phoneOf(first, 'Stolen')
  const kept = await phoneOf(first, 'Kept')
  for (const phone of [stolen, kept]) await shows(phone, id, '- tent\n')
  stolen.link.close()
  await house.stop(first)
  const backup = await house.newDir()
  cpSync(dir, backup, { recursive: true })

  let host = await start()
  await house.settled([host, desktop])
  value(await host.phones.revoke(stolen.guest.id))
  applied(await host.notes.putText(id, { body: '- tent\n- map\n', baseRev: null }, wait))
  await reaches(desktop, id, '- tent\n- map\n')
  expect((await desktop.status()).phoneNames).toBeUndefined()
  for (const device of [host, desktop]) await house.stop(device)
  rmSync(dir, { recursive: true })
  cpSync(backup, dir, { recursive: true })

  desktop = await startDesktop()
  host = await start()
  await until('the host has stopped', async () => (await host.status()).trouble)
  await until('the phone knows', () => kept.guest.standing.problem === 'stopped')
  await write(kept, id, '- big tent\n')
  expect(host.guests.online()).toEqual([])
  const { code, address } = value(await host.pairing.open())
  const { deviceId } = value(
    await desktop.pairing.add({ ref: null, address, code, bring: true, recover: true }),
  )
  await until('the host has joined', () => host.id === deviceId)
  const socket = { send: () => undefined, close: () => undefined }
  expect((await host.phones.state()).phones.map(({ name }) => name)).toEqual(['Kept'])
  expect(host.guests.connect(stolen.guest.id, socket)).toBeNull()
  await reaches(desktop, id, '- big tent\n- map\n')
})
