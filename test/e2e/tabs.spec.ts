import { expect, type Page } from '@playwright/test'
import { AxeBuilder } from './support/axe.ts'
import { test } from './support/device-fixture.ts'
import { dragQuickly } from './support/dragging.ts'
import { altKey, wordKey } from './support/keys.ts'
import type { TestDevice } from './support/test-device.ts'

/** Back and Forward, tabs, the second pane, and the order of the list and the sidebar. */

test.use({ viewport: { width: 1440, height: 800 } })

const text = (page: Page) => page.locator('.workspace-pane.is-active .cm-content')
const row = (page: Page, name: string) => page.getByRole('option', { name })
const sidebarRow = (page: Page, name: string | RegExp) =>
  page.getByRole('navigation').getByRole('button', { name })

async function start(page: Page, device: TestDevice): Promise<string[]> {
  const ids = await device.addAll(['Apple', 'Birch', 'Cedar'].map((body, age) => ({ body, age })))
  await page.goto(device.open)
  await expect(text(page)).toHaveText('Apple')
  return ids
}

async function pick(page: Page, keys: string, typed: string, enter = 'Enter'): Promise<void> {
  await page.keyboard.press(keys)
  await page.getByRole('combobox').fill(typed)
  await page.keyboard.press(enter)
}

test('Back and Forward work by keys, buttons and the mouse’s side buttons, and keep the cursor', async ({
  page,
  device,
}) => {
  const [apple] = await start(page, device)
  await text(page).click()
  await page.keyboard.press('Home')
  await page.keyboard.press('ArrowRight')
  await row(page, 'Birch').click()
  await row(page, 'Cedar').click()
  await page.keyboard.press('ControlOrMeta+Alt+ArrowLeft')
  await expect(text(page)).toHaveText('Birch')
  await page.keyboard.press('Alt+ArrowLeft')
  await expect(text(page)).toHaveText('Apple')
  await expect(text(page)).toBeFocused()
  await page.keyboard.type('-')
  await expect.poll(() => device.text(apple)).toBe('A-pple')
  await page.getByRole('button', { name: 'Go forward' }).click()
  await expect(text(page)).toHaveText('Birch')
  const input = await page.context().newCDPSession(page)
  for (const [button, visible] of [
    ['forward', 'Cedar'],
    ['back', 'Birch'],
  ] as const) {
    for (const type of ['mousePressed', 'mouseReleased'] as const) {
      await input.send('Input.dispatchMouseEvent', { type, button, x: 900, y: 400, clickCount: 1 })
    }
    await expect(text(page)).toHaveText(visible)
  }
  await page.reload()
  await page.getByRole('button', { name: 'Go back' }).click()
  await expect(text(page)).toHaveText('A-pple')
  await expect(page.getByRole('button', { name: 'Go back' })).toBeDisabled()
})

test('tabs open, move, close and reopen, and each keeps its own tentative note', async ({
  page,
  device,
}) => {
  await start(page, device)
  const tabs = page.getByRole('tab')
  await expect(tabs).toHaveCount(0)
  await row(page, 'Birch').click({ button: 'middle' })
  await pick(page, 'ControlOrMeta+p', 'cedar', 'ControlOrMeta+Enter')
  await expect(tabs).toHaveText(['Apple', 'Birch', 'Cedar'])
  await pick(page, `${altKey}+t`, '')
  await pick(page, `${altKey}+t`, '')
  await page.keyboard.type('Elm')
  await page.keyboard.press('Alt+PageUp')
  await page.keyboard.type('Date')
  await expect(tabs).toHaveText(['Apple', 'Birch', 'Cedar', 'Date', 'Elm'])
  await page.keyboard.press(`${altKey}+w`)
  await expect(text(page)).toHaveText('Elm')
  await page.keyboard.press(`${altKey}+Shift+t`)
  await expect(text(page)).toHaveText('Date')
  await dragQuickly(tabs.last(), tabs.first())
  await tabs.nth(2).click({ button: 'middle' })
  await expect(tabs).toHaveText(['Date', 'Apple', 'Cedar', 'Elm'])
  await tabs.first().focus()
  for (const key of ['ArrowRight', 'Shift+ArrowRight', 'ArrowRight', 'Delete'])
    await page.keyboard.press(key)
  await expect(tabs).toHaveText(['Date', 'Cedar', 'Apple'])
  await row(page, 'Elm').click({ button: 'right' })
  await page.getByRole('menuitem', { name: 'Open in a new tab' }).click()
  await expect(tabs).toHaveText(['Date', 'Cedar', 'Apple', 'Elm'])
})

test('a new tab asks which note to open, so a typed name makes no duplicate', async ({
  page,
  device,
}) => {
  await start(page, device)
  const tabs = page.getByRole('tab')
  await page.keyboard.press(`${altKey}+t`)
  await page.keyboard.type('Cedar\n')
  await expect(tabs).toHaveText(['Apple', 'Cedar'])
  await expect(text(page)).toBeFocused()
  await page.getByRole('button', { name: 'New tab' }).click()
  await expect(page.getByRole('dialog').getByRole('option').first()).toContainText('New note')
  await page.keyboard.press('Escape')
  await expect(tabs).toHaveCount(2)
  await pick(page, `${altKey}+t`, 'Willow')
  await expect(tabs).toHaveText(['Apple', 'Cedar', 'Willow'])
  await expect.poll(async () => (await device.notes()).length).toBe(4)
})

test('one note is edited in both panes, and commands act on the active one', async ({
  page,
  device,
}) => {
  const [apple, birch] = await start(page, device)
  const texts = page.locator('.cm-content')
  await page.keyboard.press('ControlOrMeta+\\')
  await expect(texts.nth(1)).toBeFocused()
  await page.keyboard.press('End')
  await page.keyboard.type(' tree')
  await expect(texts).toHaveText(['Apple tree', 'Apple tree'])
  await page.keyboard.press('Shift+F6')
  await expect(texts.first()).toBeFocused()
  await page.keyboard.press('Home')
  await page.keyboard.type('Old ')
  await expect(texts).toHaveText(['Old Apple tree', 'Old Apple tree'])
  await expect.poll(() => device.text(apple)).toBe('Old Apple tree')
  await expect(page.getByText('Being edited')).toHaveCount(0)
  await row(page, 'Birch').click()
  await page.keyboard.press('ControlOrMeta+d')
  await expect.poll(async () => (await device.note(birch))?.pinned).toBe(true)
  await device.changeElsewhere(apple, 0, 3, 'New')
  await expect(texts).toHaveText(['Birch', 'New Apple tree'])
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  }
  await texts.nth(1).click()
  await page.keyboard.press(`${altKey}+w`)
  await expect(texts).toHaveText(['Birch'])
  await expect(texts).toBeFocused()
})

test('a start restores tabs, panes and scroll position, but not a deleted note or another window', async ({
  page,
  context,
  device,
}) => {
  await device.add({ body: Array.from({ length: 300 }, (_, n) => `Line ${n}`).join('\n'), age: 9 })
  const [, birch] = await start(page, device)
  await row(page, 'Birch').click({ button: 'middle' })
  await pick(page, 'ControlOrMeta+p', 'Line 0', 'Shift+Enter')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+End')
  await expect(text(page).getByText('Line 299')).toBeInViewport()
  // On a slow machine, the extra window would outlive the main one for long enough to take its place.
  await context.addInitScript(() => {
    void navigator.locks?.request('quire.tabs', { mode: 'shared' }, () => new Promise(() => {}))
  })
  const opening = context.waitForEvent('page')
  await pick(page, 'ControlOrMeta+k', 'in a new window')
  const extra = await opening
  await expect(text(extra)).toContainText('Line')
  await expect(extra.getByRole('tab')).toHaveCount(0)
  await page.goto('about:blank')
  await row(extra, 'Cedar').click()
  await extra.close()

  await device.purge(birch)
  const next = await context.newPage()
  await next.goto(device.open)
  await expect(next.getByRole('tab')).toHaveText(['Apple', 'Line 0'])
  await expect(next.getByRole('tablist')).toHaveCount(2)
  await expect(text(next).getByText('Line 299')).toBeInViewport()
})

test('the switcher puts an exact title first, and the cursor below the heading of a new note', async ({
  page,
  device,
}) => {
  await device.add({ title: 'Movie Genre Template', body: 'a', tags: ['movies'] })
  await device.add({ title: 'Movies I loved', body: 'b', pinned: true })
  await device.add({ title: 'Movies', body: 'c', age: 90 })
  await page.goto(device.open)
  await expect(text(page)).toBeVisible()
  await page.keyboard.press('ControlOrMeta+p')
  await page.keyboard.type('movies')
  await expect(page.locator('.picker-label')).toHaveText([
    'Movies',
    'Movies I loved',
    'Movie Genre Template',
    'New note “movies”',
  ])
  await page.keyboard.press('Escape')
  await pick(page, 'ControlOrMeta+p', 'Brand new idea')
  await page.keyboard.type('first words')
  await expect.poll(() => device.text(3)).toBe('# Brand new idea\n\nfirst words')
})

test('the list sorts by title and by creation, and a search is saved, renamed and removed', async ({
  page,
  device,
}) => {
  for (const [age, body] of ['Part 10', 'apple part', 'Part 2'].entries()) {
    await device.add({ body, age, createdAt: `202${[1, 0, 2][age]}-06-01T00:00:00.000Z` })
  }
  await page.goto(device.open)
  const titles = page.locator('.note-row-title')
  await page.getByRole('button', { name: 'Sort' }).click()
  await page.getByRole('menuitemradio', { name: 'Title' }).click()
  await expect(titles).toHaveText(['apple part', 'Part 2', 'Part 10'])
  await pick(page, 'ControlOrMeta+k', 'sort by date created')
  await page.getByRole('searchbox').fill('apple')
  await page.getByRole('button', { name: 'Save this search' }).click()
  await page.keyboard.press('Enter')
  await page.reload()
  await expect(titles).toHaveText(['Part 2', 'Part 10', 'apple part'])
  await sidebarRow(page, 'apple').click({ button: 'right' })
  await expect(titles).toHaveText(['apple part'])
  await page.getByRole('menuitem', { name: 'Rename' }).click()
  await page.keyboard.type('Fruit')
  await page.keyboard.press('Enter')
  await pick(page, 'ControlOrMeta+k', 'remove this saved')
  await expect(sidebarRow(page, 'Fruit')).toHaveCount(0)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(sidebarRow(page, 'Fruit')).toHaveAttribute('aria-current', 'page')
  await sidebarRow(page, /^All notes/).click()
  await expect(titles).toHaveCount(3)
})

test('notebooks and tags start collapsed, expand by mouse and keys, and a notebook is dragged in and out', async ({
  page,
  device,
}) => {
  const id = await device.add({
    body: 'Plan',
    notebook: 'Work/Q1',
    tags: ['trip/coast', 'trip/hills'],
  })
  await device.add({ body: 'Beans', notebook: 'Home', tags: ['trip'], age: 1 })
  await page.goto(device.open)
  await expect(sidebarRow(page, /^trip/)).toHaveText('trip2')
  await expect(sidebarRow(page, /^(coast|Q1)/)).toHaveCount(0)
  await sidebarRow(page, /^trip/).click()
  await expect(page.getByRole('option')).toHaveCount(2)
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ArrowRight')
  await expect(sidebarRow(page, /^coast/)).toBeFocused()
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('ArrowLeft')
  await expect(sidebarRow(page, /^Work/).locator('.lucide-book')).toBeVisible()
  await sidebarRow(page, /^Work/).locator('.nav-item-toggle').click()
  await page.reload()
  await expect(sidebarRow(page, /^Work/)).toHaveAttribute('aria-expanded', 'true')
  await expect(sidebarRow(page, /^(coast|Q1)/)).toHaveText([/^Q1/])

  const notebook = async () => (await device.note(id))?.notebook
  await sidebarRow(page, /^Work/).dragTo(sidebarRow(page, /^Home/))
  await expect.poll(notebook).toBe('Home/Work/Q1')
  await expect(page.getByText('Moved “Work” into “Home”.')).toBeVisible()
  await expect(sidebarRow(page, /^Q1/)).toBeVisible()
  await sidebarRow(page, /^Home/).dragTo(sidebarRow(page, /^Q1/))
  await sidebarRow(page, /^Q1/).dragTo(page.getByRole('heading', { name: 'Notebooks' }))
  await expect.poll(notebook).toBe('Q1')
  await expect(page.getByText('Moved “Q1” to the top level.')).toBeVisible()
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect.poll(notebook).toBe('Home/Work/Q1')
  await expect(sidebarRow(page, /^Q1/)).toHaveAttribute('title', 'Home/Work/Q1')
  await expect(sidebarRow(page, /^Q1/)).toHaveAttribute('aria-current', 'page')

  await sidebarRow(page, /^Collapse all/).press('Enter')
  await expect(sidebarRow(page, /^(Work|Q1|Collapse all)/)).toHaveCount(0)
  await expect(page.locator('.sidebar-nav :focus')).toBeVisible()
  await sidebarRow(page, /^Home/).press('ArrowRight')
  await expect(sidebarRow(page, /^Work/)).toHaveAttribute('aria-expanded', 'false')
})

test('a tab keeps its undo while many notes are read in another', async ({ page, device }) => {
  const others = Array.from({ length: 14 }, (_, at) => `Other ${String.fromCharCode(65 + at)}`)
  const notes = ['Keep these words', ...others].map((body, age) => ({ body, age }))
  const [id] = await device.addAll(notes)
  await page.goto(device.open)
  await expect(text(page)).toHaveText('Keep these words')
  await text(page).click()
  for (const key of ['End', `${wordKey}+Shift+ArrowLeft`, 'ControlOrMeta+x'])
    await page.keyboard.press(key)
  await expect.poll(() => device.text(id)).toBe('Keep these ')
  await row(page, others[0]).click({ button: 'middle' })
  await page.getByRole('tab').last().click()
  for (const name of others) {
    await pick(page, 'ControlOrMeta+p', name)
    await expect(text(page)).toHaveText(name)
  }
  await page.getByRole('tab').first().click()
  await expect(text(page)).toHaveText('Keep these')
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => device.text(id)).toBe('Keep these words')
})

test('the other pane opens with the cursor where it was', async ({ page, device }) => {
  const id = await device.add({ body: 'List\n\neggs\nmilk' })
  await page.goto(device.open)
  const texts = page.locator('.cm-content')
  await texts.getByText('milk').click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('\nrye')
  await expect.poll(() => device.text(id)).toContain('rye')
  await page.keyboard.press('ControlOrMeta+\\')
  await expect(texts.nth(1)).toBeFocused()
  await page.keyboard.type(' bread')
  await expect.poll(() => device.text(id)).toBe('List\n\neggs\nmilk\nrye bread')
})

test('a find bar that opens in the other pane makes that pane the active one', async ({
  page,
  device,
}) => {
  await start(page, device)
  await page.keyboard.press('ControlOrMeta+\\')
  await expect(page.locator('.cm-content').nth(1)).toBeFocused()
  // The bar takes the focus in the middle of an update, when the editor cannot be measured.
  await page.locator('.cm-content').first().dispatchEvent('keydown', { key: 'F3' })
  const first = page.locator('.workspace-pane').first()
  await expect(first.locator('[main-field]')).toBeFocused()
  await expect(first).toHaveClass(/is-active/)
})

for (const closing of ['first', 'second'] as const) {
  test(`a cut in the ${closing} pane is undone in the other after it has closed`, async ({
    page,
    device,
  }) => {
    const id = await device.add({ body: 'List\n\neggs and milk' })
    await page.goto(device.open)
    const texts = page.locator('.cm-content')
    await expect(texts).toContainText('milk')
    await page.keyboard.press('ControlOrMeta+\\')
    await expect(texts.nth(1)).toBeFocused()
    if (closing === 'first') await texts.first().click()
    for (const key of ['ControlOrMeta+End', `${wordKey}+Shift+ArrowLeft`, 'ControlOrMeta+x'])
      await page.keyboard.press(key)
    await expect.poll(() => device.text(id)).toBe('List\n\neggs and ')
    await page.keyboard.press(`${altKey}+w`)
    await expect(texts).toHaveCount(1)
    await expect(texts).toBeFocused()
    await device.changeElsewhere(id, 6, 6, 'six ')
    await expect(texts).toContainText('six eggs')
    await page.keyboard.press('ControlOrMeta+z')
    await expect.poll(() => device.text(id)).toBe('List\n\nsix eggs and milk')
    await page.keyboard.press('ControlOrMeta+Shift+Z')
    await expect.poll(() => device.text(id)).toBe('List\n\nsix eggs and ')
  })
}

test('a cut in a closed tab is undone in the other pane, after what was typed there since', async ({
  page,
  device,
}) => {
  const [apple] = await start(page, device)
  const texts = page.locator('.cm-content')
  await page.keyboard.press('ControlOrMeta+\\')
  await expect(texts.nth(1)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+x')
  await expect(texts.first()).not.toContainText('Apple')
  await row(page, 'Birch').click({ button: 'middle' })
  await page.keyboard.press(`${altKey}+w`)
  await texts.first().click()
  await page.keyboard.type('Pear')
  await expect.poll(() => device.text(apple)).toBe('Pear')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => device.text(apple)).not.toBe('Pear')
  // On a busy machine each letter is a step.
  for (let step = 0; step < 'Pear'.length; step++) await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => device.text(apple)).toBe('Apple')
})
