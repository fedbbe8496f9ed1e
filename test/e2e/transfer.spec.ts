import { expect, test } from '@playwright/test'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** Import and export, in front of a main process that does what it is told. */

let main: FakeMain

test.beforeEach(async () => {
  main = await startFakeMain(groups.allHere)
})

test.afterEach(() => main.close())

test('files are imported by choosing them, with a report that names what was refused', async ({
  page,
}) => {
  await page.goto(main.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  await page.getByLabel('Files to import').setInputFiles([
    { name: 'one.md', mimeType: 'text/markdown', buffer: Buffer.from('# One\r\n') },
    { name: 'no.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('no') },
  ])
  await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByText('note added')).toBeVisible()
  await expect(page.getByText('no.jpg')).toBeVisible()
  expect([...main.notes.all.values()][0]?.text.toString()).toBe('# One\r\n')
})

test('export downloads a file', async ({ page }) => {
  main.notes.add({ body: 'hello' })
  await page.goto(main.open)
  await expect(page.locator('.cm-content')).toBeVisible()
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Export all notes' }).click()
  expect((await downloading).suggestedFilename()).toMatch(/\.zip$/)
})
