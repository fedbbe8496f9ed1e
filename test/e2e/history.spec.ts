import { expect, type Locator, type Page } from '@playwright/test'
import { reviewedElsewhere } from '../../src-main/core/notes/writes/write-requests.ts'
import { fail } from '../../src-shared/basics/outcome.ts'
import { value } from '../app/support/devices.ts'
import { run } from '../app/support/operations.ts'
import { importLoose } from '../features/import/loose-files.ts'
import { command } from './state-actions.ts'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import {
  addHistory,
  addLateConflict,
  addTextConflict,
  addTitleConflict,
  shoppingHistory,
  shoppingList,
  twoChanges,
} from './support/sample-history.ts'
import { minutesAgo, type TestDevice } from './support/test-device.ts'

/** Versions of a note, and merges that wait for a review, in the window. */

test.afterEach(({ consoleErrors }) => expect(consoleErrors).toEqual([]))

const versions = (page: Page) => page.getByRole('listbox', { name: 'Versions' })

async function openHistory(page: Page, device: TestDevice): Promise<void> {
  await page.goto(device.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(versions(page)).toBeFocused()
  await expect(versions(page).getByRole('option').first()).toBeVisible()
}

/** By keyboard, as the person goes. */
async function goTo(page: Page, button: Locator): Promise<void> {
  while (!(await button.evaluate((each) => each === document.activeElement))) {
    await page.keyboard.press('Tab')
  }
}

test('by keyboard: open the history, pick a version, restore it and undo that', async ({
  page,
  device,
}) => {
  const now = Date.now()
  await device.addDevice('Desktop')
  await addHistory(device, shoppingHistory, now)
  await page.clock.setFixedTime(now)
  const before = await device.text()
  await page.goto(device.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('early')
  await expect.poll(device.text).toBe(`${before}early`)
  await expect.poll(device.note).toMatchObject({ pending: 0 })
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveText([
    /^Current version.*Laptop, \d edits?$/,
    /^9 min ago.*Laptop, 1 edit$/,
    /^3 h ago.*Desktop, 1 edit$/,
    /Laptop, 2 edits$/,
  ])
  await page.keyboard.press('ArrowDown')
  await expect(page.locator('.version-text')).toContainText('oat milk')
  await goTo(page, page.getByRole('button', { name: 'Changes', exact: true }))
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-deletedChunk').first()).toContainText('milk')
  await versions(page).press('ArrowDown')
  await expect(versions(page).getByRole('option', { selected: true })).toContainText('Desktop')
  await expect(page.locator('.version-text')).toContainText('the small potatoes')
  await goTo(page, page.getByRole('button', { name: 'Restore this version' }))
  await page.keyboard.press('Enter')
  await expect(page.getByText('Restored the version saved 3 h ago.')).toBeVisible()
  await expect(versions(page)).toBeHidden()
  await expect.poll(device.text).toBe(shoppingHistory[2]?.text)
  await page.locator('.cm-content').focus()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(device.text).toBe(`${before}early`)
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(device.text).toBe(before)
})

test('the slider reaches each version of a group, compares it with the current one and restores part of it', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addHistory(device, [
    ...shoppingHistory,
    { age: 0, by: 'Laptop', text: '# Saturday market\n\n- eggs\n- candles\n' },
  ])
  await openHistory(page, device)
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
  await expect
    .poll(device.text)
    .toBe('# Saturday market\n\n- eggs\n- milk\n- bread, if there is rye\n')
  await page.keyboard.press('Escape')
  await page.locator('.cm-content').focus()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(device.text).toBe('# Saturday market\n\n- eggs\n- candles\n')
})

test('by keyboard: the history shows what is retained, and deletes older versions after confirmation', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  const id = await addHistory(device, shoppingHistory)
  await openHistory(page, device)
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
  expect(device.proxy.requests('notes/forget')).toEqual([])
  await page.keyboard.press('Enter')
  await page.keyboard.press('Tab')
  await page.keyboard.press('Enter')
  await expect(page.getByText(/Deleted the versions from before .*\d\d:\d\d\./)).toBeVisible()
  expect(device.proxy.requests('notes/forget')).toEqual([
    { id, before: 3, hash: expect.any(String), pending: true },
  ])
  await expect(versions(page)).toBeHidden()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveCount(2)
  await expect(page.getByText(/All versions since .*\d\d:\d\d are kept/)).toBeVisible()
  await page.keyboard.press('End')
  await expect(forget).toHaveAttribute('aria-disabled', 'true')
})

async function typeAndRemoveSlip(page: Page, device: TestDevice, id: string): Promise<void> {
  await page.getByRole('option', { name: 'Bank' }).click()
  await page.locator('.cm-content').click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText(' xyzzy')
  await expect.poll(() => device.text(id)).toContain('xyzzy')
  for (const _ of ' xyzzy') await page.keyboard.press('Backspace')
  await expect.poll(() => device.text(id)).toBe('Bank\n\nCall them.')
}

async function deleteOlderVersions(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Delete older versions…' }).click()
  await page.getByRole('button', { name: 'Delete permanently' }).click()
  await expect(page.getByText(/Deleted the versions from before/)).toBeVisible()
}

async function keptRevs(device: TestDevice, id: string): Promise<number[]> {
  const { versions } = value(await device.call('notes/history', { id, cursor: null }))
  return versions.map(({ rev }) => rev)
}

test('a slip and its removal in one entry are deleted with the older versions', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  const id = await device.add({ body: 'Bank\n\nCall them.' })
  await typeAndRemoveSlip(page, device, id)
  // The text has the pending edits, and the revision does not.
  await expect.poll(() => device.note(id)).toMatchObject({ pending: 0 })
  const { rev } = await device.note(id)
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(page.getByText('All versions are kept on all your devices.')).toBeVisible()
  await deleteOlderVersions(page)
  expect(device.proxy.requests('notes/forget')).toMatchObject([{ id, before: rev }])
  await expect.poll(() => keptRevs(device, id)).toEqual([rev])
})

test('a slip whose removal is not committed yet is deleted with the older versions', async ({
  page,
  device,
}) => {
  const desktop = await device.addDevice('Desktop')
  await page.goto(device.open)
  const id = await device.add({ body: 'Bank\n\nCall them.' })
  await device.synced()
  await desktop.stop()
  await typeAndRemoveSlip(page, device, id)
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(page.getByText('Versions that are not safe yet are saved here')).toBeVisible()
  await deleteOlderVersions(page)
  await desktop.restart()
  await expect.poll(() => device.note(id)).toMatchObject({ pending: 0 })
  const { rev } = await device.note(id)
  await expect.poll(() => keptRevs(device, id)).toEqual([rev])
  expect(await device.text(id)).toBe('Bank\n\nCall them.')
})

test('a former title is erased from a note that has one version, and a linked one is named', async ({
  page,
  device,
}) => {
  await page.goto(device.open)
  const id = await device.add({ title: 'xyzzy', body: 'Call them.' })
  for (const name of ['Money', 'Bank']) value(await device.call('links/rename', { id, name }))
  await device.add({ title: 'Home', body: 'See [[Money]]' })
  await page.getByRole('option', { name: 'Bank' }).click()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await page.getByRole('button', { name: 'Delete older versions…' }).click()
  const question = page.getByRole('dialog', { name: 'Delete older versions?' })
  await expect(question).toContainText('These former names are erased: “xyzzy”.')
  await expect(question).toContainText('stay, because links use them: “Money”.')
  await page.getByRole('button', { name: 'Delete permanently' }).click()
  await expect(page.getByText(/These former names stay: “Money”/)).toBeVisible()
  await expect.poll(() => keptRevs(device, id)).toEqual([2])
})

test('Escape closes the history and returns focus to the text', async ({ page, device }) => {
  await addHistory(device, shoppingHistory.slice(0, 2))
  await openHistory(page, device)
  await page.keyboard.press('Escape')
  await expect(versions(page)).toBeHidden()
  await expect(page.locator('.cm-content')).toBeFocused()
})

test('an unavailable version shows a message, and the others still open', async ({
  page,
  device,
}) => {
  await addHistory(device, shoppingHistory.slice(0, 2))
  const message = 'This version is on another device only, which is offline.'
  device.proxy.responses['notes/version'] = async () => {
    return { ok: false as const, error: { kind: 'not-now', message } }
  }
  await openHistory(page, device)
  await expect(page.getByText(message)).toBeVisible()
})

test('a conflict is announced, marked in the list, shown, and resolved by a choice', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  const id = await addTextConflict(device)
  await page.goto(device.open)
  await expect(page.getByText('2 conflicts between two devices.')).toBeVisible()
  const row = page.getByRole('option', { name: /Saturday market/ })
  await expect(row.getByLabel('Has conflicts')).toBeVisible()
  await page.getByRole('button', { name: 'Review', exact: true }).press('Enter')
  await expect(page.getByRole('button', { name: 'Keep both' })).toBeFocused()
  await expect(page.getByRole('dialog').getByText('oat milk, two bottles')).toBeVisible()
  const found = await new AxeBuilder({ page }).analyze()
  expect(found.violations.map((violation) => violation.id)).toEqual([])
  await page.getByRole('button', { name: 'Keep version from Desktop' }).press('Enter')
  await expect(page.getByText('2 conflicts between')).toBeHidden()
  await expect(row.getByLabel('Has conflicts')).toBeHidden()
  expect(device.proxy.requests('notes/resolve')).toEqual([{ id, review: '3', as: 'theirs' }])
  expect(await device.text()).toBe(shoppingList('milk, two bottles', 'dark rye'))
  await expect(page.locator('.notice')).toContainText('2 conflicts resolved.')
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(device.text).toContain('any rye')
})

test('each conflict has its own choice, a list navigates to it, and the notice is below the text', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  const id = await addTextConflict(device)
  await device.add({ body: 'Nothing happened here' })
  await page.goto(device.open)
  await page.getByRole('button', { name: /^Conflicts/ }).click()
  await expect(page.getByRole('option')).toHaveCount(1)
  await page.getByRole('option').click()
  const strip = await page.getByText('2 conflicts between two devices.').boundingBox()
  const text = await page.locator('.cm-line').first().boundingBox()
  expect(strip?.y).toBeGreaterThan(text?.y ?? Number.POSITIVE_INFINITY)
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  const [first, second] = [1, 2].map((at) => page.getByRole('group', { name: `Conflict ${at}` }))
  await first?.getByRole('radio', { name: /Laptop/ }).check()
  await second?.getByRole('radio', { name: 'Edit' }).check()
  await expect(page.getByRole('textbox', { name: 'Text for conflict 2' })).toBeFocused()
  await page.getByRole('textbox', { name: 'Text for conflict 2' }).fill('as I want it')
  await page.getByRole('button', { name: 'Apply my choices' }).click()
  const choices = ['mine', { text: 'as I want it' }]
  await expect
    .poll(() => device.proxy.requests('notes/resolve'))
    .toEqual([{ id, review: '3', as: 'done', places: choices }])
  await expect.poll(device.text).toBe('# Saturday market\n\n- oat milk\n- eggs\nas I want it\n')
})

test('resolving a conflict by hand focuses the text and ends with Done', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  const id = await addTextConflict(device)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await page.getByRole('button', { name: 'Edit in the note' }).click()
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type(', my way')
  await page.getByRole('button', { name: 'Done' }).click()
  await expect(page.getByRole('button', { name: 'Done' })).toBeHidden()
  expect(device.proxy.requests('notes/resolve')).toEqual([{ id, review: '3', as: 'done' }])
})

test('a conflict already resolved elsewhere says so and offers no choice', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addTextConflict(device)
  device.proxy.responses['notes/resolve'] = () => fail(reviewedElsewhere)
  await page.goto(device.open)
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await page.getByRole('button', { name: 'Keep both' }).click()
  await expect(page.getByText(reviewedElsewhere.message)).toBeVisible()
})

test('a title that lost a conflict can be restored', async ({ page, device }) => {
  await device.addDevice('Desktop')
  const { id, lost } = await addTitleConflict(device)
  await page.goto(device.open)
  await expect(page.getByText('This note was renamed on two devices.')).toBeVisible()
  await page.getByRole('button', { name: 'Review', exact: true }).click()
  await expect(page.getByRole('dialog').getByText(lost)).toBeVisible()
  const loser = lost.startsWith('Bread') ? 'Laptop' : 'Desktop'
  await page.getByRole('button', { name: `Keep version from ${loser}` }).click()
  await expect
    .poll(() => device.proxy.requests('notes/resolve'))
    .toEqual([{ id, review: 'title', as: 'theirs' }])
  await expect.poll(device.note).toMatchObject({ title: lost, reviews: 0 })
})

test('typed text appears in the history', async ({ page, device }) => {
  await page.goto(device.open)
  await page.locator('.cm-content').click()
  await page.keyboard.type('One line.')
  await expect(page.getByRole('option', { name: 'One line.' })).toBeVisible()
  // The history is loaded once, and has only what is committed.
  await expect.poll(device.note).toMatchObject({ pending: 0 })
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveCount(1)
  await expect(versions(page)).toContainText('Current version')
  await expect(versions(page)).toContainText('Laptop, ')
  await expect(page.locator('.version-text')).toContainText('One line.')
  const restore = page.getByRole('button', { name: 'Restore this version' })
  await expect(restore).toHaveAttribute('aria-disabled', 'true')
})

test('the slider reaches every version of a group that is longer than a page', async ({
  page,
  device,
}) => {
  const history = Array.from({ length: 2_200 }, (_, at) => ({
    age: at < 1_000 ? 90 : 5,
    by: 'Laptop',
    text: `Long ${at}`,
  }))
  await addHistory(device, history)
  await openHistory(page, device)
  await expect(page.getByRole('slider')).toHaveAttribute('max', '1200')
  expect(device.proxy.requests('notes/history')).toHaveLength(3)
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('slider')).toHaveAttribute('max', '1000')
})

test('a version is rendered without a way to change the note, and a late merge explains its time', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addLateConflict(device)
  const before = await device.text()
  await page.goto(device.open)
  const timing = /The edit on Laptop was written offline .*\d\d:\d\d and merged after .*\d\d:\d\d/
  await expect(page.getByText(timing)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await expect(versions(page).getByRole('option')).toHaveText([
    /Laptop, 1 editWritten .*\d\d:\d\d, merged after .*\d\d:\d\d$/,
    /Desktop, 1 edit$/,
    /Laptop, 1 edit$/,
  ])
  await versions(page).press('End')
  const version = page.getByRole('region', { name: 'Text of this version' })
  await expect(version.getByRole('cell', { name: '40' })).toBeVisible()
  await expect(version.getByRole('definition')).toHaveText(['Bergen', 'Ann, Bob'])
  await expect(version.getByRole('img', { name: 'Route' })).toHaveJSProperty('naturalWidth', 240)
  await expect(version.getByRole('checkbox')).toBeDisabled()
  await version.getByText('Packing list').click()
  await version.getByText('the timetable').click()
  await page.getByRole('button', { name: 'Source', exact: true }).click()
  await expect(page.locator('.version-text')).toContainText('| Ferry | 40 |')
  expect(await device.notes()).toHaveLength(1)
  expect(await device.text()).toBe(before)
})

test('a conflict is marked in the text, follows typing, and opens its review by mouse and by keyboard', async ({
  page,
  device,
}) => {
  await device.addDevice('Desktop')
  await addTextConflict(device)
  await page.goto(device.open)
  const marked = page.locator('.cm-line:has(.conflict-text)')
  const lines = [/oat milk, two bottles/, /dark rye/, /any rye/]
  await expect(marked).toHaveText(lines)
  const button = page.getByRole('button', { name: 'Review conflict 1' })
  await page.locator('.cm-line').nth(1).click()
  await page.keyboard.type('Go early.\n\n')
  await expect(marked).toHaveText(lines)
  const topOf = async (part: Locator) => (await part.boundingBox())?.y ?? Number.NaN
  await expect
    .poll(async () => Math.abs((await topOf(button)) - (await topOf(marked.first()))))
    .toBeLessThan(12)
  await button.click()
  const conflict = (at: number) => page.getByRole('group', { name: `Conflict ${at}` })
  await expect(conflict(1).getByRole('radio', { name: /^Both/ })).toBeFocused()
  await expect(conflict(2).locator('.review-original')).toContainText('bread, if there is rye')
  await expect(conflict(2).locator('mark')).toHaveText(['any', 'dark', 'dark', 'any'])
  await page.keyboard.press('Escape')
  await expect(page.locator('.cm-content')).toBeFocused()
  await page.keyboard.press('Escape')
  await goTo(page, page.getByRole('button', { name: 'Review conflict 2' }))
  await page.keyboard.press('Enter')
  await expect(conflict(2).getByRole('radio', { name: /^Both/ })).toBeFocused()
  await page.getByRole('button', { name: 'Keep both' }).press('Enter')
  await expect(marked).toHaveCount(0)
  await expect(button).toHaveCount(0)
})

test('an old change is undone after a preview that warns of overlaps, and Undo brings it back', async ({
  page,
  device,
}) => {
  const texts = [
    'Call Ann.\n\nMeet on Monday.\n',
    'Call Ann.\n\nMeet on Friday.\n',
    'Call Bob.\n\nMeet on Friday.\n',
    'Call Bob.\n\nMeet on Sunday.\n',
  ]
  await addHistory(
    device,
    texts.map((text, at) => ({ age: 50 - 10 * at, by: 'Laptop', text })),
  )
  await openHistory(page, device)
  const undo = page.getByRole('button', { name: 'Undo this change…' })
  const preview = page.getByRole('dialog', { name: 'Undo this change?' })
  await page.keyboard.press('End')
  await expect(undo).toHaveAttribute('aria-disabled', 'true')
  await page.keyboard.press('ArrowUp')
  await undo.click()
  await expect(preview.getByRole('alert')).toContainText('Later edits changed the same text.')
  await page.keyboard.press('Escape')
  await versions(page).press('ArrowUp')
  await undo.click()
  await expect(preview.locator('.cm-deletedChunk')).toHaveText('Call Bob.')
  await expect(preview.locator('.cm-changedLine')).toHaveText('Call Ann.')
  await expect(preview.getByRole('alert')).toHaveCount(0)
  expect(await device.text()).toBe(texts[3])
  await preview.getByRole('button', { name: 'Undo change' }).click()
  await expect(page.getByText(/^Undid the change made/)).toBeVisible()
  await expect.poll(device.text).toBe('Call Ann.\n\nMeet on Sunday.\n')
  await expect(page.locator('.cm-content')).toBeFocused()
  await expect(page.locator('.cm-content')).toContainText('Call Ann.')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(device.text).toBe(texts[3])
})

test('one change of an entry is undone alone, and the notice reverts that', async ({
  page,
  device,
}) => {
  await addHistory(device, twoChanges)
  await openHistory(page, device)
  await expect(page.locator('.version-text h1')).toHaveText('Trip')
  await expect(page.locator('.history-slider')).toContainText(/ \d\d:\d\d$/)
  await page.getByRole('slider').press('ArrowLeft')
  await page.getByRole('button', { name: 'Undo this change…' }).click()
  const preview = page.getByRole('dialog', { name: 'Undo this change?' })
  const deletion = preview.getByRole('radio', { name: /^Deleted 45 characters/ })
  await expect(deletion).toBeChecked()
  await preview.getByRole('radio', { name: /^All 2 changes/ }).check()
  await expect(preview).toContainText(
    /between .*\d\d:\d\d and \d\d:\d\d.*removes 13 characters and restores 45/,
  )
  await expect(preview.locator('.version-legend > *')).toHaveText(['Added', 'Removed'])
  const added = preview.locator('.cm-changedLine').first()
  const color = await added.evaluate((line) => getComputedStyle(line).backgroundColor)
  await page.evaluate(() => document.documentElement.style.setProperty('--accent-wash', 'pink'))
  await expect(added).toHaveCSS('background-color', color)
  await deletion.check()
  await expect(preview).toContainText('It removes nothing and restores 45 characters.')
  await preview.getByRole('button', { name: 'Undo change' }).click()
  await expect.poll(device.text).toBe(`${twoChanges[0]?.text}Bring a hat.\n`)
  await expect(page.locator('.cm-content')).toContainText('Maria')
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await expect.poll(device.text).toBe(twoChanges[2]?.text)
})

test('a rename is listed in the entry whose text the note had', async ({ page, device }) => {
  const id = await addHistory(device, twoChanges)
  await run(device.api, 'links/rename', { id, name: 'Lisbon' })
  await device.synced()
  await openHistory(page, device)
  await expect(versions(page).getByRole('option')).toHaveText([
    /2 editsRenamed to “Lisbon” .*\d\d:\d\d$/,
    /1 edit$/,
  ])
})

test('an import is its own entry, and comparisons fit a narrow window', async ({
  page,
  device,
}) => {
  const body = 'A line.\n'.repeat(20)
  const files = [{ path: 'a.md', bytes: Buffer.from(body) }]
  await importLoose(device.api, '', files)
  await device.synced()
  const { id } = await device.note()
  await device.api.notes.putText(id, { body: `${body}More.`, baseRev: null }, { ms: 0 })
  await device.synced()
  await openHistory(page, device)
  await expect(versions(page).getByRole('option')).toHaveText([/1 edit$/, /Imported on Laptop$/])
  await page.setViewportSize({ width: 420, height: 900 })
  await page.getByRole('button', { name: 'Changes', exact: true }).click()
  const mark = (lines: Element) => getComputedStyle(lines, '::before').content
  expect(await page.locator('.cm-collapsedLines').evaluate(mark)).toBe('none')
  const heightOf = async (part: Locator) => (await part.boundingBox())?.height ?? Number.NaN
  expect(await heightOf(page.locator('.history-list'))).toBeLessThan(
    (await heightOf(versions(page))) + 20,
  )
  await versions(page).press('End')
  await expect(page.locator('.cm-changedLine').first()).toHaveText('A line.')
  await expect(page.locator('.cm-deletedLine')).toBeHidden()
})

test('with the other device off, versions are listed, found and restored, and become safe', async ({
  page,
  device,
}) => {
  const desktop = await device.addDevice('Desktop')
  const id = await addHistory(device, [{ age: 60 * 24 * 4, by: 'Laptop', text: '# Trip\n' }])
  await desktop.stop()
  const days = ['We crossed the pass.', 'It rained on the lake.', 'The ferry was late.']
  const textOf = (count: number) => `# Trip\n\n${days.slice(0, count).join('\n\n')}\n`
  for (const count of [1, 2, 3]) {
    device.wallTime = minutesAgo(60 * 24 * (4 - count))
    await device.api.notes.putText(id, { body: textOf(count), baseRev: null }, { ms: 0 })
  }
  device.wallTime = null
  await page.goto(device.open)
  await page.locator('.cm-content').first().click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('Backspace')
  await page.keyboard.type('x')
  await expect.poll(device.text).toBe('x')

  await command(page, 'Go back in time')
  await expect(page.getByText(/^Edits since .* are not safe yet and don’t show here/)).toBeVisible()
  await page.getByRole('button', { name: 'Show notes' }).click()
  await expect(page.locator('.past-banner')).toContainText('are not safe yet')
  await page.getByRole('button', { name: 'Back to today' }).click()

  await command(page, 'Find deleted')
  await page.getByRole('textbox', { name: 'Words that you remember' }).fill('rained')
  await page.keyboard.press('Enter')
  await expect(page.locator('.answer')).toContainText(/Not safe yet.*It rained on the lake/)
  await page.getByRole('button', { name: 'Show version' }).click()
  const entries = versions(page).getByRole('option')
  await expect(entries).toHaveText([
    /^Current version.*Not safe yet$/,
    /Not safe yet$/,
    /Not safe yet$/,
    /Not safe yet$/,
    /Laptop, 1 edit$/,
  ])
  await expect(page.getByText('Versions that are not safe yet are saved here')).toBeVisible()
  await expect(page.locator('.version-text')).toContainText('The ferry was late.')
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  await page.getByRole('button', { name: 'Restore this version' }).click()
  await expect.poll(device.text).toBe(textOf(3))

  await page.locator('.cm-content').first().click()
  await page.keyboard.press('ControlOrMeta+Shift+h')
  await entries.nth(-3).click()
  await expect(page.locator('.version-text')).not.toContainText('ferry')
  await desktop.restart()
  await expect(page.getByText('All versions are kept on all your devices.')).toBeVisible()
  await expect(versions(page)).not.toContainText('Not safe yet')
  await page.getByRole('button', { name: 'Restore this version' }).click()
  await expect.poll(desktop.text).toBe(textOf(2))
})

test('with the other device off, a review ends at once', async ({ page, device }) => {
  const desktop = await device.addDevice('Desktop')
  await addTextConflict(device)
  await desktop.stop()
  await page.goto(device.open)
  const review = page.getByRole('button', { name: 'Review', exact: true })
  await review.click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Keep .*Desktop/ })
    .last()
    .click()
  await expect(page.getByText('2 conflicts resolved.')).toBeVisible()
  await expect(review).toBeHidden()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('tea')
  const chosen = `${shoppingList('milk, two bottles', 'dark rye')}tea`
  await expect.poll(device.text).toBe(chosen)
  await desktop.restart()
  await expect.poll(desktop.text).toBe(chosen)
  await expect.poll(desktop.note).toMatchObject({ reviews: 0 })
})
