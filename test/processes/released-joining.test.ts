/** History that an early release has stored, brought into a group with the previous release. */
import { expect, test } from 'vitest'
import { readFixture } from '../features/upgrade/fixture.ts'
import { create, edit, join, observe, settled, versionsOf } from '../features/upgrade/observe.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { byTitle, devicesPerTest } from './upgrade-devices.ts'

const { start } = devicesPerTest()

test('a device that joins brings every version with its time and device name, also to a host of the previous release', async (context) => {
  const { Solo } = readFixture('64d3656')
  const program = await releaseOrSkip(context, previousRelease)
  const [solo, host] = await Promise.all([
    start('Solo', { stored: Solo }),
    start('Host', { program }),
  ])
  const emptied = await create(solo, { body: 'All of this was deleted later.' })
  await edit(solo, emptied, () => '')
  const notes = await observe(solo)
  await join(host, solo)
  await settled(host, solo)
  expect(await observe(solo)).toEqual(notes)
  expect(await observe(host)).toEqual(notes)
  await host.end('SIGTERM')
  await host.use().start()
  await settled(host, solo)
  expect(await observe(host)).toEqual(notes)
  const { id } = byTitle(notes, 'Diary one')
  await edit(solo, id, (text) => `${text}more`)
  expect((await versionsOf(solo, id)).slice(-3).map(({ device }) => device)).toEqual([
    'Tablet',
    'Solo',
    'Solo',
  ])
})
