/** History that an early release has stored, brought into a group with the previous release. */
import { cpSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readFixture } from '../features/upgrade/fixture.ts'
import {
  create,
  edit,
  get,
  join,
  observe,
  settled,
  versionsOf,
} from '../features/upgrade/observe.ts'
import { until } from '../support/headless-device.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'
import { byTitle, devicesPerTest } from './upgrade-devices.ts'

const { start, pathOf } = devicesPerTest()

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

test('a rejoin after a merge by the previous release doubles nothing', async (context) => {
  const program = await releaseOrSkip(context, previousRelease)
  const [solo, host] = await Promise.all([start('Solo', { program }), start('Host', { program })])
  const copy = async (device, name) => {
    await device.end('SIGTERM')
    cpSync(pathOf(device.name), pathOf(name), { recursive: true })
    await device.start()
  }
  const monday = '- [x] pill\n- Monday\n'
  const id = await create(solo, { title: 'Diary', body: monday })
  const textOn = async (device) => (await get(device, `/v1/notes/${id}`)).body
  await copy(solo, 'Apart')
  await join(host, solo)
  await settled(host, solo)
  await edit(host, id, (text) => `${text}\n- [x] pill\n- Tuesday\n`)

  const apart = await start('Apart', { program })
  await edit(apart, id, (text) => `${text}\n- [x] pill\n- Wednesday\n`)
  await copy(apart, 'Again')
  await join(host, apart)
  await settled(host, solo, apart)
  // The previous release fuses the two entries, so today's merge does not give this text.
  const fused = `${monday}\n- [x] pill\n- Tuesday\n- Wednesday\n`
  expect(await textOn(host)).toBe(fused)

  const again = await start('Again')
  await edit(again, id, (text) => `- Sunday\n${text}`)
  await join(host, again)
  await until('the new line to arrive', async () => {
    const { outbox } = await get(again, '/v1/status')
    const [ours, theirs] = await Promise.all([again, host].map(textOn))
    return outbox.pending === 0 && ours === theirs && theirs.includes('Sunday')
  })
  for (const device of [host, again]) expect(await textOn(device)).toBe(`- Sunday\n${fused}`)
  expect(await observe(host)).toHaveLength(1)
})
