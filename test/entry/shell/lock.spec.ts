/** Locking and unlocking the real app. */
import { mkdirSync } from 'node:fs'
import { expect } from '@playwright/test'
import { changeCollections } from '../../../src-main/entry/collections/changes.ts'
import { beginEncrypting, encryptFolder, testPassphrase } from '../../support/encrypted-folder.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import {
  canMount,
  cannotMount,
  clearDisk,
  fillDisk,
  mountSmallDisks,
} from '../../support/small-disks.ts'
import { needsPrograms, test } from './support/fixture.ts'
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
import type { Machine } from './support/machine.ts'
import { startBus, startDunst } from './support/session-bus.ts'
import { Shell } from './support/shell.ts'
import { until } from './support/until.ts'

/** Starts the app and unlocks it. Its window has this note. */
async function openUnlocked(machine: Machine, title: string) {
  const shell = Shell.start(machine)
  await unlock(machine, shell.app)
  await expect.poll(() => windowTitles(machine)).toEqual([`${title} · Quire`])
  const window = await machine.display.window(`${title} · Quire`)
  await machine.display.focus(window)
  return { shell, window, api: await shell.app.api(), page: await shell.app.page() }
}

const menuLabels = (shell: Shell, menu: 'app' | 'tray') =>
  shell.run(({ electron, seen }, which) => {
    const { items } = which === 'app' ? electron.Menu.getApplicationMenu() : seen.trayMenu
    return items.map(({ label }) => label).filter(Boolean)
  }, menu)

test('the shortcut saves the typing and leaves only the lock window, and unlocking brings back windows and tabs', async ({
  machine,
}) => {
  const { display } = machine
  const { ids } = await withEncryptedNotes(machine, 'Plums', 'Quinces', 'Diary')
  machine.addTray()
  const { shell, window, api, page } = await openUnlocked(machine, 'Diary')
  await page.evaluate((id) => {
    // As the command does. Otherwise both windows would store their tabs.
    localStorage.setItem('quire.expected-window', id)
    return globalThis.quire.openNote(id)
  }, ids[0])
  const extra = await display.window('Plums · Quire')
  await display.xdotool('windowmove', '--sync', extra.id, 300, 90)
  const place = await display.bounds(extra)
  await display.focus(window)
  await display.keys('ctrl+t', 'Return')
  await page.getByRole('tab', { name: 'New note' }).waitFor()
  await page.locator('[data-pane="list"]').getByText('Quinces').first().click()
  await page.locator('.cm-content', { hasText: 'Quinces' }).click()
  const tabs = await page.getByRole('tab').allInnerTexts()
  expect(tabs).toHaveLength(2)
  await display.keys('End', 'space', 'r', 'i', 'p', 'e', 'ctrl+shift+l')

  await lockWindow(machine, shell.app)
  await shell.until('the windows to be destroyed', ({ windows }) => windows().length === 1)
  await expect.poll(() => api.call('GET /v1/lock')).toMatchObject({ isLocked: true })
  expect(await menuLabels(shell, 'app')).toEqual(['Quire', 'Edit'])
  await expect
    .poll(() => menuLabels(shell, 'tray'))
    .toEqual(['Quire is locked', 'Open Quire', 'Quick note', 'Quit Quire'])
  const answers = await (await lockPage(shell.app)).evaluate(async (hash) => {
    const { quire } = globalThis
    const tries = [quire.readFile(hash), quire.export(null), quire.call('status/get', null)]
    return (await Promise.allSettled(tries)).map(({ reason }) => /is locked/.test(reason))
  }, 'a'.repeat(64))
  expect(answers).toEqual([true, true, true])
  const status = await shell.run(
    async ({ windows }, hash) =>
      (await windows()[0].webContents.session.fetch(`quire-file://content/${hash}`)).status,
    'a'.repeat(64),
  )
  expect(status).toBe(423)

  await unlock(machine, shell.app)
  await expect.poll(() => windowTitles(machine)).toEqual(['Plums · Quire', 'Quinces ripe · Quire'])
  expect(await display.bounds(await display.window('Plums · Quire'))).toEqual(place)
  const main = (await shell.app.pages()).find((each) => each.url().includes(ids[1]))
  await expect(main.getByRole('tab')).toHaveText(['Diary', 'Quinces ripe'])
  expect(await menuLabels(shell, 'tray')).toContain('Lock')
  expect(await menuLabels(shell, 'app')).toContain('&File')
})

test('the cursor keeps its place in the text when locking saves a property’s draft', async ({
  machine,
}) => {
  const { display } = machine
  const { ids } = await withEncryptedNotes(
    machine,
    '---\nstatus: open\n---\nDiary\nQuinces are ripe',
  )
  const { shell, api, page } = await openUnlocked(machine, 'Diary')
  await page.getByText('Quinces are ripe').last().click()
  await display.keys('End')
  await page.getByLabel('status', { exact: true }).click()
  await display.keys('End')
  await display.type(' until Friday')
  await expect(page.getByLabel('status', { exact: true })).toHaveValue('open until Friday')
  await api.call('POST /v1/lock')
  await lockWindow(machine, shell.app)
  await shell.until('the windows to be destroyed', ({ windows }) => windows().length === 1)

  await unlock(machine, shell.app)
  await display.focus(await display.window('Diary · Quire'))
  await expect((await shell.app.page()).locator('.cm-content')).toBeFocused()
  await display.type(' now')
  await expect
    .poll(() => api.call('GET /v1/notes/{id}', { id: ids[0] }))
    .toMatchObject({ body: '---\nstatus: open until Friday\n---\nDiary\nQuinces are ripe now' })
})

test('the API locks and unlocks the windows, an open question closes, and closing the lock window quits', async ({
  machine,
}) => {
  await withEncryptedNotes(machine, 'Diary')
  const { shell, api } = await openUnlocked(machine, 'Diary')
  await shell.choose('app', 'switch.spelling')
  await shell.question()
  await api.call('POST /v1/lock')
  await lockWindow(machine, shell.app)
  await api.call('POST /v1/unlock', {}, { secret: testPassphrase })
  await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])

  await shell.choose('app', 'app.lock')
  await machine.display.focus(await lockWindow(machine, shell.app))
  await machine.display.keys('alt+F4')
  expect(await shell.app.ended).toBe(0)
  await openUnlocked(machine, 'Diary')
})

test('after an interrupted conversion the lock window says that notes are readable, and unlocking finishes it', async ({
  machine,
}) => {
  await addNotes(machine.notes, ['Quinces'])
  await beginEncrypting(machine.notes)
  const { app } = Shell.start(machine)
  await expect((await lockPage(app)).getByText(/so some are readable/)).toBeVisible()
  await unlock(machine, app)
  await expect.poll(() => windowTitles(machine)).toEqual(['Quinces · Quire'])
  expect(Object.values(contentsOf(machine.notes)).join()).not.toContain('Quinces')
})

test('[LK9] a window whose text cannot be saved is hidden, and saves it after unlocking', async ({
  machine,
}) => {
  test.info().skip(!canMount(), cannotMount)
  const { display } = machine
  mkdirSync(machine.notes, { recursive: true })
  const disks = mountSmallDisks([machine.notes])
  try {
    await withEncryptedNotes(machine, 'Diary')
    const { shell, window, api, page } = await openUnlocked(machine, 'Diary')
    fillDisk(machine.notes)
    const long = 'The quinces are ripe. '.repeat(500)
    await display.click(window, 900, 500)
    await page.keyboard.insertText(`\n${long}`)
    await expect(page.getByText('Not saved yet: the disk is full')).toBeVisible()
    await display.type('Pick them')
    await expect(page.locator('.cm-content')).toContainText('Pick them')
    await api.call('POST /v1/lock')
    await lockWindow(machine, shell.app)
    await expect(page.locator('.cm-content')).toBeHidden()
    const kept = await shell.run(({ windows }) => [windows()[0].isVisible(), windows()[0].title])
    expect(kept).toEqual([false, 'Quire'])

    await shell.run(({ app }) => void setImmediate(() => app.quit()))
    expect((await shell.question()).detail).toContain('Quire is locked. Unlock it to save.')
    await shell.answer('Cancel')
    clearDisk(machine.notes)
    await unlock(machine, shell.app)
    await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])
    await display.focus(await display.window('Diary · Quire'))
    await expect(page.locator('.cm-content')).toBeFocused()
    await display.type(' today')
    await expect.poll(() => shell.app.texts()).toEqual([`Diary\n${long}Pick them today`])
    expect(await shell.quit()).toBe(0)
  } finally {
    disks.unmount()
  }
})

test('the screen lock and sleep lock it unless that is turned off, and reminders then say no word', async ({
  machine,
}) => {
  needsPrograms('dbus-daemon', 'dbus-monitor', 'dbus-send', 'dunst')
  await startBus(machine)
  const { displayed, clickFirst } = await startDunst(machine)
  await withEncryptedNotes(machine, 'Diary')
  machine.addTray()
  machine.configure({ keepsRunning: 'yes' })
  const { shell, api, page } = await openUnlocked(machine, 'Diary')
  await shell.run(({ electron, observe, seen }) => {
    seen.notified = []
    observe(electron.Notification.prototype, 'show', function () {
      seen.notified.push(this.title)
    })
  })
  const notified = () => shell.run(({ seen }) => seen.notified)
  const sleep = () => shell.run(({ electron }) => void electron.powerMonitor.emit('suspend'))
  const configure = (isWithScreen: boolean) =>
    page.evaluate((given) => globalThis.quire.call('lock/configure', given), {
      idleMinutes: null,
      isWithScreen,
    })
  const due = (words: string) => `- [ ] ${words} ⏰ ${new Date().toISOString().slice(0, 16)}`
  await configure(false)
  await sleep()
  await shell.remind(due('Call Mira'))
  await displayed(1)
  expect(await windowTitles(machine)).toEqual(['Diary · Quire'])

  await configure(true)
  const signal = ['/org/gnome/ScreenSaver', 'org.gnome.ScreenSaver.ActiveChanged', 'boolean:true']
  await machine.run('dbus-send', '--session', '--type=signal', ...signal)
  const asking = await lockWindow(machine, shell.app)
  await machine.display.focus(asking)
  await machine.display.keys('alt+F4')
  await machine.display.closed(asking)
  await shell.remind(due('Pay the rent'))
  await expect.poll(notified).toEqual(['Call Mira', 'A reminder is due', 'A reminder is due'])
  await displayed(1)

  await clickFirst()
  await unlock(machine, shell.app)
  await displayed(2)
  expect((await notified()).slice(3)).toEqual(['Call Mira', 'Pay the rent'])
  await expect.poll(() => windowTitles(machine)).toEqual(['Diary · Quire'])
  await sleep()
  await expect.poll(() => api.call('GET /v1/lock')).toMatchObject({ isLocked: true })
  expect(await shell.quit()).toBe(0)
  const isMonitor = (pid: number) => machine.run('ps', '-o', 'comm=', `${pid}`).catch(() => '')
  await until('the monitors to end', async () =>
    (await Promise.all(machine.processes().map(isMonitor))).every(
      (name) => name !== 'dbus-monitor',
    ),
  )
})

test('without encryption there is no lock, and a move to a stopped or locked collection is refused', async ({
  machine,
}) => {
  const [id] = await addNotes(machine.notes, ['Diary'])
  const work = (await changeCollections(machine.notes, { kind: 'create', name: 'Work' })).value
  await encryptFolder(work)
  const shell = Shell.start(machine)
  const page = await shell.opened()
  const isEnabled = (name: string) =>
    shell.run(
      ({ electron, findItem }, each) => findItem(electron.Menu.getApplicationMenu(), each)?.enabled,
      name,
    )
  await expect.poll(() => isEnabled('note.link')).toBe(true)
  expect(await isEnabled('app.lock')).toBe(false)

  const move = () =>
    page.evaluate(
      ([to, note]) => globalThis.quire.collections.moveNotes(to, { ids: [note], isCopy: false }),
      [work, id],
    )
  const error = 'The other collection is locked. Open and unlock it, and try again.'
  expect(await move()).toEqual({ ok: false, error })
  const other = await new HeadlessDevice('Work', work, [keyFileOption(machine)]).start()
  try {
    await other.call('POST', '/v1/lock')
    expect(await move()).toEqual({ ok: false, error })
    await other.call('POST', '/v1/unlock', { secret: testPassphrase })
    expect(await move()).toMatchObject({ ok: true })
  } finally {
    await other.end('SIGKILL')
  }
})
