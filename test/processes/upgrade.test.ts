/** Directories of earlier releases, opened by today's program; and today's program beside those releases. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join as joinPath } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { afterEach, beforeEach, expect, test } from 'vitest'
import {
  fixtureReleases,
  readFixture,
  type StoredDevice,
  unpack,
} from '../features/upgrade/fixture.ts'
import {
  create,
  edit,
  get,
  join,
  observe,
  observeNote,
  send,
  settled,
  versionsOf,
} from '../features/upgrade/observe.ts'
import { HeadlessDevice, until } from '../support/headless-device.ts'
import { releaseOrSkip, releases } from '../support/releases.ts'

let folder = ''
let devices: HeadlessDevice[] = []
beforeEach(() => {
  folder = mkdtempSync(joinPath(tmpdir(), 'quire-upgrade-'))
})
afterEach(async () => {
  await Promise.all(devices.map((device) => device.end('SIGKILL')))
  devices = []
  rmSync(folder, { recursive: true, force: true })
})

function start(name: string, from: { program?: string; stored?: StoredDevice } = {}) {
  const dir = joinPath(folder, name)
  if (from.stored) unpack(from.stored, dir)
  const device = new HeadlessDevice(name, dir).use(from.program)
  devices.push(device)
  return device.start()
}

const statusOf = (device: HeadlessDevice) => get(device, '/v1/status')
const byTitle = (notes, title: string) =>
  notes.find((note) => note.title.toLowerCase().startsWith(title.toLowerCase()))

/** The device shows all that the release showed. Pending edits may have become further versions. */
async function expectWhole(device: HeadlessDevice, { notes }: StoredDevice) {
  const observed = await observe(device)
  const known = observed.map((note, at) => ({
    ...note,
    versions: note.versions.slice(0, notes[at]?.versions.length),
  }))
  expect(known).toEqual(notes)
  expect(await statusOf(device)).toMatchObject({ trouble: null, loss: null })
}

test('every release has a fixture', () => {
  expect(fixtureReleases().sort()).toEqual([...releases].sort())
})

test.for(fixtureReleases())(
  'a single device of %s opens whole, and gives its history to a new device',
  async (release) => {
    const { Solo } = readFixture(release)
    const solo = await start('Solo', { stored: Solo })
    await settled(solo)
    expect(await observe(solo)).toEqual(Solo.notes)
    if (release === '7101224') {
      expect((await statusOf(solo)).upgrade).toContain('Your notes were converted')
      for (const [path, content] of Object.entries(Solo.files)) {
        if (path === 'settings.json') continue
        expect(readFileSync(joinPath(solo.dataDir, 'old/before-upgrade', path), 'base64')).toBe(
          content,
        )
      }
    } else {
      expect((await statusOf(solo)).upgrade).toBeUndefined()
      expect(String(await solo.bytes('/v1/files/plan.txt'))).toBe('a plan')
    }
    const fresh = await start('Fresh')
    await join(solo, fresh)
    await settled(solo, fresh)
    expect(await observe(fresh)).toEqual(Solo.notes)
  },
)

async function expectBothSides(laptop: HeadlessDevice, desktop: HeadlessDevice, release: string) {
  const { Laptop, Desktop } = readFixture(release)
  await settled(...devices)
  const notes = await observe(laptop)
  expect(await observe(desktop)).toEqual(notes)
  const ids = new Set([...Laptop.notes, ...Desktop.notes].map(({ id }) => id))
  expect(notes.map(({ id }) => id)).toEqual([...ids].sort())
  const diary = byTitle(notes, 'Diary shared')
  expect(diary.text).toBe(
    '# Diary shared\n\n1 May\n- [x] walk\n\n2 May\n- [ ] walk\n\n3 May\n- [ ] walk\n\n4 May\n- [x] walk\n',
  )
  expect(diary.versions).toHaveLength(6)
  expect(diary.receipts).toEqual([])
  for (const [side, titles] of [
    [Desktop, ['Groceries', 'Call the plumber', 'Only on the desktop', 'Trip to', 'Long shared']],
    [Laptop, ['Only on the laptop', 'Old plan shared', 'Letter shared', 'Soup shared']],
  ] as const) {
    for (const title of titles) {
      const { versions, ...metadata } = byTitle(side.notes, title)
      expect(byTitle(notes, title)).toMatchObject(metadata)
      expect(byTitle(notes, title).versions.slice(0, versions.length)).toEqual(versions)
    }
  }
}

test.for(['Laptop', 'Desktop'])(
  'a pair of 7101224 becomes two groups of one, and %s adds the other without loss or duplicates',
  async (host) => {
    const { Laptop, Desktop } = readFixture('7101224')
    const [laptop, desktop] = await Promise.all([
      start('Laptop', { stored: Laptop }),
      start('Desktop', { stored: Desktop }),
    ])
    await Promise.all([settled(laptop), settled(desktop)])
    await expectWhole(laptop, Laptop)
    await expectWhole(desktop, Desktop)
    expect((await statusOf(laptop)).upgrade).toContain('no longer syncs with Desktop')
    await (host === 'Laptop' ? join(laptop, desktop) : join(desktop, laptop))
    await expectBothSides(laptop, desktop, '7101224')
    for (const device of devices) expect((await statusOf(device)).upgrade).toBeUndefined()
  },
)

test('a converted pair that joins a third device has each note once, with the edits of both', async () => {
  const { Laptop, Desktop } = readFixture('7101224')
  const [laptop, desktop, hub] = await Promise.all([
    start('Laptop', { stored: Laptop }),
    start('Desktop', { stored: Desktop }),
    start('Hub'),
  ])
  await join(hub, laptop)
  await settled(hub, laptop)
  await join(hub, desktop)
  await expectBothSides(hub, desktop, '7101224')
})

test.for(fixtureReleases().filter((release) => release !== '7101224'))(
  'a pair of %s stays a group, and exchanges its pending edits',
  async (release) => {
    const { Laptop, Desktop } = readFixture(release)
    const desktop = await start('Desktop', { stored: Desktop })
    await expectWhole(desktop, Desktop)
    const laptop = await start('Laptop', { stored: Laptop })
    // In case a stored port was taken.
    const address = laptop.apiFile().peer
    await desktop.call('POST', `/v1/devices/${laptop.deviceId}/address`, { address })
    await expectBothSides(laptop, desktop, release)
  },
)

test('converted devices that were used separately keep the versions and deletions of both when paired', async () => {
  const { Laptop, Desktop } = readFixture('7101224')
  const [laptop, desktop] = await Promise.all([
    start('Laptop', { stored: Laptop }),
    start('Desktop', { stored: Desktop }),
  ])
  const idOf = (title: string) => byTitle(Laptop.notes, title).id
  const [diary, letter, soup] = ['Diary shared', 'Letter shared', 'Soup shared'].map(idOf)
  // More versions than a note's record remembers.
  for (let line = 0; line < 70; line++)
    await edit(desktop, diary, (text) => `${text}line ${line}\n`)
  await edit(laptop, letter, (text) => text.replace('last', 'final'))
  for (const word of ['fourth', 'fifth']) {
    await edit(desktop, letter, (text) => text.replace(/\w+ draft/, `${word} draft`))
  }
  await send(desktop, 'DELETE', `/v1/notes/${soup}?purge=true`)
  await send(laptop, 'DELETE', `/v1/notes/${idOf('Call the plumber')}?purge=true`)
  await edit(desktop, idOf('Call the plumber'), (text) => `${text}\non Monday`)
  const written = await observeNote(desktop, diary)
  await join(laptop, desktop)
  await settled(laptop, desktop)
  const notes = await observe(laptop)
  const merged = byTitle(notes, 'Diary shared')
  expect(merged.text).toBe(written.text.replace('1 May\n- [ ]', '1 May\n- [x]'))
  const stamps = (versions) => versions.slice(-71).map(({ at, device }) => [at, device])
  expect(stamps(merged.versions)).toEqual(stamps(written.versions))
  expect(byTitle(notes, 'Letter shared').receipts).toEqual([
    { kind: 'text', sides: ['fifth', 'final'] },
  ])
  expect(byTitle(notes, 'Soup shared')).toBeUndefined()
  expect(byTitle(notes, 'Call the plumber').versions.map(({ body }) => body)).toEqual([
    'Call the plumber',
    'Call the plumber\non Monday',
  ])
})

test('a directory that 7101224 is running on is not converted, and that release opens the archived files', async (context) => {
  const program = await releaseOrSkip(context, '7101224')
  const old = await start('Old', { program })
  await expect(new HeadlessDevice('Old', old.dataDir).start()).rejects.toThrow('in use')
  await create(old, { body: 'still here' })
  const notes = await observe(old)
  await old.end('SIGKILL')
  await settled(await old.use().start())
  expect(await observe(old)).toEqual(notes)
  cpSync(joinPath(old.dataDir, 'old/before-upgrade'), joinPath(folder, 'Back'), { recursive: true })
  const back = await start('Back', { program })
  await settled(back)
  expect((await observe(back)).map(({ text }) => text)).toEqual(['still here'])
})

test('pairing with 7101224 is rejected in every role, names the device to update, and changes no group', async (context) => {
  const program = await releaseOrSkip(context, '7101224')
  const [old, current] = await Promise.all([start('Old', { program }), start('Current')])
  await Promise.all(devices.map((device) => create(device, { body: device.name })))
  const groupOf = async (device: HeadlessDevice) => {
    const { cluster, members, trouble } = await statusOf(device)
    return { id: cluster.id, members: members.map(({ id }) => id), trouble }
  }
  const before = await Promise.all(devices.map(groupOf))
  for (const [typing, showing, route] of [
    [current, old, '/v1/pairing'],
    [old, current, '/v1/pairing'],
    [old, current, '/v1/pairing/host'],
  ] as const) {
    const { code, address } = await send(showing, 'POST', route)
    const { status, body } = await typing.call('POST', '/v1/devices', {
      code,
      address,
      notes: 'bring',
    })
    expect([status, body.detail]).toEqual([
      409,
      expect.stringContaining('Update Quire on Old first'),
    ])
    if (showing === current) {
      expect(await get(current, '/v1/pairing')).toMatchObject({
        state: 'waiting',
        detail: body.detail,
      })
    }
    await send(showing, 'DELETE', '/v1/pairing')
  }
  expect(await Promise.all(devices.map(groupOf))).toEqual(before)
  for (const device of devices) {
    expect((await device.call('POST', '/v1/notes?wait=60000', { body: 'after' })).status).toBe(201)
  }
})

test('a device that joins brings every version with its time and device name, also through 64d3656', async (context) => {
  const { Solo } = readFixture('64d3656')
  const program = await releaseOrSkip(context, '64d3656')
  const [solo, host] = await Promise.all([
    start('Solo', { stored: Solo }),
    start('Host', { program }),
  ])
  const emptied = await create(solo, { body: 'All of this was deleted later.' })
  await edit(solo, emptied, () => '')
  const notes = await observe(solo)
  await join(host, solo)
  await settled(host, solo)
  expect(await observe(solo)).toEqual(notes)
  // That release stores the names of the authors, and does not show them.
  const unnamed = (all) =>
    all.map((note) => ({ ...note, versions: note.versions.map(({ at, body }) => ({ at, body })) }))
  expect(unnamed(await observe(host))).toEqual(unnamed(notes))
  await host.end('SIGTERM')
  await host.use().start()
  await settled(host, solo)
  expect(await observe(host)).toEqual(notes)
  const { id } = byTitle(notes, 'Diary one')
  await edit(solo, id, (text) => `${text}more`)
  expect((await versionsOf(solo, id)).slice(-3).map(({ device }) => device)).toEqual([
    'Tablet',
    'Solo',
    'Solo',
  ])
})

test.for(releases.slice(1))(
  'one device of %s and two current ones all write, and have equal notes before and after the update',
  async (release, context) => {
    const program = await releaseOrSkip(context, release)
    const [old, one, two] = await Promise.all([
      start('Old', { program }),
      start('One'),
      start('Two'),
    ])
    await create(old, { body: 'Before the group' })
    const { code, address } = await send(old, 'POST', '/v1/pairing')
    const result = await one.call('POST', '/v1/devices', { code, address })
    const warning = 'version history of its notes won’t be included'
    expect(result.body.detail.includes(warning)).toBe(release === '64d3656')
    await join(one, old)
    await join(old, two)
    await settled(old, one, two)
    const log = await create(one, { body: 'Log\n' })
    const lines = ['Log']
    const writeOnAll = async (round: string) => {
      for (const device of devices) {
        await settled(old, one, two)
        lines.push(`${device.name} ${round}`)
        await edit(device, log, (text) => `${text}${lines.at(-1)}\n`)
        const id = await create(device, { body: `${device.name} ${round}`, tags: [round] })
        await send(device, 'PATCH', `/v1/notes/${id}`, { pinned: true, notebook: device.name })
        const doomed = await create(device, { body: 'doomed' })
        await send(device, 'DELETE', `/v1/notes/${doomed}?purge=true`)
      }
      await settled(old, one, two)
      const notes = await observe(old)
      for (const device of [one, two]) expect(await observe(device)).toEqual(notes)
      expect(byTitle(notes, 'Log').text).toBe(`${lines.join('\n')}\n`)
      expect(notes.map(({ title }) => title).sort()).toEqual([...lines, 'Before the group'].sort())
      for (const device of devices) expect((await statusOf(device)).trouble).toBeNull()
      return notes
    }
    const mixed = await writeOnAll('mixed')
    await old.end('SIGTERM')
    await old.use().start()
    await until('the same notes', async () => isDeepStrictEqual(await observe(old), mixed))
    await writeOnAll('updated')
  },
)

test('Recover keeps the versions at the end of the log, and gives the whole history to a new device', async () => {
  const [survivor, lost, fresh] = await Promise.all([start('Kept'), start('Lost'), start('Fresh')])
  await join(survivor, lost)
  await settled(survivor, lost)
  const id = await create(lost, { body: 'one' })
  await settled(survivor, lost)
  // Frozen, it keeps its connection open: the leader appends the next edit, and cannot commit it.
  lost.signal('SIGSTOP')
  await edit(survivor, id, (text) => `${text} two`, '?wait=0')
  await lost.end('SIGKILL')
  await until('no leader', async () => (await statusOf(survivor)).cluster.leaderId === null)
  await send(survivor, 'POST', '/v1/recover', { confirm: 'Kept' })
  await join(survivor, fresh)
  await settled(survivor, fresh)
  expect(await versionsOf(fresh, id)).toMatchObject([
    { device: 'Lost', body: 'one' },
    { device: 'Kept', body: 'one two' },
  ])
})
