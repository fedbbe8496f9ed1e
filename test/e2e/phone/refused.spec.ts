import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { create, edit, get } from '../../features/upgrade/observe.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { refusedRelease, releaseProgram, unavailableReason } from '../../support/releases.ts'
import { BrowserPhone } from './support/browser-phone.ts'
import { test } from './support/phone-fixture.ts'
import { pick, takePhotos, whenLeft } from './support/photos.ts'

test(`[N19] a phone of ${refusedRelease} is refused by its updated host, updates itself, and arrives whole`, async ({
  network,
}, info) => {
  if (typeof network === 'string') return info.skip(true, network)
  const reason = unavailableReason(refusedRelease)
  if (reason !== null) return info.skip(true, reason)
  // The first run builds the release.
  test.setTimeout(1_200_000)
  const program = await releaseProgram(refusedRelease)
  const folder = mkdtempSync(join(tmpdir(), 'quire-refused-'))
  const laptop = await new HeadlessDevice('Laptop', join(folder, 'Laptop')).use(program).start()
  const phone = await BrowserPhone.start(network, { api: laptop, name: laptop.name })
  try {
    const textOf = async (id: string) => (await get(laptop, `/v1/notes/${id}`)).body
    const phones = async () => (await get(laptop, '/v1/phones')).phones
    const sentence = async () => (await get(laptop, '/v1/status')).sentence
    const trip = await create(laptop, { body: 'Trip\n\n' })
    const shopping = await create(laptop, { body: 'Shopping\n\nbread\n\nmilk' })
    const [photo] = takePhotos(1)
    await phone.pair()
    const [{ id }] = await phones()

    await laptop.end('SIGTERM')
    await phone.openNote('Trip')
    await pick(phone, [photo])
    await whenLeft(phone, 0)
    await phone.openNote('Shopping')
    await phone.type(', tea')
    await laptop.use().start()
    await edit(laptop, shopping, (text) => text.replace('bread', 'rye bread'))
    await expect
      .poll(phones, { timeout: 60_000 })
      .toMatchObject([{ id, isConnected: true, needsUpdate: true }])
    expect(await sentence()).toMatch(/^Update Quire on Pixel to sync with it again\./)
    expect((await get(laptop, '/v1/doctor')).findings).toContainEqual(
      expect.objectContaining({ detail: expect.stringContaining('Update Quire on Pixel.') }),
    )

    await phone.type(', eggs')
    await phone.showList()
    const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
    await expect(reload).toBeVisible({ timeout: 240_000 })
    await expect(phone.syncLine).toContainText('2 notes only on this phone')
    expect(await textOf(shopping)).toBe('Shopping\n\nrye bread\n\nmilk')
    expect((await get(laptop, '/v1/files')).files).toEqual([])

    await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
    await expect(phone.syncLine).toContainText('No unsent notes', { timeout: 240_000 })
    await expect.poll(() => textOf(shopping)).toBe('Shopping\n\nrye bread\n\nmilk, tea, eggs')
    await expect.poll(async () => (await textOf(trip)).match(/IMG-\d/g)).toHaveLength(1)
    await expect
      .poll(async () => (await get(laptop, '/v1/files')).files)
      .toMatchObject([{ hash: photo.hash, here: true }])
    expect(await phones()).toEqual([
      { id, name: 'Pixel', lastContact: expect.any(String), isConnected: true },
    ])
    expect(await sentence()).not.toContain('Update')
    await phone.openNote('Shopping')
    await expect(phone.text).toContainText('rye bread')
    expect(phone.errors, 'errors in the phone’s pages').toEqual([])
  } finally {
    await phone.close()
    await laptop.end('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  }
})
