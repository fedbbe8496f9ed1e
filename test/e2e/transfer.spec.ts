import { expect } from '@playwright/test'
import { clickCommand } from './state-actions.ts'
import { test } from './support/device-fixture.ts'

/** Import and export in the window. */

test('files are imported by choosing them, with a report that names what was rejected', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await page.getByLabel('Files to import').setInputFiles([
    { name: 'one.md', mimeType: 'text/markdown', buffer: Buffer.from('# One\r\n') },
    { name: 'broken.md', mimeType: 'text/markdown', buffer: Buffer.from([0xff, 0xfe, 0x00]) },
  ])
  await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('note added')).toBeVisible()
  await expect(page.getByText('couldn’t be imported').first()).toBeVisible()
  await expect(page.getByText('broken.md')).toBeVisible()
  expect(await device.text()).toBe('# One\r\n')
})

test('export downloads a file', async ({ page, device }) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  const downloading = page.waitForEvent('download')
  await clickCommand(page, 'Export all notes…')
  expect((await downloading).suggestedFilename()).toMatch(/\.zip$/)
})
