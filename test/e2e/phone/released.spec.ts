/** A phone and a host of the previous release, built from the git history. The host updates first, and then the phone. */

import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { create, edit, get } from '../../features/upgrade/observe.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { type HeadlessDevice, here, startGroup } from '../../support/headless-device.ts'
import { previousRelease, releaseProgram, unavailableReason } from '../../support/releases.ts'
import { BrowserPhone } from './support/browser-phone.ts'
import { test as base } from './support/phone-fixture.ts'
import { pick, takePhotos, whenLeft } from './support/photos.ts'

const test = base.extend<{ readonly released: { laptop: HeadlessDevice; phone: BrowserPhone } }>({
  released: [
    async ({ network }, use, info) => {
      if (typeof network === 'string') return info.skip(true, network)
      const reason = unavailableReason(previousRelease)
      if (reason !== null) return info.skip(true, reason)
      const program = await releaseProgram(previousRelease)
      const group = await startGroup(['Laptop'], here, { Laptop: program })
      const laptop = group.device(0)
      const phone = await BrowserPhone.start(network, { api: laptop, name: laptop.name })
      await use({ laptop, phone })
      await phone.close()
      await group.close()
      expect(phone.errors, 'errors in the phone’s pages').toEqual([])
    },
    // The first run builds the release.
    { timeout: 600_000 },
  ],
})

test('the previous app syncs with an updated host, and keeps its unsent edits and photos over its own update', async ({
  released: { laptop, phone },
}) => {
  test.setTimeout(600_000)
  const textOf = async (id: string) => (await get(laptop, `/v1/notes/${id}`)).body
  const cards = () => phone.page.locator('.react-flow__node')
  const photos = takePhotos(3)
  const firstPhoto = () => phone.text.locator('img[src^="/files/"]').first()
  const id = await create(laptop, { body: 'Pills\n\nTake 5 mg.\n\nmilk' })
  const anna = await create(laptop, { body: 'Anna\n\nLives by the lake.\n\n' })
  await laptop.call('PUT', '/v1/files/Ideas.canvas', undefined, {
    body: canvasText([card('Tent')]),
  })
  await phone.pair()
  await phone.openNote('Pills')
  const oldVersion = (await get(laptop, '/v1/status')).members[0].version
  const hasOldBuild = async () =>
    (await phone.page.evaluate(() => caches.keys())).some((name) => name.includes(oldVersion))

  await phone.goOffline()
  await laptop.end('SIGTERM')
  await laptop.use().start()
  await edit(laptop, id, (text) => text.replace('5 mg', '10 mg'))
  await laptop.call('PUT', '/v1/files/Ideas.canvas?replace=true', undefined, {
    body: canvasText([card('Tent'), card('Stove', { y: 100 })]),
  })
  await phone.type(', eggs')
  await phone.goOnline()
  await expect.poll(() => textOf(id)).toBe('Pills\n\nTake 10 mg.\n\nmilk, eggs')
  await expect(phone.text).toHaveText('PillsTake 10 mg.milk, eggs')
  await expect(phone.badge).toHaveText('Synced')
  await phone.showList()
  await phone.row('Ideas').tap()
  await expect(cards()).toContainText(['Tent', 'Stove'])
  await phone.showList()
  const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
  await expect(reload).toBeVisible({ timeout: 240_000 })

  await phone.goOffline()
  await phone.openNote('Anna')
  await pick(phone, photos)
  await whenLeft(phone, 0)
  await expect(firstPhoto()).toHaveJSProperty('naturalWidth', 120)
  await phone.openNote('Pills')
  await phone.type(', milk')
  await phone.showList()
  await expect(phone.syncLine).toContainText('2 notes only on this phone')
  expect(await hasOldBuild()).toBe(true)
  await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
  await expect.poll(hasOldBuild).toBe(false)

  await expect(phone.syncLine).toContainText('2 notes only on this phone')
  await phone.openNote('Anna')
  await expect(firstPhoto()).toHaveJSProperty('naturalWidth', 120)
  await phone.openNote('Pills')
  await expect(phone.text).toHaveText('PillsTake 10 mg.milk, eggs, milk')

  await phone.goOnline()
  await phone.showList()
  await expect(phone.syncLine).toHaveText('No unsent notes Connected to Laptop', {
    timeout: 240_000,
  })
  await expect.poll(() => textOf(id)).toBe('Pills\n\nTake 10 mg.\n\nmilk, eggs, milk')
  await expect
    .poll(async () => (await textOf(anna)).match(/IMG-\d/g))
    .toEqual(['IMG-1', 'IMG-2', 'IMG-3'])
  await expect
    .poll(async () => (await get(laptop, '/v1/files')).files.filter(({ path }) => /IMG/.test(path)))
    .toEqual(photos.map(({ hash }) => expect.objectContaining({ hash, here: true })))
  await expect(phone.page.locator('.note-row')).toHaveCount(3)
  await phone.row('Ideas').tap()
  await expect(cards()).toContainText(['Tent', 'Stove'])
})

test('a browser that is too old for the new app keeps the previous one, which sends its unsent edits [V34]', async ({
  released: { laptop, phone },
}, info) => {
  test.setTimeout(600_000)
  const id = await create(laptop, { body: 'Skerry\n\nBring ' })
  await phone.pair()
  await phone.goOffline()
  await phone.openNote('Skerry')
  await phone.type('boots')
  await expect(phone.badge).toContainText('Only on this phone')

  // As in Chrome 139. A test cannot run a script before a service worker's, so the host serves it in front.
  const aging = 'delete Uint8Array.prototype.toHex;\n'
  const copy = info.outputPath('dist')
  cpSync(join(import.meta.dirname, '../../../dist'), copy, { recursive: true })
  const serviceWorker = join(copy, 'renderer/service-worker.js')
  writeFileSync(serviceWorker, aging + readFileSync(serviceWorker, 'utf8'))
  await phone.context.addInitScript(aging)
  await laptop.end('SIGTERM')
  await laptop.use(join(copy, 'serve.js')).start()

  const outcome = await phone.page.evaluateHandle(async () => {
    const registration = await navigator.serviceWorker.ready
    const states: string[] = []
    registration.addEventListener('updatefound', () => {
      const worker = registration.installing as ServiceWorker
      worker.addEventListener('statechange', () => states.push(worker.state))
    })
    return states
  })
  await phone.goOnline()
  await expect.poll(() => outcome.evaluate(([first]) => first), { timeout: 240_000 }).toBeDefined()
  expect(await outcome.evaluate(([first]) => first)).toBe('redundant')

  await phone.reopen()
  await phone.openNote('Skerry')
  await phone.type(' and a hat')
  await expect
    .poll(async () => (await get(laptop, `/v1/notes/${id}`)).body)
    .toBe('Skerry\n\nBring boots and a hat')
})
