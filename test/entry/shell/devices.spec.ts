/** The desktop app with a second device: closing and quitting with unsynced edits, and erasing. */
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, type Page } from '@playwright/test'
import { ApiClient } from '../../../src-main/entry/serve/api-client.ts'
import type { Status } from '../../../src-shared/ipc/status.ts'
import { HeadlessDevice } from '../../support/headless-device.ts'
import { test as base } from './support/fixture.ts'
import { inEditor, type } from './support/page.ts'
import { Shell } from './support/shell.ts'

const test = base.extend<{ other: HeadlessDevice }>({
  other: async ({ machine }, use) => {
    const other = await new HeadlessDevice('Other', join(machine.home, 'other')).start()
    await use(other)
    await other.end('SIGKILL')
  },
})

/** A call of the contract, as the page makes it. */
function call(page: Page, name: string, request: unknown = null): Promise<unknown> {
  return page.evaluate(([called, given]) => globalThis.quire.call(called, given), [name, request])
}

/** Puts the app in one group with a headless device. */
async function pair(shell: Shell, other: HeadlessDevice): Promise<Page> {
  const { code, address } = await new ApiClient(other.apiFile()).call('POST /v1/pairing')
  const page = await shell.opened()
  const added = await call(page, 'devices/add', { address, code, bring: false })
  expect(added).toEqual({ ok: true, value: expect.anything() })
  // Until the other one has a vote, this device agrees with itself.
  await shell.app.until('both have a vote', async () => {
    const { members } = (await call(page, 'status/get')) as Status
    return members.length === 2 && members.every(({ role }) => role === 'voter')
  })
  return page
}

test('closing the last window with unsynced edits can be canceled, and the window stays', async ({
  machine,
  other,
}) => {
  const { display } = machine
  const shell = Shell.start(machine)
  const page = await pair(shell, other)
  const window = await display.window(/Quire$/)
  await other.end('SIGKILL')
  await type(page, 'only on this device')
  await shell.app.until(
    'an edit waits',
    async () => ((await call(page, 'status/get')) as Status).outbox.pending > 0,
  )
  await shell.closeWindow()
  expect(await shell.answer('Cancel')).toMatch(/only on this device/)
  await inEditor(page, 'only on this device')

  // No tray shows the way back here: the window stays where it can be seen.
  await page.locator('.tag-add').click()
  await page.keyboard.type('later')
  await shell.closeWindow()
  await shell.answer('Minimize and keep running')
  await expect.poll(() => display.property(window, 'WM_STATE')).toContain('Iconic')
  await expect.poll(() => call(page, 'notes/list')).toMatchObject([{ tags: ['later'] }])
  await shell.run(({ app }) => app.quit())
  await shell.answer('Quit')
  expect(await shell.app.ended).toBe(0)
})

test('after “Don’t ask again”, quitting with unsynced edits asks no more', async ({
  machine,
  other,
}) => {
  const shell = Shell.start(machine)
  const page = await pair(shell, other)
  await other.end('SIGKILL')
  await type(page, 'only on this device')
  const waits = async (on: typeof page) =>
    ((await call(on, 'status/get')) as Status).outbox.pending > 0
  await shell.app.until('an edit waits', () => waits(page))
  await shell.run(({ electron }) => {
    electron.dialog.showMessageBox = async (...given) => ({
      response: 0,
      checkboxChecked: given.at(-1).checkboxLabel === 'Don’t ask again',
    })
  })
  expect(await shell.quit()).toBe(0)

  const again = Shell.start(machine)
  const next = await again.opened()
  await again.app.until('the edit still waits', () => waits(next))
  expect(await again.quit()).toBe(0)
})

test('erasing this device leaves the browser’s own files, and the next start is a fresh one', async ({
  machine,
  other,
}) => {
  const shell = Shell.start(machine)
  const page = await pair(shell, other)
  const { device } = (await call(page, 'status/get')) as Status
  // Where the other device is slow to agree, this one is told so, and a person would try again.
  await shell.app.until('it has left', async () => {
    await call(page, 'devices/remove', { id: device.id, successor: null })
    return page.getByText('left its group').first().isVisible()
  })
  await page.evaluate(() => localStorage.setItem('private', 'words'))
  await shell.run(({ electron, observe }) =>
    observe(electron.session.defaultSession, 'clearCache', () => {
      globalThis.isCacheCleared = true
    }),
  )
  const lasting = ['desktop.json', 'Local Storage', 'SingletonLock']
  expect(readdirSync(machine.profile)).toEqual(expect.arrayContaining(lasting))
  const { confirm } = (await call(page, 'devices/erasing')) as { confirm: string }
  expect(await call(page, 'devices/erase', { confirm })).toEqual({ ok: true, value: null })
  expect(readdirSync(machine.profile)).toEqual(expect.arrayContaining(lasting))
  await expect.poll(() => page.evaluate(() => localStorage.getItem('private'))).toBe(null)
  expect(await shell.run(() => globalThis.isCacheCleared)).toBe(true)
  expect(await shell.quit()).toBe(0)
  const fresh = await Shell.start(machine).opened()
  expect(((await call(fresh, 'status/get')) as Status).members).toHaveLength(1)
})
