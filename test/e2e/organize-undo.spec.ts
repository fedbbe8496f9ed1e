import { expect, type Page } from '@playwright/test'
import { test } from './support/device-fixture.ts'
import { giveTrashKey, trashKey } from './support/keys.ts'

/** The undo stack, drops on the sidebar, and the dialog that renames. */

const place = (page: Page, name: RegExp) =>
  page.getByRole('navigation', { name: 'Notes' }).getByRole('button', { name })
const row = (page: Page, name: string) => page.getByRole('option', { name: new RegExp(name) })

test('deletions and drops are undone one by one after their notices are gone', async ({
  page,
  device,
}) => {
  await device.addAll(['one', 'two', 'three'].map((body, age) => ({ body, age })))
  await device.add({ body: 'four', notebook: 'Work', age: 9 })
  await giveTrashKey(page)
  await page.goto(device.open)
  for (const name of ['one', 'two']) {
    await row(page, name).click()
    await page.getByRole('listbox').focus()
    await page.keyboard.press(trashKey)
    await expect(row(page, name)).toHaveCount(0)
  }
  await row(page, 'three').dragTo(place(page, /^Pinned/))
  await expect(page.getByText('Pinned to the top.')).toBeVisible()
  await place(page, /^Trash/).click()
  await row(page, 'one').dragTo(place(page, /^Work/))
  await expect(page.getByText('Restored. Moved to “Work”.')).toBeVisible()
  expect(await device.note(0)).toMatchObject({ trashed: false, notebook: 'Work' })
  await page.getByRole('button', { name: 'Dismiss' }).click()

  await place(page, /^All notes/).click()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(page.getByText('Undone: The note is back where it was.')).toBeVisible()
  expect(await device.note(0)).toMatchObject({ trashed: true, notebook: null })
  for (let step = 0; step < 4; step++) await page.keyboard.press('ControlOrMeta+z')
  await expect(page.getByText('Nothing to undo.')).toBeVisible()
  expect((await device.notes()).filter(({ trashed, pinned }) => trashed || pinned)).toEqual([])

  await place(page, /^Work/).click()
  await page.getByRole('button', { name: 'Add a notebook' }).click()
  await expect(page.getByLabel(/^Name/)).toHaveValue('')
})

test('renaming a tag refuses a bad name in the dialog, announces a merge, and keeps the focus', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'Cake\n\n#food' })
  await device.add({ body: 'Bread\n\n#zest', tags: ['garden'], age: 5 })
  await page.goto(device.open)
  const name = page.getByRole('textbox', { name: 'Name' })
  const rename = async (tag: RegExp, to: string) => {
    await place(page, tag).click({ button: 'right' })
    await expect(page.getByRole('menuitem', { name: 'it is only in texts' })).toBeDisabled()
    await page.getByRole('menuitem', { name: 'Rename this tag…' }).click()
    await name.fill(to)
  }
  await rename(/^food/, 'my cooking')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('wouldn’t be a tag')
  await expect(name).toHaveValue('my cooking')
  await name.fill('meals')
  await page.keyboard.press('Enter')
  await expect(place(page, /^meals/)).toBeFocused()

  await rename(/^meals/, 'zest')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('“zest” already exists.')
  await page.getByRole('button', { name: 'Merge' }).click()
  await expect(page.getByText('Merged “meals” into “zest”.')).toBeVisible()
  await expect(place(page, /^zest/)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => device.text(id)).toBe('Cake\n\n#food')
  await expect(place(page, /^zest/)).toHaveText('zest1')
})

test('undo takes back a checked task or a copy, and no older step from inside a text', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Cake\n- [ ] bake' })
  await page.goto(device.open)
  await row(page, 'Cake').dragTo(place(page, /^Pinned/))
  await page.getByText('Pinned to the top.').waitFor()
  await place(page, /^Tasks/).click()
  await page.getByRole('checkbox', { name: 'bake' }).check()
  await page.getByText('Checked a task.').waitFor()
  await page.keyboard.press('ControlOrMeta+z')
  await page.getByText('Undone: Checked a task.').waitFor()
  await expect(page.getByRole('checkbox', { name: 'bake' })).not.toBeChecked()
  expect(await device.text(0)).toBe('Cake\n- [ ] bake')

  await place(page, /^All notes/).click()
  await row(page, 'Cake').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Duplicate' }).click()
  await page.getByText('Duplicated the note.').waitFor()
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await page.getByText('Undone: Duplicated the note.').waitFor()
  await expect(row(page, 'Cake copy')).toHaveCount(0)
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.type('!')
  await expect.poll(() => device.text(0)).toContain('!')
  expect(await device.notes()).toMatchObject([{ pinned: true }, { trashed: true }])
})
