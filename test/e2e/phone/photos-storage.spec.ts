/** The database of picked files: its first version, an export, and a full storage. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { restore } from '../../entry/phone/support/dump.ts'
import { test } from './support/phone-fixture.ts'
import { adviceOf, expectArrivedOrNamed, pick, takePhotos } from './support/photos.ts'

const fixture = join(import.meta.dirname, 'fixtures/picked-1.json')

test('version 1 of the picked files is exported and finished, and a file without bytes is named until that is confirmed [V57]', async ({
  host,
  phone,
}) => {
  await phone.pair()
  await phone.page.evaluate(
    () =>
      new Promise((resolve) => {
        indexedDB.deleteDatabase('quire-picked').onsuccess = () => resolve(null)
      }),
  )
  await restore(phone.page, JSON.parse(readFileSync(fixture, 'utf8')))
  await phone.syncLine.tap()
  const [download] = await Promise.all([
    phone.page.waitForEvent('download'),
    phone.page.getByRole('button', { name: 'Save all notes' }).tap(),
  ])
  const zip = unzipSync(readFileSync(await download.path()))
  expect(strFromU8(zip[`Not added yet/${'a1'.repeat(16)}/Tickets.txt`])).toBe('Seat 12A')
  await expect(phone.page.getByText('1 attachment is not in it')).toBeVisible()

  const named = () => adviceOf(phone, 'Not saved: “Lake.jpg”. Pick it again.')
  for (const _ of ['finishes', 'adds nothing']) {
    await phone.reopen()
    await expect(named()).toBeVisible()
    await expect(phone.syncLine).toContainText('No unsent notes')
    await expect.poll(() => host.text('a1'.repeat(16))).toMatch(/^\[Tickets.*\]\(Tickets.*\.txt\)$/)
  }
  await named().getByRole('button', { name: 'OK' }).tap()
  await expect(named()).toBeHidden()
})

test('a full phone says so and links nothing, and takes the photos when there is space [V57]', async ({
  host,
  phone,
}) => {
  test.slow()
  const id = await host.add({ body: 'Trip\n\n' })
  const photos = takePhotos(2)
  await phone.pair()
  await phone.openNote('Trip')
  const session = await phone.context.newCDPSession(await phone.context.newPage())
  const { origin } = new URL(phone.appUrl)
  await phone.page.bringToFront()
  const { usage } = await session.send('Storage.getUsageAndQuota', { origin })
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + 2_000_000 })
  // Chromium asks for the quota again only after half a minute.
  await expect.poll(() => phone.page.evaluate(refusesPhoto), { timeout: 90_000 }).toBe(true)
  await pick(phone, photos)
  await phone.showList()
  const advice = adviceOf(phone, 'Not saved: “IMG-1.png”, “IMG-2.png”. Pick them again.')
  await expect(advice).toContainText('This phone’s storage is full.')
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual(photos)

  await advice.getByRole('button', { name: 'OK' }).tap()
  await session.send('Storage.overrideQuotaForOrigin', { origin })
  await phone.openNote('Trip')
  await pick(phone, photos)
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
})

const refusesPhoto = `new Promise((resolve) => {
  const request = indexedDB.open('probe')
  request.onupgradeneeded = () => request.result.createObjectStore('bytes')
  request.onsuccess = () => {
    const transaction = request.result.transaction('bytes', 'readwrite')
    transaction.objectStore('bytes').put(new Uint8Array(4_000_000), 0)
    transaction.objectStore('bytes').delete(0)
    transaction.onabort = transaction.oncomplete = ({ type }) => resolve(type === 'abort')
  }
})`
