/** Canceling at "Connecting…", with real devices [E48]. */
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, type Page } from '@playwright/test'
import { until, value } from '../app/support/devices.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

/** A slow network in front of `address`: it passes nothing on until `release`. */
async function heldBack(address: string) {
  const released = Promise.withResolvers<void>()
  const ended = Promise.withResolvers<void>()
  const server = createServer(async (socket) => {
    socket.on('error', () => undefined).on('close', () => ended.resolve())
    await released.promise
    const target = connect(Number(address.split(':')[1]), '127.0.0.1')
    socket
      .pipe(target.on('error', () => undefined).on('close', () => socket.destroy()))
      .pipe(socket)
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    dialed: once(server, 'connection'),
    release: () => {
      released.resolve()
      server.close()
      return ended.promise
    },
  }
}

async function enterCode(page: Page, device: TestDevice, address: string, code: string) {
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByLabel('Enter its address').fill(address)
  await page.getByRole('button', { name: 'Continue' }).click()
  await page.keyboard.type(code)
  await page.keyboard.press('Enter')
  await expect(page.getByText('Connecting…')).toBeVisible()
}

const cancel = (page: Page) => page.getByRole('dialog').getByRole('button', { name: 'Cancel' })
const namesOn = async ({ api }: TestDevice) =>
  (await api.status()).members.filter(({ removed }) => !removed).map(({ name }) => name)

const ways: Record<string, (page: Page, device: TestDevice) => Promise<void>> = {
  Cancel: (page) => cancel(page).click(),
  Escape: (page) => page.keyboard.press('Escape'),
  'closing the window': async (page, { api }) => {
    const { windowClosed } = api
    const closed = Promise.withResolvers<void>()
    api.windowClosed = (window) => closed.resolve(windowClosed.call(api, window))
    await page.goto('about:blank')
    await closed.promise
  },
}

for (const [way, leave] of Object.entries(ways)) {
  test(`${way} stops the addition, and the code stays valid`, async ({ page, device }) => {
    await device.add({ body: 'The safe is behind the clock.' })
    const pi = await device.startStranger('Pi')
    const { address, code } = value(await pi.pairing.open())
    const network = await heldBack(address)
    await enterCode(page, device, network.address, code)
    await network.dialed
    await leave(page, device)
    await expect(page.getByRole('dialog')).toBeHidden()
    await network.release()
    expect(await namesOn(device)).toEqual(['Laptop'])
    expect(await pi.notes.all()).toEqual([])
    expect(await pi.pairing.state()).toMatchObject({ state: 'waiting', code })
  })
}

test('a script that disconnects stops the addition', async ({ device }) => {
  const pi = await device.startStranger('Pi')
  const { address, code } = value(await pi.pairing.open())
  const network = await heldBack(address)
  const { add } = device.api.pairing
  const answered = Promise.withResolvers()
  device.api.pairing.add = function (...request) {
    return add.apply(this, request).finally(answered.resolve)
  }
  const script = new AbortController()
  const body = JSON.stringify({ address: network.address, code })
  const headers = { 'content-type': 'application/json' }
  const response = device
    .script()
    .stream('POST', '/v1/devices', { body, headers, signal: script.signal })
  await network.dialed
  script.abort()
  await expect(response).rejects.toThrow()
  await answered.promise
  await network.release()
  expect(await namesOn(device)).toEqual(['Laptop'])
  expect((await pi.pairing.state()).state).toBe('waiting')
})

test('a Cancel that comes too late says so, and offers the removal', async ({ page, device }) => {
  await device.add({ body: 'The safe is behind the clock.' })
  const pi = await device.startStranger('Pi')
  const { address, code } = value(await pi.pairing.open())
  const answer = Promise.withResolvers<void>()
  device.proxy.responses['devices/add'] = async (request) => {
    const added = await device.call('devices/add', request)
    await answer.promise
    return added
  }
  await enterCode(page, device, address, code)
  await until('it has the note', async () => (await pi.notes.all()).length === 1)
  await cancel(page).click()
  answer.resolve()
  const dialog = page.getByRole('dialog', { name: 'It is too late to cancel' })
  await expect(dialog).toContainText('Pi was already added')
  await expectAccessibleInBothThemes(page)
  await dialog.getByRole('button', { name: 'Remove Pi…' }).click()
  await page.getByRole('button', { name: 'Remove device' }).click()
  await expect.poll(() => namesOn(device)).toEqual(['Laptop'])
})

test('Cancel ends an addition that has just been queued', async ({ page, device }) => {
  await (await device.addDevice('Desktop')).stop()
  await until('no leader', async () => (await device.api.status()).cluster.leaderId === null)
  const pi = await device.startStranger('Pi')
  const { address, code } = value(await pi.pairing.open())
  const queued = Promise.withResolvers<void>()
  const answer = Promise.withResolvers<void>()
  device.proxy.responses['devices/add'] = async (request) => {
    const added = await device.call('devices/add', request)
    queued.resolve()
    await answer.promise
    return added
  }
  await enterCode(page, device, address, code)
  await queued.promise
  expect((await device.api.status()).queuedAdditions).toMatchObject([{ state: 'waiting' }])
  await cancel(page).click()
  answer.resolve()
  await expect(page.getByRole('dialog')).toBeHidden()
  expect((await device.api.status()).queuedAdditions).toBeUndefined()
})

test('a device that has typed a host’s code can cancel while it waits', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop').then((desktop) => desktop.stop())
  await until('no leader', async () => (await device.api.status()).cluster.leaderId === null)
  const host = await device.startStranger('Home')
  const { address, code } = value(await host.pairing.host(true))
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.getByText('Advanced').click()
  await page.getByRole('button', { name: 'Enter a code here instead' }).click()
  await page.locator('.advanced').getByLabel('Enter its address').fill(address)
  await page.keyboard.press('Enter')
  await page.keyboard.type(code)
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: 'Leave and join' }).click()
  await expect(page.getByText('Waiting for you to confirm on Home.')).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect
    .poll(async () => (await host.pairing.state()).detail)
    .toBe('Laptop disconnected, so it wasn’t added.')
  await expect(page.getByText('Waiting for you to confirm')).toBeHidden()
})
