/** The appearance of the desktop app around its page. */
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'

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
