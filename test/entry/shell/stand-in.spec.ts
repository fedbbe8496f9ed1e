/** The built main process and preload script, unchanged, over the stand-in for Electron: the tests that pass on the real one only with the fixes for crashes, the keyring and dialogs. They move there with those fixes. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@playwright/test'
import { Machine, type Shell } from './shell.ts'

// Each start is two programs; on a busy machine they take their time.
test.describe.configure({ timeout: 300_000 })

let machine: Machine
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(async () => machine.close())

async function typeNote(shell: Shell, text: string): Promise<void> {
  await shell.run(async ({ stand }, typed) => {
    await stand.pages[0]?.locator('.cm-content').click()
    await stand.pages[0]?.keyboard.type(typed)
  }, text)
  await shell.until('the note is saved', ({ stand }) =>
    stand.pages[0]?.getByText('Saved here').first().isVisible(),
  )
}

function textInEditor(shell: Shell, text: string): Promise<unknown> {
  return shell.until(
    `the editor shows ${text}`,
    ({ stand }, expected) =>
      stand.pages[0]?.locator('.cm-content').getByText(expected).first().isVisible(),
    text,
  )
}

test('a missing key ring always leaves a way to start without losing notes', async () => {
  const vault = (): string => {
    const text = readFileSync(join(machine.notes, 'identity/identity.json'), 'utf8')
    return JSON.parse(text).identity.key.vault
  }
  const quit = async (shell: Shell): Promise<void> => {
    expect(await shell.quit()).toBe(0)
  }
  // Without one nothing is written before the person has agreed.
  const none = machine.start([], { ring: null })
  expect(await none.answer('Quit')).toBe('Store this device’s key in a file?')
  expect(await none.ended).toBe(0)
  expect(existsSync(join(machine.notes, 'identity/identity.json'))).toBe(false)

  const retried = machine.start([], { ring: null })
  await retried.answer('Try again')
  expect(await retried.output).toMatch(/^again: /)

  const first = machine.start([], { ring: 1 })
  await first.opened()
  await typeNote(first, 'kept through it all')
  await quit(first)
  expect(vault()).toBe('system-key-ring')

  // Unlocking helps only a new process, so "Try again" starts one.
  const locked = machine.start([], { ring: null })
  await locked.until('the dialog', ({ stand }) => stand.dialogs.length === 1)
  await locked.run(({ stand }) => Object.assign(stand, { ring: 1 }).ring)
  expect(await locked.answer('Try again')).toBe('This device’s key is locked')
  expect(await locked.output).toMatch(/^again: /)

  const without = machine.start([], { ring: null })
  await without.answer('Create a new key')
  await without.answer('Store in a file')
  await without.opened()
  await textInEditor(without, 'kept through it all')
  await without.until('the caution', ({ stand }) =>
    stand.pages[0]?.getByText('can’t use the system’s keyring').isVisible(),
  )
  await quit(without)
  expect(vault()).toBe('file')

  const other = machine.start([], { ring: 2 })
  await other.opened()
  await quit(other)
  expect(vault()).toBe('system-key-ring')
})

test('a startup error is shown with a way to diagnose it, and leaves nothing locked', async () => {
  const broken = machine.start([], { ring: 1, refuses: 'tray' })
  expect(await broken.answer('Copy details')).toBe('Quire couldn’t start')
  await broken.answer('Open data folder')
  const { copied, opened } = await broken.run(({ stand }) => ({
    copied: stand.copied,
    opened: stand.opened,
  }))
  expect(copied[0]).toContain('the system refuses a tray icon')
  expect(opened).toEqual([machine.notes])
  const next = machine.start()
  await broken.answer('Quit')
  expect(await broken.ended).toBe(1)
  await next.kill()
  await machine.start().opened()
})

test('a window whose process dies comes back with its text', async () => {
  const shell = machine.start()
  await shell.opened()
  await typeNote(shell, 'typed before')
  // A note that the window is busy with when it dies counts as the cause, and is not opened again.
  await shell.until('the window is idle', ({ stand }) =>
    stand.pages[0]?.evaluate(() => !Object.keys(localStorage).join().includes('quire.busy.')),
  )
  await shell.run(({ stand }) => void stand.pages[0]?.goto('chrome://crash').catch(() => undefined))
  await shell.until('it died', ({ stand }) => stand.log.includes('page died'))
  await textInEditor(shell, 'typed before')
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
