/** Views through the local API of a real device. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { rawZip } from '../features/export/raw-zip.ts'
import { idsByPath, importVault } from '../shared/links/vault.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-views-'))
const device = new HeadlessDevice('Laptop', join(folder, 'data'))
const { files, cases } = JSON.parse(
  readFileSync(join(import.meta.dirname, '../logic/evaluator/cases.json'), 'utf8'),
)
let ids = {}

beforeAll(async () => {
  await device.start()
  await importVault(device, files, 'Vault')
  ids = await idsByPath(device)
})
afterAll(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
})

const query = (body) => device.call('POST', '/v1/views/query', body)

test.each(cases)('$name', async ({ source, view, this: self, rows, cells = {} }) => {
  const { status, body } = await query({ source, view, this: ids[self] })
  expect(status).toBe(200)
  expect(body.rows.map(({ path }) => path)).toEqual(rows)
  expect(body.problems).toEqual([])
  for (const row of body.rows) {
    expect(row.noteId).toBe(ids[row.path] ?? null)
    expect(Object.keys(row.cells)).toEqual(body.columns)
    for (const [key, value] of Object.entries(cells[row.path] ?? {}))
      expect(row.cells[key], `${key} of ${row.path}`).toEqual(value)
  }
})

test.each([
  [{ source: 'filters: pages >' }, /incomplete.*line 1, column 17, in: pages >/],
  [{ source: 'views: [' }, /valid YAML.*line 1/],
  [{ source: '', view: 'Other' }, /no view “Other”/],
  [{ source: 'formulas: {a: formula.a}\nviews: [{order: [formula.a]}]' }, /depends on itself/],
  [{ source: 'filters: file.name.repeat(1e9)' }, /valueSizeMax/],
  [{ source: '#'.repeat(100_001) }, /baseLengthMax/],
])('422 names the cause: %#', async (request, cause) => {
  expect(await query(request)).toMatchObject({
    status: 422,
    body: { type: 'urn:quire:problem:invalid-view', detail: expect.stringMatching(cause) },
  })
})

test('an unknown note for `this` is 404, and a request without a source 400', async () => {
  const id = ids['Novels.md']
  const other = (id[0] === '0' ? '1' : '0') + id.slice(1)
  expect((await query({ source: '', this: other })).status).toBe(404)
  expect((await query({ view: 'Main' })).status).toBe(400)
})

test('a column that is named like a part of JavaScript is a cell like any other', async () => {
  const { body } = await query({ source: 'views: [{order: [constructor, toString], limit: 1}]' })
  expect(body.rows[0].cells).toEqual({ constructor: null, toString: null })
})

test('a view is the same after a restart', async () => {
  const source = `filters: file.hasTag("book")
views: [{order: [file.size, file.embeds, file.backlinks, file.tags, writer, begun]}]`
  const { body } = await query({ source })
  expect(body.rows[0].cells).toEqual({
    'file.size': Buffer.byteLength(files['Books/Amber.md']),
    'file.embeds': ['[[Cover.svg]]'],
    'file.backlinks': ['Bookshop/Elm.md'],
    'file.tags': ['book', 'fiction/crime'],
    writer: '[[Ines]]',
    begun: '2024-01-15',
  })
  await device.end('SIGTERM')
  await device.start()
  expect((await query({ source })).body).toEqual(body)
})

test('a vault that is imported into a notebook keeps the names of its folders', async () => {
  const body = rawZip([{ name: 'Films/Old/Metropolis.md', data: 'Silent.' }])
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  await device.call('POST', '/v1/import?source=Second&notebook=Archive', undefined, {
    body,
    headers,
  })
  for (const [folder, count] of Object.entries({ Films: 1, 'Archive/Films': 1, Old: 0 }))
    expect(
      (await query({ source: `filters: file.inFolder("${folder}")` })).body.total,
      folder,
    ).toBe(count)
})
