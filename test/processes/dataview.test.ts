/** Dataview queries through the local API of a real device. test/features/views/dataview.test.ts has the single rules. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { rawZip } from '../features/export/raw-zip.ts'
import { idsByPath, importVault, textOf } from '../shared/links/vault.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-dataview-'))
const device = new HeadlessDevice('Laptop', join(folder, 'data'))
const { language, files, cases } = JSON.parse(
  readFileSync(join(import.meta.dirname, '../logic/evaluator/dataview/cases.json'), 'utf8'),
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

const query = (body) => device.call('POST', '/v1/views/query', { language, ...body })

test.each(cases)('$name', async ({ source, this: self, rows, cells = {} }) => {
  const { status, body } = await query({ source, this: ids[self] })
  expect(status).toBe(200)
  expect(body.rows.map(({ path }) => path)).toEqual(rows)
  expect(body.problems).toEqual([])
  for (const [at, row] of body.rows.entries()) {
    expect(row.noteId).toBe(ids[row.path] ?? null)
    expect(Object.keys(row.cells)).toEqual(body.columns)
    for (const [key, value] of Object.entries(cells[at] ?? cells[row.path] ?? {}))
      expect(row.cells[key], `${key} of row ${at}`).toEqual(value)
  }
})

test('a bad query is 422 with its place, an unknown language 400, and an unknown note 404', async () => {
  expect(await query({ source: 'LIST\nWHERE file.lists' })).toMatchObject({
    status: 422,
    body: {
      type: 'urn:quire:problem:invalid-view',
      detail: expect.stringMatching(/“file.lists”.*line 2, column 12/),
    },
  })
  expect((await query({ source: 'LIST', view: 'All' })).status).toBe(422)
  expect((await query({ source: 'LIST', language: 'sql' })).status).toBe(400)
  const id = ids['Books/Amber.md']
  const other = (id[0] === '0' ? '1' : '0') + id.slice(1)
  expect((await query({ source: 'LIST', this: other })).status).toBe(404)
})

test('a task’s row has the key that ticks it, and only its box changes', async () => {
  const source = 'TASK WHERE contains(text, "atlas")'
  const [{ noteId, task, path }] = (await query({ source })).body.rows
  await device.call('PATCH', `/v1/notes/${noteId}/tasks/${task}`, { done: true })
  expect((await query({ source })).body.rows[0].cells.status).toBe('x')
  expect(await textOf(device, noteId)).toBe(files[path].replace('[ ] Return', '[x] Return'))
})

test('fields and tasks are the same after a restart', async () => {
  const source = 'TASK WHERE steps > 100 AND due'
  const { body } = await query({ source })
  expect(body.rows).toHaveLength(2)
  await device.end('SIGTERM')
  await device.start()
  expect((await query({ source })).body).toEqual(body)
})

test('a vault that is imported into a notebook keeps the paths of its queries', async () => {
  const body = rawZip([{ name: 'Films/Old/Metropolis.md', data: 'Silent.' }])
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/zip',
  }
  const path = '/v1/import?source=Second&notebook=Archive'
  await device.call('POST', path, undefined, { body, headers })
  const counts = { Films: 1, 'Archive/Films': 1, 'Films/Old/Metropolis': 1, Old: 0 }
  for (const [from, count] of Object.entries(counts))
    expect((await query({ source: `LIST FROM "${from}"` })).body.total, from).toBe(count)
})

test('a folder with two spaces in its name has its rows, also those written later', async () => {
  await importVault(device, { '01  Plans/Trip.md': '- [ ] Pack', 'Other.md': 'Text' }, 'Third')
  const self = (await idsByPath(device))['01  Plans/Trip.md']
  await device.call('POST', '/v1/notes', { body: 'Move\n\n- [ ] Carry', notebook: '01 Plans' })
  for (const [language, source] of [
    ['dataview', 'LIST FROM "01  Plans"'],
    ['dataview', 'LIST FROM "01 Plans"'],
    ['dataview', 'LIST FROM "01  Plans/Trip" OR "01  Plans/Move"'],
    ['dataview', 'LIST WHERE contains(file.path, this.file.folder)'],
    ['dataview', 'LIST WHERE startswith(file.path, this.file.folder + "/")'],
    ['dataview', 'LIST WHERE file.folder = this.file.folder'],
    ['dataview', 'LIST WHERE file.folder = "01  Plans"'],
    ['dataview', 'LIST WHERE file.folder = "01 Plans"'],
    ['tasks', 'folder includes {{query.file.folder}}'],
    ['base', 'filters: file.inFolder("01  Plans")\nviews: [{type: table}]'],
  ])
    expect((await query({ language, source, this: self })).body.total, source).toBe(2)
})

test('a row of a tasks query has the key that checks its task', async () => {
  const body = 'Garden\n\n- [/] Mow #lawn\n- [ ] Rake #lawn'
  await device.call('POST', '/v1/notes', { body })
  const request = { language: 'tasks', source: 'not done\ntag includes #lawn\ngroup by filename' }
  const { rows, groups } = (await query(request)).body
  expect(groups).toEqual([{ value: 'Garden', count: 2, summaries: {} }])
  await device.call('PATCH', `/v1/notes/${rows[1].noteId}/tasks/${rows[1].task}`, { done: true })
  expect((await query(request)).body.rows).toMatchObject([
    { cells: { text: 'Mow #lawn', status: '/' } },
  ])
  expect((await query({ ...request, source: 'soon' })).status).toBe(422)
})
