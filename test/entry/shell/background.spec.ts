/** What goes on without a window, and how the app ends when nobody asks it to. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { Machine, type Shell } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

let machine: Machine
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(async () => machine.close())

const tray = { ring: 1, hasTray: true } as const
const close = (shell: Shell) =>
  shell.run(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close())
const closed = (shell: Shell) =>
  shell.until(
    'no window is left',
    ({ BrowserWindow }) => BrowserWindow.getAllWindows().length === 0,
  )

async function type(shell: Shell, text: string): Promise<void> {
  await shell.until('the editor', ({ stand }) => stand.pages[0]?.locator('.cm-content').isVisible())
  await shell.run(async ({ stand }, typed) => {
    await stand.pages[0]?.locator('.cm-content').click()
    await stand.pages[0]?.keyboard.type(typed)
  }, text)
}

test('with Quire kept running, the window reopens at its position with its note', async () => {
  const shell = machine.start([], tray)
  await shell.opened()
  await type(shell, 'still open')
  const url = await shell.until('the address names the note', ({ stand }) => {
    const address = stand.pages[0]?.url() ?? ''
    return address.includes('#note=') ? address : null
  })
  const bounds = { x: 70, y: 80, width: 900, height: 700 }
  await shell.run(({ BrowserWindow }, bounds) => {
    BrowserWindow.getAllWindows()[0]?.setBounds(bounds)
  }, bounds)
  await shell.run(({ stand }) => stand.choose('app', 'switch.quickNoteKeys'))
  await close(shell)
  expect(await shell.answer('Keep running')).toContain('Keep Quire running')
  await closed(shell)

  await shell.run(({ stand }) => stand.choose('tray', 'Open Quire'))
  await shell.until('the note', ({ stand }, was) => stand.pages[0]?.url() === was, url)
  const windowBounds = await shell.run(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]?.getNormalBounds(),
  )
  expect(windowBounds).toEqual(bounds)

  // On macOS the menu is there without a window.
  await close(shell)
  await closed(shell)
  await shell.run(({ stand }) => stand.choose('app', 'note.new'))
  await shell.until('an empty note', ({ stand }) => stand.pages[0]?.url().includes('#') === false)
  await type(shell, 'a new one')
  await shell.until(
    'a note of its own',
    ({ stand }, was) => {
      const address = stand.pages[0]?.url() ?? was
      return address !== was && address.includes('#note=')
    },
    url,
  )
})

test('started at login Quire runs without a window, and a quick note leaves it so', async () => {
  const shell = machine.start(['--background'], tray)
  await shell.until('the tray', ({ stand }) => stand.menus.tray)
  expect(await machine.start(['--quick-note'], tray).ended).toBe(0)
  await type(shell, 'in passing')
  await close(shell)
  await closed(shell)
  // The next start of the icon finds it, and the note.
  expect(await machine.start([], tray).ended).toBe(0)
  await shell.until('the note', ({ stand }) =>
    stand.pages[0]?.getByText('in passing').first().isVisible(),
  )
})

test('started at login without a tray, the window is minimised, and a prompt brings it up', async () => {
  const shell = machine.start(['--background'])
  await shell.opened()
  const visible = await shell.until('the window is there', ({ BrowserWindow }) => {
    const window = BrowserWindow.getAllWindows()[0]
    return window?.isVisible() ? window.shown : null
  })
  expect(visible).toMatchObject({ minimised: true })
  await shell.run(({ stand }) =>
    stand.pages[0]?.evaluate(() => {
      const page = globalThis as unknown as { quire: { onLeaving(hand: unknown): void } }
      page.quire.onLeaving(async () => ({ notes: 1, why: 'The disk of this device waits.' }))
    }),
  )
  await shell.run(({ stand }) => stand.choose('tray', 'Quit Quire'))
  expect(await shell.answer('Discard changes')).toBe('A note isn’t saved yet')
  expect(await shell.ended).toBe(0)
})

test('a system shutdown waits for the last edits to be saved, without a prompt', async () => {
  const shell = machine.start()
  await shell.opened()
  await type(shell, 'the last words')
  const hasWaited = await shell.run(({ powerMonitor }) => {
    let isDelayed = false
    powerMonitor.emit('shutdown', {
      preventDefault: () => {
        isDelayed = true
      },
    })
    return isDelayed
  })
  expect(hasWaited).toBe(true)
  expect(await shell.ended).toBe(0)
  expect(existsSync(join(machine.notes, 'lock'))).toBe(false)
  const again = machine.start()
  await again.until('the words', ({ stand }) =>
    stand.pages[0]?.getByText('the last words').first().isVisible(),
  )
})

test('a click on the icon while Quire ends starts it anew', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.run(({ app, BrowserWindow }) => {
    BrowserWindow.getAllWindows()[0]?.once('closed', () => {
      app.emit('second-instance', {}, ['electron', 'project', '--quick-note'], '/', {})
      app.emit('second-instance', {}, ['electron', 'project', 'add', 'words'], '/', {})
    })
    app.quit()
  })
  expect(await shell.ended).toBe(0)
  expect(await shell.output).toBe('again: project --quick-note\n')
})

test('a folder that cannot be created and an unhandled error are both reported', async () => {
  const file = join(machine.home, 'file')
  writeFileSync(file, '')
  const rejected = machine.start(['--data-dir', join(file, 'notes')])
  expect(await rejected.answer('Quit')).toBe('Quire couldn’t start')
  expect(await rejected.ended).toBe(1)

  const shell = machine.start()
  await shell.opened()
  await shell.run(() => void Promise.reject(new Error('nobody awaits it')))
  await shell.answer('Copy details')
  expect(await shell.run(({ stand }) => stand.copied[0])).toContain('nobody awaits it')
  expect(await shell.answer('Quit')).toBe('Something went wrong')
  expect(await shell.ended).toBe(1)
})

test('a page that crashes repeatedly is no longer reloaded, and that is reported', async () => {
  const shell = machine.start()
  await shell.opened()
  // More often than it takes, for a busy machine may need a minute for a few deaths.
  const isPrompting = () =>
    shell.run(async ({ stand, BrowserWindow }) => {
      const isLoaded = BrowserWindow.getAllWindows()[0]?.webContents.isLoadingMainFrame() === false
      if (isLoaded) await stand.pages[0]?.goto('chrome://crash').catch(() => undefined)
      return stand.dialogs.length > 0
    })
  await expect.poll(isPrompting, { timeout: 0, intervals: [200] }).toBe(true)
  const detail = await shell.run(({ stand }) => stand.dialogs[0]?.detail)
  expect(detail).toContain('keeps crashing')
  expect(await shell.answer('Quit')).toBe('Something went wrong')
  expect(await shell.ended).toBe(1)
})
