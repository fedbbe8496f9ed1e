import { expect } from '@playwright/test'
import { samplePicture } from '../support/sample-pictures.ts'
import { addPdfs } from './pdf-search-states.ts'
import { test } from './support/editor-page.ts'

test('every PDF that a search finds or misses can be reached', async ({ editor, page, device }) => {
  await addPdfs(device)
  await editor.open('Start')
  const search = page.getByLabel('Search all notes')
  const items = page.getByRole('menuitem')
  const shows = (name: string) => expect(page.locator('.page-title')).toContainText(name)

  await test.step('the PDFs of one note', async () => {
    await search.fill('deposit')
    await page.locator('.file-hit-more').click()
    await expect(items).toHaveText([
      /May\.pdf, page 2 A deposit for each key/,
      /^lease\.pdf, page 3/,
    ])
    await items.last().click()
    await shows('lease.pdf')
    await expect(page.getByLabel(/^Page, of/)).toHaveValue('3')
    await page.getByRole('listbox').press('ContextMenu')
    await expect(items.filter({ hasText: 'Trash' })).toBeVisible()
    await items.filter({ hasText: 'each key' }).click()
    await shows('Rules of the house')
    await expect(page.getByLabel(/^Page, of/)).toHaveValue('2')
    // Otherwise the pages may take it from the search field of the next step.
    await expect(page.locator('[data-page-focus]')).toBeFocused()
  })

  await test.step('unused PDFs, by text and name, with the keyboard', async () => {
    await search.fill('bicycle')
    await search.press('Enter')
    await shows('receipt.pdf')
    await expect(page.getByRole('document', { name: 'receipt.pdf' })).toBeFocused()
    await search.fill('ed.pdf')
    await search.press('ArrowDown')
    await shows('damaged.pdf')
    await page.keyboard.press('End')
    await page.keyboard.press('Enter')
    await shows('scanned.pdf')
  })

  await test.step('Go to note', async () => {
    await page.keyboard.press('ControlOrMeta+p')
    await page.getByPlaceholder('Go to note…').fill('may rules.pdf')
    await page
      .getByRole('dialog')
      .getByRole('option', { name: /^Rules.*pdf/ })
      .click()
    await shows('Rules of the house')
  })

  await test.step('no results', async () => {
    await search.fill('zebra')
    await expect(page.getByText('3 PDFs aren’t fully searchable.')).toBeVisible()
    await page.getByRole('button', { name: 'Show in Attachments' }).click()
    await expect(page.locator('.file-tile')).toHaveCount(3)
    await page.getByRole('button', { name: 'PDFs', exact: true }).click()
    await expect(page.locator('.file-tile')).toHaveCount(6)
  })
})

test('a search without results offers to read pictures, and then finds one', async ({
  editor,
  page,
  device,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await device.attach('receipt.png', samplePicture('receipt.png'))
  await device.addAll([{ body: 'Saturday\n![[receipt.png]]', age: 1 }])
  await editor.open('Start')
  device.api.pictures.setOnBattery(true)
  await page.getByLabel('Search all notes').fill('loaves')
  await page.getByRole('button', { name: 'Search images too…' }).click()
  await page.getByRole('switch', { name: 'Read text in images' }).click()
  await expect(page.getByRole('checkbox', { name: 'English' })).toBeChecked()
  await page.keyboard.press('Escape')
  await expect(page.locator('.unread-files')).toHaveText(
    '0 of 1 image read. Paused while on battery.',
  )

  device.api.pictures.setOnBattery(false)
  const hit = page.getByRole('option', { name: /Saturday/ })
  await hit.getByText('Two loaves of rye bread').click({ timeout: 120_000 })
  await expect(page.getByRole('img', { name: 'receipt.png' })).toBeVisible()
  await page.getByRole('button', { name: 'Copy text' }).click()
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(/^Harbor Bakery\r?\nTwo loaves/)
})
