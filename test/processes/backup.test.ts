import { createHash, randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { fileOf } from '../../src-main/storage/contents/content-file.ts'
import { passphrase, soup, unpackFixture } from '../features/backup/support.ts'
import { HeadlessDevice, pair, until } from '../support/headless-device.ts'

const root = mkdtempSync(join(tmpdir(), 'quire-backup-'))
const folder = join(root, 'usb')
const devices = []
const deviceOf = (name, ...extra) => {
  devices.push(new HeadlessDevice(name, join(root, name), extra))
  return devices.at(-1)
}
const laptop = deviceOf('Laptop')
const desktop = deviceOf('Desktop')
const picture = Buffer.concat([Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), randomBytes(300_000)])
const ids = {}
/** An attachment that was added offline. */
const late = { path: '' }
let backup = { path: '' }

const send = async (device, method, path, body) => (await device.call(method, path, body)).body
const noteOn = (device, id) => send(device, 'GET', `/v1/notes/${id}`)
const backUp = () => laptop.call('POST', '/v1/backups', { folder })
const verify = () => laptop.call('POST', '/v1/backups/verify', { path: backup.path })
const putFile = (name, body) => laptop.call('PUT', `/v1/files/${name}?wait=0`, undefined, { body })

beforeAll(async () => {
  await Promise.all([laptop.start(), desktop.start()])
  await pair(laptop, desktop)
  await putFile('pond.png', picture)
  const notes = {
    plan: 'Meet on Friday.\n',
    garden: '![](pond.png)\n',
    old: 'Old\n',
    draft: 'Draft\n',
  }
  for (const [name, body] of Object.entries(notes)) {
    const note = { body, tags: [name], notebook: 'Home', pinned: name === 'plan' }
    ids[name] = (await send(laptop, 'POST', '/v1/notes?wait=60000', note)).id
  }
  await laptop.call('DELETE', `/v1/notes/${ids.old}?wait=60000`)
  for (const day of ['Saturday', 'Sunday']) {
    await laptop.call('PUT', `/v1/notes/${ids.plan}?wait=60000`, {
      body: `Meet on ${day}.\n`,
      baseRev: 1,
    })
  }
  await desktop.end('SIGKILL')
  await laptop.call('PUT', `/v1/notes/${ids.draft}?wait=0`, { body: 'Draft, offline\n' })
  ids.offline = (await send(laptop, 'POST', '/v1/notes?wait=0', { body: '![](late.png)\n' })).id
  late.path = (await putFile('late.png', picture.subarray(0, 1_000))).body.path
  const made = await backUp()
  expect(made.status).toBe(201)
  backup = made.body
})

afterAll(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  rmSync(root, { recursive: true, force: true })
})

test('a backup is verified and listed, stores attachments once, and holds no key', async () => {
  expect(backup).toMatchObject({ verified: true, notes: 4, trashed: 1, files: 2, missingFiles: 0 })
  const second = (await backUp()).body
  expect((await send(laptop, 'GET', '/v1/backups')).backups).toEqual([second, backup])
  expect((await send(laptop, 'GET', '/v1/status')).backup).toMatchObject({
    verifiedAt: second.createdAt,
  })
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) =>
    each.isFile(),
  )
  const contents = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name)))
  expect(contents.filter((bytes) => bytes.includes(picture.subarray(-100)))).toHaveLength(1)
  expect(contents.filter((bytes) => bytes.includes('PRIVATE KEY'))).toEqual([])
  expect(existsSync(join(laptop.dataDir, 'backup-trial'))).toBe(false)
})

test('--restore starts a new group with ids, trash, history, conflicts, files and pending edits', async () => {
  const restored = await deviceOf('Restored', '--restore', backup.path).start()
  await until(
    'its outbox',
    async () => (await send(restored, 'GET', '/v1/status')).outbox.pending === 0,
  )
  for (const id of Object.values(ids)) {
    const before = await noteOn(laptop, id)
    const now = await noteOn(restored, id)
    const { tags, notebook, pinned, trashed, createdAt } = before
    expect(now).toMatchObject({
      body: before.draft ?? before.body,
      tags,
      notebook,
      pinned,
      trashed,
      createdAt,
    })
  }
  for (const part of ['history', 'history/1', 'receipts']) {
    const path = `/v1/notes/${ids.plan}/${part}`
    expect(await send(restored, 'GET', path)).toEqual(await send(laptop, 'GET', path))
  }
  expect((await restored.bytes('/v1/files/pond.png')).equals(picture)).toBe(true)
  expect(await restored.bytes(`/v1/files/${late.path}`)).toHaveLength(1_000)
  const status = await send(restored, 'GET', '/v1/status')
  const old = await send(laptop, 'GET', '/v1/status')
  expect(status.cluster.id).not.toBe(old.cluster.id)
  expect(status.members.filter(({ removed }) => !removed)).toHaveLength(1)
  await restored.end('SIGTERM')
  await expect(restored.start()).rejects.toThrow('already holds notes')
})

test('one flipped byte in any file fails the verification and the restore', async () => {
  const pool = join(dirname(backup.path), 'files')
  const files = [
    join(backup.path, 'data'),
    join(backup.path, 'manifest.json'),
    join(pool, readdirSync(pool)[0]),
  ]
  for (const [at, file] of files.entries()) {
    const bytes = readFileSync(file)
    writeFileSync(
      file,
      bytes.map((byte, index) => (index === bytes.length >> 1 ? byte ^ 1 : byte)),
    )
    expect((await verify()).body.detail).toContain('The backup is damaged')
    expect((await send(laptop, 'GET', '/v1/backups')).backups.at(-1).verified).toBe(false)
    await expect(deviceOf(`Damaged ${at}`, '--restore', backup.path).start()).rejects.toThrow(
      'damaged',
    )
    if (dirname(file) === pool)
      expect((await backUp()).status).toBe(201) // which stores it anew
    else writeFileSync(file, bytes)
    expect((await verify()).body.verified).toBe(true)
  }
})

test('single notes come back as a new version, or under a new id with their files', async () => {
  await desktop.start()
  const wait = '?wait=60000'
  await laptop.call('PUT', `/v1/notes/${ids.draft}${wait}`, { body: 'Ruined\n' })
  await laptop.call('DELETE', `/v1/notes/${ids.draft}${wait}`)
  await laptop.call('PUT', `/v1/notes/${ids.plan}${wait}`, { body: 'Newer\n' })
  await laptop.call('DELETE', `/v1/notes/${ids.garden}${wait}&purge=true`)
  await laptop.call('DELETE', '/v1/files/pond.png?purge=true')
  const request = { path: backup.path, ids: [ids.draft, ids.garden] }
  const { restored } = await send(laptop, 'POST', '/v1/backups/restore', request)
  expect(restored.map(({ from, id }) => from === id)).toEqual([true, false])
  await until('the other device to have them', async () => {
    const draft = await noteOn(desktop, ids.draft)
    const garden = await noteOn(desktop, restored[1].id)
    return draft.body === 'Draft, offline\n' && !draft.trashed && garden.tags?.[0] === 'garden'
  })
  const { rev } = await noteOn(laptop, ids.draft)
  expect((await send(laptop, 'GET', `/v1/notes/${ids.draft}/history/${rev - 1}`)).body).toBe(
    'Ruined\n',
  )
  expect((await noteOn(desktop, ids.plan)).body).toBe('Newer\n')
  expect((await laptop.bytes('/v1/files/pond.png')).equals(picture)).toBe(true)
})

test('a restore answers once it is applied, and repeating it changes nothing', async () => {
  const restore = async () => {
    const request = { path: backup.path, ids: [ids.garden, ids.plan] }
    const { restored } = await send(laptop, 'POST', '/v1/backups/restore?wait=60000', request)
    const notes = await Promise.all(restored.map(({ id }) => noteOn(laptop, id)))
    return notes.map(({ id, rev, body }) => ({ id, rev, body }))
  }
  await laptop.call('PUT', `/v1/notes/${ids.plan}?wait=60000`, { body: 'Newest\n' })
  const first = await restore()
  expect(first[0].body).toBe('![](pond.png)\n')
  expect(first[1].body).toContain('Meet on')
  expect(await restore()).toEqual(first)
  await laptop.call('DELETE', `/v1/notes/${first[0].id}?wait=60000&purge=true`)
  const second = await restore()
  expect(second[0].id).not.toBe(first[0].id)
  expect(await restore()).toEqual(second)
})

test('a backup interrupted by a kill never counts as complete', async () => {
  await putFile('film.bin', randomBytes(30_000_000))
  const before = (await send(laptop, 'GET', '/v1/backups')).backups
  const partials = () =>
    readdirSync(dirname(backup.path)).filter((name) => name.endsWith('.partial'))
  const running = backUp().catch(() => 'killed')
  await expect.poll(partials, { interval: 1, timeout: 120_000 }).toHaveLength(1)
  await laptop.end('SIGKILL')
  expect(await running).toBe('killed')
  await laptop.start()
  expect((await send(laptop, 'GET', '/v1/backups')).backups).toEqual(before)
  const partial = join(dirname(backup.path), partials()[0])
  await expect(deviceOf('Partial', '--restore', partial).start()).rejects.toThrow(
    'isn’t a complete',
  )
  expect((await backUp()).body).toMatchObject({ verified: true, files: 3 })
  expect(partials()).toEqual([])
})

test('an attachment that is damaged on the device is left out, and the rest is backed up', async () => {
  const bytes = randomBytes(1_000)
  await laptop.bytes(`/v1/files/${(await putFile('scan.bin', bytes)).body.path}`)
  await desktop.end('SIGKILL') // it could repair the file
  const hash = createHash('sha256').update(bytes).digest('hex')
  writeFileSync(join(laptop.dataDir, fileOf(hash)), randomBytes(bytes.length))
  expect((await backUp()).body).toMatchObject({ verified: true, files: 3, missingFiles: 1 })
})

test('a damaged, encrypted backup is restored by --restore and by the API, with the passphrase and partial', async () => {
  const { encrypted: path, plain } = unpackFixture(join(root, 'fixture'))
  const pool = join(path, '../files')
  rmSync(
    join(
      pool,
      readdirSync(pool).find((name) => name.endsWith('.age')),
    ),
  )
  writeFileSync(join(root, 'secret'), passphrase)
  const flags = ['--restore', path, '--passphrase-file', join(root, 'secret')]
  await expect(deviceOf('Strict', ...flags).start()).rejects.toThrow(/pond\.png.*--partial/)
  const restored = await deviceOf('Lenient', ...flags, '--partial').start()
  const [{ id }] = (await send(restored, 'POST', '/v1/backups/notes', { path })).notes
  expect((await noteOn(restored, id)).body).toBe(soup)
  await restored.end('SIGKILL')

  const restore = (more) =>
    laptop.call('POST', '/v1/backups/restore?wait=0', { path, ids: [id], ...more })
  const refusals = [
    [{}, 'passphrase-needed', 'needs its passphrase'],
    [{ passphrase: 'Tee um fünf' }, 'wrong-passphrase', 'Wrong passphrase'],
    [{ passphrase }, 'not-now', `older backup: ${plain}`],
  ]
  for (const [more, type, detail] of refusals) {
    const body = { type: expect.stringContaining(type), detail: expect.stringContaining(detail) }
    expect(await restore(more)).toMatchObject({ status: 409, body })
  }
  expect((await restore({ passphrase, partial: true })).body).toEqual({
    restored: [{ from: id, id }],
    missing: [{ kind: 'attachment', name: 'pond.png' }],
    leftOut: [],
  })
  const short = await laptop.call('PUT', '/v1/backups/passphrase', { passphrase: 'short' })
  expect([short.status, short.body.detail]).toEqual([400, expect.stringContaining('8 to')])
})

test.each([
  ['a relative path', 'backups', 400, 'full path'],
  ['the data directory', join(root, 'Laptop/wal'), 409, 'outside'],
  ['a file', import.meta.filename, 409, 'is a file, not a folder'],
])('%s is rejected as a backup folder', async (_, given, status, reason) => {
  const response = await laptop.call('POST', '/v1/backups', { folder: given })
  expect([response.status, response.body.detail]).toEqual([status, expect.stringContaining(reason)])
})
