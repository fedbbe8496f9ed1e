import { expect } from '@playwright/test'
import { test } from './support/device-fixture.ts'

test('the window says which notes were not deleted, until that is dismissed', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Chapter' })
  await page.goto(device.open)
  await expect(page.getByRole('option', { name: /Chapter/ })).toBeVisible()
  await device.proxy.setStatus({
    keptNotes: [{ id: 'ab'.repeat(16), title: 'Chapter', trashed: true }],
  })
  await expect(page.locator('.banner')).toContainText(
    '“Chapter” wasn’t deleted because it was changed on another device. It is still in Trash.',
  )
  // It stays until it is read, so it must not cover the note's lower edge, where conflicts are offered.
  const note = await page.locator('.cm-scroller').boundingBox()
  const banner = await page.locator('.banner').boundingBox()
  expect(banner?.y).toBeGreaterThanOrEqual((note?.y ?? 0) + (note?.height ?? Number.NaN))
  await page.getByRole('button', { name: 'OK', exact: true }).click()
  await expect(page.locator('.banner')).toHaveCount(0)
  expect(device.proxy.requests('status/dismiss')).toEqual(['keptNotes'])
})
