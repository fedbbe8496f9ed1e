/** Imports through the API of the built program. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { uploadBytesMax } from '../../src-main/features/import/limits.ts'
import { fileBytesMax } from '../../src-shared/files/file.ts'
import { quire } from '../entry/cli/support.ts'
import { enexNote, enexOf, enexResource, md5, sha256 } from '../features/import/exports.ts'
import { type Group, type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'

let group: Group
let device: HeadlessDevice

beforeAll(async () => {
  group = await startGroup(['Laptop'])
  device = group.device(0)
})
afterAll(() => group.close())

interface Report {
  id: string
  imported: number
  unchanged: number
}

function post(query: string, body: string) {
  const headers = { authorization: `Bearer ${device.apiFile().token}`, 'content-type': 'text/xml' }
  return device.call<Report>('POST', `/v1/import?${query}`, undefined, { body, headers })
}

async function notes() {
  return (
    await device.call<{ notes: { id: string; title: string }[] }>('GET', '/v1/notes?limit=1000')
  ).body.notes
}

test('a file is imported as it is, with a report, and undone by its id', async () => {
  const { status, body } = await post(
    'source=&name=Trips.enex',
    enexOf(enexNote('Rome', '<b>Go</b>')),
  )
  expect(status).toBe(200)
  expect(body).toMatchObject({
    imported: 1,
    refused: [],
    formats: [{ format: 'enex' }],
    files: { created: ['Trips/Rome.md'] },
  })
  expect((await device.call('POST', `/v1/imports/${body.id}/undo`)).body).toEqual({
    trashed: 1,
    reverted: 0,
    kept: [],
  })
  expect(await notes()).toEqual([])
  expect((await device.call('POST', `/v1/imports/${body.id}/undo`)).status).toBe(404)
  expect((await post('name=x.bin', 'nothing')).status).toBe(400)
})

test.each([
  ['POST', '/v1/import', uploadBytesMax],
  ['PUT', '/v1/files/large.bin', fileBytesMax],
])(
  '%s %s answers 413 from Content-Length, before the body is sent',
  async (method, path, limit) => {
    const { api, token } = device.apiFile()
    const headers = {
      authorization: `Bearer ${token}`,
      'content-type': 'application/zip',
      'content-length': limit + 1,
    }
    const sent = request(api + path, { method, headers })
    sent.flushHeaders()
    const status = await new Promise((resolve, reject) =>
      sent.on('response', ({ statusCode }) => resolve(statusCode)).on('error', reject),
    )
    sent.destroy()
    expect(status).toBe(413)
  },
)

test('a device that is killed during an import loses nothing, and the same import then completes it', async () => {
  const count = 200
  const note = (at: number) =>
    enexNote(
      `Note ${at}`,
      `Text ${at}<en-media hash="${md5(`file ${at}`)}"/>`,
      enexResource('f.txt', `file ${at}`, 'text/plain'),
    )
  const enex = enexOf(...Array.from({ length: count }, (_, at) => note(at)))
  const local = await device.call<{ id: string }>('POST', '/v1/notes', { body: 'Written before' })
  const interrupted = post('name=Many.enex', enex).catch(() => null)
  await until('the first notes to arrive', async () => (await notes()).length > 5)
  await device.end('SIGKILL')
  await interrupted
  await device.start()
  expect(readdirSync(device.dataDir).filter((name) => name.startsWith('import-'))).toEqual([])
  expect((await device.call('GET', `/v1/notes/${local.body.id}`)).body.body).toBe('Written before')

  const { body } = await post('name=Many.enex', enex)
  expect(body.unchanged).toBeGreaterThan(0)
  expect(body.imported + body.unchanged).toBe(count)
  const all = await notes()
  expect(new Set(all.map(({ title }) => title)).size).toBe(count + 1)
  expect(all).toHaveLength(count + 1)
  const { files } = (
    await device.call<{ files: { hash: string }[] }>('GET', '/v1/files?unused=false')
  ).body
  expect(files.map(({ hash }) => hash).sort()).toEqual(
    Array.from({ length: count }, (_, at) => sha256(`file ${at}`)).sort(),
  )
})

test('the command line imports a file and prints the report', async () => {
  const from = dirname(device.dataDir)
  writeFileSync(
    join(from, 'Cut.enex'),
    enexOf(enexNote('One', ''), enexNote('T\u009bwo', '')).slice(0, -30),
  )
  const lines: string[] = []
  const run = async (file: string) => {
    const args = ['device', '--data-dir', device.dataDir, 'import', file]
    const { code, text } = await quire(args, { cwd: from })
    lines.push(...text.trimEnd().split('\n'))
    return code
  }
  expect([await run('Cut.enex'), await run('none.enex')]).toEqual([0, 1])
  expect(lines).toEqual([
    'Evernote: 1 new note, 0 updated, 0 unchanged, 0 attachments',
    expect.stringContaining(
      'Couldn’t import Cut.enex: It is incomplete: it ends in the note “T\ufffdwo”',
    ),
    expect.stringContaining('There is no file'),
  ])
})

test('the command line refuses a backup’s folders, and leaves the data directory for the restore', async () => {
  const disk = join(dirname(device.dataDir), 'disk')
  const fresh = join(dirname(device.dataDir), 'fresh')
  mkdirSync(disk)
  expect((await quire(['backup', disk, '--data-dir', device.dataDir])).code).toBe(0)
  const set = join(disk, readdirSync(disk)[0])
  const backup = join(set, readdirSync(set).sort()[0])
  for (const folder of [disk, set, backup]) {
    const { code, stderr } = await quire(['import', folder, '--data-dir', fresh])
    expect(code).toBe(1)
    expect(stderr).toMatch(/This is a Quire backup.*quire restore/)
  }
  expect(existsSync(fresh)).toBe(false)
})
