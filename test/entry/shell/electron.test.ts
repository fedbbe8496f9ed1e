/** The built app in a real Electron. Skipped without its runtime, unless QUIRE_REQUIRE_ELECTRON is set. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { _electron, type ElectronApplication, type Page } from '@playwright/test'
import { afterEach, beforeEach, expect } from 'vitest'
import { findElectron } from '../../../src-main/entry/launch/desktop-runtime.ts'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { testIf } from '../../support/skipping.ts'

const root = resolve(import.meta.dirname, '../../..')
const runtime = findElectron({
  env: process.env,
  packageDir: dirname(createRequire(import.meta.url).resolve('electron/package.json')),
  exists: existsSync,
  read: (path) => (existsSync(path) ? readFileSync(path, 'utf8') : null),
})
if (runtime === null && process.env.QUIRE_REQUIRE_ELECTRON)
  throw new Error('Electron’s runtime is missing')
const test = testIf(runtime !== null, 'Electron’s runtime is not installed')
const patience = { timeout: 120_000, interval: 200 }

let folder: string
const running = new Set<ElectronApplication>()
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quire-electron-'))
})
afterEach(async () => {
  // `exit` asks no question, whatever state a failed test has left.
  for (const app of running) await app.evaluate(({ app }) => app.exit()).catch(() => undefined)
  running.clear()
  rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
})

async function start(name: string): Promise<{ app: ElectronApplication; page: Page }> {
  const dataDir = join(folder, name)
  // No test can press a native dialog's button: agree beforehand to a key file, for machines without a keyring.
  mkdirSync(`${dataDir}-window`, { recursive: true })
  new SettingsFile(`${dataDir}-window`).change({ isOpenKeyAgreed: true })
  const app = await _electron.launch({
    executablePath: runtime,
    args: [
      root,
      `--data-dir=${dataDir}`,
      `--name=${name}`,
      '--no-discovery',
      '--peer-host=127.0.0.1',
      '--lang=en-GB',
      '--use-mock-keychain',
    ],
  })
  running.add(app)
  const page = await app.firstWindow()
  await page.locator('.cm-content').waitFor()
  return { app, page }
}

async function type(page: Page, text: string): Promise<void> {
  await page.locator('.cm-content').click()
  await page.keyboard.type(text)
}

const call = (page: Page, name: string, request: unknown = null) =>
  page.evaluate(([called, given]) => globalThis.quire.call(called, given), [name, request])
const listed = (page: Page, text: string) =>
  page.locator('[data-pane="list"]').getByText(text).first().waitFor(patience)

test('the app starts with a visible, sandboxed window that cannot leave its page', async () => {
  const { app, page } = await start('Laptop')
  const isVisible = () =>
    app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0].isVisible())
  await expect.poll(isVisible, patience).toBe(true)
  expect(await page.evaluate(() => 'require' in globalThis || 'process' in globalThis)).toBe(false)
  expect(await page.evaluate(() => globalThis.quire.preferences.getOptions())).toMatchObject({
    quickNoteKeys: false,
  })
  await page.evaluate(() => {
    window.open('about:blank')
    location.href = 'quire://window/elsewhere'
  })
  expect((await call(page, 'status/get')).device.name).toBe('Laptop')
  expect(page.url()).toMatch(/^quire:\/\/window\/(#.*)?$/)
  expect(app.windows()).toHaveLength(1)
})

test('typed text is saved, and is there after a restart', async () => {
  const { app, page } = await start('Laptop')
  await type(page, 'Buy milk')
  await page.getByText('Saved here').first().waitFor(patience)
  await app.close()
  running.delete(app)
  expect(existsSync(join(folder, 'Laptop/lock'))).toBe(false)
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
  await desktop.locator('.cm-content', { hasText: 'Written on the laptop' }).waitFor(patience)
  await type(desktop, ' and the desktop')
  await laptop.locator('.cm-content', { hasText: 'and the desktop' }).waitFor(patience)
})
