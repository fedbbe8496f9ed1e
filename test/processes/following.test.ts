/** Two old devices follow a recovery, with a device of the previous release in either part [E47]. */
import { expect, test } from 'vitest'
import { create, edit, get, join, settled } from '../features/upgrade/observe.ts'
import { until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { devicesPerTest, statusOf } from './upgrade-devices.ts'

const { start } = devicesPerTest()

const hasLeader = async (device) => (await statusOf(device)).cluster.leaderId !== null

test.for(['Laptop', 'NAS'])('both follow if %s runs the previous release', async (old, context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const [laptop, desktop, nas] = await Promise.all(
    ['Laptop', 'Desktop', 'NAS'].map((name) => start(name, name === old ? { program } : {})),
  )
  const id = await create(laptop, { body: 'one\n\ntwo\n\nthree\n' })
  for (const device of [desktop, nas]) await join(laptop, device)
  await settled(laptop, desktop, nas)
  for (const device of [desktop, nas]) await device.end('SIGKILL')
  await until('no leader', async () => !(await hasLeader(laptop)))
  expect((await laptop.call('POST', '/v1/recover', { confirm: 'Laptop' })).status).toBe(200)
  await edit(laptop, id, (text) => text.replace('one', 'one laptop'))

  await Promise.all([desktop.start(), nas.start()])
  await until('the old group has a leader', () => hasLeader(desktop))
  await edit(desktop, id, (text) => text.replace('two', 'two desktop'))
  await until('it is there', async () =>
    (await get(nas, `/v1/notes/${id}`)).body.includes('desktop'),
  )
  await edit(nas, id, (text) => text.replace('three', 'three nas'))
  await join(laptop, desktop)
  await until('the last one has no leader', async () => !(await hasLeader(nas)))
  await join(laptop, nas)
  await settled(laptop, desktop, nas)
  for (const device of [laptop, desktop, nas])
    expect((await get(device, `/v1/notes/${id}`)).body).toBe(
      'one laptop\n\ntwo desktop\n\nthree nas\n',
    )
})

test('a host of the previous release cannot take a device with a leader into an unrelated group', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const [laptop, desktop, stranger] = await Promise.all([
    start('Laptop'),
    start('Desktop'),
    start('Stranger', { program }),
  ])
  await join(laptop, desktop)
  await settled(laptop, desktop)
  const { code, address } = (await desktop.call('POST', '/v1/pairing')).body
  const added = await stranger.call('POST', '/v1/devices', { code, address, notes: 'bring' })
  expect(added).toMatchObject({ status: 409, body: { detail: expect.stringContaining('Leave') } })
  await settled(laptop, desktop)
  await settled(stranger)
})
