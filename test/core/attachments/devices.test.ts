import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, expect, test } from 'vitest'
import type { Device } from '../../../src-main/app/device/open-device.ts'
import { scanDebounceMs } from '../../../src-main/core/attachments/fetcher.ts'
import type { FileInfo } from '../../../src-shared/ipc/files.ts'
import { applied, Household, until, value, wait } from '../../app/support/devices.ts'

const household = new Household()
afterAll(() => household.close())

const png = (text: string): Buffer => Buffer.from(`\x89PNG\r\n\x1a\n${text}`, 'latin1')

async function add(device: Device, note: string, name: string, bytes: Uint8Array): Promise<string> {
  const chunk = { run: `${name} ${bytes.length}`, note, name, from: 0, bytes, isLast: true }
  const added = value(await device.files.addChunk(chunk, 'page-1'))
  if (added === null) throw new Error('it was the last piece')
  return added.link
}

async function bytesAt(device: Device, path: string): Promise<Buffer | null> {
  const opened = await device.files.open(path)
  if (!opened.ok) return null
  const chunks: Uint8Array[] = []
  for await (const chunk of opened.value.stream(0, opened.value.info.size)) chunks.push(chunk)
  return Buffer.concat(chunks)
}

/** Bytes are freed on a later tick, several side by side. So one more deletion may overtake an earlier one, but two do not. */
async function earlierBytesFreed(device: Device, dir: string): Promise<void> {
  for (const name of ['gone.png', 'gone too.png']) {
    const { hash } = value(await device.files.put(name, [png(name)], wait)).info
    value(await device.files.mark(name, 'purged'))
    await until('its bytes are gone', () => !existsSync(join(dir, 'files', hash)))
  }
}

async function infoOf(device: Device, note: string): Promise<readonly FileInfo[]> {
  return value(await device.notes.read(note, { linearizable: false })).files
}

test('a picture that is added on one device is on the other, and on one that is added later', async () => {
  const [desktop, laptop] = (await household.group('Desktop', 'Laptop')) as [Device, Device]
  const note = applied(await desktop.notes.create({ body: 'Soup' }, wait)).id
  const large = png('x'.repeat(3_000_000))
  const link = await add(desktop, note, 'Tomato soup.png', large)
  expect(link).toBe('Tomato%20soup.png')
  applied(await desktop.notes.putText(note, { body: `Soup ![](${link})`, baseRev: null }, wait))

  await until('the bytes are there', () => bytesAt(laptop, 'Tomato soup.png'))
  expect((await bytesAt(laptop, 'Tomato soup.png'))?.equals(large)).toBe(true)
  const info = await until('both know that both have it', async () => {
    const [file] = await infoOf(laptop, note)
    return file?.holders === 2 ? file : null
  })
  expect(info).toMatchObject({ type: 'image/png', size: large.length, isHere: true, members: 2 })

  const phone = await household.start('Phone')
  await household.pair(desktop, phone)
  await until('a newcomer has it too', () => bytesAt(phone, 'Tomato soup.png'))
  expect((await bytesAt(phone, 'Tomato soup.png'))?.equals(large)).toBe(true)
})

test('a large video is transferred intact over its own connection', async () => {
  const [desktop, laptop] = (await household.group('Den', 'Loft')) as [Device, Device]
  const film = randomBytes(12 * 2 ** 20)
  value(await desktop.files.put('film.bin', [film], wait))
  await until('the film is there', () => bytesAt(laptop, 'film.bin'))
  expect((await bytesAt(laptop, 'film.bin'))?.equals(film)).toBe(true)
})

test('two images with one name stay distinct, and identical images are stored once', async () => {
  const device = await household.start('Alone')
  const note = applied(await device.notes.create({ body: '' }, wait)).id
  expect(await add(device, note, 'image.png', png('one'))).toBe('image.png')
  expect(await add(device, note, 'IMAGE.png', png('two'))).toBe('IMAGE-2.png')
  expect(await add(device, note, 'image.png', png('one'))).toBe('image.png')
  expect((await bytesAt(device, 'image.png'))?.equals(png('one'))).toBe(true)
  expect((await bytesAt(device, 'image-2.PNG'))?.equals(png('two'))).toBe(true)
})

test('a device without a majority accepts an image under a local name and keeps it over a restart', async () => {
  const [one, other] = (await household.group('One', 'Other')) as [Device, Device]
  const note = applied(await one.notes.create({ body: 'x' }, wait)).id
  await household.stop(other)
  await until('nobody leads', async () => (await one.status()).cluster.leaderId === null)
  const link = await add(one, note, 'photo.png', png('alone'))
  expect(link).toMatch(/^photo-[0-9a-f]{10}\.png$/)
  expect(await add(one, note, 'photo.png', png('too'))).not.toBe(link)

  const [info] = await one.files.resolveLinks(note, [link])
  expect(info).toMatchObject({ path: link, isHere: true, holders: 1 })
  expect(await one.files.content(info?.hash ?? '')).not.toBeNull()
  expect((await bytesAt(one, link))?.equals(png('alone'))).toBe(true)
  expect(await one.files.list({ note: null, unused: null })).toHaveLength(2)
})

test('a joining device brings its images, and each note still shows the right ones', async () => {
  const group = await household.start('Group')
  const joiner = await household.start('Newcomer')
  for (const [device, text] of [
    [group, 'theirs'],
    [joiner, 'mine'],
  ] as const) {
    value(await device.files.put('photo.png', [png(text)], wait))
    applied(await device.notes.create({ body: `${text} ![](photo.png)` }, wait))
  }
  await household.pair(group, joiner, true)
  const waitForText = (text: string) =>
    until(`the note with ${text}`, async () => {
      const found = (await group.notes.all()).find(({ title }) => title.startsWith(text))
      if (found === undefined) return null
      const [file] = await infoOf(group, found.id)
      return file === undefined ? null : bytesAt(group, file.path)
    })
  // The note arrives version by version, and the last one links to the image's new name.
  await until('the note is committed', async () => {
    const found = (await group.notes.all()).find(({ title }) => title.startsWith('mine'))
    return found !== undefined && found.rev > 1
  })
  expect((await waitForText('theirs')).equals(png('theirs'))).toBe(true)
  expect((await waitForText('mine')).equals(png('mine'))).toBe(true)
})

test('a file is trashed and restored by command, and its bytes are removed with its last name', async () => {
  const dir = await household.newDir()
  const device = await household.start('Files', dir)
  const note = applied(await device.notes.create({ body: 'see ![[b.png]]' }, wait)).id
  for (const name of ['a.png', 'b.png']) value(await device.files.put(name, [png('same')], wait))
  const list = async (unused: boolean | null) =>
    (await device.files.list({ note: null, unused })).map(({ path }) => path)
  expect(await list(true)).toEqual(['a.png'])
  expect((await device.files.list({ note, unused: null })).map(({ path }) => path)).toEqual([
    'b.png',
  ])

  value(await device.files.mark('a.png', 'trashed'))
  expect((await device.files.list({ note: null, unused: null }))[0]?.isTrashed).toBe(true)
  expect([await list(true), await list(false)]).toEqual([[], ['b.png']])
  value(await device.files.mark('A.png', 'active'))
  value(await device.files.mark('a.png', 'purged'))
  await earlierBytesFreed(device, dir)
  expect(await bytesAt(device, 'a.png')).toBeNull()
  expect((await bytesAt(device, 'b.png'))?.equals(png('same'))).toBe(true)
  value(await device.files.mark('b.png', 'purged'))
  expect(await list(null)).toEqual([])
  const again = value(await device.files.put('b.png', [png('new')], wait))
  expect(again).toMatchObject({ state: 'applied', info: { path: 'b.png', isTrashed: false } })
})

test('the remainder of an interrupted upload is not accepted as the whole file', async () => {
  const device = await household.start('Cut')
  const note = applied(await device.notes.create({ body: '' }, wait)).id
  const chunk = { run: 'r', note, name: 'a.png', bytes: png('half') }
  value(await device.files.addChunk({ ...chunk, from: 0, isLast: false }, 'page-1'))
  device.files.windowClosed('page-1')
  const rest = { ...chunk, from: chunk.bytes.length, isLast: true }
  expect(await device.files.addChunk(rest, 'page-2')).toMatchObject({ ok: false })
  expect(await device.files.list({ note: null, unused: null })).toEqual([])
})

test('a damaged copy is fetched again, and the status sentence is updated', async () => {
  const dir = await household.newDir()
  const desktop = await household.start('Desk')
  const before = await household.start('Lap', dir)
  await household.pair(desktop, before)
  const { hash } = value(await desktop.files.put('a.png', [png('sound')], wait)).info
  await until('the bytes are there', () => bytesAt(before, 'a.png'))
  await household.stop(before)
  await writeFile(join(dir, 'files', hash), png('rotten'))
  const laptop = await household.start('Lap', dir)
  const sentence = async () => (await laptop.status()).sentence
  await until('rest', async () => (await sentence()) === 'All notes are on both devices.')
  await pause(2 * scanDebounceMs) // the search for missing contents after a start is over
  expect(await bytesAt(laptop, 'a.png')).toBeNull()
  expect(await sentence()).toMatch(/^The text of all notes .* still syncing/)
  const again = await until('it is fetched again', () => bytesAt(laptop, 'a.png'))
  expect(again.equals(png('sound'))).toBe(true)
})

test('a file purged and added again survives the replay of its purge', async () => {
  const dir = await household.newDir()
  const before = await household.start('Again', dir)
  value(await before.files.put('a.png', [png('back')], wait))
  value(await before.files.mark('a.png', 'purged'))
  value(await before.files.put('b.png', [png('back')], wait))
  await household.stop(before)
  const device = await household.start('Again', dir)
  await earlierBytesFreed(device, dir)
  expect(await bytesAt(device, 'b.png')).toEqual(png('back'))
})
