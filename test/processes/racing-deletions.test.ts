/** Permanent deletions and renames that meet work done on an offline device, also beside the previous release. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Group, here, leaderOf, startGroup, until } from '../support/headless-device.ts'
import { expectOneDigest } from '../support/meetings.ts'
import { previousRelease, releaseProgram, unavailableReason } from '../support/releases.ts'
import { skipped } from '../support/skipping.ts'

const picture = Buffer.from('the bytes of a picture')

async function write(device, method, path, body?, status = [200, 201]) {
  const response = await device.call(
    method,
    `${path}${path.includes('?') ? '&' : '?'}wait=${status[0] === 202 ? 0 : 30_000}`,
    body,
  )
  expect(status, `${method} ${path}: ${JSON.stringify(response.body)}`).toContain(response.status)
  return response.body
}
const writeOffline = (device, method, path, body?) => write(device, method, path, body, [202])
const status = async (device) => (await device.call('GET', '/v1/status')).body
const stop = (...devices) => Promise.all(devices.map((device) => device.end('SIGTERM')))
const start = (...devices) => Promise.all(devices.map((device) => device.start()))

async function notesOf(device) {
  const notes = {}
  for (const trashed of [false, true]) {
    const { body } = await device.call('GET', `/v1/notes?trashed=${trashed}`)
    for (const { id, title, notebook, tags, rev } of body.notes)
      notes[title] = { id, notebook, tags, trashed, rev }
  }
  return notes
}

/** Waits until nothing is pending, all show the same notes, and `holds` for them. */
async function settled(devices, holds = (_notes) => true) {
  let all = []
  await until('equal notes', async () => {
    const statuses = await Promise.all(devices.map(status))
    all = await Promise.all(devices.map(notesOf))
    const sorted = all.map((notes) => JSON.stringify(Object.entries(notes).sort()))
    const isDrained = statuses.every(({ outbox }) => outbox.pending === 0)
    return isDrained && new Set(sorted).size === 1 && holds(all[0])
  })
  return all[0]
}

async function putPicture(device, name, bytes) {
  const headers = { authorization: `Bearer ${device.apiFile().token}` }
  const put = await device.call('PUT', `/v1/files/${name}?wait=30000`, undefined, {
    body: bytes,
    headers,
  })
  expect(put.status).toBe(201)
}

const trashed = ['Chapter', 'Restored', 'Edited', 'Retitled', 'Retagged', 'Untouched']

/** C works offline and is killed; A and B go on without it; C returns. */
async function reconnect([a, b, c]) {
  const ids = {}
  const create = async (device, title, more = {}, send = write) => {
    ids[title] = (await send(device, 'POST', '/v1/notes', { body: `${title}\n`, ...more })).id
  }
  const path = (title) => `/v1/notes/${ids[title]}`
  for (const title of trashed) {
    await create(a, title)
    await write(a, 'DELETE', path(title))
  }
  await putPicture(a, 'one.png', picture)
  await putPicture(a, 'secret.png', Buffer.from('deleted knowingly'))
  await create(a, 'Shown', { body: 'Shown\n![](secret.png)\n' })
  await create(a, 'Nested', { notebook: 'Work/Roof', tags: ['proj/roof', 'project'] })
  await create(a, 'Moved', { notebook: 'Work' })
  await create(a, 'Workshop', { notebook: 'Workshop' })
  await create(a, 'Untagged', { tags: ['proj'] })
  for (const title of ['Roses', 'Tulips']) await create(a, title, { notebook: 'Garden' })
  await settled([a, b, c])
  for (const name of ['one.png', 'secret.png'])
    await until(name, async () => (await c.bytes(`/v1/files/${name}`)).length > 0)

  await Promise.all([a.end('SIGKILL'), b.end('SIGKILL')])
  for (const title of trashed) await writeOffline(c, 'DELETE', `${path(title)}?purge=true`)
  await create(c, 'Linking', { body: 'Linking\n![](one.png)\n' }, writeOffline)
  await writeOffline(c, 'PUT', path('Shown'), { body: 'Shown\n![](secret.png)\nmore\n' })
  await create(c, 'Late', { notebook: 'work/Roof', tags: ['proj/roof'] }, writeOffline)
  await writeOffline(c, 'PATCH', path('Moved'), { notebook: 'Home' })
  await writeOffline(c, 'PATCH', path('Untagged'), { tags: [] })
  await writeOffline(c, 'POST', '/v1/notebooks/rename', { from: 'Garden', to: 'Yard' })
  await create(c, 'New garden', { notebook: 'Garden' }, writeOffline)
  expect((await notesOf(c)).Roses.notebook).toBe('Yard')
  await c.end('SIGKILL')

  await start(a, b)
  await leaderOf([a, b])
  for (const title of ['Chapter', 'Restored']) await write(a, 'POST', `${path(title)}/restore`)
  for (const title of ['Chapter', 'Edited'])
    await write(a, 'PUT', path(title), { body: `${title}\nIt was a dark night.\n` })
  await write(b, 'PATCH', path('Retitled'), { title: 'Better title' })
  await write(b, 'PATCH', path('Retagged'), { tags: ['keep'] })
  for (const name of ['one.png', 'secret.png'])
    await write(a, 'DELETE', `/v1/files/${name}?purge=true`)
  await write(b, 'PATCH', path('Tulips'), { notebook: 'Balcony' })
  await create(b, 'Beans', { notebook: 'Garden/Beds' })
  expect(await write(a, 'POST', '/v1/notebooks/rename', { from: 'Work', to: 'Job' })).toMatchObject(
    { notes: 2 },
  )
  await write(a, 'POST', '/v1/tags/rename', { from: 'proj', to: 'job' })
  await settled([a, b])
  await create(a, 'Again on A', { notebook: 'Work', tags: ['proj'] })
  await create(b, 'Again on B', { notebook: 'Work', tags: ['proj'] })
  await settled([a, b])

  await stop(a)
  await c.start()
  const hasMoved = ({ Late, Beans, Untagged }) =>
    Late?.notebook === 'Job/Roof' &&
    Late.tags[0] === 'job/roof' &&
    Beans.notebook === 'Yard/Beds' &&
    Untagged.tags.length === 0
  await settled([b, c], hasMoved)
  await a.start()
  await create(c, 'Again on C', { notebook: 'Work', tags: ['proj'] })
  return settled([a, b, c])
}

for (const isMixed of [false, true]) {
  const reason = isMixed ? unavailableReason(previousRelease) : null
  const title = isMixed ? 'a group with the previous release' : 'a group of current devices'
  if (reason !== null) {
    skipped(title, reason)
    continue
  }
  describe(title, () => {
    let group: Group
    let notes: Awaited<ReturnType<typeof notesOf>>
    beforeAll(async () => {
      group = await startGroup(
        ['A', 'B', 'C'],
        here,
        isMixed ? { B: await releaseProgram(previousRelease) } : {},
      )
      notes = await reconnect(group.devices)
    }, 600_000)
    afterAll(() => group?.close())

    test('emptying the trash offline deletes only unchanged notes, and tells its author', async () => {
      const [a, , c] = group.devices
      expect(notes).toMatchObject({
        Chapter: { trashed: false, rev: 2 },
        Restored: { trashed: false },
        Edited: { trashed: true, rev: 2 },
        'Better title': { trashed: true },
        Retagged: { trashed: true, tags: ['keep'] },
      })
      expect(notes.Untouched).toBeUndefined()
      const history = await a.call('GET', `/v1/notes/${notes.Chapter.id}/history`)
      expect(history.body.versions).toHaveLength(2)
      await stop(c)
      await c.start()
      const { notice, keptNotes } = await status(c)
      expect(keptNotes.map(({ title }) => title).sort()).toEqual([
        'Better title',
        'Chapter',
        'Edited',
        'Restored',
        'Retagged',
      ])
      expect(notice).toContain('weren’t deleted')
      expect((await c.call('DELETE', '/v1/status/notice')).body).toMatchObject({
        notice: null,
        keptNotes: [],
      })
      await write(c, 'DELETE', `/v1/notes/${notes.Edited.id}?purge=true`)
      await settled(group.devices, ({ Edited }) => Edited === undefined)
    })

    test('a link written offline rescues a deleted file, and an old link does not', async () => {
      for (const device of group.devices) {
        await until(`the picture on ${device.name}`, async () =>
          (await device.bytes('/v1/files/one.png')).equals(picture),
        )
        expect((await device.call('GET', '/v1/files/secret.png')).status).toBe(404)
      }
    })

    test('a rename covers nested names and late arrivals, keeps moves, and frees the old name', () => {
      const again = { notebook: 'Work', tags: ['proj'] }
      expect(notes).toMatchObject({
        Nested: { notebook: 'Job/Roof', tags: ['job/roof', 'project'] },
        Late: { notebook: 'Job/Roof', tags: ['job/roof'] },
        Moved: { notebook: 'Home' },
        Workshop: { notebook: 'Workshop' },
        Untagged: { tags: [] },
        Roses: { notebook: 'Yard' },
        Tulips: { notebook: 'Balcony' },
        Beans: { notebook: 'Yard/Beds' },
        'New garden': { notebook: 'Garden' },
        'Again on A': again,
        'Again on B': again,
        'Again on C': again,
      })
    })

    if (!isMixed) return
    test('offline edits of the released app follow a rename, and updating that app loses nothing', async () => {
      const [a, old, c] = group.devices
      await stop(a, c)
      await writeOffline(old, 'POST', '/v1/notes', { body: 'From old', notebook: 'Home/Bills' })
      await stop(old)
      await start(a, c)
      await write(a, 'POST', '/v1/notebooks/rename', { from: 'Home', to: 'House' })
      await stop(a)
      await start(a)
      await start(old)
      await settled(group.devices, (now) => now['From old']?.notebook === 'House/Bills')
      await write(old, 'POST', '/v1/notes', { body: 'Home again', notebook: 'Home' })
      const before = await settled(group.devices)
      await expectOneDigest(group.devices)
      await stop(old)
      await old.use().start()
      expect(await settled(group.devices)).toEqual(before)
      await write(old, 'POST', '/v1/notebooks/rename', { from: 'House', to: 'Flat' })
      const after = await settled(group.devices)
      expect([after['From old'].notebook, after['Home again'].notebook]).toEqual([
        'Flat/Bills',
        'Home',
      ])
      for (const device of group.devices) expect((await status(device)).trouble).toBe(null)
    })
  })
}

test('a rename to a name that cannot be is refused, also if only a nested tag gets too long', async (context) => {
  const group = await startGroup(['A'])
  context.onTestFinished(group.close)
  const [a] = group.devices
  const id = 'ab'.repeat(16)
  const note = { id, body: 'Kept', notebook: 'Work', tags: [`t/${'x'.repeat(98)}`] }
  await write(a, 'POST', '/v1/notes', note, [201])
  expect(await write(a, 'POST', '/v1/notes', note, [200])).toMatchObject({ id, rev: 1 })
  await write(a, 'POST', '/v1/notebooks/rename', { from: 'Work', to: 'a//b' }, [422])
  await write(a, 'POST', '/v1/tags/rename', { from: 't', to: 'tt' }, [422])
  await write(a, 'POST', '/v1/tags/rename', { from: 't' }, [400])
  await write(a, 'POST', '/v1/tags/rename', { from: 't', to: 'u' }, [200])
  await write(a, 'POST', '/v1/notebooks/rename', { from: 'Work', to: 'Job' }, [200])
  expect((await settled([a])).Kept).toMatchObject({
    notebook: 'Job',
    tags: [`u/${'x'.repeat(98)}`],
  })
})
