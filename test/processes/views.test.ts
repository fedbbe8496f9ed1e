/** Views through the local API of a real device. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { idsByPath, importVault } from '../shared/links/vault.ts'
import { HeadlessDevice } from '../support/headless-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-views-'))
const device = new HeadlessDevice('Laptop', join(folder, 'data'))
const { files, cases } = JSON.parse(
  readFileSync(join(import.meta.dirname, '../shared/views/cases.json'), 'utf8'),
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
