import { expect, type Page } from '@playwright/test'
import { scaled } from '../support/volume.ts'
import { AxeBuilder } from './support/axe.ts'
import { refetchLateCode, test } from './support/device-fixture.ts'
import { groupStatus, threeMembers } from './support/group-statuses.ts'
import { altKey, giveTrashKey, trashKey } from './support/keys.ts'
import { manyNotes, someNotes } from './support/sample-library.ts'

/** The basics of the window: writing, losing the connection, the keyboard and large libraries. */

refetchLateCode()

const text = (page: Page) => page.locator('.cm-content')
const textHere = (page: Page) =>
  page.evaluate(() => document.querySelector('.cm-content')?.textContent)

test('a fresh install shows one empty page with the cursor in it, and keeps it from the first letter on', async ({
  page,
  device,
  consoleErrors,
}) => {
  await page.goto(device.open)
  await expect(text(page)).toBeFocused()
  await expect(page.getByText('Start writing.')).toBeVisible()
  expect(await device.notes()).toHaveLength(0)
  await page.keyboard.type('Milk and eggs')
  await expect.poll(device.text).toBe('Milk and eggs')
  expect(await device.notes()).toHaveLength(1)
  await expect(page.getByRole('option', { name: 'Milk and eggs' })).toBeVisible()
  expect(consoleErrors).toEqual([])
})

test('the token leaves the address at once and survives a reload of the tab', async ({
  page,
  device,
}) => {
  await device.addAll(someNotes)
  await page.goto(device.open)
  await expect(text(page)).toBeVisible()
  expect(page.url()).not.toContain('token')
  await page.reload()
  await expect(text(page)).toBeVisible()
})

test('without a token the page asks for the address, and a pasted one opens it', async ({
  page,
  device,
}) => {
  await device.add({ body: 'hello' })
  await page.goto(device.open.replace(/#.*/, ''))
  const field = page.getByLabel('Quire’s startup link')
  await field.fill('nothing of use')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText('link is incomplete')
  await field.fill(device.open)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('option', { name: 'hello' })).toBeVisible()
})

test('keystrokes typed while disconnected are kept, reported as kept, and sent on reconnecting', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'before' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  device.proxy.cut()
  await expect(page.getByText('Lost connection to Quire.')).toBeVisible()
  await page.keyboard.type(' and after')
  await expect(page.getByText('Keep this window open')).toBeVisible()
  await device.changeElsewhere(id, 0, 0, '> ')
  device.proxy.reconnect()
  await page
    .getByRole('button', { name: 'Try again' })
    .click({ timeout: 2_000 })
    .catch(() => {})
  await expect.poll(device.text).toBe('> before and after')
  await expect(text(page)).toHaveText('> before and after')
  await expect(page.getByText('Lost connection to Quire')).toBeHidden()
})

test('a title typed while disconnected is kept and sent on reconnecting', async ({
  page,
  device,
}) => {
  const id = await device.add({ body: 'text', title: 'Before' })
  await page.goto(device.open)
  await expect(text(page)).toHaveText('text')
  device.proxy.cut()
  await expect(page.getByText('Lost connection to Quire')).toBeVisible()
  await page.getByLabel('Title').fill('After')
  await text(page).click()
  await expect(page.getByLabel('Title')).toHaveValue('After')
  device.proxy.reconnect()
  await expect.poll(async () => (await device.note(id))?.title).toBe('After')
  await expect(page.getByLabel('Title')).toHaveValue('After')
})

test('a main process that restarted with new version numbers gets the kept keystrokes once', async ({
  page,
  device,
}) => {
  await device.add({ body: 'before' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('!')
  await expect.poll(device.text).toBe('before!')
  device.proxy.cut()
  await expect(page.getByText('Lost connection to Quire')).toBeVisible()
  await page.keyboard.type('?')
  await device.restart()
  device.proxy.reconnect()
  await expect.poll(device.text).toBe('before!?')
})

test('a text of CR LF lines comes through editing with its line ends whole', async ({
  page,
  device,
}) => {
  await device.add({ body: 'one\r\ntwo\r\n' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.press('End')
  await page.keyboard.type('!')
  await page.keyboard.press('Enter')
  await page.keyboard.type('more')
  await expect.poll(device.text).toBe('one!\r\nmore\r\ntwo\r\n')
  await page.keyboard.press('Home')
  await page.keyboard.press('Backspace')
  await expect.poll(device.text).toBe('one!more\r\ntwo\r\n')
  await page.keyboard.press('End')
  await page.keyboard.press('Delete')
  await expect.poll(device.text).toBe('one!moretwo\r\n')
})

test('a CR alone begins a new row also beside other line ends, and a paste brings none', async ({
  page,
  device,
}) => {
  await device.add({ body: 'Plan\n\none\rtwo\r\rthree\n' })
  await page.goto(device.open)
  await expect.poll(() => page.locator('.cm-line').nth(2).innerText()).toBe('one\ntwo\n\nthree')
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await text(page).evaluate((content) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', 'four\rfive')
    content.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
  })
  await expect.poll(device.text).toBe('Plan\n\none\rtwo\r\rthree\nfour\nfive')
})

test('an empty line of a CR LF text is as high as the others', async ({ page, device }) => {
  await device.add({ body: 'one\r\n\r\ntwo\r\n' })
  await page.goto(device.open)
  const height = async (at: number) =>
    (await page.locator('.cm-line').nth(at).boundingBox())?.height
  await expect.poll(async () => (await height(1)) === (await height(2))).toBe(true)
})

test('everything by keyboard: write, find, switch, pin, tag, trash, undo, restore', async ({
  page,
  device,
  consoleErrors,
}) => {
  await device.addAll(someNotes)
  await giveTrashKey(page)
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.keyboard.press(`${altKey}+n`)
  await expect(text(page)).toBeFocused()
  await page.keyboard.type('Keyboard only')
  await expect(page.getByRole('option', { name: 'Keyboard only' })).toBeVisible()
  await page.keyboard.press('ControlOrMeta+d')
  await expect(page.getByText('Pinned to the top.')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('edit tags')
  await page.keyboard.press('Enter')
  await page.keyboard.type('hands')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: '#hands' })).toBeVisible()
  await page.keyboard.press('ControlOrMeta+p')
  await page.keyboard.type('bicyc')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('Rear hub')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+Shift+F')
  await expect(page.getByRole('searchbox')).toBeFocused()
  await page.keyboard.type('quince')
  await expect(page.getByRole('option', { name: /Garden/ })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('quince')
  await page.keyboard.press(trashKey)
  await expect(page.getByText('Moved to Trash.')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('show trash')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Trash' })).toBeVisible()
  expect(consoleErrors).toEqual([])
})

test('the command palette finds notes by part of their title', async ({
  page,
  device,
  consoleErrors,
}) => {
  await device.addAll(someNotes)
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('bicyc')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('Rear hub')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('zzz')
  await expect(page.getByText('No results for “zzz”')).toBeVisible()
  expect(consoleErrors).toEqual([])
})

test('F6 cycles through the panes', async ({ page, device }) => {
  await device.addAll(someNotes)
  await page.goto(device.open)
  await text(page).click()
  const pane = () =>
    page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-pane]')?.dataset.pane)
  for (const next of ['sidebar', 'list', 'main']) {
    await page.keyboard.press('F6')
    await expect.poll(pane).toBe(next)
  }
  await page.keyboard.press('F6')
  await expect(page.getByRole('button', { name: /^All notes/ })).toBeFocused()
  await page.keyboard.press('F6')
  await expect(page.getByRole('listbox')).toBeFocused()
})

test('the arrow keys walk the list, and Enter goes into the text', async ({ page, device }) => {
  await device.addAll(someNotes)
  await page.goto(device.open)
  const list = page.getByRole('listbox')
  await list.focus()
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('option', { selected: true })).toContainText('Reading list')
  await page.keyboard.press('Enter')
  await expect(text(page)).toBeFocused()
  await expect(text(page)).toContainText('Peregrine')
})

test('find counts and steps through the matches, and receives keys typed right after it opens', async ({
  page,
  device,
}) => {
  await device.add({ body: 'flour, water, Flour, salt, flour' })
  await page.goto(device.open)
  await text(page).focus()
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('flour')
  await expect(page.getByText('1 of 3')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByText('2 of 3')).toBeVisible()
  await page.getByRole('button', { name: 'Match case' }).click()
  await expect(page.locator('.find-count')).toHaveText('2 of 2')
  await page.getByRole('button', { name: 'Replace', exact: true }).click()
  await page.getByLabel('Replace with').fill('rye')
  await page.getByRole('button', { name: 'Replace all', exact: true }).click()
  await expect.poll(device.text).toBe('rye, water, Flour, salt, rye')
  await page.getByLabel('Find in this note').press('Escape')
  await expect(text(page)).toBeFocused()
})

test('a right-to-left line has its hanging indent and quote bar on the right', async ({
  page,
  device,
}) => {
  await device.add({ body: '- \u05e9\u05dc\u05d5\u05dd\n> \u05e9\u05dc\u05d5\u05dd\n- left' })
  await page.goto(device.open)
  const mark = (at: number) => page.locator('.cm-line .md-marker').nth(at)
  const middle = (await text(page).boundingBox()) ?? { x: 0, width: 0 }
  const right = middle.x + middle.width
  const hebrew = (await mark(0).boundingBox()) ?? { x: 0, width: 0 }
  expect(hebrew.x).toBeGreaterThan(middle.x + middle.width / 2)
  expect(hebrew.x + hebrew.width).toBeLessThanOrEqual(right)
  expect((await mark(1).boundingBox())?.x).toBeLessThan(middle.x + middle.width / 2)
  await expect(page.locator('.cm-line').nth(1)).toHaveCSS(
    'background-image',
    /^linear-gradient\(to left/,
  )
})

test('a nested item’s bullet aligns with its parent’s text, also when indented with a tab', async ({
  page,
  device,
}) => {
  await device.add({ body: '- one\n  - two\n\t- three' })
  await page.goto(device.open)
  const line = (at: number) => page.locator('.cm-line').nth(at)
  const startOf = (at: number, letter: string) =>
    line(at).evaluate((element, expected) => {
      const range = document.createRange()
      const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
      for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
        const from = node.textContent?.indexOf(expected) ?? -1
        if (from < 0) continue
        range.setStart(node, from)
        range.setEnd(node, from + 1)
        return range.getBoundingClientRect().x
      }
      return Number.NaN
    }, letter)
  const above = await startOf(0, 'o')
  const mark = await startOf(1, '-')
  expect(mark).toBeGreaterThanOrEqual(above)
  expect(mark).toBeLessThan(await startOf(0, 'e'))
  expect(await startOf(2, '-')).toBeGreaterThan(mark)
})

test('tags without room are counted, also the first one, and all are shown when asked for', async ({
  page,
  device,
}) => {
  const tags = ['alphabet of trees', 'birds of the north', 'cake', 'dunes']
  await device.add({ body: 'word', tags, notebook: 'Walks through the northern woods' })
  await page.setViewportSize({ width: 930, height: 700 })
  await page.goto(device.open)
  const tag = (name: string) => page.locator('.tags').getByRole('button', { name: `#${name}` })
  await page.getByRole('button', { name: '+4' }).click()
  for (const name of tags) await expect(tag(name)).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Less' }).click()
  await expect(tag('cake')).toBeHidden()
  await page.setViewportSize({ width: 1900, height: 700 })
  await expect(tag('cake')).toBeVisible()
})

test('bold, italic and link as Markdown', async ({ page, device }) => {
  await device.add({ body: 'word' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+b')
  await expect.poll(device.text).toBe('**word**')
  await page.keyboard.press('ControlOrMeta+i')
  await expect.poll(device.text).toBe('***word***')
  await page.keyboard.press('ControlOrMeta+i')
  await page.keyboard.press('ControlOrMeta+b')
  await expect.poll(device.text).toBe('word')
  await page.keyboard.press('ControlOrMeta+Shift+k')
  await expect.poll(device.text).toBe('[word]()')
})

test('a list of thousands of notes scrolls, and renders only the visible rows', async ({
  page,
  device,
}) => {
  const count = scaled(10_000, 1_000)
  await device.addAll(manyNotes(count))
  await page.goto(device.open)
  await expect(page.getByRole('option').first()).toHaveAttribute('aria-setsize', `${count}`)
  expect(await page.getByRole('option').count()).toBeLessThan(40)
  await page.getByRole('listbox').focus()
  await page.keyboard.press('End')
  await expect(page.getByRole('option', { selected: true })).toHaveAttribute(
    'aria-posinset',
    `${count}`,
  )
})

test('typing in a note of two megabytes is handled locally and saved', async ({ page, device }) => {
  const paragraph = 'Words that go on, as words do, from one end of the line to the other.\n'
  await device.add({ body: paragraph.repeat(Math.ceil(2_000_000 / paragraph.length)) })
  await page.goto(device.open)
  await text(page).focus()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('Fast. ')
  await expect.poll(async () => (await device.text()).slice(0, 11)).toBe('Fast. Words')
})

test('markup in a note, a tag, a title or a device name is never executed', async ({
  page,
  device,
  consoleErrors,
}) => {
  const payloads = [
    '<img src=x onerror="window.hit=1">',
    '<script>window.hit=1</script>',
    '"><svg onload=window.hit=1>',
    '[x](javascript:window.hit=1)',
    '<iframe srcdoc="<script>parent.hit=1</script>">',
  ]
  for (const payload of payloads) {
    await device.add({ body: `${payload}\n\n${payload}`, title: payload, tags: [payload] })
  }
  const members = threeMembers.map((member, at) => ({ ...member, name: payloads[at]! }))
  await device.proxy.setStatus({
    ...groupStatus(members, { trouble: payloads[0]! }),
    trouble: payloads[1]!,
  })
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto(device.open)
  await expect(page.getByRole('option')).toHaveCount(payloads.length)
  for (const option of await page.getByRole('option').all()) await option.click()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  expect(requests.filter((url) => !url.startsWith(new URL(device.open).origin))).toEqual([])
  expect(consoleErrors).toEqual([])
})

test('a link is opened only after its host was shown, and only if it is a web or mail address', async ({
  page,
  context,
  device,
}) => {
  await device.add({ body: '[bakery](https://bread.example/rye)\n\n[bad](file:///etc/passwd)' })
  await context.route('https://bread.example/**', (route) => route.fulfill({ body: 'bread' }))
  await page.goto(device.open)
  await text(page)
    .getByText('bakery')
    .click({ modifiers: ['ControlOrMeta'] })
  await expect(page.getByRole('dialog')).toContainText('bread.example')
  const opened = page.waitForEvent('popup')
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  expect((await opened).url()).toBe('https://bread.example/rye')
  await text(page)
    .getByText('bad', { exact: true })
    .click({ modifiers: ['ControlOrMeta'] })
  await expect(page.getByRole('dialog')).toContainText('Can’t open this link')
})

test('panes, widths, theme and the open note are as they were left', async ({ page, device }) => {
  await device.addAll(someNotes)
  await page.goto(device.open)
  await page.getByRole('option', { name: 'Garden, spring' }).click()
  await page.getByRole('separator', { name: 'List width' }).focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('ControlOrMeta+1')
  await expect(page.locator('[data-pane="sidebar"]')).toBeHidden()
  await page.reload()
  await expect(text(page)).toContainText('quince')
  await expect(page.locator('[data-pane="sidebar"]')).toBeHidden()
  expect((await page.locator('[data-pane="list"]').boundingBox())?.width).toBe(316)
})

test('in the desktop app the page uses the preload bridge and receives native menu commands', async ({
  page,
  device,
  consoleErrors,
}) => {
  await device.add({ body: 'over the bridge' })
  await page.exposeFunction('ask', (name: never, request: unknown) => device.call(name, request))
  await page.addInitScript(() => {
    const shell = window as unknown as Record<string, unknown>
    const listeners: ((id: string) => void)[] = []
    shell.choose = (id: string) => {
      for (const listener of listeners) listener(id)
    }
    shell.quire = {
      call: shell.ask,
      subscribe: () => () => {},
      export: async () => ({ ok: true, value: 'everything.zip' }),
      openLink: async () => {},
      menus: { setDisabled: async () => {}, onContextMenu: () => {}, onManual: () => {} },
      onCommand: (listener: (id: string) => void) => {
        listeners.push(listener)
        return () => {}
      },
    }
  })
  await page.goto(device.open.replace(/#.*/, ''))
  await expect(text(page)).toHaveText('over the bridge')
  await text(page).focus()
  await page.keyboard.press('Home')
  await page.keyboard.type('> ')
  await expect.poll(device.text).toBe('> over the bridge')
  const choose = (id: string) =>
    page.evaluate(
      (chosen) => (window as unknown as { choose(id: string): void }).choose(chosen),
      id,
    )
  await choose('files.export')
  await expect(page.getByText('Exported as everything.zip.')).toBeVisible()
  await choose('note.new')
  await expect(text(page)).toHaveText('Start writing.')
  await expect(text(page)).toBeFocused()
  expect(consoleErrors).toEqual([])
})

test('axe finds nothing in the main window, light and dark', async ({ page, device }) => {
  await device.addAll(someNotes)
  await device.addDevice('Desktop')
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await page.goto(device.open)
    await expect(text(page)).toBeVisible()
    const { violations } = await new AxeBuilder({ page }).analyze()
    expect(violations.map(({ id }) => id)).toEqual([])
  }
})

test('remote edits do not interrupt an IME composition', async ({ page, device }) => {
  const id = await device.add({ body: 'x' })
  await page.goto(device.open)
  await text(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  const keyboard = await page.context().newCDPSession(page)
  await keyboard.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 })
  await device.changeElsewhere(id, 0, 0, 'far ')
  await keyboard.send('Input.imeSetComposition', {
    text: 'にほ',
    selectionStart: 2,
    selectionEnd: 2,
  })
  expect(await textHere(page)).toBe('xにほ')
  await keyboard.send('Input.insertText', { text: '日本' })
  await expect.poll(device.text).toBe('far x日本')
  await expect(text(page)).toHaveText('far x日本')
})
