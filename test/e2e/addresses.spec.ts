import { expect } from '@playwright/test'
import { chooseOnCard } from './support/device-cards.ts'
import { test } from './support/device-fixture.ts'
import { groups, nearbyPi } from './support/group-statuses.ts'
import { never } from './support/window-proxy.ts'

test('the address of a connected device can be changed to a name', async ({ page, device }) => {
  const nas = await device.addDevice('NAS')
  const address = nas.api.peerAddress.replace('127.0.0.1', 'localhost')
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await chooseOnCard(page, 'NAS', 'Change address…')
  await page.keyboard.type(address)
  await page.keyboard.press('Enter')
  await expect(page.getByText(`responds at ${address} too. The address is saved.`)).toBeVisible()
})

const stall =
  'The code was right, but there is no connection to NAS. Quire has tried home.example.net:4711 and 192.168.1.20:4711. Check the firewall or the forwarded port.'

test('a stalled pairing says so where the code was typed', async ({ page, device }) => {
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = async () => {
    await device.proxy.setPairing({ stall })
    return never()
  }
  await device.proxy.setStatus(groups.allHere)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog').getByRole('alert')).toHaveText(stall)
})

test('a stalled pairing says so where the code was shown', async ({ page, device }) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await device.proxy.setPairing({ state: 'joining', stall })
  await expect(page.locator('.is-joining').getByRole('alert')).toHaveText(stall)
  await device.proxy.setPairing({ state: 'joining', stall, isHost: true })
  await expect(page.locator('.is-joining')).toBeHidden()
  await expect(page.getByRole('alert').filter({ hasText: stall })).toBeVisible()
})

test('a device that cannot be reached is offered a code from here', async ({ page, device }) => {
  const error = { kind: 'unreachable', message: 'Couldn’t reach the other device.' }
  device.proxy.responses['devices/nearby'] = () => [nearbyPi]
  device.proxy.responses['devices/add'] = () => ({ ok: false, error })
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await expect(page.getByRole('button', { name: /code/ })).toHaveText(['Show a code'])
  await page.getByRole('button', { name: 'Add…' }).click()
  await page.keyboard.type('123456')
  await page.keyboard.press('Enter')
  await page.getByRole('dialog').getByRole('button', { name: 'Show a code here instead' }).click()
  await expect(page.getByText('choose this device and enter this code')).toBeVisible()
  await expect(page.locator('.pairing-code-digits')).toBeInViewport()
})
