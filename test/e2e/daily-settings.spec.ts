/** Setting up daily and weekly notes, by hand and from an imported vault. */
import { expect, type Page } from '@playwright/test'
import { zipSync } from 'fflate'
import { expectAccessible, test } from './support/open-note.ts'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const title = (page: Page) => page.getByLabel('Title', { exact: true })

test.beforeEach(({ page }) => page.clock.setSystemTime('2027-05-14T12:00Z'))

test('own formats name the notes of today, of a link and of a week', async ({ page, note }) => {
  await note.open('Inbox')
  await page.keyboard.press('ControlOrMeta+,')
  await page.getByRole('tab', { name: 'Editor' }).click()
  await button(page, 'Set up daily notes').click()
  await page.getByLabel('Name format').fill('DD.MM')
  await expect(page.getByText('doesn’t name exactly one day')).toBeVisible()
  await page.getByLabel('Name format').fill('YYYY/DD.MM.YYYY')
  await page.keyboard.press('Enter')
  await expect(button(page, 'Set up daily notes')).toBeFocused()
  await expect(page.getByText('Today: Daily/2027/14.05.2027')).toBeVisible()
  await button(page, 'Set up weekly notes').click()
  await page.getByLabel('Weeks start on').selectOption('Sunday')
  await page.getByLabel('Week 1 contains').selectOption('1')
  await expectAccessible(page)
  await button(page, 'Save').click()
  await expect(button(page, 'Set up weekly notes')).toBeFocused()
  await page.keyboard.press('Escape')

  await page.keyboard.press('ControlOrMeta+Shift+d')
  await expect(title(page)).toHaveValue('14.05.2027')
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.insertText('[[2027-05-15]]\nNext')
  await page.locator('.cm-content').getByText('2027-05-15').click()
  await expect(title(page)).toHaveValue('15.05.2027')
  await page.getByRole('navigation').getByRole('button', { name: 'Calendar' }).click()
  await expect(page.locator('[data-day="2027-05-15"]')).toHaveAccessibleName(/Daily note$/)
  await expect(page.locator('[data-day]').first()).toHaveAttribute('data-day', '2027-04-25')
  await button(page, 'Weekly note').click()
  await expect(title(page)).toHaveValue('2027-W20')
})

test('after a vault’s settings are accepted, Today opens the vault’s note', async ({
  page,
  note,
}) => {
  await note.open('Inbox')
  const zip = zipSync({
    'Notes/.obsidian/daily-notes.json': Buffer.from(
      '{"format":"YYYY/MM/DD","folder":"Journal","template":"Meta/Day"}',
    ),
    'Notes/.obsidian/plugins/calendar/data.json': Buffer.from('{"weeklyNoteFormat":"[Week] ww"}'),
    'Notes/Meta/Day.md': Buffer.from('## Plans'),
    'Notes/Journal/2027/05/14.md': Buffer.from('Walked by the river.'),
  })
  await page
    .getByLabel('Files to import')
    .setInputFiles({ name: 'Vault.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) })
  await page.getByRole('dialog').getByRole('button', { name: 'Import', exact: true }).click()
  await expect(page.getByRole('region', { name: 'daily notes' })).toContainText(
    /Notes\/Journal\/2027\/05\/14.*Template: Notes\/Meta\/Day.*1 existing note/,
  )
  await expect(page.getByRole('region', { name: 'weekly notes' })).toContainText('exactly one week')
  await expectAccessible(page)
  await button(page, 'Use these settings').click()
  await expect(button(page, 'Settings in use')).toBeVisible()
  await button(page, 'Done').click()
  await page.keyboard.press('ControlOrMeta+Shift+d')
  await expect(page.locator('.cm-content')).toContainText('Walked by the river.')
})
