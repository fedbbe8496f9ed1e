/** Going back in time on real devices, over HTTP and as a window. */

import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import type { Device } from '../../../../src-main/app/device/open-device.ts'
import { startServer } from '../../../../src-main/entry/serve/server.ts'
import { HistoryFetcher } from '../../../../src-main/features/history/history-fetcher.ts'
import { excerptsMax } from '../../../../src-main/features/history/past/listing.ts'
import { undoableMax } from '../../../../src-main/features/history/past/restorer.ts'
import { VersionFacts } from '../../../../src-main/features/history/past/version-facts.ts'
import { firstRowsMax } from '../../../../src-shared/notes/list-order.ts'
import { applied, errorOf, Household, value, wait } from '../../../app/support/devices.ts'
import { linksOn, notesOn, run, versionsOf } from '../../../app/support/operations.ts'
import { canvasText, card, edge, nodeValues } from '../../../support/canvases.ts'
import { addDataNote } from '../../../support/data-notes.ts'
import { checkResponse } from '../../../support/openapi.ts'
import { importLoose } from '../../import/loose-files.ts'
import { atRest, changesOn, checkedFirstRows, listOn, restoreOn, steppedClock } from './support.ts'

let household = new Household()
const clock = steppedClock()

afterEach(async () => {
  vi.restoreAllMocks()
  await household.close()
  household = new Household()
})

const start = (name = 'Laptop', dir?: string) => household.start(name, dir, { clock })
const create = async (device: Device, body: string, more = {}) =>
  applied(await device.notes.create({ body, ...more }, wait)).id
const put = async (device: Device, id: string, body: string, patience = wait) =>
  value(await device.notes.putText(id, { body, baseRev: null }, patience))
const readAt = (device: Device, index: number, id: string) =>
  run(device, 'past/note', { index, id })
const titlesAt = async (device: Device, request: object) =>
  (await listOn(device, request)).notes.map(({ title }) => title)

async function shown(device: Device, id: string) {
  const { summary, draft, body } = value(await device.notes.read(id, { linearizable: false }))
  return { ...summary, text: draft ?? body }
}

test('the routes list, filter, search, page and read the notes of a moment, and reject bad times', async () => {
  const device = await start()
  const before = clock.wall()
  value(await device.files.put('map.png', [Buffer.from('png')], wait))
  const trip = await create(device, 'Trip\nBy train #travel ![](map.png)', { notebook: 'Home' })
  await create(device, 'Tickets\nFor the train')
  const old = await create(device, 'Old')
  await notesOn(device).trash(old, wait)
  const at = clock.wall()
  await put(device, trip, 'Journey\nBy plane')
  await notesOn(device).renameAll({ what: 'notebook', from: 'Home', to: 'Private' }, wait)
  await notesOn(device).restore(old, wait)
  const later = await create(device, 'Later train')
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  const server = await startServer({ ...options, beforeResponse: () => undefined })
  const get = async (path: string) => {
    const headers = { authorization: 'Bearer secret' }
    const response = await fetch(`${server.url}/v1/notes${path}`, { headers })
    const body = await response.json()
    checkResponse('GET', `/v1/notes${path}`, response, body)
    return { status: response.status, ...body }
  }
  const titles = async (more: string) =>
    (await get(`?at=${at}&${more}`)).notes.map(({ title }) => title)
  try {
    expect(await titles('')).toEqual(['Tickets', 'Trip'])
    expect(await titles('trashed=true')).toEqual(['Old'])
    for (const search of ['query=train', 'query=tr.in&regex=true'])
      expect(await titles(search), search).toEqual(['Tickets', 'Trip'])
    const hit = await get(`?at=${at}&query=train&limit=1`)
    expect(await titles(`query=train&limit=1&cursor=${hit.cursor}`)).toEqual(['Trip'])
    for (const filter of ['notebook=Home', 'tag=travel', 'query=tag:travel', 'query=-for'])
      expect(await titles(filter), filter).toEqual(['Trip'])
    for (const filter of ['notebook=Private', 'query=plane', 'query=pl.ne&regex=true'])
      expect(await titles(filter), filter).toEqual([])
    const first = await get(`?at=${at}&limit=1`)
    const second = await get(`?at=${at}&limit=1&cursor=${first.cursor}`)
    expect(second).toMatchObject({ notes: [{ id: trip }], cursor: null, complete: true })
    const note = await get(`/${trip}?at=${at}&read=linearizable`)
    expect(note).toMatchObject({ rev: 1, inlineTags: ['travel'], files: [{ path: 'map.png' }] })
    expect(note.body).toBe('Trip\nBy train #travel ![](map.png)')
    expect(await get(`/${trip}?index=${first.moment.index}`)).toEqual(note)
    const inBerlin = new Date(Date.parse(at) + 2 * 3_600_000).toISOString().replace('Z', '+02:00')
    expect(await get(`/${trip}?at=${inBerlin}`)).toEqual(note)
    expect(await get(`?at=${before}`)).toMatchObject({ notes: [], moment: { index: 0, at: null } })
    expect((await get('?at=2999-01-01T00:00:00Z')).notes).toEqual((await get('')).notes)
    expect(Object.keys(await get(''))).toEqual(['status', 'notes', 'cursor'])
    expect((await get(`/${later}?at=${at}`)).status).toBe(404)
    expect((await get('?index=9999')).status).toBe(409)
    const bad = ['at=', 'at=yesterday', 'at=2027-05-01', 'at=2027-05-01T09:30:00', 'index=-1']
    for (const query of [...bad, 'at=2027-02-30T00:00:00Z', `at=${at}&index=1`, 'index=1&cursor=x'])
      expect((await get(`?${query}`)).status, query).toBe(400)
  } finally {
    await server.close()
  }
})

test('a search finds old texts, and gives the first hits an excerpt', async () => {
  const device = await start()
  const bodies = Array.from({ length: excerptsMax }, (_, at) => `Note ${at}\nA plumber`)
  await Promise.all(bodies.map((body) => device.notes.create({ body }, { ms: 0 })))
  const id = await create(device, 'House\nCall the plumber')
  const index = await atRest(device)
  await put(device, id, 'House')
  const hits = value(await run(device, 'past/search', { index, query: 'plumber' }))
  expect(hits[0]).toEqual({ id, excerpt: 'Call the plumber' })
  expect(hits.slice(excerptsMax - 1).map(({ excerpt }) => excerpt)).toEqual(['A plumber', ''])
})

test('the first rows begin with the notes that were pinned, and need no other note’s text', async () => {
  const device = await start()
  const oldest = await create(device, 'Oldest', { pinned: true })
  const ids = await Promise.all(
    Array.from({ length: firstRowsMax }, (_, n) => create(device, `Note ${n}`)),
  )
  const index = await atRest(device)
  applied(await device.notes.edit(oldest, { pinned: false }, wait))
  await Promise.all(ids.map((id, n) => put(device, id, `Note ${n}\nLater`)))
  const parse = vi.spyOn(VersionFacts.prototype, 'derive')
  expect(value(await run(device, 'past/first', { index }))).toHaveLength(firstRowsMax)
  expect(parse).toHaveBeenCalledTimes(firstRowsMax)
  expect((await checkedFirstRows(device, index))[0].id).toBe(oldest)
  expect(errorOf(await run(device, 'past/first', { index: 1e9 })).kind).toBe('not-now')
})

test('[H13] what was deleted permanently never shows, even while that waits for the group', async () => {
  const laptop = await start()
  const desktop = await start('Desktop')
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  const ids: string[] = []
  for (let count = 0; count < 4; count++) ids.push(await create(laptop, 'A secret #secret'))
  const index = await atRest(laptop, desktop)
  for (const id of ids) await put(laptop, id, 'Harmless')
  expect(await titlesAt(laptop, { index, query: 'secret' })).toHaveLength(4)
  applied(await notesOn(laptop).purge(ids[0], wait))
  applied(await versionsOf(laptop).forget(ids[1], 2, wait))
  await household.stop(desktop)
  expect(await titlesAt(laptop, { index, query: 'secret' })).toHaveLength(2)
  value(await notesOn(laptop).purge(ids[2], { ms: 0 }))
  value(await versionsOf(laptop).forget(ids[3], 2, { ms: 0 }))
  const list = await listOn(laptop, { index })
  expect(list).toMatchObject({
    complete: false,
    notes: [{ history: 'deleted' }, { history: 'deleted' }],
  })
  expect(JSON.stringify(list)).not.toContain('secret')
  expect(await checkedFirstRows(laptop, index)).toHaveLength(2)
  expect(await titlesAt(laptop, { index, query: 'secret' })).toEqual([])
  for (const id of ids) expect(errorOf(await readAt(laptop, index, id)).kind).toBe('not-found')
  const request = { index, scope: { kind: 'all' }, ids, replacesWaiting: true }
  expect(errorOf(await run(laptop, 'past/restore', request)).kind).toBe('not-found')
  expect((await laptop.notes.all()).map(({ title }) => title)).toEqual(['Harmless', 'Harmless'])

  // Text that has no version yet is replaced only on request, and Undo brings it back.
  const kept = (await laptop.member()).machine.index
  await put(laptop, ids[1], 'Written offline', { ms: 0 })
  const scope = { kind: 'note', id: ids[1] } as const
  expect(await changesOn(laptop, kept, scope)).toMatchObject([{ kind: 'edited', isWaiting: true }])
  expect(errorOf(await restoreOn(laptop, kept, scope)).kind).toBe('not-now')
  const { undo } = value(await restoreOn(laptop, kept, scope, true))
  expect((await shown(laptop, ids[1])).text).toBe('Harmless')
  value(await run(laptop, 'past/undo', { undo }))
  expect((await shown(laptop, ids[1])).text).toBe('Written offline')
})

test('after older versions were deleted, later ones show, and what went with them is marked', async () => {
  const device = await start()
  const id = await create(device, 'One', { notebook: 'Home' })
  await put(device, id, 'Two')
  const index = await atRest(device)
  await put(device, id, 'Three')
  await notesOn(device).trash(id, wait)
  applied(await versionsOf(device).forget(id, 2, wait))
  const exact = value(await readAt(device, index, id))
  expect(exact).toMatchObject({ text: 'Two', row: { notebook: 'Home', trashed: false, rev: 2 } })
  expect(exact.row.history).toBeUndefined()
  applied(await device.notes.edit(id, { notebook: 'Work' }, wait))
  expect(value(await readAt(device, index, id))).toMatchObject({
    text: 'Two',
    row: { history: 'partial' },
  })
})

test('a note whose history this device lacks is marked and left alone, until it is fetched', async () => {
  const dir = await household.newDir()
  const laptop = await start()
  let desktop = await start('Desktop', dir)
  await household.pair(laptop, desktop)
  await household.settled([laptop, desktop])
  const edited = await create(laptop, 'Before')
  await put(laptop, await create(laptop, 'Same'), 'Same\nas today')
  const at = clock.wall()
  await put(laptop, edited, 'After')
  await create(laptop, 'Later')
  await atRest(laptop, desktop)
  await (await desktop.member()).history.flush()
  await household.stop(desktop)
  await rm(join(dir, 'history', `${edited}.hist`))
  const fetch = vi.spyOn(HistoryFetcher.prototype, 'fetch').mockResolvedValue(false)
  desktop = await start('Desktop', dir)
  await household.settled([laptop, desktop])
  const list = await listOn(desktop, { at })
  expect(list).toMatchObject({
    complete: false,
    notes: [{ id: edited, history: 'missing' }, { title: 'Same' }],
  })
  const { index } = list.moment
  expect(list.notes[1].history).toBeUndefined()
  expect(await checkedFirstRows(desktop, index)).toHaveLength(2)
  expect(await titlesAt(desktop, { at, query: 'after' })).toEqual([])
  expect(errorOf(await readAt(desktop, index, edited)).kind).toBe('not-now')
  expect(value(await restoreOn(desktop, index))).toMatchObject({ restored: 1, failed: 1 })
  expect(await shown(desktop, edited)).toMatchObject({ text: 'After', trashed: false })
  fetch.mockRestore()
  expect(value(await readAt(desktop, index, edited)).text).toBe('Before')
  expect(await titlesAt(desktop, { at })).toEqual(['Same', 'Before'])
})

test('restoring a notebook touches only what was or is in it, and links keep working', async () => {
  const device = await start()
  const plan = await create(device, 'Draft', { title: 'Plan', notebook: 'Work/Clients' })
  const gone = await create(device, 'Gone', { notebook: 'Work' })
  const guest = await create(device, 'Guest', { notebook: 'Home' })
  const other = await create(device, 'Other\n[[Plan]]', { notebook: 'Home' })
  const index = await atRest(device)
  value(await linksOn(device).rename(plan, 'Schedule'))
  applied(await device.notes.edit(plan, { notebook: 'Home', tags: ['new'] }, wait))
  await notesOn(device).trash(gone, wait)
  applied(
    await device.notes.putText(guest, { body: 'Guest!', baseRev: null, notebook: 'Work' }, wait),
  )
  const added = await create(device, 'Added', { notebook: 'Work' })
  await atRest(device)
  const scope = { kind: 'notebook', notebook: 'Work' } as const
  expect(await changesOn(device, index, scope)).toMatchObject([
    { id: added, kind: 'added' },
    { id: guest, kind: 'edited', aspects: ['notebook'], onlyMovesTo: 'Home' },
    { id: plan, title: 'Plan', kind: 'edited', aspects: ['title', 'tags', 'notebook'] },
    { id: gone, kind: 'trashed', aspects: [] },
  ])
  value(await restoreOn(device, index, scope))
  await atRest(device)
  expect(
    await Promise.all([plan, gone, guest, added, other].map((id) => shown(device, id))),
  ).toMatchObject([
    { title: 'Plan', notebook: 'Work/Clients', tags: [] },
    { trashed: false },
    { text: 'Guest!', notebook: 'Home' },
    { text: 'Added', trashed: true },
    { text: 'Other\n[[Schedule]]' },
  ])
  const links = await linksOn(device).of(other)
  expect(value(links).links).toMatchObject([{ noteId: plan }])
})

test('a note that gets a name back leaves the links to the note that has taken it since', async () => {
  const device = await start()
  const old = await create(device, 'Old', { title: 'Plan' })
  const index = await atRest(device)
  value(await linksOn(device).rename(old, 'Schedule'))
  const later = await create(device, 'New', { title: 'Plan' })
  const other = await create(device, 'Other\n[[Plan]] [[Schedule]]')
  await atRest(device)
  value(await restoreOn(device, index, { kind: 'note', id: old }))
  await atRest(device)
  expect(await shown(device, old)).toMatchObject({ title: 'Plan' })
  const { links } = value(await linksOn(device).of(other))
  expect(links).toMatchObject([{ noteId: later }, { noteId: old }])
})

test('restoring touches only the notes of its preview, and its undo keeps later edits', async () => {
  const device = await start()
  const id = await create(device, 'List\n\nMilk\n\nBread\n')
  const index = await atRest(device)
  await put(device, id, 'List\n\nOat milk\n\nBread\n')
  const unseen = await create(device, 'Written after the preview')
  const request = { index, scope: { kind: 'all' }, ids: [id], replacesWaiting: false }
  const { undo } = value(await run(device, 'past/restore', request))
  expect((await shown(device, unseen)).trashed).toBe(false)
  await atRest(device)
  expect(value(await versionsOf(device).read(id, 2)).text).toContain('Oat milk')
  await put(device, id, 'List\n\nMilk\n\nBread and butter\n')
  applied(await device.notes.edit(id, { pinned: true }, wait))
  value(await run(device, 'past/undo', { undo }))
  expect(await shown(device, id)).toMatchObject({
    text: 'List\n\nOat milk\n\nBread and butter\n',
    pinned: true,
  })
  const undos: string[] = []
  for (let count = 0; count <= undoableMax; count++)
    undos.push(value(await run(device, 'past/restore', { ...request, ids: [] })).undo)
  expect(errorOf(await run(device, 'past/undo', { undo: undos[0] })).kind).toBe('not-now')
  value(await run(device, 'past/undo', { undo: undos[1] }))
})

test('[H13] an undo does not bring back a version that was deleted since', async () => {
  const device = await start()
  const id = await create(device, 'Harmless')
  const index = await atRest(device)
  await put(device, id, 'A secret')
  const { undo } = value(await restoreOn(device, index))
  await atRest(device)
  applied(await versionsOf(device).forget(id, 3, wait))
  expect(errorOf(await run(device, 'past/undo', { undo })).kind).toBe('not-found')
  expect((await shown(device, id)).text).toBe('Harmless')
})

test('an imported note gets its file’s name back', async () => {
  const device = await start()
  const files = [{ path: 'Recipes/Soup.md', bytes: Buffer.from('Leek\r\n') }]
  value(await importLoose(device, '', files))
  const index = await atRest(device)
  const [then] = await device.notes.all()
  value(await linksOn(device).rename(then.id, 'Stew'))
  await put(device, then.id, 'Beef\n')
  value(await restoreOn(device, index))
  const { title, titleDerived, updatedAt } = then
  expect(await shown(device, then.id)).toMatchObject({
    title,
    titleDerived,
    updatedAt,
    text: 'Leek\r\n',
  })
  const links = await linksOn(device).of(then.id)
  expect(value(links).path).toBe('Recipes/Soup.md')
})

test('a canvas of the past shows its cards, is listed on request, and is restored as data', async () => {
  const device = await start()
  const tent = card('a', { text: 'Pack the "red" tent #trip' })
  const first = canvasText([tent, card('b', { y: 200 })], [edge('a', 'b')])
  const id = await addDataNote(device, 'Plan.canvas', first)
  const { index } = await shown(device, id)
  await put(device, id, canvasText([card('b', { y: 200 })]))
  const list = async (more = {}) =>
    value(await run(device, 'past/list', { index, cursor: null, ...more })).notes
  expect(await list()).toEqual([])
  expect(await checkedFirstRows(device, index)).toEqual([])
  expect(await checkedFirstRows(device, index, { dataNotes: true })).toHaveLength(1)
  expect(await list({ dataNotes: true })).toMatchObject([
    {
      title: 'Plan',
      dataKind: 'canvas',
      inlineTags: ['trip'],
      preview: expect.stringMatching(/^Pack/),
    },
  ])
  const search = async (query: string) =>
    value(await run(device, 'past/search', { index, query, dataNotes: true }))
  expect(await search('width')).toEqual([])
  expect(await search('tent')).toEqual([{ id, excerpt: expect.stringContaining('"red" tent') }])

  const request = { index, scope: { kind: 'all' }, ids: [id], replacesWaiting: false }
  const { undo } = value(await run(device, 'past/restore', request))
  expect(await shown(device, id)).toMatchObject({ text: first, dataKind: 'canvas' })
  await put(device, id, first.replace('"text":"b"', '"text":"Stove"'))
  value(await run(device, 'past/undo', { undo }))
  expect(nodeValues((await shown(device, id)).text, 'text')).toEqual(['Stove'])

  const words = { id, query: 'tent' }
  expect(value(await run(device, 'history/put-back-preview', words)).excerpt).toBe(tent.text)
  value(await run(device, 'history/put-back', words))
  expect((await shown(device, id)).text).toBe(
    canvasText([card('b', { text: 'Stove', y: 200 }), tent], [edge('a', 'b')]),
  )
})
