import { expect, type Page } from '@playwright/test'
import { command } from './state-actions.ts'
import { test } from './support/device-fixture.ts'
import { groups } from './support/group-statuses.ts'
import { addFiles } from './support/sample-files.ts'
import { manyNotebooks } from './support/sample-library.ts'

const row = (page: Page, name: string | RegExp) =>
  page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name })
const option = (page: Page, name: string | RegExp) => page.getByRole('option', { name })

test('an archived note leaves Tasks and is marked in the switcher; the palette and F2 know notebooks and tags', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Flat\n\n- [ ] Paint', notebook: 'Home', tags: ['chores'], age: 5 })
  await device.add({ body: 'Shed\n\n- [ ] Sweep' })
  await page.goto(device.open)
  await option(page, 'Flat').click()
  await page.keyboard.press('F2')
  await expect(page.getByLabel('Title', { exact: true })).toBeFocused()
  expect(await page.evaluate(() => String(getSelection()))).toBe('Flat')
  for (const [name, title] of [
    [/^Home/, 'Rename this notebook'],
    [/^chores/, 'Rename this tag'],
  ] as const) {
    await row(page, name).press('F2')
    await expect(page.getByRole('dialog', { name: title })).toBeVisible()
    await page.keyboard.press('Escape')
  }
  await command(page, 'home')
  await expect(row(page, /^Home/)).toHaveAttribute('aria-current', 'page')
  await command(page, '#chores')
  await expect(row(page, /^chores/)).toHaveAttribute('aria-current', 'page')

  await row(page, 'Tasks').click()
  await expect(page.locator('.task')).toHaveCount(2)
  await page.getByRole('button', { name: 'Show the list' }).click()
  await option(page, 'Flat').dragTo(row(page, 'Archive'))
  await expect(page.locator('.task-text > span')).toHaveText(['Sweep'])
  await page.keyboard.press('ControlOrMeta+p')
  await expect(page.getByRole('dialog').getByRole('option', { name: 'Flat' })).toContainText(
    'Archived · Home',
  )
})

test('menus offer what applies: in Trash, on an attachment and during a search', async ({
  page,
  device,
}) => {
  const item = (name: string | RegExp) => page.getByRole('menuitem', { name })
  await addFiles(device)
  await device.add({ body: 'Old plan', trashed: true })
  await page.goto(device.open)
  await row(page, /^Trash/).click()
  await option(page, 'Old plan').click({ button: 'right' })
  await expect(item('Restore')).toBeVisible()
  await expect(item(/Pin|Rename|Edit tags|Move to/)).toHaveCount(0)
  await page.keyboard.press('Escape')
  await row(page, /^Trash/).click({ button: 'right' })
  await item('Empty Trash…').click()
  await page.getByRole('button', { name: 'Delete 1 note permanently' }).click()
  await expect(page.getByText('Trash is empty', { exact: true })).toBeVisible()
  await row(page, /^Trash/).click({ button: 'right' })
  await expect(item('Empty Trash…')).toBeDisabled()
  await page.keyboard.press('Escape')

  await row(page, 'All notes').click()
  await page.getByLabel('Search all notes').fill('coast')
  await page.getByRole('button', { name: 'Sort', exact: true }).click()
  await expect(page.getByRole('menuitemradio', { checked: true })).toHaveText(['Relevance'])
  await expect(page.getByRole('menuitemradio', { name: 'Title' })).toBeEnabled()
  await page.keyboard.press('Escape')

  await row(page, 'Attachments').click()
  const tile = page.locator('.file-tile', { hasText: 'receipt.pdf' })
  await tile.click({ button: 'right' })
  await expect(page.getByRole('menuitem')).toHaveText([
    'Open',
    'Save…',
    'Rename or move…',
    'Replace…',
    'Delete',
  ])
  await item('Rename or move…').click()
  await expect(page.getByRole('dialog').getByRole('textbox')).toBeFocused()
  await page.keyboard.type('Taxes/bill\n')
  await expect(page.getByText('Renamed to “Taxes/bill.pdf”.').first()).toBeVisible()
  await expect(tile).toHaveCount(0)
  await page.getByRole('button', { name: 'Undo' }).last().click()
  await tile.click({ button: 'right' })
  await item('Delete').click()
  await expect(tile).toHaveCount(0)
})

test('in a small window, a notice covers no button, the date is whole, and a page that loads late gets the focus', async ({
  page,
  device,
}) => {
  await device.addAll(manyNotebooks)
  const updatedAt = '2021-07-04T12:00:00.000Z'
  await device.add({
    body: 'Beans',
    notebook: 'Garden/Beds / north: 2024',
    pinned: true,
    updatedAt,
  })
  await device.proxy.setStatus(groups.allHere)
  await page.setViewportSize({ width: 1300, height: 820 })
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto(device.open)
  await expect(page.getByRole('button', { name: 'Device list' })).toHaveAttribute(
    'title',
    /^The leader is the device that/,
  )
  await expect(row(page, /^Project/).nth(12)).toBeInViewport({ ratio: 1 })
  await option(page, 'Beans').click()
  await page
    .getByRole('option')
    .nth(2)
    .click({ modifiers: ['Shift'] })
  await page.getByRole('button', { name: 'Pin notes' }).click()
  const notice = page.locator('.notice')
  await notice.hover()
  const gap = async (): Promise<number> => {
    const above = await notice.boundingBox()
    const below = await page.locator('.selection-bar').boundingBox()
    return above && below ? below.y - above.y - above.height : Number.NaN
  }
  expect(await gap()).toBeGreaterThan(0)
  await page.setViewportSize({ width: 420, height: 780 })
  await page.getByRole('button', { name: 'Back to notes' }).click()
  // The first notice may have timed out by now.
  for (const name of ['Unpin notes', 'Pin notes'])
    await page.getByRole('button', { name, exact: true }).press('Enter')
  await page.getByText(/^Pinned 3 notes/).hover()
  await expect.poll(gap).toBeGreaterThan(0)

  await option(page, 'Beans').click()
  await expect(page.locator('.note-notebook')).toHaveText('Garden/Beds/north: 2024')
  const date = page.locator('.note-edited')
  expect(await date.evaluate((time) => time.scrollWidth - time.clientWidth)).toBe(0)
  await command(page, 'show tasks')
  await expect(page.locator('.page-scroll.tasks')).toBeFocused()
  await command(page, 'show attachments')
  await expect(page.locator('.page-scroll.files')).toBeFocused()
})
