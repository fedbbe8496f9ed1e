import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { HeadlessDevice } from '../support/headless-device.ts'

const root = fs.mkdtempSync(join(tmpdir(), 'quire-mirror-'))
const folder = join(root, 'mirror')
const device = new HeadlessDevice('NAS', join(root, 'data'), ['--mirror', folder])
const picture = Buffer.from('\x89PNG\r\n\x1a\n and more', 'latin1')

const soon = (read) => expect.poll(read, { timeout: 120_000, interval: 50 })
const send = async (method, path, body, init) => (await device.call(method, path, body, init)).body
const create = async (title, body, notebook = null) =>
  (await send('POST', '/v1/notes', { title, body, notebook })).id
const noteOf = (id) => send('GET', `/v1/notes/${id}`)
const titled = async (title) =>
  (await send('GET', '/v1/notes?limit=1000')).notes.filter((note) => note.title === title)
const status = async () => (await send('GET', '/v1/status')).mirror
const read = (path) =>
  fs.existsSync(join(folder, path)) ? fs.readFileSync(join(folder, path), 'utf8') : null
const write = (path, content) => {
  fs.mkdirSync(dirname(join(folder, path)), { recursive: true })
  fs.writeFileSync(join(folder, path), content)
}

beforeAll(() => device.start())
afterAll(async () => {
  await device.end('SIGKILL')
  fs.rmSync(root, { recursive: true, force: true })
})

test('notes and attachments are written, rewritten, moved and removed with their notes', async () => {
  await send('PUT', '/v1/files/pond.png', undefined, { body: picture })
  const garden = await create('Garden', '![](pond.png)\n', 'Home')
  const other = await create('Other', 'x')
  await soon(() => [read('Home/Garden.md'), read('Home/pond.png'), read('Other.md')]).toEqual([
    '![](pond.png)\n',
    picture.toString(),
    'x',
  ])
  const untouched = fs.statSync(join(folder, 'Other.md')).ino
  await send('PUT', `/v1/notes/${garden}`, { body: `See [it](quire-note:${other}).\n` })
  await soon(() => read('Home/Garden.md')).toBe('See [it](../Other.md).\n')
  expect(fs.statSync(join(folder, 'Other.md')).ino).toBe(untouched)

  write('Home/Garden.md', 'See [it](../Other.md) today.\n')
  await soon(async () => (await noteOf(garden)).body).toBe(`See [it](quire-note:${other}) today.\n`)
  write('Home/.keep', '')
  await send('PATCH', `/v1/notes/${garden}`, { title: 'Yard', notebook: null })
  await send('DELETE', `/v1/notes/${other}`)
  await soon(() => [read('Home/Garden.md'), read('Other.md'), read('Yard.md') !== null]).toEqual([
    null,
    null,
    true,
  ])
  expect(read('Home/.keep')).toBe('')
})

test('files that are added, renamed, moved and deleted in the folder', async () => {
  write('Work/Plan.md', '---\ntags: [roof]\n---\n![](cell.png)\n')
  write('Work/cell.png', Buffer.concat([picture, picture]))
  write('Latin.md', Buffer.from("Caf\xe9 au lait, s'il vous pla\xeet", 'latin1'))
  write('.obsidian/app.json', '{}')
  fs.symlinkSync(join(root, 'data'), join(folder, 'link'))
  await soon(async () => (await titled('Plan'))[0]).toMatchObject({
    notebook: 'Work',
    tags: ['roof'],
    files: [{ here: true }],
  })
  await soon(async () => (await status()).skipped).toContainEqual(
    expect.objectContaining({ path: 'Latin.md' }),
  )
  await send('PUT', '/v1/mirror', { folder, encoding: 'windows-1252' })
  await soon(async () => (await titled('Latin')).length).toBe(1)
  expect((await noteOf((await titled('Latin'))[0].id)).body).toContain('Café')
  const [{ id }] = await titled('Plan')
  const index = await create('Index', '[[Plan]]\n')
  await soon(() => read('Index.md')).toBe('[[Plan]]\n')

  fs.mkdirSync(join(folder, 'Job'))
  fs.renameSync(join(folder, 'Work/Plan.md'), join(folder, 'Job/Roof.md'))
  await soon(() => noteOf(id)).toMatchObject({ title: 'Roof', notebook: 'Job' })
  await soon(() => read('Index.md')).toBe('[[Roof]]\n')
  expect([read('Work/Plan.md'), await titled('Plan'), (await titled('Roof')).length]).toEqual([
    null,
    [],
    1,
  ])

  fs.rmSync(join(folder, 'Index.md'))
  await soon(() => read('Index.md')).toBe('[[Roof]]\n')
  expect((await noteOf(index)).trashed).toBe(false)
  expect((await send('GET', '/v1/files')).files).toHaveLength(2)
})

test('a link by a former name is written with the note’s path, and the note keeps its text', async () => {
  const shed = await create('Shed', 'x')
  const tools = await create('Tools', 'In the [[Shed]].\n')
  await soon(() => read('Tools.md')).toBe('In the [[Shed]].\n')
  // A new title rewrites no link, like a rename by a device that had not seen this one.
  await send('PATCH', `/v1/notes/${shed}`, { title: 'Barn' })
  await soon(() => read('Tools.md')).toBe('In the [[Barn]].\n')
  write('Tools.md', 'Now in the [[Barn]].\n')
  await soon(async () => (await noteOf(tools)).body).toBe('Now in the [[Shed]].\n')
})

test('the status reports a missing disk; when it returns both sides merge, and a changed file saves its note', async () => {
  const plan = await create('Meeting', 'On Friday.\n\nBring tea.\n')
  const old = await create('Old', 'Old\n')
  await soon(() => [read('Meeting.md') !== null, read('Old.md')]).toEqual([true, 'Old\n'])
  const away = `${folder}-away`
  fs.renameSync(folder, away)
  await soon(async () => (await status()).error).toContain('isn’t available')
  await send('PUT', `/v1/notes/${plan}`, { body: 'On Saturday.\n\nBring tea.\n' })
  await send('DELETE', `/v1/notes/${old}`)
  fs.writeFileSync(join(away, 'Meeting.md'), 'On Sunday.\n\nBring green tea.\n')
  fs.writeFileSync(join(away, 'Old.md'), 'Old, but needed\n')
  expect(fs.existsSync(folder)).toBe(false)
  fs.renameSync(away, folder)
  const merged = 'On Saturday.\nOn Sunday.\n\nBring green tea.\n'
  await soon(async () => [read('Meeting.md'), (await noteOf(plan)).body]).toEqual([merged, merged])
  expect((await send('GET', `/v1/notes/${plan}/receipts`)).receipts).toHaveLength(1)
  await soon(() => noteOf(old)).toMatchObject({ body: 'Old, but needed\n', trashed: false })
  await soon(status).toMatchObject({ error: null, isUpToDate: true, skipped: [{ path: 'link' }] })
})

test('a device killed while it writes leaves whole files, and loses nothing of either side', async () => {
  const bodyOf = (at, version) =>
    `Note ${at}, version ${version}.\n\n${'Filler.\n'.repeat(500)}\nEnd\n`
  const ids = await Promise.all(
    Array.from({ length: 40 }, (_, at) => create(`N${at}`, bodyOf(at, 1), 'Many')),
  )
  const texts = () => ids.map((_, at) => read(`Many/N${at}.md`))
  await soon(texts).toEqual(ids.map((_, at) => bodyOf(at, 1)))
  await Promise.all(ids.map((id, at) => send('PUT', `/v1/notes/${id}`, { body: bodyOf(at, 2) })))
  await expect
    .poll(() => texts().some((text) => text.includes('version 2')), {
      timeout: 120_000,
      interval: 1,
    })
    .toBe(true)
  await device.end('SIGKILL')
  for (const [at, text] of texts().entries()) {
    expect([bodyOf(at, 1), bodyOf(at, 2)]).toContain(text)
    write(`Many/N${at}.md`, `${text}Added outside\n`)
  }
  await device.start()
  const expected = ids.map((_, at) => `${bodyOf(at, 2)}Added outside\n`)
  await soon(texts).toEqual(expected)
  await soon(() => Promise.all(ids.map(async (id) => (await noteOf(id)).body))).toEqual(expected)
  expect(fs.readdirSync(join(folder, 'Many'))).toHaveLength(ids.length)
})

test('choosing the folder again duplicates nothing, and the data directory is rejected', async () => {
  const tree = () =>
    fs
      .readdirSync(folder, { recursive: true })
      .filter((path) => !path.startsWith('link'))
      .sort()
  const count = async () => (await send('GET', '/v1/notes?limit=1000')).notes.length
  await soon(status).toMatchObject({ isUpToDate: true })
  const before = [tree(), await count()]
  expect(await send('PUT', '/v1/mirror', { folder: null })).toEqual({ mirror: null })
  expect((await send('PUT', '/v1/mirror', { folder: root })).detail).toContain('data folder')
  await send('PUT', '/v1/mirror', { folder })
  await soon(status).toMatchObject({ isUpToDate: true })
  expect([tree(), await count()]).toEqual(before)
})

test('a full disk shows in the status, and the mirror catches up when it has space', async ({
  skip,
}) => {
  const small = join(root, 'small')
  fs.mkdirSync(small)
  if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', small]).status !== 0)
    skip('a small disk cannot be mounted here')
  try {
    await send('PUT', '/v1/mirror', { folder: small })
    await soon(async () => (await status()).error).toContain('is full')
    spawnSync('mount', ['-o', 'remount,size=8m', small])
    await soon(status).toMatchObject({ isUpToDate: true, error: null })
    expect(fs.readFileSync(join(small, 'Many/N0.md'), 'utf8')).toBe(read('Many/N0.md'))
  } finally {
    await send('PUT', '/v1/mirror', { folder: null })
    spawnSync('umount', ['-l', small])
  }
})

test('the flag and the route refuse the folder of another group until it is confirmed, and then both warn', async () => {
  const shared = join(root, 'shared')
  await send('PUT', '/v1/mirror', { folder: shared })
  const office = new HeadlessDevice('Office', join(root, 'office'), ['--mirror', shared])
  const choose = (more = {}) => office.call('PUT', '/v1/mirror', { folder: shared, ...more })
  try {
    await office.start()
    await soon(() => office.errors).toMatch(/“NAS” also mirrors this folder.* Pair the two devices/)
    expect(await choose({ confirm: true })).toMatchObject({
      status: 409,
      body: { detail: expect.stringMatching(/“NAS” also mirrors.*"shareFolder": true/) },
    })
    expect((await office.call('GET', '/v1/notes')).body.notes).toEqual([])
    expect((await choose({ shareFolder: true })).body.mirror.warning).toContain('“NAS”')
    await office.end('SIGTERM')
    await office.start()
    await soon(() => office.errors).toContain('Warning: “NAS” also mirrors this folder')
    expect(await device.call('PUT', '/v1/mirror', { folder: shared })).toMatchObject({
      status: 200,
      body: { mirror: { folder: shared, error: null, warning: expect.stringContaining('Office') } },
    })
  } finally {
    await office.end('SIGKILL')
  }
})
