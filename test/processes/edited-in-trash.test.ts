/** A note that one device edits while another moves it to Trash. */
import { expect, test } from 'vitest'
import { create, edit, get, send } from '../features/upgrade/observe.ts'
import { onlyWithin, separable } from '../support/circles.ts'
import { type HeadlessDevice, startGroup } from '../support/headless-device.ts'
import { atOnce, reunited } from '../support/meetings.ts'
import { previousRelease, releaseOrSkip } from '../support/releases.ts'

async function reportedOn(device: HeadlessDevice): Promise<string[]> {
  const { notes } = await get(device, '/v1/notes?trashed=true')
  return notes.flatMap(({ title, editedInTrash }) => (editedInTrash ? [title] : [])).sort()
}

test('the API reports an edit in Trash in either order, after a kill, and beside the previous release', async (context) => {
  const programs = { Server: await releaseOrSkip(context, previousRelease) }
  const group = await startGroup(['Desktop', 'Server', 'Laptop'], separable, programs)
  context.onTestFinished(group.close)
  const [desktop, server, laptop] = group.devices
  const titles = ['Edit first', 'Trash first', 'Trashed by the release', 'Seen']
  const ids = await Promise.all(titles.map((title) => create(desktop, { title, body: '5 mg' })))
  const [editFirst, trashFirst, byRelease, seen] = ids
  const raise = (text: string) => text.replace('5', '6')
  await edit(desktop, seen, raise)
  await reunited(group)

  await onlyWithin(group, [desktop, server])
  for (const id of [editFirst, seen]) await send(laptop, 'DELETE', `/v1/notes/${id}${atOnce}`)
  for (const id of [trashFirst, byRelease]) await edit(laptop, id, raise, atOnce)
  expect((await get(laptop, '/v1/status')).outbox.pending).toBe(4)
  expect((await get(laptop, `/v1/notes/${seen}`)).pending).toBe(1)
  await edit(desktop, editFirst, raise)
  await send(desktop, 'DELETE', `/v1/notes/${trashFirst}`)
  await send(server, 'DELETE', `/v1/notes/${byRelease}`)
  expect(await reunited(group)).toEqual({})
  for (const id of ids) {
    expect(await get(server, `/v1/notes/${id}`)).toMatchObject({ body: '6 mg', trashed: true })
  }
  for (const device of [desktop, server])
    expect(await reportedOn(device)).toEqual(titles.slice(0, 3))
  await laptop.end('SIGKILL')
  await laptop.start()
  await reunited(group)
  expect(await reportedOn(laptop)).toEqual(titles.slice(0, 3))

  await send(laptop, 'POST', `/v1/notes/${editFirst}/restore`)
  await send(laptop, 'DELETE', `/v1/notes/${trashFirst}?purge=true`)
  expect(await reportedOn(laptop)).toEqual(['Trashed by the release'])
  expect(await get(laptop, `/v1/notes/${editFirst}`)).not.toHaveProperty('editedInTrash')
})
