import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { noteAction } from './state-actions.ts'
import { test } from './support/device-fixture.ts'
import type { TestDevice } from './support/test-device.ts'

/** Presence: what the window reports of its own cursor, and what it shows of other devices'. */

const text = (page: Page) => page.locator('.cm-content')
const caret = (page: Page) => page.locator('.cm-other-caret')

/** Opens the note in a window of this device, with this selection. */
async function select({ api }: TestDevice, id: string, anchor: number, head = anchor) {
  const { version } = value(await api.windows.open(id, 'window'))
  api.windows.reportPresence({ id, version, cursors: [{ anchor, head }] }, 'window')
}

async function leftOf(page: Page): Promise<number> {
  return (await caret(page).boundingBox())?.x ?? Number.NaN
}

test('a remote cursor shows its device name, moves with edits, and disappears', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'one two three' })
  const desktop = await device.addDevice('Desktop')
  await device.synced()
  await page.goto(device.open)
  await text(page).click()
  await select(desktop, id, 3)
  await expect(caret(page)).toHaveText('Desktop')
  await expect(page.getByRole('option', { name: 'one two' })).toContainText('Open on Desktop')
  const before = await leftOf(page)
  await page.keyboard.press('Home')
  await page.keyboard.type('zero ')
  await expect.poll(() => leftOf(page)).toBeGreaterThan(before + 10)
  await expect.poll(device.text).toBe('zero one two three')
  await expect.poll(desktop.text).toBe('zero one two three')
  await device.changeElsewhere(id, 0, 5, '')
  await expect.poll(() => leftOf(page)).toBeCloseTo(before, 0)
  await expect.poll(desktop.text).toBe('one two three')
  await select(desktop, id, 4, 7)
  await expect(page.locator('.cm-other-selection')).toHaveCount(1)
  desktop.api.windowClosed('window')
  await expect(caret(page)).toHaveCount(0)
  await expect(page.getByText('Open on Desktop')).toHaveCount(0)
})

test('“Being edited” stays for 20 seconds, whenever in the minute the edit comes', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'one' })
  const desktop = await device.addDevice('Desktop')
  await device.synced()
  const start = Math.ceil(Date.now() / 60_000) * 60_000 - 1
  await page.clock.setFixedTime(start)
  await page.goto(device.open)
  await text(page).click()
  await desktop.changeElsewhere(id, 3, 3, ' two')
  const notice = page.getByText(/^Being edited/)
  await expect(notice).toBeVisible()
  await page.clock.setFixedTime(start + 19_999)
  await noteAction(page, 'Pin note')
  await expect(page.getByRole('option').getByLabel('Pinned', { exact: true })).toBeVisible()
  await expect(notice).toBeVisible()
  await page.clock.setFixedTime(start + 20_000)
  await expect(notice).toHaveCount(0)
})

test('the window opens, takes text and loads its settings without an idle callback, as in Safari', async ({
  page,
  device,
}) => {
  await device.add({ body: 'one' })
  await page.addInitScript(() => Reflect.deleteProperty(window, 'requestIdleCallback'))
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.type(' two')
  await expect.poll(device.text).toBe('one two')
  await page.getByRole('button', { name: 'Settings' }).click()
  await expect(page.getByRole('tab', { name: 'Editor' })).toBeVisible()
})

test('the window reports its note and its cursor position in the confirmed text', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'one two' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('!')
  const reports = () => device.proxy.requests('presence/tell')
  const length = async () => (await device.text()).length
  const lastReport = () => reports().at(-1)
  await expect.poll(length).toBe(8)
  await page.keyboard.press('ArrowLeft')
  await expect.poll(lastReport).toMatchObject({ id, cursors: [{ anchor: 7, head: 7 }] })
  // Who types is known to stand behind what was typed: it is not said with every key.
  const before = reports().length
  await page.keyboard.type('0123456789', { delay: 5 })
  await expect.poll(length).toBe(18)
  await page.keyboard.press('ArrowLeft')
  await expect.poll(lastReport).toMatchObject({ id, cursors: [{ anchor: 16, head: 16 }] })
  expect(reports().length - before).toBeLessThan(5)
})

test('one setting turns off both sending and showing cursors', async ({ page, device }) => {
  const id = await device.add({ body: 'one two' })
  const desktop = await device.addDevice('Desktop')
  await device.synced()
  await page.goto(device.open)
  await text(page).click()
  await select(desktop, id, 3)
  await expect(caret(page)).toHaveCount(1)
  await page.getByRole('button', { name: 'Settings' }).click()
  await page.getByRole('tab', { name: 'Editor' }).click()
  await page.getByLabel('Share open notes and cursors').click()
  await expect.poll(() => device.proxy.requests('presence/turn')).toContainEqual({ on: false })
  await expect(caret(page)).toHaveCount(0)
})

test('a word that is being composed is not touched by a cursor that moves beside it', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'x' })
  const desktop = await device.addDevice('Desktop')
  await device.synced()
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  const keyboard = await page.context().newCDPSession(page)
  await keyboard.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 })
  for (let n = 0; n < 5; n++) {
    await select(desktop, id, n % 2)
    await expect.poll(() => device.api.windows.presence().present[0]?.cursors[0]?.head).toBe(n % 2)
  }
  const composed = { text: 'にほ', selectionStart: 2, selectionEnd: 2 }
  await keyboard.send('Input.imeSetComposition', composed)
  await expect(text(page)).toHaveText('xにほ')
  await keyboard.send('Input.insertText', { text: '日本' })
  await expect(text(page)).toHaveText('x日本')
})
