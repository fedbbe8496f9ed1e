/**
 * Windows of the stand-in: pages of a real Chromium, whose profile lies where the app says. Chromium knows no scheme of ours,
 * so that https://HOST.SCHEME.test stands for SCHEME://HOST.
 */
import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import type { BrowserWindowConstructorOptions, Rectangle } from 'electron'
import { type BrowserContext, chromium, type Page } from 'playwright-core'
import { findChromium } from '../../../e2e/support/chromium.ts'
import { app, isPrevented, needsReady, windows } from './lifecycle.ts'
import { stand } from './stand.ts'

type Handle = (request: Request) => Promise<Response> | Response
type IpcHandler = (event: object, ...args: unknown[]) => unknown

export const schemes = new Map<string, Handle>()
export const ipcHandlers = new Map<string, IpcHandler>()
/** Whether the app's handlers grant a permission to its own page. */
export const permissions = { granted: (_name: string, _origin: string): boolean => true }

const outer = (url: string): string =>
  url.replace(/^([\w-]+):\/\/(\w+)/, (all, scheme, host) =>
    schemes.has(scheme) ? `https://${host}.${scheme}.test` : all,
  )
const inner = (url: string): string => url.replace(/^https:\/\/(\w+)\.([\w-]+)\.test/, '$2://$1')

/** What a header says of the schemes, in terms of the addresses that stand for them. */
const known = (header: string): string =>
  outer(header).replaceAll('quire-file:', 'https://content.quire-file.test')

let browser: BrowserContext | null = null

export async function startBrowser(): Promise<void> {
  browser = await chromium.launchPersistentContext(app.getPath('userData'), {
    // Not the headless shell, which denies the clipboard whatever the app's handlers say.
    executablePath: findChromium(),
    args: [
      '--no-sandbox',
      ...process.argv.filter((arg) => arg.startsWith('--remote-debugging-port')),
    ],
    ignoreHTTPSErrors: true,
    // Signals are the app's.
    handleSIGINT: false,
    handleSIGTERM: false,
    handleSIGHUP: false,
  })
  await browser.route('**/*', async (route) => {
    const url = inner(route.request().url())
    const handle = schemes.get(new URL(url).protocol.slice(0, -1))
    if (handle === undefined) {
      stand.record(`network ${url}`)
      return route.abort()
    }
    const response = await handle(new Request(url, { headers: route.request().headers() }))
    const body = Buffer.from(await response.arrayBuffer())
    await route.fulfill({
      status: response.status,
      headers: Object.fromEntries(
        [...response.headers].map(([name, value]) => [name, known(value)]),
      ),
      body,
    })
  })
  app.ended = async () => browser?.close()
}

let lastId = 0

class WebContents extends EventEmitter {
  readonly id = ++lastId
  readonly #preload: string
  readonly #background: string
  page: Page | null = null
  isGone = false
  #address = ''
  #isLoading = false

  constructor({ webPreferences, backgroundColor = '#ffffff' }: BrowserWindowConstructorOptions) {
    super()
    this.#preload = webPreferences?.preload ?? ''
    this.#background = backgroundColor
  }

  isDestroyed = (): boolean => this.isGone
  isCrashed = (): boolean => false
  isLoadingMainFrame = (): boolean => this.#isLoading
  getURL = (): string => (this.page === null ? this.#address : inner(this.page.url()))
  setIgnoreMenuShortcuts = (ignore: boolean): void =>
    stand.record(`menu shortcuts ${ignore ? 'off' : 'on'}`)
  setWindowOpenHandler = (): void => undefined
  replaceMisspelling = (word: string): void =>
    void this.page?.keyboard.insertText(word).catch(() => undefined)
  /** It promises nothing, as Electron's. */
  reload = (): void => void this.#load(this.getURL(), true).catch(() => undefined)

  async printToPDF({ pageSize, printBackground }: { pageSize: string; printBackground: boolean }) {
    return this.page?.pdf({ format: pageSize, printBackground })
  }

  get session() {
    return { addWordToSpellCheckerDictionary: (word: string) => stand.spelling.words.push(word) }
  }

  send(channel: string, value: unknown): void {
    const deliver = ([name, received]: readonly [string, unknown]): void => {
      const { hearing } = globalThis as unknown as { hearing?: (...received: unknown[]) => void }
      hearing?.(name, received)
    }
    this.page?.evaluate(deliver, [channel, value] as const).catch(() => undefined) // it is closing
  }

  async loadURL(address: string): Promise<void> {
    if (!schemes.has(new URL(address).protocol.slice(0, -1)))
      throw new Error('ERR_UNKNOWN_URL_SCHEME')
    await this.#load(address, this.page === null)
  }

  async #load(address: string, isFresh: boolean): Promise<void> {
    this.#address = address
    this.#isLoading = isFresh
    if (isFresh) await this.#openPage()
    await this.page?.goto(outer(address))
    this.#isLoading = false
    this.emit('did-finish-load')
  }

  async #openPage(): Promise<void> {
    if (browser === null) throw new Error('the browser runs')
    const before = this.page
    const page = await browser.newPage()
    await page.exposeBinding('asking', ({ frame }, channel: string, ...args: unknown[]) => {
      const response = ipcHandlers.get(channel)
      if (response === undefined) throw new Error(`No handler registered for '${channel}'`)
      const senderFrame = { url: inner(frame.url()), parent: frame.parentFrame() }
      return response({ sender: this, senderFrame }, ...args)
    })
    await page.addInitScript(sandboxed(readFileSync(this.#preload, 'utf8')))
    await this.#permit(page)
    await this.#paintBackground(page)
    page.on('pageerror', (error) => console.error(`page error: ${error.message}`))
    page.on('crash', () => {
      stand.record('page died')
      this.emit('render-process-gone', {}, { reason: 'crashed', exitCode: 5 })
    })
    await page.emulateMedia({ colorScheme: stand.isDark ? 'dark' : 'light' })
    this.page = page
    const at = before === null ? -1 : stand.pages.indexOf(before)
    if (at === -1) stand.pages.push(page)
    else stand.pages[at] = page
    await before?.close()
  }

  /** Electron makes the window's color the page's base background, which Blink also prints. It lasts as long as the session. */
  async #paintBackground(page: Page): Promise<void> {
    const [r, g, b] = Buffer.from(this.#background.slice(1), 'hex')
    const cdp = await page.context().newCDPSession(page)
    await cdp.send('Emulation.setDefaultBackgroundColorOverride', { color: { r, g, b, a: 1 } })
  }

  /** Chromium asks the person; Electron asks the app's handlers. */
  async #permit(page: Page): Promise<void> {
    const cdp = await page.context().newCDPSession(page)
    const origin = 'quire://window'
    const setting = permissions.granted('clipboard-sanitized-write', `${origin}/`)
    await cdp.send('Browser.setPermission', {
      permission: { name: 'clipboard-write' },
      setting: setting ? 'granted' : 'denied',
      origin: outer(origin),
    })
    await cdp.detach()
    if (permissions.granted('fullscreen', `${origin}/`)) return
    await page.addInitScript(
      'Element.prototype.requestFullscreen = () => Promise.reject(new TypeError())',
    )
  }
}

/** What a sandboxed preload script has: a `require` for `electron`, and a bridge that copies. */
function sandboxed(preload: string): string {
  return `(() => {
    const { asking } = globalThis
    const heard = new Map()
    Object.defineProperty(globalThis, 'hearing', {
      value: (channel, value) => { for (const hear of heard.get(channel) ?? []) hear({}, value) },
    })
    const electron = {
      contextBridge: { exposeInMainWorld: (name, api) => Object.defineProperty(globalThis, name, { value: Object.freeze({ ...api, filesAt: api.filesAt.replace(/^([\\w-]+):\\/\\/(\\w+)/, 'https://$2.$1.test') }) }) },
      ipcRenderer: {
        invoke: (channel, ...asked) => asking(channel, ...asked),
        on: (channel, hear) => { heard.set(channel, [...(heard.get(channel) ?? []), hear]) },
        off: (channel, hear) => { heard.set(channel, (heard.get(channel) ?? []).filter((each) => each !== hear)) },
      },
    }
    const require = (name) => { if (name === 'electron') return electron; throw new Error('module not found: ' + name) }
    const module = { exports: {} }
    ;(function (require, exports, module) {${preload}
    })(require, module.exports, module)
  })()`
}

export class BrowserWindow extends EventEmitter {
  static getAllWindows = (): BrowserWindow[] => [...windows] as BrowserWindow[]
  static fromWebContents = (contents: WebContents): BrowserWindow | null =>
    BrowserWindow.getAllWindows().find((window) => window.webContents === contents) ?? null
  static getFocusedWindow = (): BrowserWindow | null => BrowserWindow.getAllWindows().at(-1) ?? null
  readonly webContents: WebContents
  readonly shown = { visible: false, minimised: false, maximised: false, full: false, onTop: false }
  #bounds: Rectangle

  constructor(options: BrowserWindowConstructorOptions) {
    super()
    needsReady('BrowserWindow')
    this.webContents = new WebContents(options)
    const { x = 10, y = 10, width = 800, height = 600 } = options
    this.#bounds = { x, y, width, height }
    this.shown.visible = options.show !== false
    windows.add(this)
    stand.record('window opened')
  }

  isDestroyed = (): boolean => this.webContents.isGone
  isVisible = (): boolean => this.shown.visible
  isMinimized = (): boolean => this.shown.minimised
  isMaximized = (): boolean => this.shown.maximised
  isFullScreen = (): boolean => this.shown.full
  getNormalBounds = (): Rectangle => this.#bounds
  focus = (): void => stand.record('focused')
  setAlwaysOnTop = (on: boolean): void => this.#set({ onTop: on })
  setFullScreen = (on: boolean): void => this.#set({ full: on })
  maximize = (): void => this.#set({ maximised: true })
  minimize = (): void => this.#set({ minimised: true })
  restore = (): void => this.#set({ minimised: false })
  /** It takes a minimised window out as well. */
  show = (): void => this.#set({ visible: true, minimised: false })
  showInactive = (): void => this.#set({ visible: true })

  setBounds(bounds: Rectangle): void {
    this.#bounds = bounds
  }

  async loadURL(address: string): Promise<void> {
    await this.webContents.loadURL(address)
    const { width, height } = this.#bounds
    await this.webContents.page?.setViewportSize({ width, height })
    if (stand.setting.isWayland !== true) this.emit('ready-to-show')
  }

  close(): void {
    if (isPrevented((event) => this.emit('close', event))) app.closeCancelled()
    else this.destroy()
  }

  destroy(): void {
    if (!windows.delete(this)) return
    if (this.shown.visible) this.emit('blur')
    const { page } = this.webContents
    this.webContents.isGone = true
    if (page !== null) stand.pages.splice(stand.pages.indexOf(page), 1)
    page?.close().catch(() => undefined) // the browser may be closing
    stand.record('window closed')
    this.emit('closed')
    if (windows.size === 0) app.allClosed()
  }

  #set(part: Partial<BrowserWindow['shown']>): void {
    Object.assign(this.shown, part)
  }
}
