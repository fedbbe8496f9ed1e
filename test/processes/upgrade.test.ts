/** Directories of earlier releases, opened by today's program. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join as joinPath } from 'node:path'
import { expect, test } from 'vitest'
import { quire } from '../entry/cli/support.ts'
import { unpackCollections } from '../features/upgrade/collections.ts'
import { fixtureReleases, readFixture, type StoredDevice } from '../features/upgrade/fixture.ts'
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
import { trip } from '../features/upgrade/trip.ts'
import { type HeadlessDevice, until } from '../support/headless-device.ts'
import { releases } from '../support/releases.ts'
import { byTitle, devicesPerTest, statusOf } from './upgrade-devices.ts'

const { devices, pathOf, start } = devicesPerTest()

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

test.for(fixtureReleases().filter((release) => readFixture(release).collections))(
  'both collections of %s are listed by name, and each opens whole with its settings',
  async (release) => {
    const { collections } = readFixture(release)
    const { env, privateDir, workDir } = unpackCollections(collections, pathOf('home'))
    const { lines } = await quire(['collections'], { env })
    expect(lines.map((line) => line.split('\t').slice(0, 2))).toEqual([
      ['Private', privateDir],
      ['Work', workDir],
    ])
    const [home, office] = await Promise.all([
      start('Home', { dir: privateDir }),
      start('Office', { dir: workDir }),
    ])
    await Promise.all([settled(home), settled(office)])
    await expectWhole(home, collections.Private)
    await expectWhole(office, collections.Work)
    expect((await get(home, '/v1/picture-text')).languages).toEqual([])
    expect((await get(office, '/v1/picture-text')).languages).toEqual(['eng'])
    const found = await quire(['search', 'Plan', '--collection', 'Work'], { env })
    expect(found.lines).toEqual([expect.stringContaining(collections.Work.notes[0].id)])
  },
)

test.for(fixtureReleases().filter((release) => readFixture(release).group))(
  'a waiting bundle of %s opens on its author and its carrier, and is committed once',
  async (release) => {
    const { Study, Server, Away, Pi } = readFixture(release).group
    const away = await start('Away', { stored: Away })
    await expectWhole(away, Away)
    const pi = await start('Pi', { stored: Pi })
    await expectWhole(pi, Pi)
    expect((await statusOf(away)).outbox.pending).toBeGreaterThan(1)
    const study = await start('Study', { stored: Study })
    const server = await start('Server', { stored: Server })
    // In case a stored port was taken.
    for (const device of [away, pi, server]) {
      const address = device.apiFile().peer
      await study.call('POST', `/v1/devices/${device.deviceId}/address`, { address })
    }
    await settled(study, server, away)

    const notes = await observe(study)
    expect(notes.map(({ text }) => text)).toEqual(Away.notes.map(({ text }) => text))
    for (const { versions, receipts } of notes) {
      const entries = versions.flatMap(({ body }) => trip.entries.filter((e) => body.includes(e)))
      expect(entries).toEqual(trip.entries)
      expect(receipts).toEqual([])
    }
    await expect.poll(() => observe(pi)).toEqual(notes)
    expect(String(await away.bytes('/v1/files/Route.canvas'))).toBe(trip.canvas)
  },
)

test.for(fixtureReleases().filter((release) => readFixture(release).encrypted))(
  'an encrypted folder of %s opens whole, by either secret',
  async (release) => {
    const { device: stored, passphrase, recoveryCode } = readFixture(release).encrypted
    for (const [name, secret] of Object.entries({ passphrase, recoveryCode })) {
      const keyFile = pathOf(`${name}.txt`)
      writeFileSync(keyFile, secret, { mode: 0o600 })
      const device = await start('Sealed', {
        stored,
        dir: pathOf(name),
        args: ['--key-file', keyFile],
      })
      await settled(device)
      await expectWhole(device, stored)
      expect(String(await device.bytes('/v1/files/plan.txt'))).toBe('a plan')
      expect((await send(device, 'POST', '/v1/pairing')).address).toBe('127.0.0.1:29499')
      await device.end('SIGTERM')
    }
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
