/** A phone and a host of an earlier release, built from the git history. The host updates first, and then the phone. */

import { expect } from '@playwright/test'
import { Resvg } from '@resvg/resvg-js'
import { create, edit, get } from '../../features/upgrade/observe.ts'
import { canvasText, card } from '../../support/canvases.ts'
import { type HeadlessDevice, here, startGroup } from '../../support/headless-device.ts'
import { releaseProgram, unavailableReason } from '../../support/releases.ts'
import { svgPicture } from '../support/editor-page.ts'
import { BrowserPhone } from './support/browser-phone.ts'
import { test as base } from './support/phone-fixture.ts'

const release = '85a4073'
const photo = new Resvg(svgPicture(120, 80)).render().asPng()

const test = base.extend<{ readonly released: { laptop: HeadlessDevice; phone: BrowserPhone } }>({
  released: [
    async ({ network }, use, info) => {
      if (typeof network === 'string') return info.skip(true, network)
      const reason = unavailableReason(release)
      if (reason !== null) return info.skip(true, reason)
      const program = await releaseProgram(release)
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

test(`the app of ${release} syncs with a new host, and its storage opens whole after its update`, async ({
  released: { laptop, phone },
}) => {
  const textOf = async (id: string) => (await get(laptop, `/v1/notes/${id}`)).body
  const hasOldBuild = () =>
    phone.page.evaluate(async () => (await caches.keys()).some((name) => name.includes('0.5.0')))
  const id = await create(laptop, { body: 'Pills\n\nTake 5 mg.\n\nmilk' })
  await create(laptop, { body: 'Anna\n\nLives by the lake.' })
  await laptop.call('PUT', '/v1/files/Ideas.canvas', undefined, {
    body: canvasText([card('Tent')]),
  })
  await phone.pair()
  await phone.openNote('Pills')

  await phone.goOffline()
  await laptop.end('SIGTERM')
  await laptop.use().start()
  await edit(laptop, id, (text) => text.replace('5 mg', '10 mg'))
  await phone.type(', eggs')
  await phone.goOnline()
  await expect.poll(() => textOf(id)).toBe('Pills\n\nTake 10 mg.\n\nmilk, eggs')
  await expect(phone.text).toHaveText('PillsTake 10 mg.milk, eggs')
  await expect(phone.badge).toHaveText('Synced')
  await phone.showList()
  const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
  await expect(reload).toBeVisible()

  await phone.goOffline()
  await phone.openNote('Anna')
  await phone.attach('lake.png', 'image/png', photo)
  await expect(phone.text.locator('img[src^="/files/"]')).toHaveJSProperty('naturalWidth', 120)
  await phone.openNote('Pills')
  await phone.type(', milk')
  await phone.showList()
  await expect(phone.syncLine).toContainText('2 notes only on this phone')
  expect(await hasOldBuild()).toBe(true)
  await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
  await expect.poll(hasOldBuild).toBe(false)

  await expect(phone.syncLine).toContainText('2 notes only on this phone')
  await phone.openNote('Anna')
  await expect(phone.text.locator('img[src^="/files/"]')).toHaveJSProperty('naturalWidth', 120)
  await phone.openNote('Pills')
  await expect(phone.text).toHaveText('PillsTake 10 mg.milk, eggs, milk')

  await phone.goOnline()
  await phone.showList()
  await expect(phone.syncLine).toHaveText('No unsent notes Connected to Laptop')
  await expect.poll(() => textOf(id)).toBe('Pills\n\nTake 10 mg.\n\nmilk, eggs, milk')
  await expect
    .poll(async () => (await get(laptop, '/v1/files')).files)
    .toContainEqual(expect.objectContaining({ size: photo.length, here: true }))
  await expect(phone.page.locator('.note-row')).toHaveCount(3)
  await phone.row('Ideas').tap()
  await expect(phone.page.locator('.react-flow__node')).toContainText('Tent')
})
