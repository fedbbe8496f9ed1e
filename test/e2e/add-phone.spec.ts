import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { pairWithHost } from '../../src-main/features/guests/pair-with-host.ts'
import { value } from '../app/support/devices.ts'
import { dialPorts, pairOnly, rootPemOf } from '../support/phones.ts'
import { unassignedPort } from '../support/tcp-proxy.ts'
import { AxeBuilder } from './support/axe.ts'
import { chooseOnCard, openAdvanced } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'
import { TestDevice } from './support/test-device.ts'

async function expectAccessible(page: Page): Promise<void> {
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
}

test('a phone is added after its fingerprint was compared, and revoked', async ({
  page,
  device,
  context,
  consoleErrors,
}) => {
  const state = () => device.api.phones.state()
  const dialog = page.getByRole('dialog')
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await press('Manage devices')
  await press('Add a phone…')

  await dialog.getByLabel('Use my own HTTPS proxy').check()
  await dialog.getByLabel('Address of the proxy').fill('http://notes.test/quire')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('alert')).toContainText('without a path')
  expect((await state()).listener).toBe(null)
  await dialog.getByLabel('Address of the proxy').fill('notes.test')
  await page.keyboard.press('Enter')
  await expect(dialog.getByRole('img', { name: 'QR code for https://notes.test/' })).toBeVisible()
  await expect(dialog.getByRole('checkbox')).toHaveCount(0)
  await page.keyboard.press('Escape')

  await press('Add a phone…')
  await dialog.getByLabel('Use my own HTTPS proxy').uncheck()
  await dialog.getByRole('button', { name: 'Continue' }).click()
  await expect(dialog.getByRole('button', { name: 'Show code' })).toBeDisabled()
  const { listener, invitation } = await state()
  expect(invitation).toBe(null)
  await expect(dialog.getByRole('img', { name: `QR code for ${listener.setupUrl}` })).toBeVisible()
  await expect(dialog.getByRole('code')).toHaveText(listener.fingerprint.replaceAll(':', ' '))
  await expect(dialog).toContainText('No phone can reach this address.') // it is on loopback
  await expectAccessible(page)

  const guide = await context.newPage()
  await guide.setViewportSize({ width: 360, height: 740 })
  await guide.goto(listener.setupUrl)
  await guide.getByText('Android', { exact: true }).click()
  await expect(guide.getByRole('link', { name: 'Download' })).toHaveCSS('text-align', 'center')
  expect(await guide.evaluate(() => document.documentElement.scrollWidth)).toBe(360)
  await expectAccessible(guide)
  await guide.close()

  await dialog.getByLabel('The phone’s settings show the same fingerprint').check()
  await press('Show code')
  await expect(dialog).toContainText(/\d:\d\d left/)
  const code = (await dialog.getByText(/^\d{3} \d{3}$/).innerText()).replace(' ', '')
  const ports = dialPorts(await rootPemOf(listener))
  const origin = `https://127.0.0.1:${listener.port}`
  const paired = pairWithHost(ports, { origin, code, name: '<b>Pixel</b>' })
  await expect(dialog.getByRole('heading', { name: 'Let <b>Pixel</b> in?' })).toBeVisible()
  await page.keyboard.press('Enter') // a stray key must not answer
  await press('Let in')
  await expect(dialog).toContainText('<b>Pixel</b> was added.')
  expect((await paired).ok).toBe(true)
  await press('Done')

  await openAdvanced(page)
  await press('Turn off phone access')
  await expect(page.getByText('Phone access is off.')).toBeVisible()
  await press('Turn on phone access')
  await expect.poll(state).toMatchObject({ listener, invitation: null })
  await chooseOnCard(page, '<b>Pixel</b>', 'Rename…')
  await page.getByLabel('New name for').fill('Work phone')
  await press('Rename')
  await chooseOnCard(page, 'Work phone', 'Revoke…')
  await expect(dialog).toContainText('Nothing is erased')
  await press('Revoke')
  await expect(page.getByText('Never connected')).toBeHidden()
  expect((await state()).phones).toEqual([])

  await press('Add a phone…')
  await dialog.getByRole('button', { name: 'Continue' }).click()
  await dialog.getByLabel('The phone’s settings show the same fingerprint').check()
  await press('Show code')
  await expect(dialog).toContainText(/\d:\d\d left/)
  await page.keyboard.press('Escape')
  await expect.poll(state).toMatchObject({ invitation: null })
  expect(consoleErrors).toEqual([])
})

test('turning phone access on reports a lost certificate, and adding a phone replaces it', async ({
  page,
  device,
}) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const warning = /The certificate for phones is missing.*every phone must then install/
  await device.add({ body: 'hello' })
  await pairOnly(device.api)
  await page.goto(device.open)
  await press('Manage devices')
  await openAdvanced(page)
  await press('Turn off phone access')
  await expect(page.getByText('Phone access is off.')).toBeVisible()
  rmSync(join(device.dataDir, 'phones/certificates.json'))
  await press('Turn on phone access')
  await expect(page.getByText(warning)).toBeVisible()
  expect((await device.api.phones.state()).listener).toBe(null)

  await press('Add a phone…')
  await expect(page.getByRole('dialog')).toContainText(warning)
  await page.getByRole('dialog').getByRole('button', { name: 'Continue' }).click()
  await expect(page.getByRole('heading', { name: 'Compare the fingerprint' })).toBeVisible()
  await press('Cancel')
  await expect(page.getByText(warning)).toBeHidden()
})

test('Devices lists the addresses for phones, and replaces the certificate after a warning', async ({
  page,
  device,
}) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const fingerprint = async () => (await device.api.phones.state()).listener.fingerprint
  await device.add({ body: 'hello' })
  const { origin } = await pairOnly(device.api)
  const former = await fingerprint()
  await page.goto(device.open)
  await press('Manage devices')
  await openAdvanced(page)
  await page.getByText('Addresses for phones').click()
  await expect(page.locator('.phones-addresses')).toContainText(new URL(origin).host)
  await press('Replace certificate…')
  await expect(page.getByRole('dialog')).toContainText('Every phone stops syncing')
  expect(await fingerprint()).toBe(former)
  await press('Replace')
  await expect(page.getByRole('dialog')).toContainText('Keep the app')
  expect(await fingerprint()).not.toBe(former)
  await expect(page.locator('.fingerprint')).toHaveText((await fingerprint()).replaceAll(':', ' '))
})

test('a port that another collection has too is changed, after the steps', async ({
  page,
  device,
}) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const dialog = page.getByRole('dialog')
  const change = async (port: number | string) => {
    await dialog.getByLabel('New port').fill(String(port))
    await press('Change port')
  }
  await device.add({ body: 'hello' })
  await pairOnly(device.api)
  const { port } = (await device.api.phones.state()).listener
  const work = await TestDevice.start()
  const home = await TestDevice.start()
  try {
    await device.stop()
    value(await work.api.phones.invite({ port }))
    const homePort = await unassignedPort()
    value(await home.api.phones.invite({ port: homePort }))
    device.collections.others = [work.dataDir, home.dataDir]
    await device.restart()
    await page.goto(device.open)
    await press('Manage devices')
    const warning = page.getByText(`Another collection also has port ${port}`)
    await expect(warning).toBeVisible()

    await openAdvanced(page)
    await press('Change port…')
    await expect(dialog.getByRole('listitem')).toHaveText([
      /^Quit the other collection/,
      /No unsent notes/,
      /^Change the port here/,
      /^Remove the old app only once its notes show on a computer/,
    ])
    await expect(dialog.getByLabel('New port')).toHaveValue('7847')
    await expectAccessible(page)
    for (const [typed, refusal] of [
      [1_023, 'from 1024 to 65535'],
      [port, 'the present port'],
      [65_536, 'from 1024 to 65535'],
      [homePort, 'Another collection has that port'],
      ['8e3', 'from 1024 to 65535'],
      [new URL(device.open).port, 'another program is using port'],
    ]) {
      await change(typed)
      await expect(dialog.getByRole('alert')).toContainText(String(refusal))
    }
    expect((await device.api.phones.port()).port).toBe(port)

    const free = await unassignedPort()
    await change(free)
    await expect(dialog).toContainText(`Phones now connect on port ${free}.`)
    await press('Done')
    await expect(warning).toBeHidden()
    await device.restart()
    expect(await device.api.phones.state()).toMatchObject({
      listener: { port: free },
      problem: null,
      phones: [{ name: 'Phone' }],
    })
  } finally {
    await work.close()
    await home.close()
  }
})

test('behind a proxy, a change of port keeps the proxy and asks for no new app', async ({
  page,
  device,
}) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const proxy = 'https://notes.test'
  await device.add({ body: 'hello' })
  value(await device.api.phones.invite({ proxy, port: await unassignedPort() }))
  await page.goto(device.open)
  await press('Manage devices')
  await openAdvanced(page)
  await press('Change port…')
  await expect(page.getByRole('dialog')).toContainText('Phones keep their address.')
  const port = await unassignedPort()
  await page.getByLabel('New port').fill(String(port))
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toContainText(`Have your proxy forward to port ${port}.`)
  expect(await device.api.phones.state()).toMatchObject({
    listener: { proxy, port },
    invitation: null,
  })
})

test('a change of port leaves phone access off', async ({ page, device }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click()
  const dialog = page.getByRole('dialog')
  await device.add({ body: 'hello' })
  await pairOnly(device.api)
  await page.goto(device.open)
  await press('Manage devices')
  await openAdvanced(page)
  await press('Turn off phone access')
  await press('Change port…')
  await expect(dialog.getByRole('listitem').first()).toHaveText('Turn on phone access.')
  const port = await unassignedPort()
  await dialog.getByLabel('New port').fill(String(port))
  await press('Change port')
  await expect(dialog).toContainText(`The port is now ${port}. Phone access stays off`)
  await press('Done')
  expect((await device.api.phones.state()).listener).toBeNull()
  await press('Turn on phone access')
  await expect.poll(async () => (await device.api.phones.state()).listener?.port).toBe(port)
})
