/** The database of picked files: its first version, an export, and a full storage. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { expect } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import { restore } from '../../entry/phone/support/dump.ts'
import type { BrowserPhone } from './support/browser-phone.ts'
import { test } from './support/phone-fixture.ts'
import { adviceOf, expectArrivedOrNamed, pick, takePhotos } from './support/photos.ts'

const fixture = join(import.meta.dirname, 'fixtures/picked-1.json')
/** Chromium asks for the quota again only after so long. */
const quotaCachedMs = 30_000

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
  const freeUp = await leaveSpace(phone, 2_000_000)
  await pick(phone, photos)
  await phone.showList()
  const advice = adviceOf(phone, 'Not saved: “IMG-1.png”, “IMG-2.png”. Pick them again.')
  await expect(advice).toContainText('This phone’s storage is full.')
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual(photos)

  // Picking them again ends the advice, which would else ask for them a third time.
  await freeUp()
  await phone.openNote('Trip')
  await pick(phone, photos)
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
})

test('a photo that fits only once is kept, also over a restart, and added when there is space [V57]', async ({
  host,
  phone,
}) => {
  test.slow()
  const id = await host.add({ body: 'Trip\n\n' })
  const photos = takePhotos(1)
  await phone.pair()
  await phone.openNote('Trip')
  const freeUp = await leaveSpace(phone, 6_000_000)
  await pick(phone, photos)
  const kept = () => adviceOf(phone, 'Kept on this phone, but not added yet: “IMG-1.png”.')
  const said =
    'This phone’s storage is full. Free up some space. Kept on this phone, but not added yet: “IMG-1.png”. Don’t pick it again.'
  await expect(phone.page.getByText(said).filter({ visible: true })).toBeVisible()
  await expect(phone.page.locator('.notice-subject')).toHaveText('Trip')
  await phone.showList()
  await expect(kept().getByRole('alert')).toHaveText(`For “Trip” ${said}`)
  await expect(phone.page.getByText(said)).toHaveCount(1)
  await expect(phone.page.getByText('add it again')).toHaveCount(0)
  await phone.reopen()
  await phone.showList()
  await expect(kept()).toContainText(said)
  await expect(phone.row('Trip')).toContainText('Not saved yet')
  expect(await host.text(id)).toBe('Trip\n\n')

  await freeUp()
  await kept().getByRole('button', { name: 'Try again' }).tap()
  expect(await expectArrivedOrNamed(phone, host, id, photos)).toEqual([])
})

/** Lowers the browser's quota. Returns a function that lifts it. */
async function leaveSpace(phone: BrowserPhone, bytes: number): Promise<() => Promise<unknown>> {
  const session = await phone.context.newCDPSession(await phone.context.newPage())
  const { origin } = new URL(phone.appUrl)
  await phone.page.bringToFront()
  const { usage } = await session.send('Storage.getUsageAndQuota', { origin })
  await session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: usage + bytes })
  // Polling would not do: a probe that is accepted uses up the space for a while.
  await wait(quotaCachedMs + 1_000)
  expect(await phone.page.evaluate(refusesNoise, 2 * bytes)).toBe(true)
  return () => session.send('Storage.overrideQuotaForOrigin', { origin })
}

/** Runs in the page. Chromium compresses what it stores, so zeros would always fit. */
function refusesNoise(size: number): Promise<boolean> {
  const noise = new Uint8Array(size)
  for (let at = 0; at < size; at += 65_536) crypto.getRandomValues(noise.subarray(at, at + 65_536))
  return new Promise((resolve) => {
    const request = indexedDB.open('probe')
    request.onupgradeneeded = () => request.result.createObjectStore('bytes')
    request.onsuccess = () => {
      const transaction = request.result.transaction('bytes', 'readwrite')
      transaction.objectStore('bytes').put(noise, 0)
      transaction.oncomplete = () => resolve(false)
      transaction.onabort = () => resolve(transaction.error?.name === 'QuotaExceededError')
    }
  })
}
