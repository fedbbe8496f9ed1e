import { expect, type Page } from '@playwright/test'
import { value } from '../app/support/devices.ts'
import { test } from './support/device-fixture.ts'
import { giveTrashKey, trashKey } from './support/keys.ts'
import { addTextConflict } from './support/sample-history.ts'

/** When a command removes the focused element, the focus moves to its replacement, so that a keyboard user can continue. */

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

/** By keyboard, and so with the focus on it. */
async function press(page: Page, name: string | RegExp): Promise<void> {
  await button(page, name).focus()
  await page.keyboard.press('Enter')
}

async function trashByMenu(page: Page): Promise<void> {
  await press(page, 'More actions')
  await page.getByRole('menuitem', { name: 'Move to Trash' }).press('Enter')
}

async function command(page: Page, name: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('combobox', { name: 'Commands' }).fill(name)
  await page.keyboard.press('Enter')
}

test('focus is kept when notes are trashed, restored and purged, and when the trash is emptied', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
  await giveTrashKey(page)
  await page.goto(device.open)
  await trashByMenu(page)
  await expect(page.locator('.cm-content')).toHaveText('two')
  await expect(button(page, 'More actions')).toBeFocused()
  await page.getByRole('listbox').focus()
  await page.keyboard.press(trashKey)
  await expect(page.locator('.cm-content')).toHaveText('three')
  await expect(page.getByRole('listbox')).toBeFocused()
  await trashByMenu(page)
  await expect(page.getByText('No note selected')).toBeVisible()
  await expect(page.locator('[data-pane="main"]').getByRole('button')).toBeFocused()

  await command(page, 'show trash')
  await expect(page.getByRole('option')).toHaveCount(3)
  await page.getByRole('option', { name: 'one' }).click()
  await press(page, 'Restore')
  await expect(page.getByRole('option')).toHaveCount(2)
  await expect(page.locator('[data-pane="main"] :focus')).toBeVisible()
  await page.getByRole('option', { name: 'two' }).click()
  await press(page, 'Delete permanently…')
  await press(page, /^Delete permanently$/)
  await expect(page.getByRole('option')).toHaveCount(1)
  await expect(button(page, 'Delete permanently…')).toBeFocused()
  await press(page, 'Empty Trash…')
  await press(page, /^Delete 1 note/)
  await expect(page.getByRole('option')).toHaveCount(0)
  await expect(page.locator('[data-pane="list"] :focus')).toBeVisible()
})

test('trashing the note being edited moves focus to the next note’s text', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  for (const next of ['two', 'three']) {
    await page.locator('.cm-content').click()
    await command(page, 'Move to trash')
    await expect(page.locator('.cm-content')).toHaveText(next)
    await expect(page.locator('.cm-content')).toBeFocused()
  }
})

test('notes trashed faster than the list updates are not reopened', async ({ page, device }) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
  await giveTrashKey(page)
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toHaveText('one')
  await page.getByRole('listbox').focus()
  for (let n = 0; n < 3; n++) await page.keyboard.press(trashKey)
  await expect(page.getByRole('option')).toHaveCount(0)
  await expect(page.getByText('No note selected')).toBeVisible()
})

test('focus is kept when a tag, a notebook or a search is removed', async ({ page, device }) => {
  await device.add({ body: 'one', tags: ['a', 'b'], notebook: 'First' })
  await device.add({ body: 'two', tags: ['c'], notebook: 'Second', age: 1 })
  await page.goto(device.open)
  await press(page, 'Remove tag a')
  await expect(button(page, 'Remove tag b')).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(button(page, 'Remove tag b')).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Tag', exact: true })).toBeFocused()

  const sidebar = page.getByRole('navigation', { name: 'Notes' })
  await sidebar.getByRole('button', { name: /^First/ }).focus()
  await page.keyboard.press('Shift+F10')
  await page.getByRole('menuitem', { name: 'Remove this notebook' }).press('Enter')
  await expect(page.getByText('Removed the notebook “First”.')).toBeVisible()
  await expect(sidebar.getByRole('button', { name: /^First/ })).toHaveCount(0)
  await expect(sidebar.getByRole('button', { name: /^Second/ })).toBeFocused()
  await sidebar.getByRole('button', { name: /^c/ }).focus()
  await page.keyboard.press('Shift+F10')
  await page.getByRole('menuitem', { name: 'Remove this tag' }).press('Enter')
  await expect(page.getByText('Removed the tag “c”.')).toBeVisible()
  await expect(sidebar.getByRole('button', { name: /^c/ })).toHaveCount(0)
  await expect(sidebar.locator(':focus')).toBeVisible()

  await sidebar.getByRole('button', { name: /^Second/ }).click()
  await page.getByRole('searchbox').fill('one')
  await press(page, /more in all notes/)
  await expect(page.getByRole('option')).toHaveCount(1)
  await expect(page.locator('[data-pane="list"] :focus')).toBeVisible()
  await press(page, 'Clear search')
  await expect(page.getByRole('searchbox')).toBeFocused()
})

test('focus is kept when a review, a notice or a warning disappears', async ({ page, device }) => {
  await device.addDevice('Desktop')
  await addTextConflict(device)
  await device.proxy.setStatus({ caution: 'The key lies open.' })
  await page.goto(device.open)
  await press(page, /^Review$/)
  await press(page, 'Keep both')
  await expect(button(page, 'Review')).toHaveCount(0)
  await expect(page.locator('[data-pane="main"] :focus')).toBeVisible()
  await command(page, 'pin or unpin')
  await press(page, 'Dismiss')
  await expect(button(page, 'Dismiss')).toHaveCount(0)
  await expect(page.locator('[data-pane] :focus')).toBeVisible()
  await press(page, /^OK$/)
  await expect(page.getByText('The key lies open.')).toHaveCount(0)
  await expect(page.locator('[data-pane] :focus')).toBeVisible()
})

test('focus is kept when a code or the notice of having joined disappears', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeFocused()
  await press(page, 'Manage devices')
  await press(page, /^Show a code$/)
  await press(page, 'Hide code')
  await expect(button(page, 'Hide code')).toHaveCount(0)
  await expect(button(page, /^Show a code$/)).toBeFocused()
  await page.keyboard.press('Enter')
  await button(page, 'Hide code').waitFor()
  await expect.poll(() => device.api.pairing.port).not.toBeNull()
  const { address, code } = await device.api.pairing.state()
  const desktop = await device.startStranger('Desktop')
  value(await desktop.pairing.add({ ref: null, address, code: code ?? '', bring: false }))
  await press(page, /^OK$/)
  await expect(button(page, /^OK$/)).toHaveCount(0)
  await expect(page.locator('[data-pane="main"] :focus')).toBeVisible()
})

test('focus moves to the next device when one is removed', async ({ page, device }) => {
  await device.addDevice('Desktop')
  await device.addDevice('ThinkPad')
  await page.goto(device.open)
  await expect(page.locator('.cm-content')).toBeFocused()
  await press(page, 'Manage devices')
  await press(page, /^Remove ThinkPad/)
  await press(page, /^Remove device$/)
  await expect(button(page, /^Remove ThinkPad/)).toHaveCount(0)
  await expect(page.locator('[data-pane="main"] :focus')).toBeVisible()
})

test('a notice goes by itself, but not while the focus is on its button', async ({
  page,
  device,
}) => {
  await device.add({ body: 'one' })
  await device.add({ body: 'two', age: 1 })
  await page.clock.install()
  await page.goto(device.open)
  await trashByMenu(page)
  await button(page, 'Undo').focus()
  await page.clock.runFor(20_000)
  await expect(button(page, 'Undo')).toBeFocused()
  await button(page, 'New note').focus()
  await page.clock.runFor(2_000)
  await expect(button(page, 'Undo')).toHaveCount(0)
})
