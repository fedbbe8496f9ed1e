/** Starts the executable that QUIRE_PACKAGED_APP names. Its fuses forbid Node's inspector, so only the page is driven. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { chromium } from '@playwright/test'
import { expect, onTestFinished } from 'vitest'
import { SettingsFile } from '../../../src-main/entry/shell/desktop-settings.ts'
import { testIf } from '../../support/skipping.ts'

const executable = process.env.QUIRE_PACKAGED_APP ?? ''
const test = testIf(executable !== '', 'QUIRE_PACKAGED_APP names no packaged app')
const patience = { timeout: 120_000, interval: 200 }
const read = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '')

test('the packaged app starts, saves typed text, and runs its worker thread', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quire-packaged-'))
  const [notes, profile] = [join(folder, 'notes'), join(folder, 'notes-window')]
  mkdirSync(profile)
  new SettingsFile(profile).change({ isOpenKeyAgreed: true })
  const ofQuire = [`--data-dir=${notes}`, '--no-discovery', '--peer-host=127.0.0.1']
  const ofChromium = ['--remote-debugging-port=0', '--lang=en-GB', '--use-mock-keychain']
  const app = spawn(resolve(executable), [...ofQuire, ...ofChromium], { stdio: 'inherit' })
  const ended = once(app, 'exit')
  onTestFinished(async () => {
    app.kill('SIGKILL') // an orderly quit may ask a question
    await ended
    rmSync(folder, { recursive: true, force: true, maxRetries: 20 })
  })

  const port = () => read(join(profile, 'DevToolsActivePort')).split('\n')[0]
  await expect.poll(port, patience).not.toBe('')
  const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port()}`)
  onTestFinished(() => browser.close())
  const pages = () => browser.contexts().flatMap((context) => context.pages())
  const window = () => pages().find((page) => page.url().includes('window'))
  await expect.poll(window, patience).toBeDefined()
  const page = window()
  await page.locator('.cm-content').click(patience)
  await page.keyboard.type('Buy milk')
  await page.getByText('Saved here').first().waitFor(patience)

  // A device whose worker cannot start does the work itself, and only its log tells.
  await page.locator('.cm-content').evaluate((target) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', '\n\nA line of a long note.'.repeat(50_000))
    target.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }),
    )
  })
  const log = () => read(join(notes, 'logs/quire.log'))
  await expect.poll(log, patience).toMatch(/ran in a thread|the worker thread failed/)
  expect(log()).not.toContain('the worker thread failed')
})
