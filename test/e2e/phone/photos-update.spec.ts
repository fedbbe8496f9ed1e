import { execFileSync, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { create, get } from '../../features/upgrade/observe.ts'
import { HeadlessDevice, here } from '../../support/headless-device.ts'
import { releaseProgram, unavailableReason } from '../../support/releases.ts'
import { BrowserPhone } from './support/browser-phone.ts'
import { test } from './support/phone-fixture.ts'
import { pick, takePhotos, whenLeft } from './support/photos.ts'

/** The last one that passes picked files straight to its engine, and checks the manifest by its hash. */
const release = '39c0134'
const command = join(import.meta.dirname, '../../../dist/quire.cjs')

test(`a phone of ${release} works with a host that names its collection, and updates without losing unsent notes and photos`, async ({
  network,
}, info) => {
  if (typeof network === 'string') return info.skip(true, network)
  const reason = unavailableReason(release)
  if (reason !== null) return info.skip(true, reason)
  // The first run builds the release.
  test.setTimeout(1_200_000)
  const program = await releaseProgram(release)
  const home = mkdtempSync(join(tmpdir(), 'quire-home-'))
  const env = { ...process.env, XDG_CONFIG_HOME: home }
  const laptop = new HeadlessDevice('Laptop', join(home, 'Quire'), [], {
    ...here,
    spawn: (file, args) => spawn(process.execPath, [file, ...args], { env }),
  })
  await laptop.use(program).start()
  const phone = await BrowserPhone.start(network, { api: laptop, name: laptop.name })
  try {
    const textOf = async (id: string) => (await get(laptop, `/v1/notes/${id}`)).body
    const hasOldBuild = () =>
      phone.page.evaluate(async () => (await caches.keys()).some((name) => name.includes('0.7.0')))
    const trip = await create(laptop, { body: 'Trip\n\n' })
    const shopping = await create(laptop, { body: 'Shopping\n\nmilk' })
    const photos = takePhotos(6)
    await phone.pair()
    await phone.page.goto('about:blank')
    await laptop.end('SIGTERM')
    execFileSync(process.execPath, [command, 'collections', 'new', 'Work'], { env })
    await laptop.use().start()
    await phone.page.goto(phone.appUrl)
    await phone.openNote('Shopping')
    await phone.type(', tea')
    await expect.poll(() => textOf(shopping)).toBe('Shopping\n\nmilk, tea')
    await phone.showList()
    await expect(phone.syncLine).toHaveText('No unsent notes Connected to Laptop')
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
    await expect(phone.syncLine).toContainText('My notes No unsent notes', { timeout: 240_000 })
    await expect.poll(() => textOf(shopping)).toBe('Shopping\n\nmilk, tea, eggs')
    await expect
      .poll(async () => (await textOf(trip)).match(/IMG-\d/g))
      .toEqual(photos.map(({ name }) => name.slice(0, 5)))
    await expect
      .poll(async () => (await get(laptop, '/v1/files')).files)
      .toEqual(photos.map(({ hash }) => expect.objectContaining({ hash, here: true })))
    expect(phone.errors, 'errors in the phone’s pages').toEqual([])
  } finally {
    await phone.close()
    await laptop.end('SIGKILL')
    rmSync(home, { recursive: true, force: true })
  }
})
