/** Questions that come before the device is open. No debugger and no request may wake the app while it waits for an answer. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from '@playwright/test'
import { appId } from '../../../src-main/entry/shell/channels.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { test } from './support/fixture.ts'
import { packagedApp } from './support/packaged.ts'
import { Shell } from './support/shell.ts'

test('the packaged app’s first start: “Store in a file” leads to a window with Quire’s icon and class, which takes keys at once', async ({
  machine,
}) => {
  test.slow() // it may be the test that packs the app
  const { display } = machine
  const app = machine.start([], { command: [await packagedApp()], asksForKey: true })
  const question = await display.dialog()
  expect(question.title).toBe('Quire')
  expect(await display.property(question, 'WM_CLASS')).toContain(`"${appId}"`)
  await display.clickButton(0, 3)

  const window = await display.window('Quire')
  await display.focus(window)
  await display.type('The first words')
  await expect.poll(() => app.texts()).toEqual(['The first words'])
  expect(await display.property(window, 'WM_CLASS')).toContain(`"${appId}"`)
  const icon = await display.run('xprop', '-id', window.id, '32c', ' $0 $1', '_NET_WM_ICON')
  expect(icon).toMatch(/ 256 256$/)

  expect(await app.end()).toBe(0)
  expect(readFileSync(join(machine.notes, 'logs/quire.log'), 'utf8')).toContain(
    'keyring: it is missing or locked',
  )

  // A banner would repeat the question.
  const page = await machine.start([], { showsPages: true }).page()
  await expect(page.getByText('All notes are saved on this device.')).toBeVisible()
  await expect(page.locator('.banner')).toHaveCount(0)
})

test('at the first question “Try again” asks again in a new process, and “Quit” stores no key', async ({
  machine,
}) => {
  const quitting = machine.start([], { asksForKey: true })
  await machine.display.clickButton(2, 3)
  expect(await quitting.ended).toBe(0)

  const retrying = machine.start([], { asksForKey: true })
  await machine.display.clickButton(1, 3)
  expect(await retrying.ended).toBe(0)
  await machine.display.dialog()
  expect(existsSync(join(machine.notes, 'identity'))).toBe(false)
})

test('a start that fails asks again after “Open data folder” and “Copy details”, and “Try again” opens the window', async ({
  machine,
}) => {
  const { display, notes } = machine
  const settings = join(notes, 'settings.json')
  mkdirSync(notes, { recursive: true })
  writeFileSync(settings, '{ "name": ')
  machine.start()

  await display.clickButton(1, 4)
  await expect.poll(() => machine.opened()).toEqual([notes])
  await display.clickButton(2, 4)
  rmSync(settings)
  await display.clickButton(0, 4)
  const window = await display.window('Quire')
  await display.focus(window)
  await display.keys('ctrl+v')
  await display.window(/^Quire \d.*, Electron \d/)
})

test('an unexpected error at the start is shown with a way to diagnose it, and leaves nothing locked', async ({
  machine,
}) => {
  const broken = Shell.start(machine, [], {
    prepare: ({ electron, observe }) =>
      observe(electron.Tray.prototype, 'setToolTip', () => {
        throw new Error('the system refuses a tray icon')
      }),
  })
  expect(await broken.answer('Copy details')).toBe('Quire couldn’t start')
  await broken.answer('Open data folder')
  const copied = await broken.run(({ electron }) => electron.clipboard.readText())
  expect(copied).toContain('the system refuses a tray icon')
  await expect.poll(() => machine.opened()).toEqual([machine.notes])
  await broken.answer('Quit')
  expect(await broken.app.ended).toBe(1)
  await Shell.start(machine).opened()
})

test('while another Quire has the folder, the question has its window, a signal quits, and “Try again” opens the notes', async ({
  machine,
}) => {
  const { display } = machine
  const other = await new HeadlessDevice('Other', machine.notes).start()
  try {
    await other.call('POST', '/v1/notes', { body: 'Milk' })
    const waiting = machine.start()
    const question = await display.dialog()
    const [window] = await display.windows()
    expect(await display.property(question, 'WM_TRANSIENT_FOR')).toContain(
      `0x${Number(window?.id).toString(16)}`,
    )
    expect(await waiting.end()).toBe(0)
    await display.closed(question)

    machine.start()
    await display.dialog()
  } finally {
    await other.end('SIGTERM')
  }
  await display.clickButton(0, 4)
  await display.window('Milk · Quire')
})

test('quitting as soon as the hidden window exists ends the app without a question', async ({
  machine,
}) => {
  const { app } = Shell.start(machine, [], {
    prepare: ({ app }) => app.once('browser-window-created', () => setImmediate(() => app.quit())),
  })
  expect(await app.ended).toBe(0)
  await Shell.start(machine).opened()
})
