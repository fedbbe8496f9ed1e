/** `node` with this file runs 0.5.0, and stores the data directory that twins.test.ts opens. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { exporters, exportOf, gas, rent, water } from '../import/twin-exports.ts'
import { create, edit, get, observe } from './observe.ts'
import { store } from './store-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-fixture-'))
const device = new HeadlessDevice('Solo', join(folder, 'Solo'), ['--peer-port', '29420'])
try {
  await device.use(await releaseProgram('85a4073')).start()
  for (const app of Object.keys(exporters)) {
    const twins = [gas, rent, water].map((twin) => ({ ...twin, lines: [...twin.lines, app] }))
    const { name, bytes } = exportOf(app, twins)
    const query = new URLSearchParams({ name, source: app, notebook: app })
    const headers = {
      authorization: `Bearer ${device.apiFile().token}`,
      'content-type': 'application/octet-stream',
    }
    await device.call('POST', `/v1/import?${query}`, undefined, { headers, body: bytes })
  }
  for (const { id } of await observe(device)) {
    const { body } = await get(device, `/v1/notes/${id}`)
    if (body.includes('Rent')) await edit(device, id, (text) => `${text}\nPaid\n`)
  }
  await create(device, { body: '---\ntitle: Issue #12\ntags: home #garden #urgent\n---\n' })
  await create(device, { body: '---\ntitle: Issue #13\naliases:\n  - Crash #2\n---\n' })
  const links = await create(device, {
    body: 'Links\n\n[[Issue]] [[Issue (2)]] [[Crash]] [[Issue 12]] [it](Issue%20%2313.md)\n',
  })
  const linked = (await get(device, `/v1/notes/${links}/links`)).links.map(({ noteId }) => noteId)
  const fixture = { ...(await store(device, 'SIGTERM')), linked }
  writeFileSync(
    join(import.meta.dirname, 'twins.json.gz'),
    gzipSync(JSON.stringify(fixture), { level: 9 }),
  )
} finally {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
}
