import { expect, type Page } from '@playwright/test'
import { test } from './support/device-fixture.ts'
import { groups } from './support/group-statuses.ts'

const list = (page: Page) => page.locator('[data-pane="list"]')
const entry = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name })

test('pages take the list’s width until a list or a note is chosen, and hide no trouble', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Soup' })
  await page.goto(device.open)
  await page.locator('.cm-content').waitFor()
  for (const name of ['Calendar', 'Graph', 'Attachments', 'Tasks']) {
    await entry(page, 'All notes').click()
    await expect(list(page)).toBeVisible()
    await entry(page, name).click()
    await expect(list(page)).toBeHidden()
  }
  await page.getByRole('button', { name: 'Show the list' }).click()
  await expect(list(page)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+2')
  await expect(list(page)).toBeHidden()
  await entry(page, 'Today').click()
  await expect(list(page)).toBeVisible()

  await entry(page, 'Tasks').click()
  await page.setViewportSize({ width: 900, height: 700 })
  await device.proxy.setStatus(groups.longApart)
  await expect(page.getByRole('button', { name: /only on this device/ })).toBeInViewport({
    ratio: 1,
  })
  await page.keyboard.press('ControlOrMeta+Shift+f')
  await expect(page.getByLabel('Search all notes')).toBeFocused()
})

test('a canvas takes the width when it is opened, but not when the arrow keys pass it or a search finds it', async ({
  page,
  device,
}) => {
  await device.addAll(['Soup', 'Bread'].map((body) => ({ body, pinned: true })))
  await device.attach('Ideas.canvas', '{}')
  await page.goto(device.open)
  const surface = page.locator('.canvas-surface')
  const row = page.getByRole('option', { name: /Ideas/ })
  await row.waitFor()
  await page.getByRole('option', { name: /Soup/ }).click()
  await page.keyboard.press('End')
  await expect(surface).toBeVisible()
  await expect(page.getByRole('listbox')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(list(page)).toBeHidden()

  await page.keyboard.press('ControlOrMeta+2')
  await row.click()
  await expect(list(page)).toBeHidden()
  // The second half of a double click, which now lands on the canvas.
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  await expect(surface).toBeFocused()
  await expect(page.locator('.react-flow__node')).toHaveCount(0)

  await page.keyboard.press('ControlOrMeta+Shift+f')
  await page.keyboard.type('Ideas')
  await expect(page.getByRole('option')).toHaveCount(1)
  await row.click()
  await page.getByLabel('Search all notes').clear()
  await expect(page.getByRole('option')).toHaveCount(3)
})
