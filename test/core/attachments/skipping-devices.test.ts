/** Laptop takes no attachments above 1,000 bytes, and Desktop has them. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { unzipSync } from 'fflate'
import { afterAll, expect, test, vi } from 'vitest'
import { readDeparture } from '../../../src-main/features/moving/departure.ts'
import { applied, errorOf, Household, until, value, wait } from '../../app/support/devices.ts'
import { backupsOn, membersOn, run } from '../../app/support/operations.ts'
import { encryptFolder } from '../../support/encrypted-folder.ts'

const household = new Household()
afterAll(() => household.close())

const large = (text: string): Buffer => Buffer.from(text.padEnd(1_001))

async function pair() {
  const dirs = { desktop: await household.newDir(), laptop: await household.newDir() }
  const desktop = await household.start('Desktop', dirs.desktop)
  const laptop = await household.start('Laptop', dirs.laptop)
  await run(laptop, 'files/set-limit', { bytesMax: 1_000 })
  await household.pair(desktop, laptop)
  await household.settled([desktop, laptop])
  const add = async (path: string, text = path): Promise<string> => {
    const { hash } = value(await desktop.files.put(path, [large(text)], wait)).info
    const note = applied(await desktop.notes.create({ body: `![[${path}]]` }, wait)).id
    await until('it is skipped', async () => {
      const { attachments, view } = await laptop.member()
      return attachments.skipping.skipped.has(hash) && view.summary(note) !== null
    })
    return note
  }
  return { desktop, laptop, dirs, add }
}

test('a file is fetched when it is opened or moved or exported, but not for its note or a search', async () => {
  const { desktop, laptop, add } = await pair()
  const note = await add('lease.pdf', '%PDF-1.4')
  const [info] = await laptop.files.resolveLinks(note, ['[[lease.pdf]]'])
  expect(info).toMatchObject({ isHere: false, isSkipped: true, on: ['Desktop'], holders: 1 })
  const searched = await (await laptop.member()).pdfs.forSearch(wait.ms)
  expect(searched?.unread()).toBe(0)
  const { files } = await run(laptop, 'GET /v1/files', { note: null, unused: null })
  expect(files).toMatchObject([{ here: false, skipped: true }])
  expect(files[0].search).toBeUndefined()
  const leaving = await until('Desktop knows', async () => {
    const { lines } = await membersOn(desktop).consequences(desktop.id)
    return lines.some((line) => line.includes('skipped on Laptop')) && lines.join(' ')
  })
  expect(leaving).toContain('“lease.pdf”, so it would be lost')
  expect((await membersOn(laptop).consequences(laptop.id)).lines.join()).toContain(
    'skipped on Laptop',
  )

  expect(value(await laptop.files.open('lease.pdf')).info.isHere).toBe(true)
  await until(
    'Desktop counts it',
    async () => (await desktop.files.infoAt('lease.pdf'))?.holders === 2,
  )
  const moved = await add('moved.bin')
  value(await readDeparture(await laptop.member(), { ids: [moved] }))
  await add('exported.bin')
  const zip = unzipSync(Buffer.concat(await Array.fromAsync(laptop.transfer.exportZip())))
  expect(large('exported.bin').equals(zip['exported.bin'])).toBe(true)
  expect(await run(laptop, 'files/limit', null)).toEqual({ bytesMax: 1_000, skipped: 0 })
})

test('all skipped files arrive when the limit is taken back', async () => {
  const { laptop, add } = await pair()
  const paths = Array.from({ length: 5 }, (_, at) => `scan ${at}.bin`)
  for (const path of paths) await add(path)
  await run(laptop, 'files/set-limit', { bytesMax: null })
  for (const path of paths) await until(path, async () => (await laptop.files.infoAt(path))?.isHere)
  expect(await run(laptop, 'files/limit', null)).toEqual({ bytesMax: null, skipped: 0 })
})

test('a backup says what it lacks, also after a restart, until one has fetched it', async () => {
  const { desktop, laptop, dirs, add } = await pair()
  const folder = await household.newDir()
  await add('film.mp4')
  await household.stop(desktop)
  expect(errorOf(await laptop.files.open('film.mp4')).message).toBe(
    '“film.mp4” is on Desktop. Try again when that device is online.',
  )
  await backupsOn(laptop).create(folder)
  await household.stop(laptop)
  const again = await household.start('Laptop', dirs.laptop)
  await until('the status has it', async () => (await again.status()).backup?.missingFiles === 1)
  expect(await run(again, 'files/limit', null)).toEqual({ bytesMax: 1_000, skipped: 1 })

  await household.settled([await household.start('Desktop', dirs.desktop), again])
  await backupsOn(again).create(folder)
  expect((await again.status()).backup?.missingFiles).toBeUndefined()
  expect(await backupsOn(again).list(folder)).toMatchObject([{ files: 1 }, { missingFiles: 1 }])
})

test('the mirror leaves a skipped file out, gets it once it is opened, and keeps it current', async () => {
  const { desktop, laptop, add } = await pair()
  const folder = await household.newDir()
  const path = join(folder, 'film.mp4')
  await add('film.mp4')
  await run(laptop, 'PUT /v1/mirror', { folder })
  await until('it is up to date', () => laptop.mirror.status?.isUpToDate)
  expect([existsSync(path), (await laptop.files.infoAt('film.mp4'))?.isHere]).toEqual([
    false,
    false,
  ])
  value(await laptop.files.open('film.mp4'))
  await until('it is written', () => existsSync(path))
  value(await desktop.files.put('film.mp4', [large('the final cut')], wait, true))
  await until(
    'it is replaced',
    () => existsSync(path) && readFileSync(path).includes('the final cut'),
  )
})

test('an encrypted folder keeps the limit, and fetches a file that is opened', async () => {
  const { desktop, laptop, dirs, add } = await pair()
  await add('film.mp4')
  await household.stop(laptop)
  const { key } = await encryptFolder(dirs.laptop)
  const again = await household.start('Laptop', dirs.laptop, { key })
  await household.settled([desktop, again])
  expect(await again.files.infoAt('film.mp4')).toMatchObject({ isHere: false, isSkipped: true })
  const { stream } = value(await again.files.open('film.mp4'))
  expect(Buffer.concat(await Array.fromAsync(stream(0, 1_001)))).toEqual(large('film.mp4'))
})

test('quitting does not wait for a file that a backup is fetching', async () => {
  const device = await household.start('Laptop')
  value(await device.files.put('film.mp4', [large('film')], wait))
  const { attachments } = await device.member()
  const fetching = vi
    .spyOn(attachments, 'fetchSkipped')
    .mockReturnValue(new Promise(() => undefined))
  const backup = device.backup.backups.create(await household.newDir()).catch(String)
  await until('it waits', () => fetching.mock.calls.length > 0)
  await household.stop(device)
  expect(await backup).toContain('Quire is closing.')
})
