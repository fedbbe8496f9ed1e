/** Writes a backup of 85a4073 with canvases, a base and unsynced changes: `node test/features/backup/make-canvas-fixture.ts`. */
import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Household } from '../../app/support/devices.ts'
import { lettered } from '../../support/data-notes.ts'
import { here, startGroup, until } from '../../support/headless-device.ts'
import { releaseProgram } from '../../support/releases.ts'
import { readFolder } from '../upgrade/folders.ts'
import { create, get } from '../upgrade/observe.ts'

const program = await releaseProgram('85a4073')
const group = await startGroup(['Laptop', 'Desktop'], here, { Laptop: program, Desktop: program })
const [laptop, desktop] = group.devices
const house = new Household()

async function put(path: string, body: string, query = ''): Promise<void> {
  const headers = { authorization: `Bearer ${laptop.apiFile().token}` }
  const response = await laptop.call('PUT', `/v1/files/${path}?replace=true${query}`, undefined, {
    headers,
    body,
  })
  if (response.status >= 300) throw new Error(JSON.stringify(response.body))
}

try {
  for (const letters of ['a', 'abc']) await put('Plan.canvas', lettered(letters))
  await put('Books.base', 'views:\n  - type: table\n    name: All\n')
  await put('Loose.canvas', lettered('l'))
  const id = await create(laptop, { body: '![[Plan.canvas]] ![[Books.base]] ![[Train.canvas]]\n' })
  await desktop.end('SIGKILL')
  await until('no leader', async () => (await get(laptop, '/v1/status')).cluster.leaderId === null)
  for (const letters of ['ac', 'acy']) await put('Plan.canvas', lettered(letters), '&wait=0')
  await put('Books.base', 'views:\n  - type: table\n    name: Unread\n', '&wait=0')
  for (const letters of ['t', 'u']) await put('Train.canvas', lettered(letters), '&wait=0')
  const folder = await house.newDir()
  const { body } = await laptop.call<{ path: string }>('POST', '/v1/backups', { folder })
  const fixture = { files: readFolder(folder).files, path: relative(folder, body.path), id }
  writeFileSync(
    join(import.meta.dirname, 'fixture-canvases.json.gz'),
    gzipSync(JSON.stringify(fixture)),
  )
} finally {
  await group.close()
  await house.close()
}
