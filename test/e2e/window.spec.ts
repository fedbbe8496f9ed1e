import AxeBuilder from '@axe-core/playwright'
import { expect, type Page, test } from '@playwright/test'
import { type FakeMain, responseOf, startFakeMain } from './support/fake-main.ts'
import { groups, manyNotes, someNotes } from './support/worlds.ts'

/** The window by itself, in front of a main process that does what it is told. */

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
})

const text = (page: Page) => page.locator('.cm-content')
const textHere = (page: Page) =>
  page.evaluate(() => document.querySelector('.cm-content')?.textContent)
const noteText = (at = 0) => [...main.notes.all.values()].at(at)?.text.toString()

test('a fresh install shows one empty page with the cursor in it, and keeps it from the first letter on', async ({
  page,
}) => {
  main.setStatus(groups.firstRun)
  await page.goto(main.open)
  await expect(text(page)).toBeFocused()
  await expect(page.getByText('Start writing.')).toBeVisible()
  expect(main.notes.all.size).toBe(0)
  await page.keyboard.type('Milk and eggs')
  await expect.poll(() => noteText()).toBe('Milk and eggs')
  expect(main.notes.all.size).toBe(1)
  await expect(page.getByRole('option', { name: 'Milk and eggs' })).toBeVisible()
  expect(complaints).toEqual([])
})

test('the token leaves the address at once and survives a reload of the tab', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  await expect(text(page)).toBeVisible()
  expect(page.url()).not.toContain('token')
  await page.reload()
  await expect(text(page)).toBeVisible()
})

test('without a token the page asks for the address, and a pasted one opens it', async ({
  page,
}) => {
  main.notes.add({ body: 'hello' })
  await page.goto(main.open.replace(/#.*/, ''))
  const field = page.getByLabel('Quire’s startup link')
  await field.fill('nothing of use')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('alert')).toContainText('link is incomplete')
  await field.fill(main.open)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('option', { name: 'hello' })).toBeVisible()
})

test('remote edits show during typing, and the cursor stays with its text', async ({ page }) => {
  const id = main.notes.add({ body: 'one two' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('!')
  await expect.poll(() => noteText()).toBe('one two!')
  main.notes.changeElsewhere(id, '22', 0, 0, 'zero ')
  await expect(text(page)).toHaveText('zero one two!')
  await page.keyboard.type('?')
  await expect.poll(() => noteText()).toBe('zero one two!?')
  await expect(page.getByText('Being edited on Desktop')).toBeVisible()
})

test('undo takes back what was typed here, and nothing of what others wrote', async ({ page }) => {
  const id = main.notes.add({ body: 'base' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type(' mine')
  await expect.poll(() => noteText()).toBe('base mine')
  main.notes.changeElsewhere(id, '22', 0, 0, 'theirs ')
  await expect(text(page)).toHaveText('theirs base mine')
  await page.keyboard.press('Control+z')
  await expect.poll(() => noteText()).toBe('theirs base')
  await page.keyboard.press('Control+Shift+z')
  await expect.poll(() => noteText()).toBe('theirs base mine')
})

test('keystrokes typed while disconnected are kept, reported as kept, and sent on reconnecting', async ({
  page,
}) => {
  const id = main.notes.add({ body: 'before' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  main.cut()
  await expect(page.getByText('Lost connection to Quire.')).toBeVisible()
  await page.keyboard.type(' and after')
  await expect(page.getByText('Keep this window open')).toBeVisible()
  main.notes.changeElsewhere(id, '22', 0, 0, '> ')
  main.listen()
  await page
    .getByRole('button', { name: 'Try again' })
    .click({ timeout: 2_000 })
    .catch(() => {})
  await expect.poll(() => noteText()).toBe('> before and after')
  await expect(text(page)).toHaveText('> before and after')
  await expect(page.getByText('Lost connection to Quire')).toBeHidden()
})

test('a title typed while disconnected is kept and sent on reconnecting', async ({ page }) => {
  const id = main.notes.add({ body: 'text', title: 'Before' })
  await page.goto(main.open)
  await expect(text(page)).toHaveText('text')
  main.cut()
  await expect(page.getByText('Lost connection to Quire')).toBeVisible()
  await page.getByLabel('Title').fill('After')
  await text(page).click()
  await expect(page.getByLabel('Title')).toHaveValue('After')
  main.listen()
  await expect.poll(() => main.notes.all.get(id)?.title, { timeout: 15_000 }).toBe('After')
  await expect(page.getByLabel('Title')).toHaveValue('After')
})

test('a main process that was restarted and counts anew gets the kept keystrokes once', async ({
  page,
}) => {
  main.notes.add({ body: 'before' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('!')
  await expect.poll(() => noteText()).toBe('before!')
  main.cut()
  await expect(page.getByText('Lost connection to Quire')).toBeVisible()
  await page.keyboard.type('?')
  main.notes.forgetVersions()
  main.listen()
  await expect.poll(() => noteText(), { timeout: 15_000 }).toBe('before!?')
})

test('a text of CR LF lines comes through editing with its line ends whole', async ({ page }) => {
  main.notes.add({ body: 'one\r\ntwo\r\n' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+Home')
  await page.keyboard.press('End')
  await page.keyboard.type('!')
  await page.keyboard.press('Enter')
  await page.keyboard.type('more')
  await expect.poll(() => noteText()).toBe('one!\r\nmore\r\ntwo\r\n')
  await page.keyboard.press('Home')
  await page.keyboard.press('Backspace')
  await expect.poll(() => noteText()).toBe('one!more\r\ntwo\r\n')
  await page.keyboard.press('End')
  await page.keyboard.press('Delete')
  await expect.poll(() => noteText()).toBe('one!moretwo\r\n')
})

test('an empty line of a CR LF text is as high as the others', async ({ page }) => {
  main.notes.add({ body: 'one\r\n\r\ntwo\r\n' })
  await page.goto(main.open)
  const height = async (at: number) =>
    (await page.locator('.cm-line').nth(at).boundingBox())?.height
  await expect.poll(async () => (await height(1)) === (await height(2))).toBe(true)
})

test('everything by keyboard: write, find, switch, pin, tag, trash, undo, restore', async ({
  page,
}) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.keyboard.press('Alt+n')
  await expect(text(page)).toBeFocused()
  await page.keyboard.type('Keyboard only')
  await expect(page.getByRole('option', { name: 'Keyboard only' })).toBeVisible()
  await page.keyboard.press('Control+d')
  await expect(page.getByText('Pinned to the top.')).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('edit tags')
  await page.keyboard.press('Enter')
  await page.keyboard.type('hands')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: '#hands' })).toBeVisible()
  await page.keyboard.press('Control+p')
  await page.keyboard.type('bicyc')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('Rear hub')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('Control+Shift+F')
  await page.keyboard.type('quince')
  await expect(page.getByRole('option', { name: /Garden/ })).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('quince')
  await page.keyboard.press('Control+Backspace')
  await expect(page.getByText('Moved to Trash.')).toBeVisible()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('show trash')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Trash' })).toBeVisible()
  expect(complaints).toEqual([])
})

test('the command palette finds notes by part of their title', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  await expect(page.getByRole('option').first()).toBeVisible()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('bicyc')
  await page.keyboard.press('Enter')
  await expect(text(page)).toContainText('Rear hub')
  await expect(text(page)).toBeFocused()
  await page.keyboard.press('Control+k')
  await page.keyboard.type('zzz')
  await expect(page.getByText('No results for “zzz”')).toBeVisible()
  expect(complaints).toEqual([])
})

test('F6 cycles through the panes', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  await text(page).click()
  const pane = () =>
    page.evaluate(() => document.activeElement?.closest<HTMLElement>('[data-pane]')?.dataset.pane)
  const seen: (string | undefined)[] = []
  for (let at = 0; at < 3; at += 1) {
    await page.keyboard.press('F6')
    seen.push(await pane())
  }
  expect(seen).toEqual(['sidebar', 'list', 'main'])
  await page.keyboard.press('F6')
  await expect(page.getByRole('button', { name: /^All notes/ })).toBeFocused()
  await page.keyboard.press('F6')
  await expect(page.getByRole('listbox')).toBeFocused()
})

test('the arrow keys walk the list, and Enter goes into the text', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  const list = page.getByRole('listbox')
  await list.focus()
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('option', { selected: true })).toContainText('Reading list')
  await page.keyboard.press('Enter')
  await expect(text(page)).toBeFocused()
  await expect(text(page)).toContainText('Peregrine')
})

test('find counts and walks the matches, and what is typed at once goes into its field', async ({
  page,
}) => {
  main.notes.add({ body: 'flour, water, Flour, salt, flour' })
  await page.goto(main.open)
  await text(page).focus()
  await page.keyboard.press('Control+f')
  await page.keyboard.type('flour')
  await expect(page.getByText('3 matches')).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(page.getByText('1 of 3')).toBeVisible()
  await page.getByRole('button', { name: 'Match case' }).click()
  await expect(page.locator('.find-count')).toHaveText(/(1 of 2|2 matches)/)
  await page.getByRole('button', { name: 'Replace', exact: true }).click()
  await page.getByLabel('Replace with').fill('rye')
  await page.getByRole('button', { name: 'Replace all', exact: true }).click()
  await expect.poll(() => noteText()).toBe('rye, water, Flour, salt, rye')
  await page.getByLabel('Find in this note').press('Escape')
  await expect(text(page)).toBeFocused()
})

test('a line that is written from right to left hangs, and has its bar, on the right', async ({
  page,
}) => {
  main.notes.add({ body: '- \u05e9\u05dc\u05d5\u05dd\n> \u05e9\u05dc\u05d5\u05dd\n- left' })
  await page.goto(main.open)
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

test('the mark of a nested item stands under the words of the item above, also behind a Tab', async ({
  page,
}) => {
  main.notes.add({ body: '- one\n  - two\n\t- three' })
  await page.goto(main.open)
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
}) => {
  const tags = ['alphabet of trees', 'birds of the north', 'cake', 'dunes']
  main.notes.add({ body: 'word', tags, notebook: 'Walks through the northern woods' })
  await page.setViewportSize({ width: 930, height: 700 })
  await page.goto(main.open)
  const tag = (name: string) => page.locator('.tags').getByRole('button', { name: `#${name}` })
  await page.getByRole('button', { name: '+4' }).click()
  for (const name of tags) await expect(tag(name)).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: 'Less' }).click()
  await expect(tag('cake')).toBeHidden()
  await page.setViewportSize({ width: 1900, height: 700 })
  await expect(tag('cake')).toBeVisible()
})

test('bold, italic and link as Markdown', async ({ page }) => {
  main.notes.add({ body: 'word' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+a')
  await page.keyboard.press('Control+b')
  await expect.poll(() => noteText()).toBe('**word**')
  await page.keyboard.press('Control+i')
  await expect.poll(() => noteText()).toBe('***word***')
  await page.keyboard.press('Control+i')
  await page.keyboard.press('Control+b')
  await expect.poll(() => noteText()).toBe('word')
  await page.keyboard.press('Control+k')
  await expect.poll(() => noteText()).toBe('[word]()')
})

test('ten thousand notes: the list scrolls, and only what is seen is built', async ({ page }) => {
  for (const note of manyNotes(10_000)) main.notes.add(note)
  await page.goto(main.open)
  await expect(page.getByRole('option').first()).toHaveAttribute('aria-setsize', '10000')
  expect(await page.getByRole('option').count()).toBeLessThan(40)
  await page.getByRole('listbox').focus()
  await page.keyboard.press('End')
  await expect(page.getByRole('option', { selected: true })).toHaveAttribute(
    'aria-posinset',
    '10000',
  )
})

test('two megabytes: typing stays local and arrives', async ({ page }) => {
  const paragraph = 'Words that go on, as words do, from one end of the line to the other.\n'
  main.notes.add({ body: paragraph.repeat(Math.ceil(2_000_000 / paragraph.length)) })
  await page.goto(main.open)
  await text(page).focus()
  await page.keyboard.type('Fast. ')
  await expect.poll(() => noteText()?.slice(0, 11)).toBe('Fast. Words')
})

test('markup in a note, a tag, a title or a device name is never executed', async ({ page }) => {
  const payloads = [
    '<img src=x onerror="window.hit=1">',
    '<script>window.hit=1</script>',
    '"><svg onload=window.hit=1>',
    '[x](javascript:window.hit=1)',
    '<iframe srcdoc="<script>parent.hit=1</script>">',
  ]
  for (const payload of payloads) {
    main.notes.add({ body: `${payload}\n\n${payload}`, title: payload, tags: [payload] })
  }
  main.setStatus({
    sentence: payloads[0]!,
    trouble: payloads[1]!,
    members: groups.allHere.members.map((member, at) => ({ ...member, name: payloads[at]! })),
  })
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.goto(main.open)
  await expect(page.getByRole('option')).toHaveCount(payloads.length)
  for (const option of await page.getByRole('option').all()) await option.click()
  await page.getByRole('button', { name: 'Manage devices' }).click()
  expect(await page.evaluate(() => 'hit' in window)).toBe(false)
  expect(requests.filter((url) => !url.startsWith(new URL(main.open).origin))).toEqual([])
  expect(complaints).toEqual([])
})

test('a link is opened only after its host was shown, and only if it is a web or mail address', async ({
  page,
  context,
}) => {
  main.notes.add({ body: '[bakery](https://bread.example/rye)\n\n[bad](file:///etc/passwd)' })
  await context.route('https://bread.example/**', (route) => route.fulfill({ body: 'bread' }))
  await page.goto(main.open)
  await text(page)
    .getByText('bakery')
    .click({ modifiers: ['Control'] })
  await expect(page.getByRole('dialog')).toContainText('bread.example')
  const opened = page.waitForEvent('popup')
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  expect((await opened).url()).toBe('https://bread.example/rye')
  await text(page)
    .getByText('bad', { exact: true })
    .click({ modifiers: ['Control'] })
  await expect(page.getByRole('dialog')).toContainText('Can’t open this link')
})

test('panes, widths, theme and the open note are as they were left', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  await page.goto(main.open)
  await page.getByRole('option', { name: 'Garden, spring' }).click()
  await page.getByRole('separator', { name: 'List width' }).focus()
  await page.keyboard.press('ArrowRight')
  await page.keyboard.press('Control+1')
  await expect(page.locator('[data-pane="sidebar"]')).toBeHidden()
  await page.reload()
  await expect(text(page)).toContainText('quince')
  await expect(page.locator('[data-pane="sidebar"]')).toBeHidden()
  expect((await page.locator('[data-pane="list"]').boundingBox())?.width).toBe(316)
})

test('in the desktop app the page uses the preload bridge and receives native menu commands', async ({
  page,
}) => {
  main.notes.add({ body: 'over the bridge' })
  await page.exposeFunction('ask', (name: never, request: unknown) =>
    responseOf(main, name, request),
  )
  await page.addInitScript(() => {
    const shell = window as unknown as Record<string, unknown>
    shell.quire = {
      call: shell.ask,
      subscribe: () => () => {},
      export: async () => ({ ok: true, value: 'everything.zip' }),
      openLink: async () => {},
      onCommand: (listener: unknown) => {
        shell.choose = listener
        return () => {}
      },
    }
  })
  await page.goto(main.open.replace(/#.*/, ''))
  await expect(text(page)).toHaveText('over the bridge')
  await text(page).focus()
  await page.keyboard.type('> ')
  await expect.poll(() => noteText()).toBe('> over the bridge')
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
  expect(complaints).toEqual([])
})

test('axe finds nothing in the main window, light and dark', async ({ page }) => {
  for (const note of someNotes) main.notes.add(note)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await page.goto(main.open)
    await expect(text(page)).toBeVisible()
    const { violations } = await new AxeBuilder({ page }).analyze()
    expect(violations.map(({ id }) => id)).toEqual([])
  }
})

test('a composed word is not cut by what others write', async ({ page }) => {
  const id = main.notes.add({ body: 'x' })
  await page.goto(main.open)
  await text(page).click()
  await page.keyboard.press('Control+End')
  const keyboard = await page.context().newCDPSession(page)
  await keyboard.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 })
  main.notes.changeElsewhere(id, '22', 0, 0, 'far ')
  await keyboard.send('Input.imeSetComposition', {
    text: 'にほ',
    selectionStart: 2,
    selectionEnd: 2,
  })
  expect(await textHere(page)).toBe('xにほ')
  await keyboard.send('Input.insertText', { text: '日本' })
  await expect.poll(() => noteText()).toBe('far x日本')
  await expect(text(page)).toHaveText('far x日本')
})
