import { expect } from '@playwright/test'
import { create, get } from '../../features/upgrade/observe.ts'
import { here, startGroup } from '../../support/headless-device.ts'
import { releaseProgram, unavailableReason } from '../../support/releases.ts'
import { BrowserPhone } from './support/browser-phone.ts'
import { test } from './support/phone-fixture.ts'
import { pick, takePhotos, whenLeft } from './support/photos.ts'

/** The last one that passes picked files straight to its engine. */
const release = '39c0134'

test(`a phone of ${release} with unsent notes and photos updates, and loses nothing`, async ({
  network,
}, info) => {
  if (typeof network === 'string') return info.skip(true, network)
  const reason = unavailableReason(release)
  if (reason !== null) return info.skip(true, reason)
  // The first run builds the release.
  test.setTimeout(1_200_000)
  const program = await releaseProgram(release, 'windowed')
  const group = await startGroup(['Laptop'], here, { Laptop: program })
  const laptop = group.device(0)
  const phone = await BrowserPhone.start(network, { api: laptop, name: laptop.name })
  try {
    const textOf = async (id: string) => (await get(laptop, `/v1/notes/${id}`)).body
    const hasOldBuild = () =>
      phone.page.evaluate(async () => (await caches.keys()).some((name) => name.includes('0.7.0')))
    const trip = await create(laptop, { body: 'Trip\n\n' })
    const shopping = await create(laptop, { body: 'Shopping\n\nmilk' })
    const photos = takePhotos(6)
    await phone.pair()
    await phone.goOffline()
    await laptop.end('SIGTERM')
    await laptop.use().start()
    await phone.goOnline()
    const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
    await expect(reload).toBeVisible({ timeout: 240_000 })

    await phone.goOffline()
    await phone.openNote('Trip')
    await pick(phone, photos)
    await whenLeft(phone, 0)
    await phone.openNote('Shopping')
    await phone.type(', eggs')
    await phone.showList()
    await expect(phone.syncLine).toContainText('2 notes only on this phone')
    expect(await hasOldBuild()).toBe(true)
    await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
    await expect.poll(hasOldBuild).toBe(false)
    await expect(phone.syncLine).toContainText('2 notes only on this phone')

    await phone.goOnline()
    await expect(phone.syncLine).toContainText('No unsent notes', { timeout: 240_000 })
    await expect.poll(() => textOf(shopping)).toBe('Shopping\n\nmilk, eggs')
    await expect
      .poll(async () => (await textOf(trip)).match(/IMG-\d/g))
      .toEqual(photos.map(({ name }) => name.slice(0, 5)))
    await expect
      .poll(async () => (await get(laptop, '/v1/files')).files)
      .toEqual(photos.map(({ hash }) => expect.objectContaining({ hash, here: true })))
    expect(phone.errors, 'errors in the phone’s pages').toEqual([])
  } finally {
    await phone.close()
    await group.close()
  }
})
