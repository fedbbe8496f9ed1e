/** The rows of the list: groups, order, thumbnails and badges; Archive and Duplicate. */
import { expect } from '@playwright/test'
import { linksOn } from '../app/support/operations.ts'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

const square = (size: number) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${size}" height="${size}"><path d="M0 0h9v9z"/></svg>`

test('rows are grouped by date and have thumbnails; reverse order and compact rows are remembered', async ({
  page,
  device,
}) => {
  await device.attach('dot.svg', square(33))
  await device.attach('icon.svg', square(32))
  const [fresh] = await device.addAll([
    { body: 'Fresh\n![](https://example.invalid/a.png)', updatedAt: '2999-01-01T00:00:00.000Z' },
    { body: 'Old\n![](icon.svg) ![](dot.svg)', updatedAt: '2020-06-01T00:00:00.000Z' },
    { body: 'Kept\n![](icon.svg)', pinned: true },
  ])
  await page.goto(device.open)
  const list = page.getByRole('listbox')
  const titles = list.locator('.note-row-title')
  const headings = list.locator('.note-list-heading')
  await expect(headings).toHaveText(['Pinned', 'Today', '2020'])
  const old = list.getByRole('group', { name: '2020' }).getByRole('option')
  await expect(old.locator('img')).toHaveJSProperty('naturalWidth', 33)
  await expect(list.locator('img')).toHaveCount(1)
  await device.changeElsewhere(fresh, 5, 5, '\n![](dot.svg)')
  await expect(list.locator('img')).toHaveCount(2)
  await expect(old).toHaveAccessibleName(/Saved here/)
  await expect(old.getByText('Saved here')).toHaveClass('visually-hidden')
  expect((await new AxeBuilder({ page }).include('.note-list').analyze()).violations).toEqual([])

  await page.getByRole('button', { name: 'Sort' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'Reverse order' }).click()
  await command(page, 'Toggle compact rows')
  await expect(old).toHaveCSS('height', '32px')
  await page.reload()
  await expect(titles).toHaveText(['Kept', 'Old', 'Fresh'])
  await expect(old).toHaveCSS('height', '32px')
  await list.press('Home')
  await list.press('ArrowDown')
  await expect(old).toHaveAttribute('aria-selected', 'true')
  await command(page, 'Sort by title')
  await expect(headings).toHaveCount(0)
})

test('archived notes leave the list, come back with Undo or Unarchive, and are found by search', async ({
  page,
  device,
}) => {
  await device.addAll(['Tax', 'Lease', 'Soup'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  const rows = page.getByRole('option')
  const titles = page.locator('.note-row-title')
  const archiveTwo = async () => {
    await expect(titles).toHaveText(['Tax', 'Lease', 'Soup'])
    await rows.first().click()
    await rows.nth(1).click({ modifiers: ['Shift'] })
    await rows.nth(1).click({ button: 'right' })
    await page.getByRole('menuitem', { name: 'Archive' }).click()
    await expect(titles).toHaveText(['Soup'])
    await expect(rows).toHaveAttribute('aria-selected', 'true')
  }
  await archiveTwo()
  await page.getByRole('button', { name: 'Undo' }).click()
  await archiveTwo()
  await page.getByRole('searchbox').fill('lease')
  await expect(rows).toContainText(['Archived'])
  await page.getByRole('button', { name: 'Clear search' }).click()
  await page.getByRole('navigation').getByRole('button', { name: 'Archive 2' }).click()
  await expect(titles).toHaveText(['Tax', 'Lease'])
  await rows.first().click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Unarchive' }).click()
  await expect(titles).toHaveText(['Lease'])
  await rows.first().click()
  await expect(page.getByText('This note is archived.')).toBeVisible()
  await page.getByRole('button', { name: 'Unarchive' }).click()
  await expect(page.getByText('No archived notes')).toBeVisible()
})

test('Duplicate opens a copy with a title of its own, and links keep going to the original', async ({
  page,
  device,
}) => {
  const filed = { tags: ['food'], notebook: 'Kitchen', icon: '🍞' }
  const [bread, menu] = await device.addAll([
    { body: '# Bread\nRye', ...filed },
    { body: 'Menu\n[[Bread]]', age: 5 },
  ])
  await page.goto(device.open)
  await page.getByRole('option').first().click({ button: 'right' })
  await expect(page.getByRole('menu').getByRole('separator')).toHaveCount(3)
  await page.getByRole('menuitem', { name: 'Duplicate' }).click()
  await expect(page.getByRole('option', { selected: true })).toContainText('Bread copy')
  expect(await device.note(2)).toMatchObject({ title: 'Bread copy', ...filed })
  expect(await device.text(2)).toBe('# Bread copy\nRye')
  expect(JSON.stringify(await linksOn(device.api).of(menu))).toContain(bread)
})

test('only the row of a note that is not safe has a mark', async ({ page, device }) => {
  await device.addDevice('Desktop')
  await device.addAll([{ body: 'Soup' }, { body: 'Bread', age: 5 }])
  await page.goto(device.open)
  const marked = page.locator('.note-row:has(.badge)')
  await expect(page.getByRole('option', { name: /On both devices/ })).toHaveCount(2)
  await expect(marked).toHaveCount(0)
  await device.member('Desktop').stop()
  await page.locator('.cm-content').press('ControlOrMeta+End')
  await page.keyboard.type('s')
  await expect(marked).toHaveText([/^Soup.*Saved here$/])
})

test('the search field shows its buttons only while it is in use', async ({ page, device }) => {
  await page.goto(device.open)
  const text = page.locator('.cm-content')
  const regex = page.getByRole('button', { name: 'Use a regular expression' })
  await text.click()
  await expect(regex).toHaveCSS('opacity', '0')
  await page.getByLabel('Search all notes').focus()
  await expect(regex).toHaveCSS('opacity', '1')
  await regex.click()
  await text.click()
  await expect(regex).toHaveCSS('opacity', '1')
})
