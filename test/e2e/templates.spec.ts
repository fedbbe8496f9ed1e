/** Templates that have a name or ask, and links to days that have no note yet. */
import { expect, type Page } from '@playwright/test'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { runCommand, test } from './support/open-note.ts'

const title = (page: Page) => page.getByLabel('Title', { exact: true })
const questions = (page: Page) => page.getByRole('dialog', { name: 'Fill in the template' })
const choose = async (page: Page, command: string, template: string) => {
  await runCommand(page, command)
  await page.getByRole('dialog').getByRole('option', { name: template }).click()
}

const meeting = `Meeting

With {{ask:Client}}: <% tp.system.suggester(["On site", "By phone"], ["visit", "call"], false, "Kind") %>
- <% tp.system.prompt("Goal") %>
- <% tp.system.prompt("Goal") %>
Bill {{ask:Client}}.`

test('a template asks once, leaves its name out, and does nothing if that is canceled', async ({
  page,
  device,
  note,
}) => {
  await device.call('notes/create', { body: meeting, notebook: 'Templates' })
  await note.open('Inbox\n\n')
  await page.keyboard.press('ControlOrMeta+End')
  await choose(page, 'Insert a template', 'Meeting')
  await questions(page).getByLabel('Client').fill('Nobody')
  await page.keyboard.press('Escape')
  await expect(page.locator('.cm-content')).toBeFocused()
  await choose(page, 'Insert a template', 'Meeting')
  await page.keyboard.type('Acme {{date}}\t')
  await questions(page).getByLabel('Kind').selectOption('By phone')
  await questions(page).getByLabel('Goal').first().fill('Plan')
  await expect(questions(page).getByLabel('Goal').last()).toHaveValue('Plan')
  await questions(page).getByLabel('Goal').last().fill('Ship')
  await expectAccessibleInBothThemes(page, 'dialog')
  await page.keyboard.type('\n Soon.')
  await note.becomes('Inbox\n\nWith Acme {{date}}: call\n- Plan\n- Ship\nBill Acme {{date}}. Soon.')

  await choose(page, 'New note from a template', 'Meeting')
  await page.keyboard.type('Dropped\n')
  await questions(page).getByRole('button', { name: 'Cancel' }).click()
  await choose(page, 'New note from a template', 'Meeting')
  await page.keyboard.type('Kickoff\nGlobex\n')
  await expect(title(page)).toHaveValue('Kickoff')
  expect(device.proxy.requests('notes/create')).toMatchObject([
    { title: 'Kickoff', body: 'With Globex: visit\n- \n- \nBill Globex.' },
  ])
})

test('a template of one line is inserted whole', async ({ page, device, note }) => {
  await device.call('notes/create', { body: 'Kind regards, Ann', notebook: 'Templates' })
  await note.open('Inbox\n\n')
  await page.keyboard.press('ControlOrMeta+End')
  await choose(page, 'Insert a template', 'Kind regards')
  await note.becomes('Inbox\n\nKind regards, Ann')
})

test('without a setting, a link makes the note of a day or a week from its template', async ({
  page,
  device,
  note,
}) => {
  for (const body of ['Daily\nFor {{ask:Client}}: <% tp.file.cursor() %>!', '# Weekly\nGoals'])
    await device.call('notes/create', { body, notebook: 'Templates' })
  await note.open('Inbox\n\n[[2027-01-14]] [[2027-W03]]')
  const link = (name: string) => page.locator('.cm-content').getByText(name)
  await link('2027-01-14').click()
  await questions(page).getByRole('button', { name: 'Cancel' }).click()
  expect(device.proxy.requests('daily/open')).toEqual([])
  await link('2027-01-14').click()
  await page.keyboard.type('Acme\ncall')
  await expect(title(page)).toHaveValue('2027-01-14')
  await expect(page.locator('.cm-content')).toHaveText('For Acme: call!')
  await page.getByRole('button', { name: /^Go back/ }).click()
  await link('2027-W03').click()
  await expect(title(page)).toHaveValue('2027-W03')
  await expect(page.locator('.cm-content')).toHaveText('Goals')
})

test('many questions scroll, above their buttons', async ({ page, device, note }) => {
  const body = Array.from({ length: 30 }, (_, at) => `{{ask:Item ${at}}}`).join('\n')
  await device.call('notes/create', { title: 'Stock', body, notebook: 'Templates' })
  await note.open('Inbox\n\n')
  await choose(page, 'Insert a template', 'Stock')
  await expect(questions(page).getByRole('button', { name: 'Done' })).toBeInViewport()
  await questions(page).getByLabel('Item 29').focus()
  await expect(questions(page).getByLabel('Item 29')).toBeInViewport()
})
