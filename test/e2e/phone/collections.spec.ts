/** A phone whose host has several collections. */
import { expect } from '@playwright/test'
import { value } from '../../app/support/devices.ts'
import { unassignedPort } from '../../support/tcp-proxy.ts'
import type { BrowserPhone } from './support/browser-phone.ts'
import { makeBuild } from './support/next-build.ts'
import { test } from './support/phone-fixture.ts'
import { namedAddress, type PhoneNetwork } from './support/phone-network.ts'

/** As the browser itself reads it from the manifest. */
async function iconName({ context, page }: BrowserPhone): Promise<string> {
  const session = await context.newCDPSession(page)
  const { data } = await session.send('Page.getAppManifest')
  await session.detach()
  return JSON.parse(data || '{}').short_name
}

test('an installed app gets its collection’s name once there are two, and still updates', async ({
  host,
  phone,
}, info) => {
  const connected = 'No unsent notes Connected to Laptop'
  await host.add({ body: 'Shopping\n\nmilk' })
  await phone.pair()
  await expect(phone.syncLine).toHaveText(connected)
  expect(await iconName(phone)).toBe('Quire')

  host.collections = { name: null, others: [info.outputPath('other')] }
  await phone.reopen()
  await phone.showList()
  await expect(phone.syncLine).toHaveText(`My notes ${connected}`)
  await expect.poll(() => iconName(phone)).toBe('My notes')

  await test.step('a rename, and an update', async () => {
    host.collections.name = 'Work'
    host.phoneAssets = makeBuild(info.outputPath('next'), '99.0.0')
    await host.restart()
    const reload = phone.page.locator('.phone-status').getByRole('button', { name: 'Reload' })
    await expect(phone.syncLine).toHaveText(`Work ${connected}`)
    await Promise.all([phone.page.waitForEvent('load'), reload.tap()])
    await expect.poll(() => phone.page.evaluate('globalThis.builds?.page')).toBe('99.0.0')
  })

  await test.step('a start without a network', async () => {
    await phone.goOffline()
    await phone.reopen()
    await phone.showList()
    await expect(phone.syncLine).toContainText('Work No unsent notes Last contact')
    await phone.syncLine.tap()
    await expect(phone.page.getByRole('dialog', { name: '“Work” on this phone' })).toBeVisible()
    await phone.page.keyboard.press('Escape')
  })

  host.collections.others = []
  await phone.goOnline()
  await expect(phone.syncLine).toHaveText(connected)
})

test('a new app has the name before it is paired, and sends its notes after a change of port', async ({
  host,
  phone,
  network,
}, info) => {
  const { page } = phone
  host.collections = { name: 'Work', others: [info.outputPath('other')] }
  const id = await host.add({ body: 'Shopping\n\nmilk' })
  await page.goto(phone.appUrl)
  await expect(page.getByRole('heading')).toHaveText('Add Quire to the home screen')
  expect(await iconName(phone)).toBe('Work')
  await page.getByRole('button', { name: 'Continue in the browser' }).tap()
  await phone.pair()

  const { listener } = value(await host.api.phones.invite({ port: await unassignedPort() }))
  const route = await (network as PhoneNetwork).open(namedAddress, listener.port)
  try {
    await phone.openNote('Shopping')
    await phone.type(', eggs')
    await phone.showList()
    await expect(phone.syncLine).toContainText('1 note only on this phone Last contact')
    await phone.syncLine.tap()
    await page.getByLabel('New address of Laptop').fill(new URL(listener.appUrl).host)
    await page.getByRole('button', { name: 'Connect now' }).tap()
    await expect.poll(() => host.text(id)).toBe('Shopping\n\nmilk, eggs')
  } finally {
    await route.close()
  }
})
