import { expect } from '@playwright/test'
import { command } from './state-actions.ts'
import { test } from './support/device-fixture.ts'
import { addHistory, holdHistory, shoppingHistory } from './support/sample-history.ts'

/** Where a text came from, and finding text that was deleted. */

test.afterEach(({ consoleErrors }) => expect(consoleErrors).toEqual([]))

test('a line says which devices wrote it, and leads to their versions', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addHistory(device, shoppingHistory)
  await page.goto(device.open)
  await page.locator('.cm-line', { hasText: 'six eggs' }).click()
  await command(page, 'Where did')
  const origins = page.getByRole('dialog').getByRole('listitem')
  await expect(origins).toHaveText([/In the first version, saved on Laptop/, /Added on Desktop/])
  await expect(origins.last().locator('mark')).toHaveText('six')
  await page.keyboard.press('Escape')
  await page.keyboard.press('End')
  await page.keyboard.press('Shift+ArrowLeft')
  await page.getByRole('toolbar').getByRole('button', { name: 'Where did this come from?' }).click()
  await expect(origins).toHaveText([/In the first version/])
  await origins.getByRole('button', { name: 'Show version' }).click()
  await expect(page.getByText('Version 1 of 2')).toBeVisible()
})

test('an empty search leads to deleted text, which is put back and undone', async ({
  page,
  device,
}) => {
  const texts = ['House\nplumber 555\nroof\n', 'House\nroof\n', 'House\nroof\ndoor\n']
  const id = await addHistory(
    device,
    texts.map((text, n) => ({ text, by: 'Laptop', age: 90 - 30 * n })),
  )
  await device.trash(id)
  await device.add({ body: 'Other' })
  await page.goto(device.open)
  await page.getByLabel('Search all notes').fill('plumber')
  await page.getByRole('button', { name: 'Find deleted text…' }).click()
  const match = page.getByRole('dialog').getByRole('listitem')
  await expect(match).toHaveText([/^HouseIn Trashplumber 555Deleted on Laptop/])
  await match.getByRole('button', { name: 'Put back' }).click()
  await expect(
    page.getByText('The text is back, and its note was restored from Trash.'),
  ).toBeVisible()
  expect(await device.text(id)).toBe('House\nplumber 555\nroof\ndoor\n')
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => device.text(id)).toBe(texts[2])
  await command(page, 'Find deleted')
  await match.getByRole('button', { name: 'Show version' }).click()
  await expect(page.getByRole('dialog', { name: 'Version history' })).toContainText('plumber 555')
})

test('a result shows what comes back, and the notice undoes putting it back', async ({
  page,
  device,
}) => {
  const texts = ['House\nThe roof. Ask about the keys.\n', 'House\nThe roof.\n']
  await addHistory(
    device,
    texts.map((text, n) => ({ text, by: 'Laptop', age: 90 - 30 * n })),
  )
  await page.goto(device.open)
  await page.locator('.cm-content').click()
  await command(page, 'Find deleted')
  await page.getByLabel('Words that you remember').fill('about the keys')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog').locator('mark')).toHaveText(['about the keys'])
  await expect(page.locator('.answer-returning')).toHaveText(
    '19 characters come back:Ask about the keys.',
  )
  await page.getByRole('button', { name: 'Put back' }).click()
  await expect.poll(device.text).toBe(texts[0])
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(device.text).toBe(texts[1])
})

test('a search for deleted text can be canceled', async ({ page, device }) => {
  await addHistory(device, shoppingHistory.slice(0, 2))
  const release = await holdHistory(device)
  await page.goto(device.open)
  await page.locator('.cm-content').click()
  await command(page, 'Find deleted')
  await page.getByLabel('Words that you remember').fill('rye')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('progressbar')).toBeVisible()
  await page.getByRole('button', { name: 'Cancel' }).click()
  await expect(page.getByText('Stopped after 0 of 1 note.')).toBeVisible()
  release()
})
