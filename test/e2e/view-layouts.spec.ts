import { expect, type Page } from '@playwright/test'
import { lanesShownMax } from '../../src-renderer/features/views/layouts/lanes.ts'
import { reveal } from './state-actions.ts'
import { refetchLateCode } from './support/device-fixture.ts'
import { expectAccessible, press, test } from './support/open-note.ts'
import { library, shelf } from './support/sample-views.ts'
import type { TestDevice } from './support/test-device.ts'

refetchLateCode()

const rowOf = (page: Page, name: string) => page.getByRole('row').filter({ hasText: name })
const cellOf = (page: Page, name: string, column: number) =>
  rowOf(page, name).getByRole('gridcell').nth(column)
const field = (page: Page) => page.locator('.cell-editor .property-input')
const notice = (page: Page) => page.locator('.notice')
const setProperty = (device: TestDevice, id: string, name: string, value: unknown) =>
  device.call('notes/set-property', { id, name, change: { kind: 'set', value } })

test('cells of each type are edited by keyboard, and no key reaches the note around them', async ({
  page,
  device,
  note,
}) => {
  const [, dune, earthsea] = await device.addAll(library)
  const before = await device.text(earthsea)
  const body = shelf(['type: table', 'order: [file.name, year, genres, owned, started, author]'])
  await note.open(body)
  await expect(page.getByRole('row')).toHaveCount(6)
  await expectAccessible(page)
  await page.getByRole('grid').focus()
  await press(page, 'ArrowDown', 'ArrowDown', 'x', 'Backspace', 'ControlOrMeta+a', 'ArrowRight')
  await press(page, 'Enter', 'Enter', 'F2', '9', 'Escape')
  await page.keyboard.type('1969')
  await press(page, 'Tab')
  await page.keyboard.type('Magic')
  await press(page, 'Enter', 'Tab', 'Space')
  await press(page, 'ArrowRight', 'Enter')
  await field(page).fill('2024-02-29')
  await press(page, 'Tab')
  await page.keyboard.type('[[Middlem')
  await page.getByRole('option', { name: 'Middlemarch', exact: true }).waitFor()
  await press(page, 'Enter')
  const edited = before
    .replace('1968', '1969')
    .replace('Fantasy', 'Fantasy\n  - Magic')
    .replace('false', 'true')
    .replace('2023-11-20', '2024-02-29')
    .replace('Ursula Le Guin', 'Middlemarch')
  await expect.poll(() => device.text(earthsea)).toBe(edited)

  await press(page, 'ControlOrMeta+c', 'ArrowUp', 'ControlOrMeta+v')
  await expect.poll(() => device.text(dune)).toContain('author: "[[Middlemarch]]"')
  await press(page, 'Delete')
  await expect.poll(() => device.text(dune)).toContain('author:\n')
  await expect(cellOf(page, 'Dune', 5)).not.toHaveAttribute('aria-busy')
  await press(page, 'ControlOrMeta+z')
  await expect(cellOf(page, 'Dune', 5)).toHaveText('Middlemarch')
  await press(page, 'ControlOrMeta+Shift+z')
  await expect.poll(() => device.text(dune)).toContain('author:\n')
  await expect(cellOf(page, 'Dune', 5)).not.toHaveAttribute('aria-busy')
  await press(page, 'ControlOrMeta+z')
  await expect(cellOf(page, 'Dune', 5)).toHaveText('Middlemarch')
  expect(await note.text()).toBe(body)
  await press(page, 'Alt+Enter')
  await expect(page.getByLabel('year', { exact: true })).toHaveValue('1871')
})

test('typed text survives a new order and scrolling, and stays in its cell if it cannot be saved', async ({
  page,
  device,
  note,
}) => {
  const books = Array.from({ length: 230 }, (_, at) => ({
    title: `Volume ${at + 1}`,
    body: `---\ntags: [book]\nyear: ${1701 + at}\n---\n`,
  }))
  const [first, second] = await device.addAll(books)
  await note.open(
    shelf([
      'type: table',
      'order: [file.name, year, remark]',
      'sort: [{property: year, direction: ASC}]',
    ]),
  )
  await cellOf(page, '1701', 2).click()
  expect(await page.getByRole('row').count()).toBeLessThan(40)
  await page.keyboard.type('Water')
  await setProperty(device, first, 'year', 1999)
  await page.getByRole('grid').evaluate((grid) => grid.scrollTo(0, 4000))
  await expect(rowOf(page, 'Volume 125')).toBeVisible()
  await expect(page.locator('.cell-editor-owner')).toBeVisible()
  // Enter ends the composition, and not the edit.
  const input = await page.context().newCDPSession(page)
  await input.send('Input.imeSetComposition', { text: 'shui', selectionStart: 4, selectionEnd: 4 })
  await input.send('Input.dispatchKeyEvent', {
    type: 'rawKeyDown',
    key: 'Enter',
    windowsVirtualKeyCode: 229,
  })
  await input.send('Input.insertText', { text: '水' })
  await page.keyboard.type(' damage\n')
  await expect.poll(() => device.text(first)).toContain('year: 1999\nremark: Water水 damage\n')
  // The cursor has followed its row to the end.
  await expect(rowOf(page, '1999').locator('.is-cursor')).toHaveText('Water水 damage')

  await press(page, 'ControlOrMeta+Home', 'ArrowDown', 'End')
  await expect(cellOf(page, '1702', 2)).toHaveClass(/is-cursor/)
  await page.keyboard.type('Signed')
  const at = (await device.text(second)).indexOf('year')
  await device.changeElsewhere(second, at, at, 'remark: {by: Ines}\n')
  await press(page, 'Enter')
  await expect(notice(page)).toContainText('Couldn’t save “Signed”. “remark” has a nested value.')
  await expect(cellOf(page, '1702', 2)).toHaveAttribute('aria-invalid', 'true')
  await expect(cellOf(page, '1702', 2)).toHaveText('Signed')
  await press(page, 'Escape')
  await expect(cellOf(page, '1702', 2)).toHaveText('by: Ines')
})

test('an edit outlasts a typo, a change of the base and a lost connection', async ({
  page,
  device,
}) => {
  const [dune, , shelfId] = await device.addAll([
    { title: 'Dune', body: '---\ntags: [book]\nyear: 1965\n---\n' },
    { title: 'Emma', body: '---\ntags: [book]\nlent: 2024-01-15T09:30\n---\n' },
    { title: 'Shelf', body: shelf(['type: table', 'order: [file.name, year, lent, remark]']) },
  ])
  // An embedded note's view is drawn anew with each change.
  await device.add({ body: '![[Shelf]]\n' })
  await page.goto(device.open)
  await cellOf(page, 'Dune', 1).click()
  await field(page).fill('196o')
  await press(page, 'Enter')
  await expect(page.getByRole('alert')).toContainText('Enter a number')
  await press(page, 'Enter')
  await expect.poll(() => device.text(dune)).toContain('year: 196o')
  await cellOf(page, 'Dune', 2).click()
  await page.keyboard.type('02')
  await cellOf(page, 'Emma', 3).click()
  await expect(notice(page)).toContainText('The date is incomplete.')
  await press(page, 'Escape')
  await cellOf(page, 'Dune', 2).click()
  await field(page).first().fill('2024-02-29')
  await press(page, 'Enter')
  await expect.poll(() => device.text(dune)).toContain('lent: 2024-02-29\n')

  await cellOf(page, 'Dune', 3).click()
  await page.keyboard.type('Water')
  const at = (await device.text(shelfId)).indexOf('year, ')
  await device.changeElsewhere(shelfId, at, at + 6, '')
  await expect(page.getByRole('columnheader')).toHaveCount(3)
  await page.keyboard.type(' damage')
  await device.stop()
  await press(page, 'Enter')
  await expect(page.locator('.banner')).toContainText('will be saved when it reconnects')
  await device.restart()
  await expect.poll(() => device.text(dune)).toContain('remark: Water damage')
})

test('columns are sorted, summarized, resized and moved from their headings, and groups collapse', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(library)
  await note.open(shelf(['type: table', 'order: [file.name, year, status]']))
  const heading = (name: string) => page.getByRole('columnheader', { name })
  const choose = (name: string) => page.getByRole('menu').getByText(name, { exact: true }).click()
  await heading('year').click()
  await choose('Sort descending')
  await expect(page.getByRole('row').nth(1)).toContainText('三体')
  await press(page, 'Enter')
  await choose('Summarize…')
  await choose('Maximum')
  await expect(page.getByRole('row').last()).toHaveText('Maximum2008')
  await heading('year').locator('.table-resizer').dragTo(heading('status'))
  await expect.poll(note.text).toContain('columnSize')
  await heading('status').dragTo(page.getByRole('columnheader').first())
  await expect(page.getByRole('columnheader').first()).toHaveText('status')
  await heading('status').click()
  await choose('Group by this column')
  await page.locator('.rows-group', { hasText: 'Finished' }).click()
  await expect(rowOf(page, 'Earthsea')).toHaveCount(0)
  await press(page, 'ArrowRight')
  await expect(rowOf(page, 'Earthsea')).toHaveCount(1)
  // The rows come back with a pane that was hidden.
  await page.setViewportSize({ width: 420, height: 800 })
  await reveal(page, 'list')
  await expect(page.locator('.rows-line')).toHaveCount(0)
  await reveal(page, 'main')
  await expect(rowOf(page, 'Earthsea')).toBeVisible()
})

test('a card moves by mouse, keyboard and menu, keeps the focus, and its empty column stays', async ({
  page,
  device,
  note,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 })
  const [, dune, , middlemarch] = await device.addAll(library)
  await note.open(
    shelf(['type: board', 'order: [file.name]', 'groupBy: {property: status, direction: ASC}']),
  )
  const lane = (name: string) => page.getByRole('group', { name, exact: true })
  const card = (within: string, name: string) => lane(within).getByRole('article', { name })
  await card('Planned', 'Middlemarch').dragTo(lane('Finished'))
  await expect(notice(page)).toContainText('Moved “Middlemarch” to “Finished”.')
  expect(await device.text(middlemarch)).toContain('status: Finished')
  await expect(card('Finished', 'Middlemarch')).toBeFocused()
  await expectAccessible(page)
  await expect(lane('Planned').getByRole('article')).toHaveCount(0)
  await press(page, 'Shift+ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowRight')
  await expect.poll(() => device.text(middlemarch)).toContain('status:\n')
  await expect(card('No value', 'Middlemarch')).toBeFocused()
  await expect(notice(page)).toContainText('to “No value”')
  await press(page, 'ControlOrMeta+z')
  await expect(card('Reading', 'Middlemarch')).toBeFocused()

  await press(page, 'ArrowUp', 'Space')
  await page.getByRole('menuitem', { name: 'New value…' }).click()
  await page.keyboard.type('Lent\n')
  await expect(card('Lent', 'Dune')).toBeFocused()
  expect(await device.text(dune)).toContain('status: Lent')

  const headings = page.locator('.lane-head > :first-child')
  await page.getByRole('button', { name: 'Add column' }).click()
  await page.keyboard.type('Wanted\n')
  await expect(lane('Wanted')).toBeVisible()
  await press(page, 'Escape')
  await lane('Wanted').getByRole('button', { name: 'Options' }).click()
  await page.getByRole('menuitem', { name: 'Move left' }).click()
  await expect(headings).toHaveText([
    'Finished',
    'Planned',
    'Lent',
    'Wanted',
    'Reading',
    'No value',
  ])
  await lane('Wanted').getByRole('button', { name: 'Options' }).click()
  await page.getByRole('menuitem', { name: 'Remove column' }).click()
  await expect(lane('Wanted')).toHaveCount(0)
  await lane('Planned').locator('.lane-head').dragTo(lane('Finished'))
  await expect(headings).toHaveText(['Planned', 'Finished', 'Lent', 'Reading', 'No value'])
  expect(await note.text()).toMatch(/groupOrder:\W+Planned\W+Finished\W+Lent/)
  await lane('Planned').getByRole('button', { name: 'New note' }).click()
  await page.keyboard.type('Emma\n')
  await expect.poll(() => device.text(-1)).toContain('status: Planned')
})

test('a board uses the pane, and a column’s New adds cards in place', async ({
  page,
  device,
  note,
}) => {
  await page.setViewportSize({ width: 1900, height: 900 })
  await device.addAll(library)
  await note.open(shelf(['type: board', 'order: [file.name]', 'groupBy: status']))
  const lane = page.getByRole('group', { name: 'Planned', exact: true })
  const title = lane.getByLabel('Title of the new card')
  await expect(page.getByRole('button', { name: 'Add column' })).toBeInViewport({ ratio: 1 })
  const text = (await page.locator('.cm-line').first().boundingBox())!
  expect((await page.locator('.rows-board').boundingBox())?.x).toBeLessThan(text.x)

  const before = await note.text()
  await lane.getByRole('button', { name: 'New note in “Planned”' }).click()
  await page.keyboard.type('Orlando\nPersuasion\nUlysses')
  await press(page, 'ArrowLeft', 'Home', 'Delete')
  await expect(lane.getByRole('article')).toHaveText([/Middlemarch/, /Orlando/, /Persuasion/])
  await expect(title).toBeFocused()
  await expect(title).toHaveValue('lysses')
  await expectAccessible(page)
  device.proxy.responses['notes/create'] = () => ({
    ok: false,
    error: { kind: 'stopped', message: 'The disk is full.' },
  })
  await press(page, 'Enter')
  await expect(notice(page)).toContainText('The disk is full.')
  await expect(title).toHaveValue('lysses')
  await press(page, 'Escape')
  await expect(title).toHaveCount(0)
  expect(await note.text()).toBe(before)
})

test('what is typed into a new card goes below its title, also after the card has moved', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(library)
  await note.open(shelf(['type: board', 'order: [file.name]', 'groupBy: status']))
  const board = await page.evaluate(() => location.hash)
  const typeInto = async (card: string, words: string) => {
    await page.getByRole('article').getByText(card).click()
    await expect(page.locator('.rows-board')).toHaveCount(0)
    await page.keyboard.type(words)
    await expect.poll(() => device.text(-1)).toContain(words)
    await page.evaluate((hash) => location.assign(hash), board)
  }
  for (const title of ['Card *one*', 'Card two']) {
    await page.getByRole('button', { name: 'New note in “Planned”' }).click()
    await page.keyboard.type(`${title}\n`)
    await typeInto(title.replaceAll('*', ''), 'Details')
    expect((await device.text(-1)).split('---\n')[2]).toBe(`${title}\nDetails`)
  }
  await setProperty(device, (await device.note(-1)).id, 'status', 'Waiting for a reply')
  await page.getByRole('group', { name: 'Waiting for a reply', exact: true }).waitFor()
  await typeInto('Card two', ' follow')
  expect((await device.text(-1)).split('---\n')[2]).toBe('Card two\nDetails follow')
})

test('a card’s links work as in a note, and its image from the web waits to be asked for', async ({
  page,
  device,
  note,
}) => {
  await device.addAll(library)
  await note.open(shelf(['type: cards', 'order: [file.name, author]', 'image: note.cover']))
  const grid = page.getByRole('grid')
  await expect(grid.getByRole('button', { name: 'Show images from example.org' })).toBeVisible()
  await expect(grid.locator('img')).toHaveCount(0)
  await grid.getByRole('link', { name: 'Ursula Le Guin' }).first().hover()
  await expect(page.getByRole('tooltip')).toContainText('anarchists')
  await grid.getByRole('link', { name: 'Frank Herbert' }).click({ modifiers: ['ControlOrMeta'] })
  await expect.poll(async () => (await device.note(-1))?.title).toBe('Frank Herbert')
  await expect(page.locator('.cm-content')).toHaveCount(2)
  await expect(grid.locator('.is-missing')).toHaveCount(0)
})

test('a board draws columns beyond its limit on request', async ({ page, device, note }) => {
  const book = (n: number) => ({ body: `---\ntags: [book]\nyear: ${n}\n---\nBook ${n}`, age: 60 })
  // One column is for the notes without a value.
  await device.addAll(Array.from({ length: lanesShownMax - 1 }, (_, n) => book(n)))
  await note.open(shelf(['type: board', 'groupBy: year']))
  const more = page.getByRole('button', { name: 'Show more (1)' })
  await expect(page.locator('.lane')).toHaveCount(lanesShownMax)
  await expect(more).toHaveCount(0)
  await device.add(book(lanesShownMax))
  await more.click()
  await expect(page.locator('.lane')).toHaveCount(lanesShownMax + 1)
})
