import { expect } from '@playwright/test'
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
