/** One vault before and after its canvases and bases become notes. The tests build on each other. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { handlers } from '../../../src-main/entry/operations/window-handlers.ts'
import { eventStream } from '../../../src-main/entry/serve/event-stream.ts'
import { startServer } from '../../../src-main/entry/serve/server.ts'
import { applied, Household, textOf, until, value, wait } from '../../app/support/devices.ts'
import { canvasText, card, edge, fileCard } from '../../support/canvases.ts'
import { addDataNote, fileText, noteAt } from '../../support/data-notes.ts'
import { holdConversionAcrossTests, releaseConversion } from '../../support/held-conversion.ts'
import { checkResponse } from '../../support/openapi.ts'
import { quire } from '../cli/support.ts'

const board = canvasText(
  [
    card('a', { text: 'Pack the "tent"\n```\nopen fence', color: '#abcdef' }),
    card('b', { text: 'Ask [[Ines]] first. #gear\n- [ ] Buy rope 📅 2031-05-01 09:00' }),
    card('c', { text: 'See the Diary' }),
    fileCard('d', 'Work/Plan.md'),
    fileCard('e', 'map.png'),
    fileCard('f', 'Books.base'),
  ],
  [edge('a', 'b', { label: 'Diary afterwards' })],
)
const vault = {
  'Work/Plan.canvas': board,
  'Work/Plan.md': 'A tent. #trip\n- [ ] Book a train',
  'Ines.md': '[[Plan]], [[Plan.canvas]], [[Books]] and ![[Books.base#All]]',
  'Diary.md': 'Read two books.',
  'Books.base': '---\ntags: [yaml]\naliases: [Shelf]\nfilters: \'by == "[[Ines]]"\' #note\n...\n',
  'Templates/Daily.canvas': canvasText([card('a', { text: 'Mood' })]),
  '2031-05-01.canvas': canvasText([]),
  'map.png': 'a map',
  'spare.png': 'unused',
}
const dataNotes = true
const house = new Household()
const ids: Record<string, string> = {}
let dir: string
let device: Device
let server: Awaited<ReturnType<typeof startServer>>
let asFiles: Record<string, unknown>

const call = (name: string, request: unknown) => handlers(device)[name](request, 'w')
const named = (notes) => notes.map(({ title, dataKind = 'md' }) => `${title}.${dataKind}`).sort()

async function start(): Promise<void> {
  device = await house.start('Laptop', dir)
  const options = { device, port: 0, token: 'secret', assets: '', log: device.log }
  server = await startServer({ ...options, beforeResponse: () => undefined })
}

/** The next start finds the texts evicted. */
async function stop(): Promise<void> {
  const member = await device.member()
  await member.replica.snapshot()
  await member.files.store.flush()
  await server.close()
  await house.stop(device)
}

async function api(path: string, body?: object) {
  const method = body === undefined ? 'GET' : 'POST'
  const headers = { authorization: 'Bearer secret', 'content-type': 'application/json' }
  const response = await fetch(`${server.url}/v1/${path}`, {
    method,
    headers,
    body: JSON.stringify(body),
  })
  const result = await (path.startsWith('metrics') ? response.text() : response.json())
  expect(response.ok, JSON.stringify(result)).toBe(true)
  checkResponse(method, `/v1/${path}`, response, result)
  return result
}

async function counts(query = '') {
  const { notes, members } = await api(`status${query}`)
  const metric = /^quire_notes (\d+)/m.exec(await api(`metrics${query}`))[1]
  return [notes.total, members[0].holds, Number(metric)]
}

async function releasedResults(): Promise<Record<string, unknown>> {
  const { index } = (await device.member()).machine
  const within = { kind: 'all' }
  const links = ['Plan', 'Plan.canvas', 'Books', 'Books.md', 'Shelf'].map((name) => ({
    form: 'wiki',
    name,
  }))
  const calls = {
    'links/tags': null,
    'links/aliases': null,
    'links/property-names': null,
    'links/resolve': { from: ids.Ines, links },
    'links/names': { query: 'Plan', limit: 9 },
    'links/backlinks': { id: ids.Ines, limit: 9 },
    'links/mentions': { id: ids.Diary, limit: 9 },
    'links/graph': { id: ids.Ines, depth: 2 },
    'notes/first': null,
    'notes/list': null,
    'notes/ids': null,
    'notes/search': { query: 'tent', within, limit: 9, files: true, isCounted: true },
    'notes/suggest': { query: 'afterwarts', within },
    'past/search': { index, query: 'tent' },
    'tasks/list': { by: 'note', limit: 9 },
    'views/properties': null,
  }
  const paths = [
    ...['notes', 'notes?query=tent', 'notes?tag=gear', 'notes?notebook=Work', 'tasks'],
    ...['search?query=tent', 'search?query=t.nt&regex=true', 'search?query=-zebra'],
    ...['search?query=rope&files=true', 'search?query=mood&files=true'],
    ...['lookup?name=Plan', 'lookup?name=Book', 'files', 'files?unused=true'],
    ...[`files?note=${ids.Ines}`, `notes/${ids.Ines}`, `notes/${ids.Ines}/links`],
  ]
  const columns = 'file.path, file.name, file.size, file.mtime, file.tags'
  const views = [
    { source: `views: [{order: [${columns}, file.links, file.backlinks]}]` },
    { source: `TABLE ${columns}, file.inlinks, file.outlinks`, language: 'dataview' },
    { source: 'TASK', language: 'dataview' },
  ]
  const results = { counts: await counts(), past: named((await api(`notes?index=${index}`)).notes) }
  for (const [name, request] of Object.entries(calls)) results[name] = await call(name, request)
  for (const path of paths) results[path] = await api(path)
  for (const view of views) results[view.source] = await api('views/query', view)
  return results
}

beforeAll(async () => {
  dir = await house.newDir()
  const folder = await house.newDir()
  for (const [path, text] of Object.entries(vault)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  holdConversionAcrossTests()
  await start()
  await stop()
  expect(await quire(['--data-dir', dir, 'import', folder])).toMatchObject({ code: 0 })
  await start()
  for (const { title, id } of await device.notes.all()) ids[title] = id
  asFiles = await releasedResults()
  expect(await counts('?dataNotes=true')).toEqual([3, 3, 3])
  releaseConversion()
  for (const { path } of (await api('files')).files) {
    if (!path.endsWith('.png')) ids[path.split('/').at(-1)] = await noteAt(device, path)
  }
}, 240_000)

afterAll(async () => {
  releaseConversion()
  await server.close()
  await house.close()
})

test('released requests get the same results after the conversion', async () => {
  expect(await releasedResults()).toEqual(asFiles)
})

test('the command leaves data notes out, unless --data-notes asks', async () => {
  await stop()
  const printed = async (...args: string[]) =>
    JSON.parse((await quire(['--data-dir', dir, ...args, '--json'])).stdout)
  const both = ['Plan.canvas', 'Plan.md']
  expect(named(await printed('list', '--notebook', 'Work'))).toEqual(['Plan.md'])
  expect(named(await printed('list', '--notebook', 'Work', '--data-notes'))).toEqual(both)
  expect(named(await printed('search', 'tent', '--data-notes'))).toEqual(both)
  expect(await printed('tasks', '--data-notes')).toHaveLength(2)
  expect(await printed('show', 'plan.canvas', '--data-notes')).toMatchObject({ body: board })
  await start()
})

test('released requests get the same results after a restart', async () => {
  expect(await releasedResults()).toEqual(asFiles)
})

test('lists and counts have data notes on request, with words and no data', async () => {
  expect(await counts('?dataNotes=true')).toEqual([7, 7, 7])
  expect(await call('notes/ids', { dataNotes })).toHaveLength(7)
  const rows = await call('notes/first', { dataNotes })
  const row = (name: string) => rows.find(({ id }) => id === ids[name])
  expect(row('Books.base')).toMatchObject({ title: 'Books', preview: '', tags: [] })
  expect(row('Plan.canvas').preview).toMatch(/^Pack the "tent" open fence Ask Ines first/)
  expect((await call('links/tags', { dataNotes })).map(({ tag }) => tag)).toEqual(['gear', 'trip'])
  const { index } = (await device.member()).machine
  for (const moment of ['', `&index=${index}`])
    expect(named((await api(`notes?tag=gear&dataNotes=true${moment}`)).notes)).toEqual([
      'Plan.canvas',
    ])
  const [listed] = (await api('notes?tag=gear&dataNotes=true')).notes
  for (const { files } of [listed, await api(`notes/${listed.id}`)])
    expect(files.map(({ path }) => path.split('/').at(-1))).toEqual(['map.png', 'Books.base'])
  const { files } = await api(`files?note=${ids['Plan.canvas']}&dataNotes=true`)
  expect(files.map(({ path }) => path.split('/').at(-1))).toEqual(['Books.base', 'map.png'])
  expect(files.filter((file) => 'canvases' in file)).toEqual([])
})

test('a search finds the words of a card once, and none of the data', async () => {
  const found = (query: string) => api(`search?query=${query}&files=true&dataNotes=true`)
  await (await device.member()).derived.update()
  expect(named((await found('daily.canvas')).notes)).toEqual(['Daily.canvas'])
  expect(await found('afterwards')).toMatchObject({
    notes: [{ id: ids['Plan.canvas'], files: [] }],
  })
  expect(await found('mood')).toMatchObject({ notes: [{ excerpt: 'Mood' }], unlinkedFiles: [] })
  for (const data of ['width', 'abcdef', 'filters', 'nopen'])
    expect(await found(data)).toMatchObject({ notes: [], unlinkedFiles: [] })
})

test('links lead from cards, and to canvases and bases', async () => {
  const backlinks = async (name: string) =>
    (await call('links/backlinks', { id: ids[name], limit: 9, dataNotes })).notes
  expect(await backlinks('Ines')).toMatchObject([
    { dataKind: 'canvas', contexts: [{ before: 'Ask ', match: 'Ines', after: ' first.' }] },
  ])
  expect(await backlinks('Plan.canvas')).toMatchObject([{ contexts: [{ match: 'Plan.canvas' }] }])
  expect(named(await backlinks('Plan'))).toEqual(['Ines.md', 'Plan.canvas'])
  expect(named(await backlinks('Books.base'))).toEqual(['Ines.md', 'Plan.canvas'])
  const graph = await call('links/graph', { id: ids['Plan.canvas'], depth: 1, dataNotes })
  expect(named(graph.nodes)).toEqual(['Books.base', 'Ines.md', 'Plan.canvas', 'Plan.md'])
  const links = async (name: string) =>
    (await api(`notes/${ids[name]}/links?dataNotes=true`)).links.map((link) => [
      link.target,
      link.noteId,
    ])
  const plan = ['Work/Plan.md', ids.Plan]
  const books = ['Books.base', ids['Books.base']]
  expect(await links('Ines')).toEqual([
    plan,
    ['Work/Plan.canvas', ids['Plan.canvas']],
    [null, null],
    books,
  ])
  expect(await links('Plan.canvas')).toEqual([
    ['Ines.md', ids.Ines],
    plan,
    ['map.png', null],
    books,
  ])
})

test('postponing and checking a task, and linking a mention, change only that card', async () => {
  const id = ids['Plan.canvas']
  const task = async () => (await api('tasks?by=due&dataNotes=true')).tasks[0]
  expect(await task()).toMatchObject({ noteId: id, dataKind: 'canvas', text: 'Buy rope' })
  const later = { id, key: (await task()).key, until: '2031-05-02T10:00' }
  expect(value(await call('tasks/postpone', later)).key).toBe((await task()).key)
  value(await call('tasks/tick', { id, key: (await task()).key, done: true }))
  for (const [target, note] of [
    [ids.Diary, id],
    [ids['Books.base'], ids.Diary],
  ]) {
    const { notes } = await call('links/mentions', { id: target, limit: 9, dataNotes })
    expect(notes).toMatchObject([{ id: note, count: 1 }])
    const { from, to, match } = notes[0].contexts[0]
    value(await call('links/link-mention', { id: target, note, from, to, match }))
  }
  expect(await call('links/text', { id: ids.Diary })).toBe('Read two [[Books.base|books]].')
  expect(await until('it is committed', () => textOf(device, id))).toBe(
    board
      .replace('[ ]', '[x]')
      .replace('01 09:00', '02 10:00')
      .replace('the Diary', 'the [[Diary]]'),
  )
})

test('a canvas is neither the note of a day nor its template', async () => {
  const { id, state } = await api('daily', { date: '2031-05-01' })
  expect([state, await call('links/text', { id })]).toEqual(['created', ''])
})

test('the response to a rename counts data notes only on request', async () => {
  expect(await api('notebooks/rename', { from: 'Work', to: 'Job' })).toMatchObject({ notes: 1 })
  const back = await api('notebooks/rename?dataNotes=true', { from: 'Job', to: 'Work' })
  expect(back).toMatchObject({ notes: 2 })
  expect(await api(`notes/${ids.Diary}/rename`, { name: 'Journal' })).toMatchObject({ updated: [] })
  expect(await call('links/text', { id: ids['Plan.canvas'] })).toContain('"See the [[Journal]]"')
})

test('events tell of a data note only on request, also of its deletion', async () => {
  const streams = [eventStream(device), eventStream(device, { dataNotes })]
  const id = await addDataNote(device, 'New.canvas', canvasText([]))
  applied(await device.notes.mark('trash', id, wait))
  applied(await device.notes.mark('purge', id, wait))
  expect(await fileText(device, 'New.canvas')).toBeNull()
  const last = applied(await device.notes.create({ body: 'Last' }, wait)).id
  const eventsOf = async (stream: ReadableStream<Uint8Array>) => {
    const events = []
    for await (const bytes of stream) {
      const text = Buffer.from(bytes).toString()
      if (text.includes(last)) break
      if (text.includes(id)) events.push(JSON.parse(text.split('data: ')[1]))
    }
    return events
  }
  expect(await eventsOf(streams[0])).toEqual([])
  expect((await eventsOf(streams[1])).slice(-3)).toEqual(
    Array(3).fill({ id, rev: 1, dataKind: 'canvas' }),
  )
})

test('the activity has edits of data notes only on request, and no conversion', async () => {
  const other = await house.start('Desktop')
  await house.pair(device, other)
  await house.settled([device, other])
  const id = await addDataNote(other, 'Shared.canvas', canvasText([]))
  await noteAt(device, 'Shared.canvas')
  for (const each of [device, other])
    expect(JSON.stringify(await each.activity.list())).not.toContain(id)
  applied(await other.notes.putText(id, { body: board, baseRev: null }, wait))
  await until('it has arrived', async () => (await textOf(device, id)) === board)
  const arrivals = async (query: string) =>
    (await api(`activity${query}`)).events.filter(({ kind }) => kind === 'arrived')
  expect(await arrivals('')).toEqual([])
  expect(await arrivals('?dataNotes=true')).toMatchObject([{ notes: [{ id, dataKind: 'canvas' }] }])
})
