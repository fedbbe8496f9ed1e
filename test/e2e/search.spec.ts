import { expect, type Page } from '@playwright/test'
import { addPdfs } from './pdf-search-states.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'

/** Looking for notes in the window. */

refetchLateCode()

/** How many results the list loads at a time. */
const searchHits = 50

const field = (page: Page) => page.getByRole('searchbox', { name: /^Search all notes/ })

test('a search in a notebook names its scope, and one click shows results elsewhere', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plum cake', notebook: 'Kitchen', age: 1 })
  await device.add({ body: `Shopping\n${'line\n'.repeat(400)}Six éggs`, age: 5 })
  await page.goto(device.open)
  const sidebar = page.getByRole('navigation', { name: 'Notes' })
  await sidebar.getByRole('button', { name: /^Kitchen/ }).click()
  await field(page).fill('eggs')
  await expect(page.getByText('No results for “eggs” in “Kitchen”')).toBeVisible()
  await page.getByRole('button', { name: 'Show 1 more in all notes' }).click()
  await expect(page.getByRole('option')).toHaveCount(1)
  await expect(page.locator('.note-row mark')).toHaveText('éggs')
  await page.getByRole('option').click()
  await expect(page.locator('.cm-content .found-mark')).toHaveText('éggs')
  await expect(page.locator('.cm-content .found-mark')).toBeInViewport()
  await field(page).fill('shopping')
  await page.getByRole('option').click()
  await expect(page.locator('.cm-content .found-mark')).toHaveText('Shopping')
  await expect(page.locator('.cm-content .found-mark')).toBeInViewport()
})

test('other forms of a word are found and marked, and notes with some words are offered', async ({
  page,
  device,
}) => {
  await device.add({ body: `Router\n${'line\n'.repeat(400)}The Wi-Fi password`, age: 5 })
  await device.add({ body: `Heating\n${'line\n'.repeat(400)}Boiler service in May`, age: 3 })
  await device.add({ body: 'Bread' })
  await page.goto(device.open)
  const marks = page.locator('.cm-content .found-mark')
  await field(page).fill('wifi passwords?')
  await expect(page.getByRole('option').locator('mark')).toHaveText(['Wi-Fi', 'password'])
  await page.getByRole('option').click()
  await expect(marks).toHaveText(['Wi-Fi', 'password'])
  await expect(marks.first()).toBeInViewport()
  await field(page).fill('boilers service invoice')
  const offered = page.getByRole('region', { name: 'Notes with some of the words' })
  await offered.getByRole('button', { name: /^Heating.*Missing: invoice$/ }).click()
  await expect(marks).toHaveText(['Boiler', 'service'])
  await expect(marks.first()).toBeInViewport()
})

test('a misspelled search suggests the nearest word, and path: finds a note by its place', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Formatting\nCallouts have a title' })
  await device.add({ body: 'Bread', notebook: 'Kitchen', age: 5 })
  await page.goto(device.open)
  await field(page).fill('calouts')
  await page.getByRole('button', { name: 'Did you mean “callouts”?' }).click()
  await expect(field(page)).toHaveValue('callouts')
  await expect(page.getByRole('option')).toHaveText([/^Formatting/])
  await field(page).fill('path:kitchen/bread.md')
  await expect(page.getByRole('option')).toHaveText([/^Bread/])
  await field(page).fill('section:(bread)')
  await expect(page.getByText('“section:” isn’t a search operator')).toBeVisible()
  await field(page).fill('')
  await page.getByRole('button', { name: 'Filters' }).click()
  await page.getByRole('menuitem', { name: 'In a notebook' }).click()
  await expect(field(page)).toBeFocused()
  await page.keyboard.type('kitchen')
  await expect(page.getByRole('option')).toHaveText([/^Bread/])
})

test('a search is completed, sorted, switched to a regular expression, and saved with its switch', async ({
  page,
  device,
}) => {
  await device.addAll([
    { body: 'Coast\nferry at 09:30, category B', tags: ['travel'], age: 1 },
    { body: 'Alps\nthe cat stays', tags: ['travel'], age: 2 },
    { body: 'Syntax\nwrite c.t here', age: 3 },
  ])
  await page.goto(device.open)
  const rows = page.locator('.note-row')
  const offered = page.getByRole('listbox', { name: 'Suggestions' }).getByRole('option')
  const regex = page.getByRole('button', { name: 'Use a regular expression' })
  const saved = (name: string) => page.getByRole('navigation').getByRole('button', { name })
  const save = async (name: string): Promise<void> => {
    await page.getByRole('button', { name: 'Save this search' }).click()
    await page.getByRole('dialog').getByRole('textbox').fill(name)
    await page.keyboard.press('Enter')
  }
  await expect(rows).toHaveCount(3)
  await field(page).pressSequentially('ta')
  await expect(offered.first()).toHaveText('tag: With a tag')
  await page.keyboard.press('Tab')
  await expect(offered).toHaveText(['travel'])
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(field(page)).toHaveValue('tag:travel ')
  await expect(rows).toHaveText([/^Coast/, /^Alps/])
  await page.getByRole('button', { name: 'Sort', exact: true }).click()
  await page.getByRole('menuitemradio', { name: 'Title' }).click()
  await expect(rows).toHaveText([/^Alps/, /^Coast/])

  await field(page).fill('c.t')
  await expect(rows).toHaveText([/^Syntax/])
  await save('As text')
  await regex.click()
  await expect(rows).toHaveText([/^Alps/, /^Coast/, /^Syntax/])
  await save('As pattern')
  await field(page).fill('(\\d\\d:')
  await expect(page.getByText('This isn’t a valid regular expression.')).toBeVisible()
  await field(page).fill('\\d\\d:\\d\\d')
  await expect(rows.locator('mark')).toHaveText(['09:30'])
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-content .found-mark')).toHaveText(['09:30'])

  await page.reload()
  await expect(rows).toHaveText([/^Coast/, /^Alps/, /^Syntax/])
  await saved('As pattern').click()
  await expect(rows).toHaveText([/^Alps/, /^Coast/, /^Syntax/])
  await saved('As text').click()
  await expect(rows).toHaveText([/^Syntax/])
  await expect(regex).toHaveAttribute('aria-pressed', 'false')
})

test('Enter right after the last letter opens the first result', async ({ page, device }) => {
  await device.add({ body: 'Bread' })
  await device.add({ body: 'Plum cake', age: 5 })
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await field(page).fill('plum')
  await page.keyboard.press('Enter')
  await expect(page.locator('.cm-content')).toHaveText('Plum cake')
  await expect(page.getByRole('listbox')).toBeFocused()
})

test('all results are counted and reachable by scrolling', async ({ page, device }) => {
  await device.addAll(Array.from({ length: 450 }, (_, at) => ({ body: `Same ${at + 1}`, age: at })))
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await field(page).fill('same')
  await expect(page.getByText('450 notes', { exact: true })).toBeVisible()
  await field(page).press('ArrowDown')
  await expect(page.getByRole('listbox')).toBeFocused()
  for (let last = searchHits; last <= 450; last += searchHits) {
    await expect(page.getByRole('option').first()).toHaveAttribute('aria-setsize', `${last}`)
    await page.keyboard.press('End')
    await expect(page.getByRole('option', { name: `Same ${last}` })).toBeVisible()
  }
})

test('results update as notes come and go, and an incomplete operator is ignored', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plum cake' })
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await field(page).fill('tag:')
  await expect(page.getByRole('option')).toHaveCount(1)
  await field(page).fill('plum')
  await expect(page.getByText('1 note', { exact: true })).toBeVisible()
  const id = await device.add({ body: 'A pear and a plum' })
  await expect(page.getByText('2 notes', { exact: true })).toBeVisible()
  await expect(page.getByRole('option')).toHaveCount(2)
  await device.purge(id)
  await expect(page.getByText('1 note', { exact: true })).toBeVisible()
})

test('the best match is first, stays under the pointer, and opens at its excerpt', async ({
  page,
  device,
}) => {
  const lines = 'line\n'.repeat(200)
  await device.addAll([
    { body: 'Monday\nRead about Dijkstra, and took the shortest way home.', age: 1 },
    {
      body: `Dijkstra’s algorithm\nThe shortest summary.\n${lines}Dijkstra finds shortest paths.\n${lines}`,
      age: 2,
    },
  ])
  await page.goto(device.open)
  const rows = page.getByRole('option')
  await expect(rows).toHaveText([/^Monday/, /^Dijkstra’s/])
  await field(page).fill('dijkstra shortest')
  await expect(rows).toHaveText([/^Dijkstra’s.*Dijkstra finds shortest paths/, /^Monday/])
  await rows.first().hover()
  await device.add({ body: 'Dijkstra, shortest' })
  await expect(page.getByText('3 notes', { exact: true })).toBeVisible()
  await expect(rows).toHaveText([/^Dijkstra’s/, /^Monday/])
  await rows.first().click()
  await expect(page.locator('.cm-line', { hasText: 'Dijkstra finds' })).toBeInViewport()
  await field(page).hover()
  await expect(rows).toHaveText([/^Dijkstra, shortest/, /^Dijkstra’s/, /^Monday/])
})

test('a phrase is found and marked across hidden marks, also beside OR', async ({
  page,
  device,
}) => {
  await device.add({
    body: `Farm\n${'line\n'.repeat(400)}the **big** [red](https://example.org) barn`,
  })
  await device.add({ body: 'Shed\nbig, but not red' })
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await field(page).fill('"big red barn" OR [status:done]')
  await expect(page.getByRole('option')).toHaveCount(1)
  await expect(page.locator('.note-row mark')).toHaveText('big red barn')
  await page.getByRole('option').click()
  const marks = page.locator('.cm-content .found-mark')
  await expect(marks.last()).toBeInViewport()
  await expect.poll(async () => (await marks.allInnerTexts()).join('')).toBe('big red barn')
})

test('the search key moves the focus before the next frame, and a search typed offline runs on reconnect', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plum cake' })
  await page.goto(device.open)
  await page.locator('.cm-content').click()
  await expect(page.locator('.cm-content')).toBeFocused()
  device.proxy.cut()
  // Fast letters arrive within the frame, so hold back all frames.
  await page.evaluate('window.frame = requestAnimationFrame; requestAnimationFrame = () => 0; 0')
  await page.keyboard.press('ControlOrMeta+Shift+F')
  await page.evaluate('requestAnimationFrame = frame; 0')
  await page.keyboard.type('plum')
  await expect(field(page)).toHaveValue('plum')
  device.proxy.reconnect()
  await expect(page.locator('.note-row mark')).toHaveText('Plum')
})

test('a search finds words in PDFs, and opens their page by mouse and by keyboard', async ({
  page,
  device,
}) => {
  await addPdfs(device)
  await page.goto(device.open)
  await field(page).fill('deposit')
  const rows = page.getByRole('option')
  await expect(rows).toHaveText([
    /^BankPay the deposit.*lease\.pdf page 3/,
    /^The flat.*The deposit is three months.*lease\.pdf page 3/,
    /^Moving inA deposit for each key.*Rules of the house.* page 2\+1/,
  ])
  await rows.nth(1).click()
  await expect(page.locator('.textLayer').getByText('three months of rent')).toBeInViewport()
  await expect(rows.nth(1)).toHaveAttribute('aria-selected', 'true')
  await page.getByRole('listbox').press('ArrowDown')
  await expect(page.locator('.cm-content')).toContainText('Moving in')
  await page.getByRole('listbox').press('Enter')
  await expect(page.locator('.textLayer').getByText('for each key')).toBeInViewport()

  await field(page).fill('bicycle')
  await expect(rows).toHaveCount(0)
  await page.getByRole('button', { name: /^receipt\.pdf page 1/ }).click()
  await expect(page.locator('.textLayer').getByText('Received')).toBeInViewport()
})

test('the window says that indexing is catching up, until it has', async ({ page, device }) => {
  await device.add({ title: 'Gate', body: 'Oil the hinges' })
  await page.goto(device.open)
  const { derived } = await device.api.member()
  const update = derived.update.bind(derived)
  derived.update = async () => undefined
  await update()
  for (let at = 0; at < 2_500; at++) derived.changed(`note${at}`)
  const line = page.getByText(/^Catching up on about 2,000 notes/)
  await expect(line).toBeVisible()
  await update()
  await expect(page.getByText(/^Catching up on/)).toBeHidden()
})
