/** A script that tidies, restores or takes an import back treats canvases and bases as notes, without asking for that. */
import { afterEach, expect, test } from 'vitest'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { Household, until, value } from '../../app/support/devices.ts'
import { upload, zipOf } from '../../features/import/exports.ts'
import { canvasText, card, fileCard } from '../../support/canvases.ts'
import { startApp } from '../mcp/vault.ts'
import { quire } from './support.ts'

let house = new Household()
let quit = async () => {}
afterEach(async () => {
  await quit()
  await house.close()
  house = new Household()
})

const vault = {
  'Plan.canvas': canvasText([card('a', { text: 'Pack the tent' }), fileCard('b', 'map.png')]),
  'Plan.md': 'A tent.',
  'Books.base': 'views: []\n',
  'map.png': 'a map',
  'spare.png': 'unused',
  'old.png': 'deleted',
}
const all = ['Books.base', 'Plan.canvas', 'Plan.md']

async function imported() {
  const dir = await house.newDir()
  const app = await startApp(house, dir)
  quit = app.quit
  const api = await findRunningDevice(dir)
  const report = value(await upload(app.device, 'vault.zip', zipOf(vault)))
  const notes = async () =>
    (await api.call('GET /v1/notes', { dataNotes: true, trashed: false })).notes
  const names = async () =>
    (await notes()).map(({ title, dataKind = 'md' }) => `${title}.${dataKind}`).sort()
  await until('all are notes', async () => (await notes()).length === all.length)
  const run = (...args: string[]) => quire(['--data-dir', dir, ...args])
  return { api, report, notes, names, run }
}

test('the unused files are no notes, are on no canvas, and are not in Trash', async () => {
  const { api } = await imported()
  await api.call('DELETE /v1/files/{+path}', { path: 'old.png' })
  for (const dataNotes of [undefined, true]) {
    const { files } = await api.call('GET /v1/files', { unused: true, dataNotes })
    expect(files.map(({ path }) => path)).toEqual(['spare.png'])
  }
})

test('the undo of an import takes its canvases and bases back', async () => {
  const { api, report, names } = await imported()
  const undone = await api.call('POST /v1/imports/{id}/undo', { id: report.id })
  expect([undone, await names()]).toEqual([{ trashed: 3, reverted: 0, kept: [] }, []])
})

test('a backup lists its canvases and bases, and restores them by name, by id and with --all', async () => {
  const { api, notes, names, run } = await imported()
  const { path } = await api.call('POST /v1/backups', {}, { folder: await house.newDir() })
  const purgeAll = async () => {
    for (const { id } of await notes()) await api.call('DELETE /v1/notes/{id}', { id, purge: true })
    expect(await names()).toEqual([])
  }
  const titles = ['Books.base', 'Plan', 'Plan.canvas']
  const { lines } = await run('restore', path, '--list')
  expect(lines.map((line) => line.split('\t')[2]).sort()).toEqual(titles)

  await purgeAll()
  expect((await run('restore', path, '--all')).lines).toEqual(['Restored 3 notes.'])
  await until('all are back', async () => (await names()).join() === all.join())
  const canvas = await run('show', 'Plan.canvas', '--data-notes', '--raw')
  expect(canvas.stdout).toContain('Pack the tent')

  await purgeAll()
  expect((await run('restore', path, 'Books.base', '--data-notes')).code).toBe(0)
  await until('the base is back', async () => (await names()).join() === 'Books.base')

  await purgeAll()
  const listed = (await api.call('GET /v1/backups/notes', { path })).notes
  const posted = await api.call('POST /v1/backups/notes', {}, { path, dataNotes: true })
  expect(posted.notes).toEqual(listed)
  await api.call('POST /v1/backups/restore', {}, { path, ids: listed.map(({ id }) => id) })
  await until('all are back again', async () => (await names()).join() === all.join())
})
