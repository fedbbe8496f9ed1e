import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { test } from './support/fixture.ts'
import { listed, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

/** Calls a function of `DesktopPreferences`, as the page does. */
function call(page: Page, name: string, ...args: unknown[]): Promise<unknown> {
  return page.evaluate(`quire.preferences.${name}(...${JSON.stringify(args)})`)
}

function menus(shell: Shell): Promise<Record<string, unknown>> {
  return shell.until('the menus', ({ electron, seen, findItem }) => {
    const menu = electron.Menu.getApplicationMenu()
    return (
      seen.trayMenu && {
        file: menu?.items[0]?.label.replace('&', ''),
        newNote: findItem(menu, 'note.new')?.accelerator,
        atLogin: findItem(menu, 'switch.atLogin')?.checked,
        quit: seen.trayMenu.items.at(-1)?.label,
      }
    )
  })
}

test('the window sets options, language and shortcuts; the menus follow, also after a restart', async ({
  machine,
}) => {
  machine.addTray()
  const shell = Shell.start(machine)
  const page = await shell.opened()
  expect(await menus(shell)).toEqual({
    file: 'File',
    newNote: 'CmdOrCtrl+N',
    atLogin: false,
    quit: 'Quit Quire',
  })

  await page.evaluate('void quire.preferences.onOptions((options) => { window.heard = options })')
  expect(await call(page, 'setOption', 'atLogin', true)).toMatchObject({ atLogin: true })
  await shell.choose('app', 'switch.keepsRunning')
  await expect.poll(() => page.evaluate('window.heard?.keepsRunning')).toBe(true)

  // Another app on this display has the quick note's keys.
  const rival = Shell.start(machine, ['--background', '--data-dir', join(machine.home, 'rival')], {
    prepare: ({ app, electron }) => {
      const ready = app.whenReady()
      app.whenReady = () => new Promise(() => undefined)
      return ready.then(() => electron.globalShortcut.register('Super+Alt+N', () => undefined))
    },
  })
  await rival.until('the keys', ({ electron }) =>
    electron.globalShortcut.isRegistered('Super+Alt+N'),
  )
  const declined = call(page, 'setOption', 'quickNoteKeys', true)
  expect(await shell.answer('OK')).toBe('Couldn’t set the quick note shortcut')
  expect(await declined).toMatchObject({ quickNoteKeys: false, keepsRunning: true })
  await expect(call(page, 'setOption', 'isOpenKeyAgreed', true)).rejects.toThrow('no such option')

  await shell.run(({ observe, windows }) =>
    observe(windows()[0].webContents, 'setIgnoreMenuShortcuts', (_result, isIgnored) => {
      globalThis.areShortcutsIgnored = isIgnored
    }),
  )
  await call(page, 'pauseShortcuts', true)
  expect(await shell.run(() => globalThis.areShortcutsIgnored)).toBe(true)
  await call(page, 'setShortcuts', { 'note.new': 'F7' })
  await call(page, 'setLanguage', 'en-XA')
  const changed = { file: '⟦File⟧', newNote: 'F7', atLogin: true, quit: '⟦Quit Quire~~⟧' }
  expect(await menus(shell)).toEqual(changed)
  await shell.quit()

  expect(await menus(Shell.start(machine, ['--background']))).toEqual(changed)
})

test('the window shows as under Wayland, undoes in a field, may go full screen, and saves as when Windows shuts down', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine, [], {
    // Under Wayland a hidden window may never get this event.
    prepare: ({ app }) =>
      app.on('browser-window-created', (_event, window) => {
        const emit = window.emit.bind(window)
        window.emit = (name, ...args) => name !== 'ready-to-show' && emit(name, ...args)
      }),
  })
  const page = await shell.opened()
  const window = await display.window('Quire')
  // No note exists yet, and on macOS Cmd+Z reaches a field only through the menu.
  const field = page.locator('[data-pane="list"] input').first()
  await field.pressSequentially('x')
  await shell.choose('app', 'edit.undo')
  await expect(field).toHaveValue('')
  await page.evaluate(() => document.body.requestFullscreen())
  await expect.poll(() => display.property(window, '_NET_WM_STATE')).toContain('FULLSCREEN')

  await type(page, 'the last words')
  const isDelayed = await shell.run(({ windows }) => {
    const event = new Event('query-session-end', { cancelable: true })
    windows()[0].emit(event.type, event)
    return event.defaultPrevented
  })
  expect(isDelayed).toBe(true)
  expect(await shell.app.ended).toBe(0)
  await listed(await Shell.start(machine).opened(), 'the last words')
})
