import { expect, type Page, test } from '@playwright/test'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { groups } from './support/worlds.ts'

/** Notebooks in the window, and deleting many notes at once. */

let main: FakeMain
const complaints: string[] = []

test.beforeEach(async ({ page }) => {
  main = await startFakeMain(groups.allHere)
  complaints.length = 0
  page.on('pageerror', (error) => complaints.push(String(error)))
})

test.afterEach(async () => {
  expect(complaints).toEqual([])
  await main.close()
})

const text = (page: Page) => page.locator('.cm-content')
const notes = () => [...main.notes.all.values()]

async function command(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k')
  await page.getByRole('combobox', { name: 'Commands' }).fill(name)
  await page.keyboard.press('Enter')
}

test('by keyboard alone: a note goes into a new notebook, the notebook is shown, a new note lies in it, and one is taken out', async ({
  page,
}) => {
  main.notes.add({ body: 'Plum cake' })
  main.notes.add({ body: 'Elsewhere', age: 5 })
  await page.goto(main.open)
  await expect(text(page)).toBeVisible()
  await command(page, 'Move to a notebook')
  await page.getByRole('combobox', { name: 'Move to a notebook' }).fill('Kitchen')
  await page.keyboard.press('Enter')
  await expect.poll(() => notes()[0]?.notebook).toBe('Kitchen')
  await expect(page.getByText('Moved to “Kitchen”.')).toBeVisible()
  await page
    .getByRole('navigation', { name: 'Notes' })
    .getByRole('button', { name: /Kitchen/ })
    .click()
  await expect(page.getByRole('option')).toHaveCount(1)
  await page.keyboard.press('Alt+n')
  await page.keyboard.type('Bread')
  await expect.poll(() => notes().at(-1)?.notebook).toBe('Kitchen')
  await expect(page.getByRole('option')).toHaveCount(2)
  await command(page, 'Move to a notebook')
  await page.getByRole('option', { name: 'No notebook' }).click()
  await expect.poll(() => notes().at(-1)?.notebook).toBe(null)
  await expect(page.getByRole('option')).toHaveCount(1)
})

test('more than twenty notes of a list go to the trash after a question, and come back as one', async ({
  page,
}) => {
  for (let n = 1; n <= 21; n++) main.notes.add({ body: `Note ${n}`, notebook: 'Old' })
  main.notes.add({ body: 'Stays', age: 5 })
  await page.goto(main.open)
  await page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name: /Old/ }).click()
  await command(page, 'Move all notes in this list')
  await expect(page.getByRole('heading', { name: 'Move 21 notes to Trash?' })).toBeVisible()
  await page.keyboard.press('Enter')
  expect(notes().filter(({ trashed }) => trashed)).toHaveLength(0)
  await command(page, 'Move all notes in this list')
  await page.getByRole('dialog').getByRole('button', { name: 'Move to Trash' }).click()
  await expect.poll(() => notes().filter(({ trashed }) => trashed).length).toBe(21)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => notes().filter(({ trashed }) => trashed).length).toBe(0)
})
