/** What people expect of a desktop app: quick notes, links, windows, the tray, spelling, copying. */
import { expect, test } from '@playwright/test'
import { Machine, type Shell } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

let machine: Machine
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(async () => machine.close())

function listed(shell: Shell, title: string): Promise<unknown> {
  return shell.until(
    `the list has ${title}`,
    ({ stand }, expected) =>
      stand.pages[0]?.locator('[data-pane="list"]').getByText(expected).first().isVisible(),
    title,
  )
}

test('notes come from the quick window and from a terminal, and Escape loses none', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(({ stand }) => stand.choose('app', 'switch.quickNoteKeys'))
  await shell.until('the shortcut', ({ stand }) => stand.shortcuts.has('Super+Alt+N'))
  await shell.run(({ stand }) => stand.shortcuts.get('Super+Alt+N')?.())
  await shell.until('the quick window', ({ stand }) =>
    stand.pages[1]?.locator('.cm-content').isVisible(),
  )
  await shell.run(async ({ stand, BrowserWindow }) => {
    await stand.pages[1]?.locator('.cm-content').click()
    await stand.pages[1]?.keyboard.type('buy milk')
    const input = { type: 'keyDown', key: 'Escape', isComposing: false }
    BrowserWindow.getAllWindows()[1]?.webContents.emit('before-input-event', {}, input)
  })
  await listed(shell, 'buy milk')
  await shell.until('it closed', ({ stand }) => stand.pages.length === 1)

  const adding = machine.start(['add', 'and', 'eggs'])
  expect(await adding.output).toBe('Added.\n')
  expect(await adding.ended).toBe(0)
  await listed(shell, 'and eggs')

  await shell.quit()
  expect(await machine.start(['add', 'for later']).output).toContain('when Quire starts next')
  const again = machine.start()
  await again.opened()
  await listed(again, 'for later')
})

test('a text from a terminal is kept while the running Quire does not answer', async () => {
  const shell = machine.start()
  await shell.opened()
  shell.child.kill('SIGSTOP')
  const output = await machine.start(['add', 'no hurry']).output
  shell.child.kill('SIGCONT')
  expect(output).toContain('Saved.')
  await listed(shell, 'no hurry')
})

test('a link opens its note in the Quire that runs, a window shows a note of its own, and all come back', async () => {
  const shell = machine.start()
  await shell.opened()
  const write = (text: string) =>
    shell.run(async ({ stand }, typed) => {
      stand.choose('app', 'note.new')
      await stand.pages[0]?.locator('.cm-content').click()
      await stand.pages[0]?.keyboard.type(typed)
    }, text)
  const address = (wasNot: string) =>
    shell.until(
      'the address names the note',
      ({ stand }, before) => {
        const url = stand.pages[0]?.url() ?? ''
        return url.includes('#note=') && url !== before ? url : null
      },
      wasNot,
    )
  await write('one')
  const one = await address('')
  await write('two')
  const two = await address(one)
  const id = one.slice(one.indexOf('=') + 1)

  expect(await machine.start([`quire-note:${id}`]).ended).toBe(0)
  await shell.until('the link was followed', ({ stand }, url) => stand.pages[0]?.url() === url, one)
  await shell.run(({ stand }) => stand.choose('app', 'note.window'))
  await shell.until('its own window', ({ stand }, url) => stand.pages[1]?.url() === url, one)
  await shell.run(({ stand }, url) => stand.pages[0]?.goto(url), two)

  const bounds = { x: 70, y: 80, width: 900, height: 700 }
  await shell.run(({ BrowserWindow }, bounds) => {
    const [first, second] = BrowserWindow.getAllWindows()
    first?.setBounds(bounds)
    second?.setFullScreen(true)
  }, bounds)
  await shell.quit()
  const again = machine.start()
  await again.until('both windows', ({ stand }) =>
    [0, 1].every((at) => stand.pages[at]?.url().includes('#note=')),
  )
  const windows = await again.run(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows().map((window) => ({
      url: window.webContents.page?.url(),
      bounds: window.getNormalBounds(),
      full: window.isFullScreen(),
    })),
  )
  expect(windows).toMatchObject([
    { url: two, bounds, full: false },
    { url: one, full: true },
  ])
})

test('details are copied, spell checking starts after consent, and the tray shows the sync status', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(({ stand }) => stand.choose('app', 'status.details'))
  await shell.until('the details', async ({ stand }) => {
    await stand.pages[0]?.getByRole('button', { name: 'Copy all' }).click({ timeout: 1_000 })
    return stand.pages[0]?.getByRole('button', { name: 'Copied' }).isVisible()
  })

  expect(await shell.run(({ stand }) => stand.spelling.enabled)).toBe(false)
  await shell.run(({ stand, BrowserWindow }) => {
    const editFlags = { canCut: true, canCopy: true, canPaste: true }
    const params = {
      isEditable: true,
      misspelledWord: '',
      linkURL: '',
      selectionText: '',
      editFlags,
    }
    BrowserWindow.getAllWindows()[0]?.webContents.emit('context-menu', {}, params)
    stand.choose('popup', 'Check spelling…')
  })
  expect(await shell.answer('Download')).toContain('dictionaries')
  await shell.until('it is on', ({ stand }) => stand.spelling.enabled)
  expect(await shell.run(({ stand }) => stand.spelling.loaded)).toEqual(['en-GB'])

  const tray = await shell.run(({ stand }) => stand.menus.tray?.items[0]?.label)
  expect(tray).toMatch(/saved|safe|device|note/i)
  await shell.run(({ stand }) => stand.choose('tray', 'Quit Quire'))
  expect(await shell.ended).toBe(0)
})

test('closing a window with unsaved edits prompts, with options to wait or cancel', async () => {
  const shell = machine.start()
  await shell.opened()
  const hold = (notes: number) =>
    shell.run(
      ({ stand }, held) =>
        stand.pages[0]?.evaluate((left) => {
          const response =
            left === 0 ? null : { notes: left, why: 'The disk of this device waits.' }
          const page = globalThis as unknown as { quire: { onLeaving(hand: unknown): void } }
          page.quire.onLeaving(async () => response)
        }, held),
      notes,
    )
  await hold(2)
  await shell.run(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close())
  expect(await shell.answer('Cancel')).toBe('2 notes aren’t saved yet')
  expect(await shell.run(({ BrowserWindow }) => BrowserWindow.getAllWindows().length)).toBe(1)
  await shell.run(({ app }) => app.quit())
  await shell.until('it is asked again', ({ stand }) => stand.dialogs.length === 1)
  await hold(0)
  await shell.answer('Wait')
  expect(await shell.ended).toBe(0)
})

test('a slow window triggers a prompt that lasts until it responds', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(({ stand }) =>
    stand.pages[0]?.evaluate(() => {
      const page = globalThis as unknown as {
        quire: { onLeaving(hand: unknown): void }
        answer(left: null): void
      }
      const response = new Promise((resolve) => {
        page.answer = resolve
      })
      page.quire.onLeaving(() => response)
    }),
  )
  await shell.run(({ app }) => app.quit())
  await shell.until('the question', ({ stand }) => stand.dialogs.length === 1)
  await shell.run(({ stand }) =>
    stand.pages[0]?.evaluate(() =>
      (globalThis as unknown as { answer(left: null): void }).answer(null),
    ),
  )
  expect(await shell.ended).toBe(0)
})
