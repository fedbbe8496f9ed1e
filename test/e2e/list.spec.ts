/** The list of notes: where it starts, several selected notes, and dragging a note into the text. */

import { expect } from '@playwright/test'
import { run } from '../app/support/operations.ts'
import { noteAction } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'

test('search results and a notebook start at their top, although an old note is open', async ({
  page,
  device,
}) => {
  await device.addAll(
    Array.from({ length: 50 }, (_, age) => ({ body: `Walk ${age}`, age, notebook: 'Walks' })),
  )
  await page.goto(device.open)
  const list = page.getByRole('listbox')
  const top = list.locator('[aria-posinset="1"]')
  for (const change of [
    () => page.getByRole('searchbox').fill('walk'),
    () => page.getByRole('button', { name: 'Clear search' }).click(),
    () =>
      page
        .getByRole('navigation')
        .getByRole('button', { name: /^Walks/ })
        .click(),
  ]) {
    await list.press('Home')
    await list.press('End')
    await expect(list.locator('[aria-posinset="50"]')).toBeInViewport()
    await change()
    await expect(top).toBeInViewport()
  }
})

test('the bar, the note’s menu and Delete act on all selected notes', async ({ page, device }) => {
  await device.addAll([...'ABCDEFGH'].map((letter, age) => ({ body: `Note ${letter}`, age })))
  await page.goto(device.open)
  const rows = page.getByRole('option')
  const bar = page.locator('.selection-bar')
  const trashed = async () => (await device.notes()).filter((note) => note.trashed).length
  const actions = [
    () => noteAction(page, 'to Trash'),
    () => bar.getByRole('button', { name: 'Move to Trash' }).click(),
    async () => {
      await page.keyboard.press('Delete')
      const question = page.getByRole('dialog', { name: 'Move 2 notes to Trash?' })
      await question.getByRole('button', { name: 'Move to Trash' }).click()
    },
  ]
  for (const [done, action] of actions.entries()) {
    await expect(rows).toHaveCount(8 - 2 * done)
    await rows.first().click()
    await rows.nth(1).click({ modifiers: ['Shift'] })
    await expect(bar).toContainText('2 notes selected')
    if (done === 0) expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
    await action()
    await expect.poll(trashed).toBe(2 * done + 2)
    await expect(bar).toBeHidden()
  }
})

test('a note that is dragged into the text becomes a link there', async ({ page, device }) => {
  const [trip] = await device.addAll([
    { body: 'Trip\n\nSee \n\nEnd', age: 0 },
    { body: 'Packing list', age: 1 },
  ])
  await page.goto(device.open)
  await page
    .getByRole('option', { name: 'Packing list' })
    .dragTo(page.locator('.cm-line', { hasText: 'See' }))
  await expect.poll(() => device.text(trip)).toBe('Trip\n\nSee [[Packing list]]\n\nEnd')
})

test('a note that another device moved to the top is followed with the next key', async ({
  page,
  device,
}) => {
  await device.addAll(Array.from({ length: 40 }, (_, at) => ({ body: `Note ${at}`, age: at + 1 })))
  const id = await device.add({ body: 'Oldest\ntext', age: 9_000 })
  await page.goto(device.open)
  await page.getByRole('listbox').focus()
  await page.keyboard.press('End')
  const row = page.getByRole('option', { name: /^Oldest/ })
  await expect(row).toBeInViewport()
  await page.locator('.cm-line', { hasText: 'text' }).click()
  await device.changeElsewhere(id, 7, 7, 'more ')
  await expect(row).not.toBeInViewport()
  await page.keyboard.type('x')
  await expect(row).toBeInViewport()
})

test('the list scrolls to an old note that is typed in, and a tag rename is not shown as a remote edit', async ({
  page,
  device,
}) => {
  const others = Array.from({ length: 40 }, (_, at) => ({ body: `Note ${at}`, age: at + 1 }))
  await device.addAll([...others, { body: 'Oldest\n#trip ', age: 9_000 }])
  await page.goto(device.open)
  await page.getByRole('listbox').focus()
  await page.keyboard.press('End')
  const row = page.getByRole('option', { name: /^Oldest/ })
  await expect(row).toBeInViewport()
  await page.locator('.cm-content').click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('x')
  await expect(page.getByRole('option', { name: /^Note 0/ })).toBeInViewport()
  await expect(row).toBeInViewport()
  await run(device.api, 'names/rename', { what: 'tag', from: 'trip', to: 'travel' })
  await expect(page.locator('.cm-content')).toContainText('#travel')
  await expect(page.locator('time.note-edited')).toBeVisible()
})
