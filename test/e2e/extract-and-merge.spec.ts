import { expect } from '@playwright/test'
import { press, runCommand, test } from './support/open-note.ts'

test('a selection becomes a note, and Undo keeps what was typed since', async ({
  page,
  device,
  note,
}) => {
  await note.open('Trip\n\nPack the tent.')
  const [{ id }] = await device.notes()
  await runCommand(page, 'Extract selection')
  await expect(page.locator('.notice')).toContainText('Select some text first.')
  await press(page, 'ControlOrMeta+End', 'Shift+Home')
  await runCommand(page, 'Extract selection')
  const title = page.getByRole('dialog').getByLabel('Title')
  await expect(title).toHaveValue('Pack the tent')
  await title.fill('Trip')
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText('already a note')
  await title.fill('Packing')
  await page.keyboard.type('\n Soon')
  await page.locator('.notice', { hasText: 'Extracted to “Packing”.' }).hover()
  await expect.poll(() => device.text(id)).toBe('Trip\n\n[[Packing]] Soon')
  await page.getByRole('button', { name: 'Undo', exact: true }).click()
  await expect.poll(() => device.text(id)).toBe('Trip\n\nPack the tent. Soon')
  await expect(page.getByRole('option')).toHaveText([/^Trip/])
})

test('a note is merged into the chosen one, which opens, and Ctrl+Z takes that back', async ({
  page,
  device,
}) => {
  const bodies = ['Trip\nTent', 'Plan\nRoof', 'Index\n[[Trip]]']
  const ids = await device.addAll(bodies.map((body, age) => ({ body, age })))
  await page.goto(device.open)
  await page.getByRole('option', { name: /^Trip/ }).click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Merge into another note…' }).click()
  await expect(page.getByRole('dialog').getByRole('option')).toHaveText([/^Plan/, /^Index/])
  await press(page, 'Enter')
  await page
    .locator('.notice', { hasText: 'Merged “Trip” into “Plan”. Updated links in 1 note.' })
    .hover()
  await expect(page.locator('.cm-content')).toContainText(/Roof.*Trip.*Tent/)
  await expect(page.getByRole('option')).toHaveCount(2)
  await press(page, 'ControlOrMeta+z')
  await expect.poll(() => Promise.all(ids.map((id) => device.text(id)))).toEqual(bodies)
  await expect(page.getByRole('option')).toHaveCount(3)
})
