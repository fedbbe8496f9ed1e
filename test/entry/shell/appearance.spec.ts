/** The appearance of the desktop app around its page. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { type } from './support/page.ts'
import { Shell } from './support/shell.ts'

test('the menu bar is dark from the start after Dark was chosen, and Settings says so', async ({
  machine,
}) => {
  const { display } = machine
  /** From 0 to 1, right of the last menu. */
  const menuBarLightness = async (): Promise<number> => {
    const { id } = await display.window('Quire')
    const part = ['-crop', '100x10+900+8', '-format', '%[fx:mean]', 'info:']
    return Number(await display.run('import', '-silent', '-window', id, ...part))
  }
  const app = machine.start([], { showsPages: true })
  await display.focus(await display.window('Quire'))
  await expect.poll(menuBarLightness).toBeGreaterThan(0.8)
  const page = await app.page()
  await display.keys('ctrl+comma')
  await page.getByRole('tab', { name: 'Appearance' }).click()
  await page.getByRole('radio', { name: 'Dark' }).check()
  await expect(page.getByText('Restart Quire to apply this theme')).toBeVisible()
  expect(await app.end()).toBe(0)

  machine.start()
  await display.drawn(await display.window('Quire'))
  expect(await menuBarLightness()).toBeLessThan(0.3)
})

test('a banner leaves the first start’s buttons free', async ({ machine }) => {
  const page = await machine.start([], { showsPages: true }).page()
  const banner = page.locator('.banner')
  await expect(banner).toContainText('keyring')
  const offer = await page.locator('.first-run').boundingBox()
  const strip = await page.locator('.banner-area').boundingBox()
  expect(Number(offer?.y) + Number(offer?.height)).toBeLessThanOrEqual(Number(strip?.y))
})

test('the keyring’s notice covers nothing of a note, whose text stays in place as it grows', async ({
  machine,
}) => {
  const page = await Shell.start(machine).opened()
  await expect(page.locator('.banner')).toContainText('keyring')
  await type(page, 'Soup')
  const footer = await page.locator('.note-footer').boundingBox()
  const strip = await page.locator('.banner-area').boundingBox()
  expect(Number(footer?.y) + Number(footer?.height)).toBeLessThanOrEqual(Number(strip?.y) + 1)

  const scroller = page.locator('.cm-scroller')
  const width = await scroller.evaluate((box) => box.clientWidth)
  await page.keyboard.insertText('\nStir'.repeat(60))
  await expect.poll(() => scroller.evaluate((box) => box.scrollTop)).toBeGreaterThan(0)
  expect(await scroller.evaluate((box) => box.clientWidth)).toBe(width)
})
