import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  devices,
  expect,
  type Locator,
  type Page,
  type Worker,
} from '@playwright/test'
import { type AnyHost, confirmPhone, invitePhone, rootPemOf } from '../../../support/phones.ts'
import { actAfterKeys } from '../../support/after-keys.ts'
import { findTestBrowser, testBrowserArgs } from '../../support/chromium.ts'
import { stopBlinking } from '../../support/stop-blinking.ts'

import { namedAddress, type PhoneNetwork, type Route } from './phone-network.ts'

interface Host {
  readonly api: AnyHost
  readonly name: string
}

const { defaultBrowserType: _, ...pixel } = devices['Pixel 7']

/** Chromium as a phone, with a profile and a store of certificates of its own, and HTTPS to a real device. */
export class BrowserPhone {
  readonly host: Host
  /** Uncaught errors, bugs that the worker has logged, and what a content security policy has blocked. */
  readonly errors: string[] = []
  context!: BrowserContext
  page!: Page
  appUrl = ''
  route!: Route
  readonly #network: PhoneNetwork
  readonly #options: BrowserContextOptions
  readonly #home = mkdtempSync(join(tmpdir(), 'quire-phone-'))
  #isOffline = false

  private constructor(network: PhoneNetwork, host: Host, options: BrowserContextOptions) {
    this.#network = network
    this.host = host
    this.#options = options
  }

  /** Turns the host's listener on, and installs its root. The app is not opened yet. */
  static async start(
    network: PhoneNetwork,
    host: Host,
    options: BrowserContextOptions = {},
  ): Promise<BrowserPhone> {
    const phone = new BrowserPhone(network, host, options)
    const { appUrl, port } = await invitePhone(host.api)
    phone.appUrl = appUrl
    phone.route = await network.open(namedAddress, port)
    phone.#trust(await rootPemOf({ port }))
    await phone.#launch()
    return phone
  }

  /** Does what a user does, up to the list of notes. If the app is open already, it must be at the code. */
  async pair(name = 'Pixel'): Promise<void> {
    const { page } = this
    if (page.url() !== this.appUrl) {
      await page.goto(this.appUrl)
      await page.getByRole('button', { name: 'Continue in the browser' }).tap()
    }
    await page.getByLabel('Pairing code').fill((await invitePhone(this.host.api)).code)
    await page.getByLabel('Name of this phone').fill(name)
    await page.getByRole('button', { name: 'Pair', exact: true }).tap()
    await expect(page.getByRole('heading', { name: 'Confirm on your computer' })).toBeVisible()
    await confirmPhone(this.host.api)
    await expect(this.syncLine).toContainText(`Connected to ${this.host.name}`)
  }

  /** Below the list. */
  get syncLine(): Locator {
    return this.page.locator('.phone-sync')
  }

  /** The open note's text. */
  get text(): Locator {
    return this.page.locator('.cm-content')
  }

  /** The open note's badge. */
  get badge(): Locator {
    return this.page.locator('.saved-button')
  }

  row(title: string): Locator {
    return this.page.locator('.note-row').filter({ hasText: title })
  }

  async showList(): Promise<void> {
    const back = this.page.getByRole('button', { name: 'Back to notes' })
    await expect(back.or(this.syncLine).filter({ visible: true }).first()).toBeVisible()
    if (await back.isVisible()) await back.tap()
    await expect(this.syncLine).toBeVisible()
  }

  /** From the list, with the cursor at the end of the text. */
  async openNote(title: string): Promise<void> {
    await this.showList()
    await this.row(title).tap()
    await expect(this.text).toContainText(title)
    await this.text.press('ControlOrMeta+End')
  }

  /** On Android the editor takes Enter with the next frame, and no finger presses another key before that. */
  async type(text: string): Promise<void> {
    for (const part of text.split(/(\n)/)) {
      await this.page.keyboard.type(part)
      if (part === '\n') await this.page.evaluate(() => new Promise(requestAnimationFrame))
    }
  }

  /** Adds a file at the cursor, as the picker would. */
  attach(name: string, mimeType: string, buffer: Buffer): Promise<void> {
    return this.page.getByLabel('Files to attach').setInputFiles({ name, mimeType, buffer })
  }

  /** The running engine. */
  async worker(): Promise<Worker> {
    const find = () =>
      this.page.workers().findLast((each) => each.url().endsWith('/phone-worker.js'))
    await expect.poll(find).toBeDefined()
    return find() as Worker
  }

  /** Keeps the engine busy until it is ended, so that no key is confirmed. */
  async freezeWorker(): Promise<void> {
    const frozen = this.page.waitForEvent('console', (line) => line.text() === 'frozen')
    const freeze = `setTimeout(() => { console.info('frozen'); for (;;); })`
    await (await this.worker()).evaluate(freeze)
    await frozen
  }

  async goOffline(): Promise<void> {
    this.#isOffline = true
    this.route.line.cut()
    await this.context.setOffline(true)
  }

  async goOnline(): Promise<void> {
    this.#isOffline = false
    this.route.line.heal()
    await this.context.setOffline(false)
  }

  /** Closes the page at once, and opens the app in another. */
  async reopen(): Promise<void> {
    const closing = this.page
    this.page = await this.context.newPage()
    await closing.close()
    await this.page.goto(this.appUrl)
  }

  /** Ends the browser, and opens the app in a new one. */
  async restart(): Promise<void> {
    await this.context.close()
    await this.#launch()
    await this.page.goto(this.appUrl)
  }

  async close(): Promise<void> {
    await this.context.close()
    await this.route.close()
    rmSync(this.#home, { recursive: true, force: true })
  }

  #trust(rootPem: string): void {
    const folder = join(this.#home, '.pki/nssdb')
    mkdirSync(folder, { recursive: true })
    const store = ['-d', `sql:${folder}`]
    execFileSync('certutil', [...store, '-N', '--empty-password'])
    execFileSync('certutil', [...store, '-A', '-a', '-n', 'Quire', '-t', 'C,,'], { input: rootPem })
  }

  async #launch(): Promise<void> {
    const executablePath = join(this.#home, 'browser')
    const script = '#!/bin/sh\nexec ip netns exec "$NAMESPACE" "$BROWSER" "$@"\n'
    writeFileSync(executablePath, script, { mode: 0o755 })
    this.context = await chromium.launchPersistentContext(join(this.#home, 'profile'), {
      ...pixel,
      viewport: { width: 390, height: 800 },
      deviceScaleFactor: 1,
      locale: 'en-GB',
      timezoneId: 'Europe/Berlin',
      ...this.#options,
      offline: this.#isOffline,
      executablePath,
      env: {
        PATH: process.env.PATH ?? '',
        HOME: this.#home,
        NAMESPACE: this.#network.namespace,
        BROWSER: findTestBrowser(),
      },
      args: [
        ...testBrowserArgs,
        `--host-resolver-rules=MAP ${new URL(this.appUrl).hostname} ${namedAddress}`,
      ],
    })
    await this.context.addInitScript(stopBlinking)
    this.context.setDefaultTimeout(60_000)
    this.context.on('weberror', (thrown) => this.errors.push(String(thrown.error().stack)))
    this.context.on('console', (message) => {
      if (/Content Security Policy|TypeError|ReferenceError|a call failed/.test(message.text()))
        this.errors.push(message.text())
    })
    this.page = this.context.pages()[0] ?? (await this.context.newPage())
    actAfterKeys(this.page)
  }
}
