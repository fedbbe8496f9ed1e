import { expect, type Page } from '@playwright/test'
import { test } from './support/device-fixture.ts'
import { dragQuickly } from './support/dragging.ts'
import { giveTrashKey, trashKey } from './support/keys.ts'

/** Notebooks, tags, and several notes at once. */

const sidebar = (page: Page) => page.getByRole('navigation', { name: 'Notes' })
const row = (page: Page, name: string) => page.getByRole('option', { name: new RegExp(name) })
const pins = (page: Page) => page.getByRole('option').getByLabel('Pinned', { exact: true })

async function choose(page: Page, item: string): Promise<void> {
  await page.getByRole('menu').getByRole('menuitem', { name: item }).click()
}

test('a notebook is created empty, accepts dropped notes, is renamed with its children, and is removed', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plum cake' })
  await device.add({ body: 'Bread', age: 5, notebook: 'Kitchen/Baking', tags: ['food'] })
  await page.goto(device.open)
  await sidebar(page)
    .getByRole('button', { name: /^Kitchen/ })
    .press('ArrowRight')
  await page.getByRole('button', { name: 'Add a notebook' }).click()
  await page.getByLabel(/^Name/).fill('Letters')
  await page.keyboard.press('Enter')
  await expect(sidebar(page).getByRole('button', { name: 'Letters' })).toBeVisible()
  await sidebar(page)
    .getByRole('button', { name: /^All notes/ })
    .click()
  await dragQuickly(row(page, 'Plum cake'), sidebar(page).getByRole('button', { name: 'Letters' }))
  await expect.poll(async () => (await device.note(0))?.notebook).toBe('Letters')
  const food = sidebar(page).getByRole('button', { name: /^food/ })
  await row(page, 'Plum cake').dragTo(food)
  await expect.poll(async () => (await device.note(0))?.tags).toEqual(['food'])
  await expect(page.getByText('Tagged 1 note with “food”.')).toBeVisible()
  await expect(food).toHaveText('food2')
  await row(page, 'Plum cake').dragTo(food)
  await expect(page.getByText('Already tagged “food”.')).toBeVisible()
  expect((await device.note(0))?.tags).toEqual(['food'])

  await sidebar(page)
    .getByRole('button', { name: /^Kitchen/ })
    .click({ button: 'right' })
  await choose(page, 'Rename this notebook…')
  await page.getByLabel(/^Name/).fill('House')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await device.note(1))?.notebook).toBe('House/Baking')
  await expect(sidebar(page).getByRole('button', { name: /^House/ })).toBeVisible()
  await expect(row(page, 'Bread')).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(async () => (await device.note(1))?.notebook).toBe('Kitchen/Baking')
  await expect(sidebar(page).getByRole('button', { name: /^Kitchen/ })).toBeVisible()

  await sidebar(page)
    .getByRole('button', { name: /^Baking/ })
    .click({ button: 'right' })
  await choose(page, 'Remove this notebook')
  await expect.poll(async () => (await device.note(1))?.notebook).toBe('Kitchen')
  await expect(page.getByText('Removed the notebook “Kitchen/Baking”.')).toBeVisible()
  await expect(sidebar(page).getByRole('button', { name: /^Baking/ })).toHaveCount(0)

  await sidebar(page)
    .getByRole('button', { name: /^Kitchen/ })
    .click({ button: 'right' })
  await choose(page, 'New notebook in this one…')
  await page.keyboard.type('Soups')
  await page.keyboard.press('Enter')
  await expect(sidebar(page).getByTitle('Kitchen/Soups')).toBeVisible()
})

test('several selected notes are tagged, moved, pinned, trashed and restored together', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three', 'four'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  await row(page, 'one').click()
  await row(page, 'three').click({ modifiers: ['Shift'] })
  await row(page, 'two').click({ modifiers: ['ControlOrMeta'] })
  await row(page, 'three').click({ button: 'right' })
  await choose(page, 'Edit tags')
  await page.getByRole('combobox', { name: 'Tag 2 notes' }).fill('Plan')
  await page.keyboard.press('Enter')
  await expect
    .poll(async () => (await device.notes()).map(({ tags }) => tags.length))
    .toEqual([1, 0, 1, 0])
  await expect(page.getByText('Tagged 2 notes with “Plan”.')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+d')
  await expect
    .poll(async () => (await device.notes()).map(({ pinned }) => pinned))
    .toEqual([true, false, true, false])
  await expect(page.getByText('Pinned 2 notes to the top.')).toBeVisible()
  await expect(pins(page)).toHaveCount(2)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(async () => (await device.notes()).some(({ pinned }) => pinned)).toBe(false)
  await expect(pins(page)).toHaveCount(0)
  await row(page, 'one').click({ button: 'right' })
  await choose(page, 'Move to trash')
  await expect
    .poll(async () => (await device.notes()).filter(({ trashed }) => trashed))
    .toHaveLength(2)
  await expect(page.getByRole('option')).toHaveCount(2)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect
    .poll(async () => (await device.notes()).filter(({ trashed }) => trashed))
    .toHaveLength(0)
  await expect(page.getByRole('option')).toHaveCount(4)

  await row(page, 'one').click()
  await row(page, 'two').click({ modifiers: ['ControlOrMeta'] })
  await row(page, 'four').click({ button: 'right' })
  await choose(page, 'Move to trash')
  await expect
    .poll(async () => (await device.notes()).map(({ trashed }) => trashed))
    .toEqual([false, false, false, true])
})

test('the menu shows a multiple selection, and the trash restores or deletes all selected notes', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age, trashed: true })))
  await page.goto(device.open)
  await sidebar(page)
    .getByRole('button', { name: /^Trash/ })
    .click()
  const pick = async (first: string, second: string) => {
    await row(page, first).click()
    await row(page, second).click({ modifiers: ['ControlOrMeta'] })
    await row(page, second).click({ button: 'right' })
    await expect(page.getByRole('menu', { name: '2 notes' })).toBeVisible()
    await expect(page.getByRole('menuitem', { name: 'Rename this note' })).toHaveCount(0)
  }
  await pick('one', 'two')
  await choose(page, 'Restore from trash')
  await expect
    .poll(async () => (await device.notes()).map(({ trashed }) => trashed))
    .toEqual([false, false, true])
  await expect(page.getByRole('option')).toHaveCount(1)
  await device.trash((await device.notes())[0].id)
  await expect(page.getByRole('option')).toHaveCount(2)
  await pick('one', 'three')
  await choose(page, 'Delete permanently…')
  await expect(page.getByRole('heading', { name: 'Permanently delete 2 notes?' })).toBeVisible()
  await page.getByRole('button', { name: 'Delete permanently', exact: true }).click()
  await expect.poll(device.notes).toHaveLength(1)
})

test('by keyboard: Shift and the arrows select notes, and the menu key offers the palette’s commands', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
  await device.add({ body: 'tagged', tags: ['food', 'Other'], age: 9 })
  await giveTrashKey(page)
  await page.goto(device.open)
  await row(page, 'one').click()
  await page.getByRole('listbox').focus()
  await page.keyboard.press('Shift+ArrowDown')
  await expect(page.getByRole('option', { selected: true })).toHaveCount(2)
  await page.keyboard.press(trashKey)
  await expect
    .poll(async () => (await device.notes()).filter(({ trashed }) => trashed))
    .toHaveLength(2)
  await page.getByText('Moved 2 notes to Trash.').waitFor()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(async () => (await device.notes()).some(({ trashed }) => trashed)).toBe(false)

  await sidebar(page).getByRole('button', { name: /^food/ }).focus()
  await page.keyboard.press('Shift+F10')
  await page.getByRole('menuitem', { name: 'Rename this tag…' }).press('Enter')
  await page.getByRole('textbox', { name: 'Name' }).fill('Groceries')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await device.note(3))?.tags).toEqual(['Groceries', 'Other'])
})

test('the undo shortcut reverts the latest action, whether on notes or in the text', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  const text = page.locator('.cm-content')
  await row(page, 'two').click()
  await text.click()
  await page.keyboard.type('!')
  await page.keyboard.press('ControlOrMeta+d')
  await page.getByText('Pinned to the top.').waitFor()
  await expect(row(page, 'two').getByLabel('Pinned', { exact: true })).toBeVisible()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(async () => (await device.note(1))?.pinned).toBe(false)
  await expect(text).toContainText('!')
  await expect(row(page, 'two').getByLabel('Pinned', { exact: true })).toBeHidden()
  await page.keyboard.press('ControlOrMeta+d')
  await page.getByText('Pinned to the top.', { exact: true }).waitFor()
  await page.keyboard.type('?')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(text).not.toContainText('?')
  expect((await device.note(1))?.pinned).toBe(true)
})

test('a note gets an icon by keyboard: one of the list, any one character, or none, and the focus stays with it', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Broad beans' })
  await page.goto(device.open)
  const choose = async (from: string | RegExp, typed: string) => {
    const button = page.getByRole('button', { name: from })
    await button.focus()
    await expect(button).toHaveCSS('opacity', '1')
    await page.keyboard.press('Enter')
    await page.getByRole('combobox', { name: 'Note icon' }).fill(typed)
    await page.keyboard.press('Enter')
  }
  await choose('Add an icon', 'gard')
  await expect.poll(async () => (await device.note(0))?.icon).toBe('🌱')
  await expect(row(page, '🌱 Broad beans')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Icon 🌱' })).toBeFocused()
  await choose(/^Icon/, 'א')
  await expect.poll(async () => (await device.note(0))?.icon).toBe('א')
  await choose(/^Icon/, 'two')
  await expect(page.getByText('Type a single emoji or character')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Icon א' })).toBeFocused()
  await choose(/^Icon/, '')
  await expect.poll(async () => (await device.note(0))?.icon).toBe(null)
  await expect(page.getByRole('button', { name: 'Add an icon' })).toBeFocused()
  await expect(page.getByText('Removed the icon.')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(async () => (await device.note(0))?.icon).toBe('א')
})

test('a new note joins the tag or Pinned, and a note that stays selected alone is opened', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Bread', tags: ['food'] })
  await page.goto(device.open)
  for (const [list, title] of [
    [/^food/, 'Soup'],
    [/^Pinned/, 'Keys'],
  ] as const) {
    await sidebar(page).getByRole('button', { name: list }).click()
    await page.locator('.list-bar').getByRole('button', { name: 'New note' }).click()
    await expect(page.locator('.cm-content')).toBeFocused()
    await page.keyboard.insertText(title)
    await expect(row(page, title)).toBeVisible()
  }
  expect(await device.note(1)).toMatchObject({ tags: ['food'], pinned: false })
  expect(await device.note(2)).toMatchObject({ tags: [], pinned: true })

  await sidebar(page)
    .getByRole('button', { name: /^All notes/ })
    .click()
  await row(page, 'Bread').click()
  for (const name of ['Soup', 'Bread'])
    await row(page, name).click({ modifiers: ['ControlOrMeta'] })
  await expect(page.getByRole('option', { selected: true })).toHaveText([/Soup/])
  await expect(page.locator('.cm-content')).toHaveText('Soup')
})

test('Attachments marks a note in Trash, and says that a deleted file is in use', async ({
  page,
  device,
}) => {
  await device.attach('plan.pdf', '%PDF-')
  await device.add({ body: 'Old\n![[plan.pdf]]', trashed: true })
  await page.goto(device.open)
  await sidebar(page)
    .getByRole('button', { name: /^Attachments/ })
    .click()
  await expect(page.locator('.file-uses')).toHaveText('In Trash: Old')
  await page.locator('.file-tile').getByRole('button', { name: 'Delete' }).press('Enter')
  await expect(page.getByText('Deleted plan.pdf, which is used in 1 note.')).toBeVisible()
})
