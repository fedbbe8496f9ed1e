/** Conflicts in which only one version fits, and history steps that rename a note. */
import { expect } from '@playwright/test'
import { liveMs } from '../../src-main/core/notes/documents/group-contact.ts'
import { applied, wait } from '../app/support/devices.ts'
import { test } from './support/device-fixture.ts'
import { addHistory } from './support/sample-history.ts'
import type { TestDevice } from './support/test-device.ts'

test.afterEach(({ consoleErrors }) => expect(consoleErrors).toEqual([]))

test('a conflict in a property offers two sides and says which is in use', async ({
  page,
  device,
}) => {
  const rated = (rating: number) => `---\nrating: ${rating}\n---\n# Film\n`
  await device.addDevice('Desktop')
  const id = await addHistory(device, [
    { age: 60, by: 'Laptop', text: rated(9) },
    { age: 2, by: 'Desktop', text: rated(5) },
  ])
  device.skip(liveMs + 1)
  applied(await device.api.notes.putText(id, { body: rated(3), baseRev: 1 }, wait))
  await page.goto(device.open)
  await expect(page.getByText('One version is in use.')).toBeVisible()
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  const dialog = page.getByRole('dialog')
  await expect(dialog.locator('.review-option .review-name')).toHaveText([
    'Laptop (in use)',
    'Desktop',
    'Edit here',
  ])
  await expect(dialog.getByRole('radio', { name: /in use/ })).toBeChecked()
  await expect(dialog.getByRole('button', { name: /^Keep/ })).toHaveText([
    'Keep version from Desktop',
    'Keep version from Laptop',
  ])
  await dialog.getByRole('radio', { name: /^Desktop/ }).check()
  await dialog.getByRole('button', { name: 'Apply my choices' }).click()
  await expect.poll(device.text).toBe(rated(5))
})

test('a choice keeps an undisputed item, and its notice undoes it', async ({ page, device }) => {
  const cake = (...items: string[]) =>
    `Cake\n\n${[...items, 'sugar'].map((item, at) => `${at + 1}. ${item}\n`).join('')}`
  await device.addDevice('Desktop')
  const id = await addHistory(device, [
    { age: 60, by: 'Laptop', text: cake('flour 200 g') },
    { age: 2, by: 'Desktop', text: cake('flour 300 g') },
  ])
  device.skip(liveMs + 1)
  const body = cake('flour 250 g', 'butter')
  applied(await device.api.notes.putText(id, { body, baseRev: 1 }, wait))
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await expect(page.getByRole('radio', { name: /^Desktop.*300 g$/ })).toBeVisible()
  await page.getByRole('button', { name: 'Keep version from Desktop' }).click()
  await expect.poll(device.text).toBe(cake('flour 300 g', 'butter'))
  await expect(page.locator('.cm-content')).not.toContainText('250')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(device.text).toBe(cake('flour 300 g', 'flour 250 g', 'butter'))
})

for (const way of ['restore', 'revert']) {
  test(`the notice of a ${way} that renames a linked note stays, and undoes all of it`, async ({
    page,
    device,
  }) => {
    const old = 'Pasta\n\nServes two.\n'
    const current = 'Spaghetti\n\nServes four.\n'
    const id = await addHistory(device, [
      { age: 60, by: 'Laptop', text: old },
      { age: 2, by: 'Laptop', text: current },
    ])
    const menu = await device.add({ body: 'Menu\n\n[[Spaghetti]]' })
    await page.goto(device.open)
    await page.getByRole('option', { name: /^Spaghetti/ }).click()
    await page.locator('.cm-line', { hasText: 'Serves four.' }).click()
    await page.keyboard.press('ControlOrMeta+Shift+h')
    const versions = page.getByRole('listbox', { name: 'Versions' })
    await expect(versions.getByRole('option')).toHaveCount(2)
    if (way === 'restore') {
      await versions.press('End')
      await page.getByRole('button', { name: 'Restore this version' }).click()
    } else {
      await page.getByRole('button', { name: 'Undo this change…' }).click()
      await page.getByText(/^It removes/).waitFor()
      await page.getByRole('button', { name: 'Undo change' }).click()
    }
    await expect.poll(() => device.text(id)).toBe(old)
    // The device makes a revert, and keeps the former name for the links instead of rewriting them.
    const link = way === 'restore' ? '[[Pasta]]' : '[[Spaghetti]]'
    await expect.poll(() => device.text(menu)).toContain(link)
    const notice = page.locator('.notice')
    await expect(notice).toContainText(/Restored the version|Undid the change/)
    await notice.getByRole('button', { name: 'Undo' }).click()
    await expect.poll(() => device.text(id)).toBe(current)
    await expect.poll(() => device.text(menu)).toContain('[[Spaghetti]]')
    await expect(notice.getByRole('button', { name: 'Undo' })).toHaveCount(0)
  })
}

const budget = (amount: number | string) => `# Trip\n\nBudget is ${amount}\n\nAsk Ann.\n`

/** The devices each write their text over the note's present one, without seeing the others'. */
async function writeApart(device: TestDevice, id: string, texts: Record<string, string>) {
  const { rev } = (await device.api.notes.all()).find((each) => each.id === id) ?? { rev: 0 }
  for (const [name, body] of Object.entries(texts)) {
    device.skip(liveMs + 1)
    applied(await device.member(name).api.notes.putText(id, { body, baseRev: rev }, wait))
    await device.synced()
  }
}

test('[H32] two conflicts in one sentence are one review, which names each author', async ({
  page,
  device,
}) => {
  await device.addDevice('Desk')
  const id = await addHistory(device, [{ age: 60, by: 'Laptop', text: budget(100) }])
  await writeApart(device, id, { Laptop: budget(200), Desk: budget(300) })
  const merged = await device.text(id)
  const [Laptop, Desk] = ['310', '320'].map((amount) => merged.replace('300', amount))
  await writeApart(device, id, { Laptop, Desk })
  const before = await device.text(id)
  await page.goto(device.open)
  await expect(page.getByText('1 conflict between two devices. All edits were kept.')).toBeVisible()
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await expect(page.locator('.review-option .review-side')).toHaveText([
    'Laptop, earlierBudget is 200',
    'LaptopBudget is 310',
    'DeskBudget is 320',
    /^All \(current text\)/,
  ])
  await page.getByRole('button', { name: 'Keep version from Laptop' }).click()
  await expect.poll(() => device.member('Desk').text(id)).toBe(budget(310))
  await expect(page.getByRole('button', { name: 'Review', exact: true })).toHaveCount(0)
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(() => device.text(id)).toBe(before)
})
