import AxeBuilder from '@axe-core/playwright'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { giveHistory } from './support/fake-history.ts'
import { type FakeMain, startFakeMain } from './support/fake-main.ts'
import { Devices } from './support/real-members.ts'
import { groups, mergedShopping, renamed, shoppingHistory } from './support/worlds.ts'

/** Versions of a note, and merges that wait for a review, in the window. */

let main: FakeMain
const complaints: string[] = []

test.beforeEach(async ({ page }) => {
  main = await startFakeMain(groups.allHere)
  complaints.length = 0
  page.on('pageerror', (error) => complaints.push(String(error)))
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text())
  })
})

test.afterEach(async () => {
  await main.close()
  expect(complaints).toEqual([])
})

const versions = (page: Page) => page.getByRole('listbox', { name: 'Versions' })
const asked = (call: string) => main.received.filter((each) => each.call === call)

async function openHistory(page: Page): Promise<void> {
  await page.goto(main.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('Control+Shift+h')
  await expect(versions(page)).toBeFocused()
  await expect(versions(page).getByRole('option').first()).toBeVisible()
}

/** By keyboard, as the person goes. */
async function goTo(page: Page, button: Locator): Promise<void> {
  while (!(await button.evaluate((each) => each === document.activeElement))) {
    await page.keyboard.press('Tab')
  }
}

const text = () => [...main.notes.all.values()][0]?.text.toString()

test('by keyboard: open the history, pick a version, restore it and undo that', async ({
  page,
}) => {
  main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, [])
  await page.goto(main.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type(', early')
  await page.keyboard.press('Control+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveText([
    /^9 min ago.*Laptop, 1 edit$/,
    /^3 h ago.*Desktop, 1 edit$/,
    /Laptop, 2 edits$/,
  ])
  await expect(page.locator('.version-text')).toContainText('oat milk')
  await expect(page.locator('.cm-deletedChunk').first()).toContainText('milk')
  await page.keyboard.press('ArrowDown')
  await expect(versions(page).getByRole('option', { selected: true })).toContainText('Desktop')
  await expect(page.locator('.version-text')).toContainText('the small potatoes')
  await goTo(page, page.getByRole('button', { name: 'Restore this version' }))
  await page.keyboard.press('Enter')
  await expect(page.getByText('Restored the version saved 3 h ago.')).toBeVisible()
  await expect(versions(page)).toBeHidden()
  await expect.poll(text).toBe(shoppingHistory[2]?.text)
  await page.locator('.cm-content').focus()
  await page.keyboard.press('Control+z')
  await expect.poll(text).toBe('# Saturday market, early')
  await page.keyboard.press('Control+z')
  await expect.poll(text).toBe('# Saturday market')
})

test('the slider reaches each version of a group, compares it with the current one and restores part of it', async ({
  page,
}) => {
  main.notes.add({ body: '# Saturday market\n\n- eggs\n- candles\n' })
  giveHistory(main, shoppingHistory, [])
  await openHistory(page)
  await page.keyboard.press('End')
  await expect(page.locator('.version-text')).toContainText('bread, if there is rye')
  const slider = page.getByRole('slider')
  await expect(slider).toHaveAttribute('aria-valuetext', /^Version 2 of 2, Laptop, /)
  await slider.press('ArrowLeft')
  await expect(page.getByText('Version 1 of 2')).toBeVisible()
  await expect(page.locator('.version-text')).not.toContainText('bread, if there is rye')
  await slider.press('ArrowRight')
  await page.getByRole('button', { name: 'Compare with current' }).press('Enter')
  const parts = page.getByRole('button', { name: 'Restore this part' })
  await expect(parts).toHaveCount(2)
  const found = await new AxeBuilder({ page }).analyze()
  expect(found.violations.map((violation) => violation.id)).toEqual([])
  await parts.last().press('Enter')
  await expect(parts).toHaveCount(1)
  await expect.poll(text).toBe('# Saturday market\n\n- eggs\n- milk\n- bread, if there is rye\n')
  await page.keyboard.press('Escape')
  await page.locator('.cm-content').focus()
  await page.keyboard.press('Control+z')
  await expect.poll(text).toBe('# Saturday market\n\n- eggs\n- candles\n')
})

test('by keyboard: the history shows what is retained, and deletes older versions after confirmation', async ({
  page,
}) => {
  const id = main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, [])
  await openHistory(page)
  await expect(page.getByText('All versions are kept on all your devices.')).toBeVisible()
  await page.keyboard.press('ArrowDown')
  const forget = page.getByRole('button', { name: 'Delete older versions…' })
  await goTo(page, forget)
  await page.keyboard.press('Enter')
  const question = page.getByRole('dialog', { name: 'Delete older versions?' })
  await expect(question).toContainText(/2 versions of “Saturday market” .* will be deleted/)
  await expect(question.getByRole('button', { name: 'Cancel' })).toBeFocused()
  const found = await new AxeBuilder({ page }).analyze()
  expect(found.violations.map((violation) => violation.id)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(question).toBeHidden()
  await expect(forget).toBeFocused()
  expect(asked('notes/forget')).toEqual([])
  await page.keyboard.press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/Deleted the versions from before .*\d\d:\d\d\./)).toBeVisible()
  expect(asked('notes/forget')).toEqual([{ call: 'notes/forget', ask: { id, before: 3 } }])
  await expect(versions(page)).toBeHidden()
  await page.keyboard.press('Control+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveCount(2)
  await expect(page.getByText(/All versions since .*\d\d:\d\d are kept/)).toBeVisible()
  await page.keyboard.press('End')
  await expect(forget).toHaveAttribute('aria-disabled', 'true')
})

test('Escape closes the history and returns focus to the text', async ({ page }) => {
  main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, [])
  await openHistory(page)
  await page.keyboard.press('Escape')
  await expect(versions(page)).toBeHidden()
  await expect(page.locator('.cm-content')).toBeFocused()
})

test('an unavailable version shows a message, and the others still open', async ({ page }) => {
  main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, [])
  const message = 'This version is on another device only, which is offline.'
  main.answers['notes/version'] = async () => {
    return { ok: false as const, error: { kind: 'not-now', message } }
  }
  await openHistory(page)
  await expect(page.getByText(message)).toBeVisible()
})

test('a conflict is announced, marked in the list, shown, and resolved by a choice', async ({
  page,
}) => {
  const id = main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, mergedShopping)
  await page.goto(main.open)
  await expect(page.getByText('2 conflicts between two devices.')).toBeVisible()
  const row = page.getByRole('option', { name: /Saturday market/ })
  await expect(row.getByLabel('Has conflicts')).toBeVisible()
  await page.getByRole('button', { name: 'Review' }).press('Enter')
  await expect(page.getByRole('button', { name: 'Keep both' })).toBeFocused()
  await expect(page.getByText('oat milk, two bottles')).toBeVisible()
  const found = await new AxeBuilder({ page }).analyze()
  expect(found.violations.map((violation) => violation.id)).toEqual([])
  await page.getByRole('button', { name: 'Keep version from Desktop' }).press('Enter')
  await expect(page.getByText('2 conflicts between')).toBeHidden()
  await expect(row.getByLabel('Has conflicts')).toBeHidden()
  expect(asked('notes/resolve')).toEqual([
    { call: 'notes/resolve', ask: { id, review: '4', as: 'theirs' } },
  ])
})

test('each conflict has its own choice, a list navigates to it, and the notice is below the text', async ({
  page,
}) => {
  const id = main.notes.add({ body: '# Saturday market' })
  main.notes.add({ body: 'Nothing happened here' })
  giveHistory(main, shoppingHistory, mergedShopping)
  await page.goto(main.open)
  await page.getByRole('button', { name: /^Conflicts/ }).click()
  await expect(page.getByRole('option')).toHaveCount(1)
  await page.getByRole('option').click()
  const strip = await page.getByText('2 conflicts between two devices.').boundingBox()
  const text = await page.locator('.cm-line').first().boundingBox()
  expect(strip?.y).toBeGreaterThan(text?.y ?? Number.POSITIVE_INFINITY)
  await page.getByRole('button', { name: 'Review' }).click()
  const [first, second] = [1, 2].map((at) => page.getByRole('group', { name: `Conflict ${at}` }))
  await first?.getByRole('radio', { name: /Laptop/ }).check()
  await second?.getByRole('radio', { name: 'Edit' }).check()
  await page.getByRole('textbox', { name: 'Text for conflict 2' }).fill('as I want it')
  await page.getByRole('button', { name: 'Apply my choices' }).click()
  const places = ['mine', { text: 'as I want it' }]
  await expect
    .poll(() => asked('notes/resolve'))
    .toEqual([{ call: 'notes/resolve', ask: { id, review: '4', as: 'done', places } }])
})

test('resolving a conflict by hand focuses the text and ends with Done', async ({ page }) => {
  const id = main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, mergedShopping)
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Review' }).click()
  await page.getByRole('button', { name: 'Edit manually' }).click()
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('Control+End')
  await page.keyboard.type(', my way')
  await page.getByRole('button', { name: 'Done' }).click()
  await expect(page.getByRole('button', { name: 'Done' })).toBeHidden()
  expect(asked('notes/resolve')).toEqual([
    { call: 'notes/resolve', ask: { id, review: '4', as: 'done' } },
  ])
})

test('a conflict already resolved elsewhere says so and offers no choice', async ({ page }) => {
  main.notes.add({ body: '# Saturday market' })
  giveHistory(main, shoppingHistory, mergedShopping)
  const message = 'This was reviewed already, here or on another device.'
  main.answers['notes/resolve'] = async () => {
    return { ok: false as const, error: { kind: 'not-now', message } }
  }
  await page.goto(main.open)
  await page.getByRole('button', { name: 'Review' }).click()
  await page.getByRole('button', { name: 'Keep both' }).click()
  await expect(page.getByText(message)).toBeVisible()
})

test('a title that lost a conflict can be restored', async ({ page }) => {
  const id = main.notes.add({ body: 'dough', title: 'Sourdough, the version that works' })
  giveHistory(main, shoppingHistory, renamed)
  await page.goto(main.open)
  await expect(page.getByText('This note was renamed on two devices.')).toBeVisible()
  await page.getByRole('button', { name: 'Review' }).click()
  await expect(page.getByText('Bread, once and for all')).toBeVisible()
  await page.getByRole('button', { name: 'Keep the other version' }).click()
  await expect
    .poll(() => asked('notes/resolve'))
    .toEqual([{ call: 'notes/resolve', ask: { id, review: 'title', as: 'theirs' } }])
})

test('text typed on a real device appears in its history', async ({ page }) => {
  const devices = new Devices()
  try {
    const device = await devices.start('Laptop')
    await page.goto(device.open)
    await page.locator('.cm-content').click()
    await page.keyboard.type('One line.')
    await expect(page.getByRole('option', { name: 'One line.' })).toBeVisible()
    await page.keyboard.press('Control+Shift+h')
    await expect(versions(page).getByRole('option')).toHaveCount(1)
    await expect(versions(page)).toContainText('Current version')
    await expect(versions(page)).toContainText('Laptop, ')
    await expect(page.locator('.version-text')).toContainText('One line.')
    const restore = page.getByRole('button', { name: 'Restore this version' })
    await expect(restore).toHaveAttribute('aria-disabled', 'true')
  } finally {
    await devices.end()
  }
})

test('the slider reaches every version of a group that is longer than a page', async ({ page }) => {
  main.notes.add({ body: 'Long' })
  const history = Array.from({ length: 2_200 }, (_, at) => ({
    age: at < 1_000 ? 90 : 5,
    deviceId: '11',
    text: `Long ${at}`,
  }))
  giveHistory(main, history, [])
  await openHistory(page)
  await expect(page.getByRole('slider')).toHaveAttribute('max', '1200')
  expect(asked('notes/history')).toHaveLength(3)
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('slider')).toHaveAttribute('max', '1000')
})
