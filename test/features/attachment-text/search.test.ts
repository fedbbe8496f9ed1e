/** What a query means when PDFs are searched too. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { filesPerHitMax } from '../../../src-main/core/search/file-matches.ts'
import { applied, Household, value, wait } from '../../app/support/devices.ts'
import { run } from '../../app/support/operations.ts'
import { pdfOf } from '../../support/sample-pdfs.ts'

const house = new Household()
afterAll(() => house.close())
let device: Device

const put = async (path: string, pages: string[], on = device) =>
  value(await on.files.put(path, [pdfOf(pages)], wait, true))
const search = (query: string, more = {}, on = device) =>
  run(on, 'GET /v1/search', { query, limit: 100, files: true, ...more }, wait)
/** "Title file:page". */
const found = async (query: string, on = device): Promise<string[]> =>
  (await search(query, {}, on)).notes.map(({ title, files }) =>
    [title, ...files.map(({ path, page }) => `${path}:${page}`)].join(' '),
  )

beforeAll(async () => {
  device = await house.start('Laptop')
  await put('lease.pdf', [
    'The rent is due monthly.',
    'A deposit for the Café.',
    'Rent and deposit go to a well-\nknown bank.',
  ])
  await put('manual.pdf', ['The boiler needs a deposit of salt.'])
  await put('loose.pdf', ['Nothing here.', 'A walrus pays no rent.'])
  await put('old.pdf', ['An ostrich.'])
  const notes = [
    { body: 'Gone\n[[old.pdf]]' },
    { body: 'Cellar\n[the manual](manual.pdf#page=1)', notebook: 'House' },
    { body: 'Flat\n![[lease.pdf#page=3]] with the **blue** door #home\n[[manual.pdf]]' },
    { body: 'Bank\nPay the deposit.' },
  ]
  const ids: string[] = []
  for (const note of notes) {
    ids.push(applied(await device.notes.create(note, wait)).id)
    await new Promise((resume) => setTimeout(resume, 2)) // another time, for the order
  }
  await run(device, 'DELETE /v1/notes/{id}', { id: ids[0] }, wait)
})

test.each([
  ['boilers', ['Flat manual.pdf:1 boiler', 'Cellar manual.pdf:1 boiler']],
  ['cafés', ['Flat lease.pdf:2 Café']],
  ['banks?', ['Bank', 'Flat lease.pdf:3 bank']],
  ['rents banking', ['Flat lease.pdf:3 Rent bank']],
  ['wellknowns', ['Flat lease.pdf:3 wellknown']],
  ['wal-rus OR month-ly', ['Flat lease.pdf:1 monthly']],
  ['salts -salts -door', ['Cellar manual.pdf:1 salt']],
  ['salts -salt', []],
  ['"boilers"', []],
  ['depots', []],
])('%s, with other forms', async (query, expected) => {
  const { notes } = await search(query)
  const rows = notes.map(({ title, files }) =>
    [title, ...files.map(({ path, page, match }) => `${path}:${page} ${match}`)].join(' '),
  )
  expect(rows).toEqual(expected)
  expect((await search(query, { forms: false })).notes).toEqual([])
})

test.each([
  ['deposit', ['Bank', 'Flat lease.pdf:2 manual.pdf:1', 'Cellar manual.pdf:1']],
  ['MONTH', ['Flat lease.pdf:1']],
  ['cafe', ['Flat lease.pdf:2']],
  ['rent deposit', ['Flat lease.pdf:3']],
  ['"deposit go"', ['Flat lease.pdf:3']],
  ['"deposit rent"', []],
  ['well-known', ['Flat lease.pdf:3']],
  ['monthly boiler', []],
  ['monthly "blue door"', ['Flat lease.pdf:1']],
  ['monthly "door blue"', []],
  ['boiler -door', ['Cellar manual.pdf:1']],
  ['deposit -salt', ['Bank', 'Flat lease.pdf:2']],
  ['deposit -"of salt" -pay', ['Flat lease.pdf:2']],
  ['rent -(bank OR zebra)', []],
  ['monthly OR zebra', ['Flat lease.pdf:1']],
  ['salt (cellar OR zebra)', ['Cellar manual.pdf:1']],
  ['boiler tag:home', ['Flat manual.pdf:1']],
  ['boiler notebook:House', ['Cellar manual.pdf:1']],
  ['tag:home', ['Flat']],
  ['title:boiler', []],
  ['line:(boiler salt)', []],
  ['ostrich', []],
])('%s', async (query, expected) => {
  expect(await found(query)).toEqual(expected)
})

test('without `files`, a search knows nothing of PDFs', async () => {
  const result = await search('deposit', { files: null })
  expect(Object.keys(result)).toEqual(['notes', 'hasMore'])
  expect(result.notes.map(({ title, files }) => [title, files])).toEqual([['Bank', undefined]])
})

test('pages and totals count each note once', async () => {
  for (const limit of [1, 2, 3, 4]) {
    const { notes, hasMore } = await search('deposit', { limit })
    expect(notes.map(({ title }) => title)).toEqual(['Bank', 'Flat', 'Cellar'].slice(0, limit))
    expect(hasMore).toBe(limit < 3)
  }
  const request = { query: 'deposit', limit: 1, isCounted: true, files: true }
  const count = (within: object) => run(device, 'notes/search', { ...request, within })
  expect(await count({ kind: 'all' })).toMatchObject({ total: 3, elsewhere: 0, isComplete: true })
  expect(await count({ kind: 'notebook', notebook: 'House' })).toMatchObject({
    total: 1,
    elsewhere: 2,
    hits: [{ isOnlyInFiles: true, excerpt: 'The boiler needs a deposit of salt.' }],
  })
})

test('a PDF that no note links to is listed apart, unless only a deleted note does', async () => {
  const unlinked = async (query: string) => (await search(query)).unlinkedFiles
  expect(await unlinked('rent')).toMatchObject([
    { path: 'loose.pdf', page: 2, excerpt: 'A walrus pays no rent.' },
  ])
  for (const query of ['rent tag:home', 'rent -walrus', 'ostrich'])
    expect(await unlinked(query), query).toEqual([])
})

test('an unlinked PDF is found by its name too, also a scan, which counts as unsearchable', async () => {
  const request = { query: 'zebra', limit: 1, files: true, within: { kind: 'all' } }
  const unsearchable = async () => (await run(device, 'notes/search', request)).unsearchableFiles
  expect(await unsearchable()).toBe(0)
  await put('Tax März.pdf', [''])
  const cases = {
    loose: ['loose.pdf:1:'],
    'loose walrus': ['loose.pdf:2:A walrus pays no rent.'],
    'file:loose': ['loose.pdf:1:'],
    'marz tax': ['Tax März.pdf:1:'],
    'loose -walrus': [],
    'loose zebra': [],
    '-zebra': [],
    lease: [],
    'old.pdf': [],
  }
  for (const [query, expected] of Object.entries(cases)) {
    const { unlinkedFiles } = await search(query)
    expect(
      unlinkedFiles.map(({ path, page, excerpt }) => `${path}:${page}:${excerpt}`),
      query,
    ).toEqual(expected)
  }
  expect(await found('lease')).toEqual(['Flat'])
  expect(await unsearchable()).toBe(1)
  value(await device.files.mark('Tax März.pdf', 'trashed'))
  expect([await unsearchable(), (await search('tax')).unlinkedFiles]).toEqual([0, []])
})

test('an excerpt leaves out the dots of a table of contents', async () => {
  await put('guide.pdf', [`Otters ${'. '.repeat(40)}3\nVoles${'.'.repeat(60)}7`])
  expect((await search('otters')).unlinkedFiles).toMatchObject([
    { excerpt: 'Otters … 3 Voles … 7' },
  ])
})

test('a hit names a limited number of its files', async () => {
  const paths = Array.from({ length: filesPerHitMax + 1 }, (_, at) => `copy-${at}.pdf`)
  for (const path of paths) await put(path, ['A pelican.'])
  applied(await device.notes.create({ body: paths.map((path) => `[[${path}]]`).join(' ') }, wait))
  const { notes, unlinkedFiles } = await search('pelican')
  expect(notes[0].files.map(({ path }) => path)).toEqual(paths.slice(0, -1))
  expect(unlinkedFiles).toEqual([])
})

test('the search follows replacements and the trash', async () => {
  await put('plan.pdf', ['A heron.'])
  applied(await device.notes.create({ body: 'Plan\n[[plan.pdf]]' }, wait))
  expect(await found('heron')).toEqual(['Plan plan.pdf:1'])
  await put('plan.pdf', ['', 'A stork.'])
  expect([await found('heron'), await found('stork')]).toEqual([[], ['Plan plan.pdf:2']])
  value(await device.files.mark('plan.pdf', 'trashed'))
  expect(await search('stork')).toMatchObject({ notes: [], unlinkedFiles: [], pendingFiles: 0 })
  value(await device.files.mark('plan.pdf', 'active'))
  expect(await found('stork')).toEqual(['Plan plan.pdf:2'])
})

test('a device without a majority finds the PDF that it has just attached', async () => {
  const [laptop, desktop] = (await house.group('Laptop', 'Desktop')) as [Device, Device]
  await house.stop(desktop)
  const { info } = value(await laptop.files.put('ticket.pdf', [pdfOf(['A ferry.'])], { ms: 0 }))
  value(await laptop.notes.create({ body: `Trip\n[[${info.path}]]` }, { ms: 0 }))
  expect(await found('ferry', laptop)).toEqual([`Trip ${info.path}:1`])
})
