/** A guest's edits in a group with the previous release. */
import { expect, test } from 'vitest'
import { Guest } from '../../src-main/app/guest/guest.ts'
import { noOffload } from '../../src-main/logic/scheduling/offload.ts'
import { Contents } from '../../src-main/storage/contents/contents.ts'
import { systemClock } from '../../src-main/storage/host/system-clock.ts'
import { systemRandom } from '../../src-main/storage/host/system-random.ts'
import { Household, until, value } from '../app/support/devices.ts'
import { create, get } from '../features/upgrade/observe.ts'
import { guestTableInMemory } from '../support/guest-table.ts'
import { here, startGroup } from '../support/headless-device.ts'
import { LyingDisk } from '../support/lying-disk.ts'
import { hasFile, shows, textOn } from '../support/meetings.ts'
import { pairPhone } from '../support/phones.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

const nothing = (): void => undefined

test('a guest’s edits and attachments are committed by members of the previous release', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const group = await startGroup(['Desktop', 'Server'], here, { Desktop: program, Server: program })
  context.onTestFinished(group.close)
  const [desktop, server] = group.devices
  const id = await create(desktop, { body: '- tent\n' })
  const household = new Household()
  context.onTestFinished(() => household.close())
  const host = await household.start('Laptop', undefined, {
    guestTable: guestTableInMemory(),
    tickMs: undefined,
  })
  const { code, address } = value(await host.pairing.open())
  const added = await desktop.call('POST', '/v1/devices', { code, address })
  await until('the host has joined', () => host.id === added.body.deviceId)

  const disk = new LyingDisk()
  const ports = {
    disk,
    contents: new Contents({ disk, warn: nothing }),
    clock: systemClock,
    random: systemRandom,
    log: host.log,
    offload: noOffload,
    versionFloor: 0,
    events: {
      notes: nothing,
      status: nothing,
      stepped: nothing,
      applied: nothing,
      files: nothing,
      replaced: nothing,
    },
  }
  const { clusterId } = (await host.member()).identity
  const guest = value(await Guest.create(ports, { hostId: host.id, clusterId }))
  context.onTestFinished(() => guest.close())
  expect(await host.guests.admit(guest.id, 'Phone')).toBe(true)
  const socketTo = (listener) => ({
    send: (message) => setImmediate(() => listener().receive(message)),
    close: () => setImmediate(() => listener().close()),
  })
  const hostEnd = host.guests.connect(
    guest.id,
    socketTo(() => guestEnd),
  )
  const guestEnd = guest.connect(socketTo(() => hostEnd))
  const { machine, attachments, writes } = guest.current
  await until('the guest has the note', () => machine.state.notes.has(id))

  const photo = Buffer.from('a photo')
  const { path } = value(await attachments.put({ source: '', path: 'stove.png' }, [photo]))
  const body = `- tent\n- stove ![](${path})\n`
  value(await writes().putText(id, { body, baseRev: null }, { ms: 0 }))
  const postcard = { title: null, body: 'Postcard', tags: ['trip'], fields: {}, origin: null }
  const { id: postcardId } = value(await writes().create(postcard, { ms: 0 }))
  await until('both are synced', () =>
    [id, postcardId].every((each) => guest.badge(each) === 'synced'),
  )
  for (const device of [desktop, server]) {
    await Promise.all([shows(device, id, 'stove'), shows(device, postcardId, 'Postcard')])
    await hasFile(device, path, photo)
    expect(await textOn(device, id)).toBe(body)
    expect(await get(device, `/v1/notes/${id}`)).toMatchObject({ rev: 2 })
    expect((await get(device, '/v1/status')).members).toHaveLength(3)
  }
})

test('a phone syncs with a host of the previous release', async (context) => {
  const group = await startGroup(['Laptop'], here, {
    Laptop: await releaseOrSkip(context, previousRelease),
  })
  context.onTestFinished(group.close)
  const [host] = group.devices
  const id = await create(host, { body: '- tent\n' })
  const phone = await pairPhone(host)
  context.onTestFinished(phone.close)
  const { machine, writes } = phone.guest.current
  await until('the phone has the note', () => machine.state.notes.has(id))
  value(await writes().appendText(id, '- stove\n', { ms: 0 }))
  await shows(host, id, 'stove')
})
