/** Starting and stopping the desktop app, including failures. */
import { existsSync, readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect } from '@playwright/test'
import { readText } from '../../../src-main/entry/launch/read-text.ts'
import { test } from './support/fixture.ts'
import { type } from './support/page.ts'
import { root, runtime } from './support/runtime.ts'
import { Shell } from './support/shell.ts'

test('from source the app keeps its notes where the installed one does, apart from Chromium’s files', async ({
  machine,
}) => {
  const shell = Shell.start(machine)
  const page = await shell.opened()
  // This machine has no keyring, and this start asked no question.
  await expect(page.getByText('can’t use the system’s keyring')).toBeVisible()
  await type(page, 'first words')
  await page.getByText('Saved here').first().waitFor()
  expect(await shell.quit()).toBe(0)
  // `names` is there only if the new note's name was stored before it was committed.
  expect(
    readdirSync(machine.notes)
      .filter((name) => name !== 'names')
      .sort(),
  ).toEqual(['history', 'identity', 'logs', 'notes', 'outbox', 'settings.json', 'snap', 'wal'])
  expect(readdirSync(machine.profile)).toEqual(
    expect.arrayContaining(['Local Storage', 'desktop.json']),
  )
})

test('a second launch during startup opens no second window and leaves no process', async ({
  machine,
}) => {
  const first = Shell.start(machine, [], {
    // The first instance stays in its startup until it has heard of the second.
    prepare: ({ app, electron, observe }) => {
      const ready = app.whenReady()
      const heard = new Promise((resolve) => app.once('second-instance', resolve))
      app.whenReady = () => Promise.all([ready, heard]).then(() => undefined)
      observe(electron.BrowserWindow.prototype, 'focus', () => {
        globalThis.wasFocused = true
      })
    },
  })
  await first.until('the lock', ({ app }) => app.hasSingleInstanceLock())
  expect(await machine.start().ended).toBe(0)
  await first.opened()
  await first.until('the click was heard', () => globalThis.wasFocused)
  expect(await first.run(({ windows }) => windows().map((each) => each.isVisible()))).toEqual([
    true,
  ])
  await first.closeWindow()
  expect(await first.app.ended).toBe(0)
  const commands = () => machine.processes().map((pid) => readText(`/proc/${pid}/cmdline`))
  await expect.poll(commands).toEqual([])
})

test('Ctrl-C in the terminal of npm start shuts the app down once, and cleanly', async ({
  machine,
}) => {
  const app = machine.start([], {
    command: [process.execPath, join(root, 'src-main/entry/launch/start.ts')],
    env: {
      ELECTRON_OVERRIDE_DIST_PATH: dirname(runtime ?? ''),
      QUIRE_KEEP_DIST: join(root, 'dist'),
    },
  })
  await machine.display.drawn(await machine.display.window('Quire'))
  expect(existsSync(join(machine.notes, 'lock'))).toBe(true)
  process.kill(-Number(app.child.pid), 'SIGINT')
  expect(await app.ended).toBe(0)
  expect(existsSync(join(machine.notes, 'lock'))).toBe(false)
})
