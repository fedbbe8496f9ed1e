/** `node` with this file runs 0.6.0, and stores the data directory that imports.test.ts opens. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { HeadlessDevice, until } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { type Files, zipOf } from '../import/exports.ts'
import { twinsWith, vaultWith } from './imported-vault.ts'
import { get, send, settled } from './observe.ts'
import { store } from './store-device.ts'

const folder = mkdtempSync(join(tmpdir(), 'quire-fixture-'))
const device = new HeadlessDevice('Solo', join(folder, 'Solo'), ['--peer-port', '29421'])

async function bring(source: string, files: Files): Promise<void> {
  const headers = {
    authorization: `Bearer ${device.apiFile().token}`,
    'content-type': 'application/octet-stream',
  }
  const query = new URLSearchParams({ name: `${source}.zip`, source })
  await device.call('POST', `/v1/import?${query}`, undefined, { headers, body: zipOf(files) })
  await settled(device)
}

async function idOf(title: string): Promise<string> {
  const find = async () => {
    const { notes } = await get(device, '/v1/notes?dataNotes=true')
    return notes.find((note) => note.title === title)?.id
  }
  await until(`${title} to be a note`, async () => (await find()) !== undefined)
  return find()
}

try {
  await device.use(await releaseProgram('8b723e2')).start()
  await bring('Vault', vaultWith({ Untitled: 'a', Plan: 'p' }))
  const untitled = await idOf('Untitled')
  await idOf('Plan')
  await bring('Vault', vaultWith({ Untitled: 'ab', Plan: 'pq' }))
  await send(device, 'POST', `/v1/notes/${untitled}/rename?dataNotes=true`, { name: 'Holiday' })
  await bring('Vault', vaultWith({ Holiday: 'abc', Plan: 'pq' }))
  await bring('Pages', twinsWith(['Fuel', 'Milk']))
  await bring('Pages', twinsWith(['Water', 'Fuel', 'Milk']))
  await until('the copies to be in Trash', async () => {
    const { files } = await get(device, '/v1/files')
    return files.every(({ path, trashed }) => trashed || !path.includes('(imported '))
  })
  writeFileSync(
    join(import.meta.dirname, 'imports.json.gz'),
    gzipSync(JSON.stringify(await store(device, 'SIGTERM')), { level: 9 }),
  )
} finally {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true, force: true })
}
