import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { renameJobsMax } from '../../../../src-main/core/notes/renaming/rename-job.ts'
import { applied, errorOf, Household, until, value, wait } from '../../../app/support/devices.ts'
import { notesOn, run, versionsOf } from '../../../app/support/operations.ts'

let house = new Household()
afterEach(async () => {
  await house.close()
  house = new Household()
})

const now = { ms: 0 }
const rename = (device, what, from, to, ms = wait) =>
  notesOn(device).renameAll({ what, from, to }, ms)
const visibleNotes = async (device) =>
  Object.fromEntries(
    (await device.notes.all()).map(({ title, notebook, tags }) => [title, [notebook, ...tags]]),
  )

test('a lone device renames into a child, to another case, and in the trash, each by one entry', async () => {
  const device = await house.start('Alone')
  const { id } = applied(
    await device.notes.create({ body: 'One', notebook: 'Cafe\u0301', tags: ['p', 'p/x'] }, wait),
  )
  applied(await notesOn(device).trash(id, wait))
  value(await rename(device, 'notebook', 'Caf\u00e9', 'food'))
  value(await rename(device, 'notebook', 'food', 'Food'))
  value(await rename(device, 'tag', 'p', 'p/x'))
  expect(await visibleNotes(device)).toEqual({ One: ['Food', 'p/x', 'p/x/x'] })
  value(await rename(device, 'tag', 'p/x', 'p'))
  expect(await visibleNotes(device)).toEqual({ One: ['Food', 'p', 'p/x'] })
  expect((await device.member()).machine.state.renames).toHaveLength(4)
})

test('a start completes a rename that was stored and had moved no note yet', async () => {
  const dir = await house.newDir()
  const before = await house.start('Alone', dir)
  applied(await before.notes.create({ body: 'One', notebook: 'Work/Roof' }, wait))
  await house.stop(before)
  const job = {
    id: '0123456789abcdef',
    what: 'notebook',
    from: 'Work',
    to: 'Job',
    at: '2026-01-01T00:00:00.000Z',
    seen: 0,
    stage: 'moving',
    checked: 0,
    visibleAt: null,
    knownSince: {},
  }
  await mkdir(join(dir, 'names'), { recursive: true })
  await writeFile(join(dir, 'names/renames.json'), JSON.stringify({ version: 1, items: [job] }))
  const device = await house.start('Alone', dir)
  await until('the rename is committed', async () => (await device.status()).outbox.pending === 0)
  expect(await visibleNotes(device)).toEqual({ One: ['Job/Roof'] })
})

test.each(['watching', 'moved'])(
  'a rename that an earlier release has left %s is not made again, and History still names it',
  async (stage) => {
    const dir = await house.newDir()
    const before = await house.start('Alone', dir)
    const change = { what: 'notebook', from: 'Work', to: 'Job' }
    // The old name was used again afterward, on purpose.
    const { id } = applied(await before.notes.create({ body: 'One', notebook: 'Work' }, wait))
    const { createdAt: at } = (await before.member()).machine.state.notes.get(id)
    await house.stop(before)
    const progress = { seen: 0, checked: 0, visibleAt: 1, knownSince: { 7: at } }
    const items = [{ id: '0123456789abcdef', ...change, at, stage, ...progress }]
    await mkdir(join(dir, 'names'), { recursive: true })
    await writeFile(join(dir, 'names/renames.json'), JSON.stringify({ version: 1, items }))
    const device = await house.start('Alone', dir)
    expect(JSON.stringify(await run(device, 'past/bursts', null))).toContain(JSON.stringify(change))
    value(await rename(device, 'tag', 'a', 'b'))
    expect(await visibleNotes(device)).toEqual({ One: ['Work'] })
    expect((await device.member()).machine.state.renames).toMatchObject([{ what: 'tag' }])
  },
)

test('renames made offline apply in order, up to their limit, and history follows them', async () => {
  const dir = await house.newDir()
  const a = await house.start('A')
  const offline = await house.start('B', dir)
  await house.pair(a, offline)
  await house.settled([a, offline])
  const { id } = applied(
    await a.notes.create({ body: 'One', notebook: 'Left', tags: ['p', 'p/x'] }, wait),
  )
  applied(await a.notes.create({ body: 'Two', notebook: 'Right' }, wait))
  const stamp = (await offline.status()).renamesStamp
  await house.stop(offline)
  const swap = [
    ['Left', 'Spare'],
    ['Right', 'Left'],
    ['Spare', 'Right'],
  ]
  for (const [from, to] of swap)
    expect(value(await rename(a, 'notebook', from, to, now)).index).toBe(null)
  value(await rename(a, 'tag', 'p', 'p/x', now))
  for (let n = 4; n < renameJobsMax; n++) value(await rename(a, 'tag', `t${n}`, 'u', now))
  expect(errorOf(await rename(a, 'tag', 'one', 'more', now)).kind).toBe('not-now')
  const expected = { One: ['Right', 'p/x', 'p/x/x'], Two: ['Left'] }
  expect(await visibleNotes(a)).toEqual(expected)

  const b = await house.start('B', dir)
  await until('all is sent', async () => (await a.status()).outbox.pending === 0)
  applied(await a.notes.putText(id, { body: 'One\nmore', baseRev: null }, wait))
  value(await b.notes.read(id, { linearizable: true }))
  expect([await visibleNotes(a), await visibleNotes(b)]).toEqual([expected, expected])
  const feed = await run(b, 'names/renames', null)
  expect(feed.renames.slice(0, swap.length).map(({ from, to }) => [from, to])).toEqual(swap)
  expect((await b.status()).renamesStamp).not.toBe(stamp)
  const history = value(await versionsOf(b).list(id, { limit: 10, cursor: null }))
  expect(history.versions).toHaveLength(2)
})
