/** The start of an encrypted collection, and turning encryption on and off, in the real app. */
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { findRunningDevice } from '../../../src-main/entry/serve/api-client.ts'
import { noteLink } from '../../../src-shared/ipc/note-link.ts'
import { testPassphrase } from '../../support/encrypted-folder.ts'
import {
  canMount,
  cannotMount,
  clearDisk,
  fillDisk,
  mountSmallDisks,
} from '../../support/small-disks.ts'
import { test } from './support/fixture.ts'
import {
  addNotes,
  contentsOf,
  keyFileOption,
  lockPage,
  lockWindow,
  unlock,
  windowTitles,
  withEncryptedNotes,
} from './support/locked.ts'
import { holdNotes } from './support/page.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

const hasWord = (folder: string, word: string): boolean =>
  Object.values(contentsOf(folder)).some((text) => text.includes(word))

test('the start asks for a secret, a wrong one changes no byte, and a link waits for the recovery code', async ({
  machine,
}) => {
  const { ids, recoveryCode } = await withEncryptedNotes(machine, 'Quince jam', 'Diary')
  const before = contentsOf(machine.notes)
  const app = machine.start([noteLink(ids[0])], { showsPages: true })
  await unlock(machine, app, 'plum harbor latern')
  const page = await lockPage(app)
  await expect(page.getByRole('alert')).toHaveText(
    'That isn’t the passphrase or the recovery code.',
  )
  expect(await app.pages()).toEqual([page])
  expect(contentsOf(machine.notes)).toEqual(before)

  await page.getByText('Forgot both?').click()
  await expect(page.getByText(machine.notes)).toBeVisible()
  await expect(page.getByRole('button')).toHaveText(['Unlock'])

  // The field takes the next try in place of the wrong one.
  await page.getByLabel('Passphrase or recovery code').selectText()
  await unlock(machine, app, recoveryCode)
  await expect.poll(() => windowTitles(machine)).toEqual(['Quince jam · Quire'])
  expect(await app.texts()).toEqual(['Diary', 'Quince jam'])
  expect(await app.end()).toBe(0)
})

test('a start in the background asks too, a second start shows the question, and its quick note follows', async ({
  machine,
}) => {
  const { display } = machine
  await withEncryptedNotes(machine, 'Diary')
  machine.addTray()
  const app = machine.start(['--background'])
  const asking = await lockWindow(machine, app)
  await display.xdotool('windowminimize', '--sync', asking.id)
  expect(await machine.start(['--quick-note']).ended).toBe(0)
  await until('the question to come back', () => display.hasFocus(asking))
  await unlock(machine, app)
  await display.closed(asking)
  await display.focus(await display.window('Quire'))
  await display.type('Call Ann')
  await expect.poll(() => app.texts()).toEqual(['Call Ann', 'Diary'])
  await expect.poll(() => windowTitles(machine)).toEqual(['Call Ann · Quire'])
})

test('closing the question quits, and so does a signal', async ({ machine }) => {
  await withEncryptedNotes(machine, 'Diary')
  const first = machine.start()
  await machine.display.focus(await lockWindow(machine, first))
  await machine.display.keys('alt+F4')
  expect(await first.ended).toBe(0)
  const second = machine.start()
  await lockWindow(machine, second)
  expect(await second.end()).toBe(0)
})

test('a key file starts the device with locked windows, and a wrong one is named', async ({
  machine,
}) => {
  await withEncryptedNotes(machine, 'Diary')
  const wrong = machine.start([keyFileOption(machine, 'pear')], { showsPages: true })
  await expect((await lockPage(wrong)).getByRole('alert')).toContainText('doesn’t open these notes')
  expect(await wrong.end()).toBe(0)

  machine.addTray()
  const shell = Shell.start(machine, [keyFileOption(machine), '--background'])
  const api = await shell.app.api()
  expect(await api.call('GET /v1/lock')).toEqual({ isEncrypted: true, isLocked: true })
  expect(await shell.run(({ windows }) => windows().length)).toBe(0)
  await shell.choose('tray', 'Open Quire')
  await unlock(machine, shell.app)
  await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])
})

async function turnOn(page: Page): Promise<void> {
  const turned = await page.evaluate(async (passphrase) => {
    const { value } = await globalThis.quire.call('encryption/prepare', { passphrase })
    return globalThis.quire.call('encryption/turn-on', value)
  }, testPassphrase)
  expect(turned).toEqual({ ok: true, value: null })
}

test('turning it on saves what is typed, converts and starts again, and so does turning it off', async ({
  machine,
}) => {
  const { display } = machine
  await addNotes(machine.notes, ['Quince'])
  const app = machine.start([], { showsPages: true })
  const window = await display.window('Quince · Quire')
  await display.focus(window)
  await display.click(window, 900, 500)
  await display.type(' jam')
  await turnOn(await app.page())
  expect(await app.ended).toBe(0)
  expect(hasWord(machine.notes, 'Quince')).toBe(false)

  await display.focus(await display.window('Quire'))
  await display.type(`${testPassphrase}\n`)
  await display.window('Quince jam · Quire')
  await until('the local API', () => findRunningDevice(machine.notes))
  await machine.killAll()

  const again = machine.start([], { showsPages: true })
  await unlock(machine, again)
  await expect.poll(() => windowTitles(machine)).toEqual(['Quince jam · Quire'])
  const page = await again.page()
  await page.evaluate(
    (secret) => globalThis.quire.call('encryption/turn-off', { secret }),
    testPassphrase,
  )
  expect(await again.ended).toBe(0)
  await display.window('Quince jam · Quire')
  expect(existsSync(join(machine.notes, 'keys.json'))).toBe(false)
})

test('a conversion that fills the disk says that nothing is lost, and the next start goes on with it', async ({
  machine,
}) => {
  test.info().skip(!canMount(), cannotMount)
  mkdirSync(machine.notes, { recursive: true })
  const disks = mountSmallDisks([machine.notes])
  try {
    await addNotes(machine.notes, [`Quince\n${'Peel and boil. '.repeat(20_000)}`])
    const shell = Shell.start(machine)
    const page = await shell.opened()
    // The app waits for this page to save, while the disk fills.
    await holdNotes(page, 1)
    await turnOn(page)
    await shell.question()
    fillDisk(machine.notes)
    await shell.answer('Discard changes')
    const { message, detail } = await shell.question()
    expect(message).toBe('Quire couldn’t finish converting your notes')
    expect(detail.match(/Nothing is lost\./g)).toHaveLength(1)
    await expect((await lockPage(shell.app)).getByRole('progressbar')).toBeVisible()
    await shell.answer('Quit')
    expect(await shell.app.ended).toBe(0)

    const next = Shell.start(machine)
    await unlock(machine, next.app)
    expect(await next.question()).toMatchObject({ message, detail })
    const progress = (await lockPage(next.app)).getByRole('progressbar')
    await expect(progress).toHaveAccessibleName('Encrypting your notes…')
    clearDisk(machine.notes)
    await next.answer('Try again')
    await expect.poll(() => windowTitles(machine)).toEqual(['Quince · Quire'])
    expect(hasWord(machine.notes, 'Quince')).toBe(false)
  } finally {
    disks.unmount()
  }
})
