/** Desktop integration: quick notes, links, windows, the tray, spelling, copying. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import {
  drawing,
  holdNotes,
  inEditor,
  listed,
  noteAddress,
  pasteFiles,
  type,
} from './support/page.ts'
import { Shell } from './support/shell.ts'

test('notes come from the quick window and from a terminal, and Escape loses none', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.choose('app', 'switch.quickNoteKeys')
  await shell.until('the shortcut', ({ electron }) =>
    electron.globalShortcut.isRegistered('Super+Alt+N'),
  )
  await display.keys('super+alt+n')
  await expect((await shell.opened(1)).locator('.cm-content')).toBeFocused()
  const quick = await shell.app.until('the quick window', async () => (await display.windows())[1])
  await display.focus(quick)
  await display.type('buy milk')
  await display.keys('Escape')
  await listed(page, 'buy milk')
  await display.closed(quick)

  const adding = machine.start(['add', 'and', 'eggs'])
  expect(await adding.output()).toBe('Added.\n')
  expect(await adding.ended).toBe(0)
  await listed(page, 'and eggs')

  await shell.quit()
  expect(await machine.start(['add', 'for later']).output()).toContain('when Quire starts next')
  await listed(await Shell.start(machine).opened(), 'for later')
})

test('a text from a terminal is kept while the running Quire does not answer', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await shell.app.api() // the socket for the terminal opens just after the window
  shell.app.child.kill('SIGSTOP')
  const output = await machine.start(['add', 'no hurry']).output()
  shell.app.child.kill('SIGCONT')
  expect(output).toContain('Saved.')
  await listed(page, 'no hurry')
})

test('a link opens its note in the Quire that runs, a window shows a note of its own, and all come back', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'one')
  const one = await noteAddress(page)
  await shell.choose('app', 'note.new')
  await page.waitForURL(({ hash }) => hash === '')
  await type(page, 'two')
  const two = await noteAddress(page, one)
  const main = await display.window('two · Quire')

  expect(await machine.start([`quire-note:${one.slice(one.lastIndexOf('=') + 1)}`]).ended).toBe(0)
  await page.waitForURL(one)
  await inEditor(page, 'one')
  await shell.choose('app', 'note.window')
  expect((await shell.opened(1)).url()).toBe(one)
  await page.goto(two)

  await display.xdotool('windowsize', main.id, 900, 700, 'windowmove', main.id, 70, 80)
  await shell.run(({ windows }) => windows()[1].setFullScreen(true))
  await shell.until('both windows have changed', ({ windows }) => {
    const { x, width } = windows()[0].getBounds()
    return x < 80 && width < 1_000 && windows()[1].isFullScreen()
  })
  const bounds = await display.bounds(main)
  await shell.quit()

  const again = Shell.start(machine)
  const restored = await display.window('two · Quire')
  await expect.poll(() => display.bounds(restored)).toEqual(bounds)
  const full = await display.window('one · Quire')
  await expect.poll(() => display.property(full, '_NET_WM_STATE')).toContain('FULLSCREEN')
  const addresses = await again.run(({ windows }) =>
    windows().map((each) => each.webContents.getURL()),
  )
  expect(addresses).toEqual([two, one])
})

test('details are copied, spell checking starts after consent, and the tray shows the sync status', async ({
  machine,
}) => {
  const requested: string[] = []
  const dictionaries = createServer((request, response) => {
    requested.push(request.url ?? '')
    response.writeHead(404).end()
  }).unref()
  await once(dictionaries.listen(0, '127.0.0.1'), 'listening')
  const shell = Shell.start(machine, [], {
    argument: `http://127.0.0.1:${(dictionaries.address() as AddressInfo).port}/`,
    // The test's server takes the place of Google's.
    prepare: ({ app }, address) =>
      app.on('session-created', (session) => {
        const set = session.setSpellCheckerDictionaryDownloadURL.bind(session)
        session.setSpellCheckerDictionaryDownloadURL = (url) =>
          set(url.includes('gvt1.com') ? address : url)
      }),
  })
  const page = await shell.opened()
  await shell.choose('app', 'status.details')
  const copy = page.getByRole('button', { name: 'Copy all' })
  // It says "Copied" for two seconds only, so the page records its labels.
  const labels = await copy.evaluateHandle((button) => {
    const seen: (string | null)[] = []
    const options = { subtree: true, childList: true, characterData: true }
    new MutationObserver(() => seen.push(button.textContent)).observe(button, options)
    return seen
  })
  await copy.click()
  await expect.poll(() => labels.jsonValue()).toContain('Copied')
  const { device } = await (await shell.app.api()).call('GET /v1/status')
  expect(await shell.run(({ electron }) => electron.clipboard.readText())).toContain(device.id)
  await page.keyboard.press('Escape')

  const isChecking = () =>
    shell.run(({ electron }) => electron.session.defaultSession.isSpellCheckerEnabled())
  expect(await isChecking()).toBe(false)
  await page.locator('.cm-content').click({ button: 'right' })
  await shell.choose('popup', 'Check spelling…')
  expect(requested).toEqual([])
  expect(await shell.answer('Download')).toContain('dictionaries')
  await expect.poll(isChecking).toBe(true)
  await expect.poll(() => requested[0]).toMatch(/^\/en-gb-.*\.bdic$/)
  dictionaries.close()

  expect(await shell.run(({ seen }) => seen.trayMenu?.items[0]?.label)).toMatch(
    /saved|safe|device|note/i,
  )
  await shell.choose('tray', 'Quit Quire')
  expect(await shell.app.ended).toBe(0)
})

test('closing a window with unsaved edits prompts, with options to wait or cancel', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await holdNotes(page, 2)
  await shell.closeWindow()
  expect(await shell.answer('Cancel')).toBe('2 notes aren’t saved yet')
  expect(await machine.display.windows()).toHaveLength(1)
  await shell.run(({ app }) => app.quit())
  await shell.question()
  await holdNotes(page, 1)
  await shell.answer('Wait')
  await shell.until('the third question', ({ seen }) => seen.questions.length === 3)
  expect(await shell.answer('Discard changes')).toBe('A note isn’t saved yet')
  expect(await shell.app.ended).toBe(0)
})

test('the prompt about unsaved edits closes once they are saved, and the app quits', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await holdNotes(page, 1)
  await shell.run(({ app }) => app.quit())
  await machine.display.dialog()
  await holdNotes(page, 0)
  expect(await shell.app.ended).toBe(0)
})

test('closing or quitting asks while a pasted file is being added, and quits once it is linked', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'Garden')
  await page.evaluate(`{
    const read = Blob.prototype.arrayBuffer
    const allowed = new Promise((resolve) => { globalThis.allowReading = resolve })
    Blob.prototype.arrayBuffer = function () { return allowed.then(() => read.call(this)) }
  }`)
  await pasteFiles(page, [drawing])
  await expect(page.locator('.saved-button')).toContainText('Not saved yet')
  await shell.closeWindow()
  expect(await shell.answer('Cancel')).toBe('A note isn’t saved yet')
  await shell.run(({ app }) => app.quit())
  await machine.display.dialog()
  await page.evaluate('allowReading()')
  expect(await shell.app.ended).toBe(0)
  await (await Shell.start(machine).opened()).locator('.cm-content img[src]').first().waitFor()
})

test('a slow window triggers a prompt that lasts until it responds', async ({ machine }) => {
  const shell = Shell.start(machine)
  await shell.opened()
  const renderer = await shell.run(({ windows }) => windows()[0].webContents.getOSProcessId())
  process.kill(renderer, 'SIGSTOP')
  await shell.run(({ app }) => app.quit())
  expect((await shell.question()).detail).toContain('The window isn’t responding.')
  await machine.display.dialog()
  process.kill(renderer, 'SIGCONT')
  expect(await shell.app.ended).toBe(0)
})
