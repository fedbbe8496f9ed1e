import { expect, test } from '@playwright/test'
import { Machine, type Shell } from './shell.ts'

test.describe.configure({ timeout: 400_000 })

let machine: Machine
test.beforeEach(() => {
  machine = new Machine()
})
test.afterEach(async () => machine.close())

/** Calls a function of `DesktopPreferences`, as the page does. */
function call(shell: Shell, name: string, ...args: unknown[]): Promise<unknown> {
  const code = `quire.preferences.${name}(...${JSON.stringify(args)})`
  return shell.run(({ stand }, source) => stand.pages[0]?.evaluate(source), code)
}

function menus(shell: Shell) {
  return shell.run(({ stand }) => {
    const [file] = stand.menus.app?.items ?? []
    const items = Array.isArray(file?.submenu) ? file.submenu : []
    return {
      file: file?.label,
      newNote: items.find(({ id }) => id === 'note.new')?.accelerator,
      atLogin: items.find(({ id }) => id === 'switch.atLogin')?.checked,
      quit: stand.menus.tray?.items.at(-1)?.label,
    }
  })
}

test('the window sets options, language and shortcuts; the menus follow, also after a restart', async () => {
  const shell = machine.start()
  await shell.opened()
  await shell.until('the tray', ({ stand }) => stand.menus.tray)
  expect(await menus(shell)).toEqual({
    file: 'File',
    newNote: 'CmdOrCtrl+N',
    atLogin: false,
    quit: 'Quit Quire',
  })

  await shell.run(({ stand }) =>
    stand.pages[0]?.evaluate(
      'void quire.preferences.onOptions((options) => { window.heard = options })',
    ),
  )
  expect(await call(shell, 'setOption', 'atLogin', true)).toMatchObject({ atLogin: true })
  await shell.run(({ stand }) => stand.choose('app', 'switch.keepsRunning'))
  await shell.until('the page hears of it', ({ stand }) =>
    stand.pages[0]?.evaluate('window.heard?.keepsRunning'),
  )
  await shell.run(({ stand }) => Object.assign(stand, { areKeysTaken: true }).areKeysTaken)
  const declined = call(shell, 'setOption', 'quickNoteKeys', true)
  expect(await shell.answer('OK')).toBe('Couldn’t set the quick note shortcut')
  expect(await declined).toMatchObject({ quickNoteKeys: false, keepsRunning: true })
  await expect(call(shell, 'setOption', 'isOpenKeyAgreed', true)).rejects.toThrow('no such option')

  await call(shell, 'pauseShortcuts', true)
  expect(await shell.run(({ stand }) => stand.log)).toContain('menu shortcuts off')
  await call(shell, 'setShortcuts', { 'note.new': 'F7' })
  await call(shell, 'setLanguage', 'en-XA')
  const changed = { file: '⟦File⟧', newNote: 'F7', atLogin: true, quit: '⟦Quit Quire~~⟧' }
  expect(await menus(shell)).toEqual(changed)
  await shell.quit()

  const windowless = machine.start(['--background'], { ring: 1, hasTray: true })
  await windowless.until('the tray', ({ stand }) => stand.menus.tray)
  expect(await menus(windowless)).toEqual(changed)
})

test('the window shows under Wayland, undoes in a field, may go full screen, and saves when Windows shuts down', async () => {
  const shell = machine.start([], { ring: 1, isWayland: true })
  await shell.opened()
  await shell.until('the window is shown', ({ BrowserWindow }) =>
    BrowserWindow.getAllWindows()[0]?.isVisible(),
  )
  // No note exists yet, and on macOS Cmd+Z reaches a field only through the menu.
  await shell.run(async ({ stand }) => {
    await stand.pages[0]?.locator('[data-pane="list"] input').first().pressSequentially('x')
    stand.choose('app', 'edit.undo')
  })
  await shell.until(
    'the field is empty',
    async ({ stand }) =>
      (await stand.pages[0]?.locator('[data-pane="list"] input').first().inputValue()) === '',
  )
  const isFullScreen = await shell.run(({ stand }) =>
    stand.pages[0]?.evaluate(async () => {
      await document.body.requestFullscreen()
      return document.fullscreenElement !== null
    }),
  )
  expect(isFullScreen).toBe(true)

  const isDelayed = await shell.run(async ({ stand, BrowserWindow }) => {
    await stand.pages[0]?.locator('.cm-content').click()
    await stand.pages[0]?.keyboard.type('the last words')
    const event = new Event('query-session-end', { cancelable: true })
    BrowserWindow.getAllWindows()[0]?.emit(event.type, event)
    return event.defaultPrevented
  })
  expect([isDelayed, await shell.ended]).toEqual([true, 0])
  await machine
    .start()
    .until('the words', ({ stand }) =>
      stand.pages[0]?.getByText('the last words').first().isVisible(),
    )
})
