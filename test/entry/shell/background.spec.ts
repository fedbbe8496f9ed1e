/** What the app does without a window, and how it exits without a user's request. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { test } from './support/fixture.ts'
import { holdNotes, listed, noteAddress, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

async function closed(shell: Shell): Promise<void> {
  await shell.until('no window is left', ({ windows }) => windows().length === 0)
  await expect.poll(() => shell.app.pages()).toHaveLength(0)
}

test('with Quire kept running, the window reopens at its position with its note', async ({
  machine,
}) => {
  machine.addTray()
  const { display } = machine
  const shell = Shell.start(machine)
  const page = await shell.opened()
  await type(page, 'still open')
  const url = await noteAddress(page)
  const window = await display.window('still open · Quire')
  await display.xdotool('windowsize', window.id, 900, 700, 'windowmove', window.id, 70, 80)
  await shell.until('the window has moved', ({ windows }) => {
    const { x, width } = windows()[0].getBounds()
    return x < 80 && width < 1_000
  })
  const bounds = await display.bounds(window)
  await shell.choose('app', 'switch.quickNoteKeys')
  await shell.closeWindow()
  expect(await shell.answer('Keep running')).toContain('Keep Quire running')
  await closed(shell)

  await shell.choose('tray', 'Open Quire')
  expect((await shell.opened()).url()).toBe(url)
  const reopened = await display.window('still open · Quire')
  await expect.poll(() => display.bounds(reopened)).toEqual(bounds)

  // On macOS the menu is there without a window.
  await shell.closeWindow()
  await closed(shell)
  await shell.choose('app', 'note.new')
  const next = await shell.opened()
  await next.waitForURL(({ hash }) => hash === '')
  await type(next, 'a new one')
  await noteAddress(next, url)
})

test('started at login Quire runs without a window, and a quick note leaves it so', async ({
  machine,
}) => {
  machine.addTray()
  const shell = Shell.start(machine, ['--background'])
  await shell.until('the tray', ({ seen }) => seen.trayMenu !== null)
  expect(await machine.display.windows()).toEqual([])
  expect(await machine.start(['--quick-note']).ended).toBe(0)
  await type(await shell.opened(), 'in passing')
  await shell.closeWindow()
  await closed(shell)
  // The next start of the icon finds it, and the note.
  expect(await machine.start().ended).toBe(0)
  await listed(await shell.opened(), 'in passing')
})

test('started at login without a tray, the window is minimized, takes keys when it returns, and a prompt still shows', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine, ['--background'])
  const page = await shell.opened()
  const window = await display.window('Quire')
  await expect.poll(() => display.property(window, 'WM_STATE')).toContain('Iconic')
  for (const [keys, title] of [
    ['Back', 'Back'],
    [' again', 'Back again'],
  ]) {
    await display.focus(window)
    await shell.until('the keyboard', ({ windows }) => windows()[0].webContents.isFocused())
    await display.type(keys)
    await display.window(`${title} · Quire`)
    await display.xdotool('windowminimize', window.id)
    await shell.until('the window is minimized', ({ windows }) => windows()[0].isMinimized())
  }
  await holdNotes(page, 1)
  await shell.choose('tray', 'Quit Quire')
  expect(await shell.answer('Discard changes')).toBe('A note isn’t saved yet')
  expect(await shell.app.ended).toBe(0)
})

test('Quire quits cleanly when the answer to its prompt arrives while the window moves', async ({
  machine,
}) => {
  const { display } = machine
  const shell = Shell.start(machine)
  await holdNotes(await shell.opened(), 1)
  const window = await display.window('Quire')
  // Electron delivers an answer with whatever runs next. Here that is always the window's event.
  await shell.run(({ electron: { dialog }, windows }) => {
    const show = dialog.showMessageBox
    dialog.showMessageBox = async (...args) => {
      const answer = await show(...args)
      await new Promise((resolve) => windows()[0].once('move', resolve))
      return answer
    }
  })
  await shell.choose('tray', 'Quit Quire')
  await shell.answer('Discard changes')
  await shell.until('the answer', ({ seen }) => seen.questions[0].answer)
  await display.xdotool('windowmove', window.id, 70, 80)
  expect(await shell.app.ended).toBe(0)
})

test('a system shutdown waits for the last edits to be saved, without a prompt', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  await type(await shell.opened(), 'the last words')
  const hasWaited = await shell.run(({ electron }) => {
    const event = new Event('shutdown', { cancelable: true })
    electron.powerMonitor.emit(event.type, event)
    return event.defaultPrevented
  })
  expect(hasWaited).toBe(true)
  expect(await shell.app.ended).toBe(0)
  expect(existsSync(join(machine.notes, 'lock'))).toBe(false)
  await listed(await Shell.start(machine).opened(), 'the last words')
})

test('a click on the icon while Quire ends starts it anew, with the arguments in their order', async ({
  machine,
}) => {
  const { display } = machine
  const folder = ['--data-dir', machine.notes]
  const shell = Shell.start(machine, folder)
  await shell.opened()
  await shell.run(({ app, observe }) => {
    globalThis.relaunches = []
    observe(app, 'relaunch', (_result, { args }) => globalThis.relaunches.push(args))
    app.once('will-quit', (event) => event.preventDefault())
    app.quit()
  })
  await closed(shell)
  await machine.start([...folder, 'add', 'words']).ended
  const click = machine.start([...folder, '--quick-note'], { showsPages: true })
  expect(await click.ended).toBe(0)
  const relaunches = await shell.until(
    'a relaunch',
    () => globalThis.relaunches.length > 0 && globalThis.relaunches,
  )
  expect(relaunches).toEqual([click.child.spawnargs.slice(1)])
  expect(await shell.quit()).toBe(0)
  const quick = await display.window(/Quire$/)
  await expect.poll(() => display.property(quick, '_NET_WM_STATE')).toContain('ABOVE')
})

test('a folder that cannot be created and an unhandled error are both reported', async ({
  machine,
}) => {
  const file = join(machine.home, 'file')
  writeFileSync(file, '')
  const rejected = Shell.start(machine, ['--data-dir', join(file, 'notes')])
  expect(await rejected.answer('Quit')).toBe('Quire couldn’t start')
  expect(await rejected.app.ended).toBe(1)

  const shell = Shell.start(machine)
  await shell.opened()
  await shell.until(
    'the end of the start',
    ({ electron }) => electron.powerMonitor.listenerCount('resume') > 1,
  )
  await shell.run(() => void Promise.reject(new Error('nobody awaits it')))
  await shell.answer('Copy details')
  await expect
    .poll(() => shell.run(({ electron }) => electron.clipboard.readText()))
    .toContain('nobody awaits it')
  expect(await shell.answer('Quit')).toBe('Something went wrong')
  expect(await shell.app.ended).toBe(1)
})
