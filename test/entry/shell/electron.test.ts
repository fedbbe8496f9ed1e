/** The built app in Electron, on any system. Skipped without the runtime, unless QUIRE_REQUIRE_ELECTRON is set. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { get } from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { _electron, type ElectronApplication, type Page } from '@playwright/test'
import { afterEach, beforeEach, expect, onTestFinished } from 'vitest'
import { pairPhone, rootPemOf } from '../../support/phones.ts'
import { testIf } from '../../support/skipping.ts'
import { createTestHost, prepareStart, type TestHost } from './support/any-system.ts'
import { listed, type } from './support/page.ts'
import { desktopSkipReason, noRuntime, root, runtime } from './support/runtime.ts'
import { hangMs } from './support/until.ts'

const needsDisplay = process.platform === 'linux'
const skipReason = runtime === null ? noRuntime : needsDisplay ? desktopSkipReason() : null
if (skipReason !== null && process.env.QUIRE_REQUIRE_ELECTRON) throw new Error(skipReason)
const test = testIf(skipReason === null, skipReason ?? '')
const patience = { timeout: hangMs, interval: 200 }

let place: TestHost
const started: { app: ElectronApplication; ended: Promise<unknown> }[] = []
beforeEach(async () => {
  if (skipReason === null) place = await createTestHost()
})
afterEach(async () => {
  for (const { app, ended } of started.splice(0)) {
    // `exit` asks no question, whatever state a failed test has left.
    await app.evaluate(({ app }) => app.exit()).catch(() => undefined)
    await ended
  }
  await place?.close()
})

async function start(name: string): Promise<{ app: ElectronApplication; page: Page }> {
  const app = await _electron.launch({
    executablePath: runtime,
    args: [root, `--name=${name}`, ...prepareStart(join(place.home, name))],
    cwd: place.home,
    env: place.env,
    timeout: hangMs,
  })
  started.push({ app, ended: once(app.process(), 'exit') })
  app.context().setDefaultTimeout(hangMs)
  const page = await app.firstWindow({ timeout: hangMs })
  await page.locator('.cm-content').waitFor()
  return { app, page }
}

const call = (page: Page, name: string, request: unknown = null) =>
  page.evaluate(([called, given]) => globalThis.quire.call(called, given), [name, request])

test('the app starts with a visible, sandboxed window that cannot leave its page', async () => {
  const { app, page } = await start('Laptop')
  const isVisible = () =>
    app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0].isVisible())
  await expect.poll(isVisible, patience).toBe(true)
  expect(await page.evaluate(() => 'require' in globalThis || 'process' in globalThis)).toBe(false)
  expect(await page.evaluate(() => globalThis.quire.preferences.getOptions())).toMatchObject({
    quickNoteKeys: false,
    reminders: true,
  })
  await page.evaluate(() => {
    window.open('about:blank')
    location.href = 'quire://window/elsewhere'
  })
  expect((await call(page, 'status/get')).device.name).toBe('Laptop')
  expect(page.url()).toMatch(/^quire:\/\/window\/\?region=[^#&]+(#.*)?$/)
  expect(app.windows()).toHaveLength(1)
})

test('typed text is saved, and is there after a restart', async () => {
  const { app, page } = await start('Laptop')
  await type(page, 'Buy milk')
  await page.getByText('Saved here').first().waitFor()
  await app.close()
  expect(existsSync(join(place.home, 'Laptop/lock'))).toBe(false)
  await listed((await start('Laptop')).page, 'Buy milk')
})

test('two instances pair, and each shows what is typed in the other', async () => {
  const { page: laptop } = await start('Laptop')
  const { page: desktop } = await start('Desktop')
  await type(laptop, 'Written on the laptop')
  const { address, code } = (await call(desktop, 'pairing/open')).value
  expect(await call(laptop, 'devices/add', { address, code, bring: false })).toMatchObject({
    ok: true,
  })
  await listed(desktop, 'Written on the laptop')
  await desktop.locator('[data-pane="list"]').getByText('Written on the laptop').first().click()
  await desktop.locator('.cm-content', { hasText: 'Written on the laptop' }).waitFor()
  await type(desktop, ' and the desktop')
  await laptop.locator('.cm-content', { hasText: 'and the desktop' }).waitFor()
})

test('the app serves its page to a phone, syncs with it, and names it in history', async () => {
  const { page } = await start('Laptop')
  const phones = {
    state: () => call(page, 'phones/get'),
    invite: (options) => call(page, 'phones/invite', options),
    confirm: (accept) => call(page, 'phones/confirm', { accept }),
  }
  const phone = await pairPhone({ phones }, 'Ada’s phone')
  onTestFinished(phone.close)
  const ca = await rootPemOf((await phones.state()).listener)
  const [response] = await once(get(phone.origin, { ca }), 'response')
  expect(await text(response)).toContain('manifest.webmanifest')
  const note = { title: null, body: 'Written on the phone', tags: [], fields: {}, origin: null }
  await phone.guest.current.writes().create(note, { ms: 0 })
  await listed(page, 'Written on the phone')
  await page.locator('[data-pane="list"]').getByText('Written on the phone').first().click()
  await page.getByRole('button', { name: 'More actions' }).click()
  await page.getByRole('menuitem', { name: 'Version history…' }).click()
  await page.getByRole('dialog').getByText('Ada’s phone').first().waitFor()
})
