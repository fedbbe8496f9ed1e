/** The lock screen in a browser, on a real encrypted device. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { encryptFolder, testPassphrase } from '../support/encrypted-folder.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { expectAccessibleInBothThemes } from './support/axe.ts'
import { holdCalls } from './support/held-calls.ts'
import { test } from './support/page-errors.ts'

let folder: string
let device: HeadlessDevice
let id: string

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quire-lock-'))
  writeFileSync(join(folder, 'key'), testPassphrase)
  await encryptFolder(join(folder, 'notes'))
  const args = ['--key-file', join(folder, 'key')]
  device = await new HeadlessDevice('Laptop', join(folder, 'notes'), args).start()
  id = (await device.call('POST', '/v1/notes', { body: 'Diary\nQuinces' })).body.id
})

test.afterEach(async () => {
  await device.end('SIGKILL')
  rmSync(folder, { recursive: true })
})

const text = (page: Page) => page.locator('.cm-content')
const field = (page: Page) => page.getByLabel('Passphrase or recovery code')

async function body(): Promise<string> {
  const note = (await device.call('GET', `/v1/notes/${id}`)).body
  return note.draft ?? note.body
}

async function openNote(page: Page): Promise<void> {
  await page.goto(device.ready.open)
  await text(page).getByText('Quinces').click()
  await page.keyboard.press('End')
}

async function expectLocked(page: Page): Promise<void> {
  await expect(field(page)).toBeFocused()
  await expect(page).toHaveTitle('Quire')
  expect((await page.locator('body').innerText()).split(/\n+/).filter(Boolean)).toEqual([
    'Quire is locked',
    'Your notes keep syncing.',
    'Passphrase or recovery code',
    'Unlock',
    'Forgot both?',
  ])
}

async function unlock(page: Page, secret = testPassphrase): Promise<void> {
  await page.keyboard.type(secret)
  await page.keyboard.press('Enter')
}

test('the command saves and locks, the page forgets its notes, and after unlocking it has what came meanwhile', async ({
  page,
}) => {
  await openNote(page)
  await page.keyboard.type(' are ripe')
  await page.keyboard.press('ControlOrMeta+Shift+L')
  await expectLocked(page)
  expect(await page.content()).not.toMatch(/Diary|Quinces/)
  await expectAccessibleInBothThemes(page, '.lock-cover')
  await device.call('POST', '/v1/notes', { body: 'Shopping' })

  for (const keys of ['Escape', 'Escape', 'ControlOrMeta+K', 'F1']) await page.keyboard.press(keys)
  await expectLocked(page)
  await unlock(page, 'pear')
  await expect(page.getByRole('alert')).toHaveText(
    'That isn’t the passphrase or the recovery code.',
  )
  await unlock(page)
  await expect(text(page)).toContainText('Quinces are ripe')
  await expect(page.locator('[data-pane="list"]')).toContainText('Shopping')
  await expect(page).toHaveTitle('Diary · Quire')
})

test('[LK9] typing that the device has not confirmed stays behind the lock, also through a reload, and is saved once', async ({
  page,
}) => {
  const release = await holdCalls(page, ['notes/push'])
  await openNote(page)
  await page.keyboard.type(' are ripe')
  await page.keyboard.press('ControlOrMeta+K')
  await device.call('POST', '/v1/lock')
  await expectLocked(page)
  release('notes/push') // which the locked device refuses
  page.once('dialog', (dialog) => dialog.accept())
  await page.reload()
  await expectLocked(page)
  await unlock(page)
  await expect.poll(body).toBe('Diary\nQuinces are ripe')
  await expect(text(page)).toContainText('Quinces are ripe')
})

test('[LK9] a page with unconfirmed typing goes on where it was after an unlock from elsewhere', async ({
  page,
}) => {
  const release = await holdCalls(page, ['notes/push'])
  await openNote(page)
  await page.keyboard.type(' are')
  await device.call('POST', '/v1/lock')
  await expectLocked(page)
  release('notes/push')
  await page.keyboard.type('plum')
  await device.call('POST', '/v1/unlock', { secret: testPassphrase })
  await expect(field(page)).toBeHidden()
  await page.keyboard.type(' ripe')
  await expect.poll(body).toBe('Diary\nQuinces are ripe')
})

test('the focus returns to the editor, also if it was lost before the lock screen came', async ({
  page,
}) => {
  const release = await holdCalls(page, ['notes/push'])
  await openNote(page)
  await page.keyboard.type(' are')
  // A hidden window gets no focus events.
  await page.evaluate(() => addEventListener('focusin', (event) => event.stopPropagation(), true))
  await page.route(/lock-cover/, async (route) => {
    await expect(text(page)).not.toBeFocused()
    await route.continue()
  })
  await device.call('POST', '/v1/lock')
  await expectLocked(page)
  release('notes/push')
  await unlock(page)
  await expect(text(page)).toBeFocused()
  await page.keyboard.type(' ripe')
  await expect.poll(body).toBe('Diary\nQuinces are ripe')
})

test('keys and clicks count as activity, with one report for many', async ({ page }) => {
  const calls: string[] = []
  page.on('websocket', (socket) =>
    socket.on('framesent', ({ payload }) => calls.push(JSON.parse(String(payload)).call)),
  )
  await openNote(page)
  await page.keyboard.type(' are ripe')
  await expect.poll(body).toBe('Diary\nQuinces are ripe')
  const reports = calls.filter((call) => call === 'lock/active').length
  expect(reports).toBeGreaterThan(0)
  expect(reports).toBeLessThan(' are ripe'.length)
})

test('the right passphrase is taken while a wrong one is still checked', async ({ page }) => {
  await device.call('POST', '/v1/lock')
  await page.goto(device.ready.open)
  await expectLocked(page)
  device.signal('SIGSTOP')
  for (const secret of ['a slip', testPassphrase]) {
    await field(page).fill(secret)
    await page.keyboard.press('Enter')
  }
  device.signal('SIGCONT')
  await expect(text(page)).toContainText('Quinces')
})
