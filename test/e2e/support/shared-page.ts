/**
 * One page for the tests of a worker. Each test loads the window anew, but into a process that has already compiled its code.
 * A page that cannot be made like new is replaced.
 */
import type { Browser, BrowserContextOptions, CDPSession, Page } from '@playwright/test'

/** The methods whose effects `reset` does not undo. */
const lastingMethods = {
  page: ['addLocatorHandler', 'exposeBinding', 'exposeFunction', 'route', 'routeWebSocket'],
  context: [
    'addInitScript',
    'clearPermissions',
    'exposeBinding',
    'exposeFunction',
    'grantPermissions',
    'on',
    'route',
    'routeWebSocket',
    'setOffline',
  ],
  clock: ['fastForward', 'install', 'pauseAt', 'runFor', 'setFixedTime', 'setSystemTime'],
  keyboard: ['down'],
} as const

/** The calls of the DevTools protocol that leave nothing behind. */
const textInput = ['Input.imeSetComposition', 'Input.insertText']

/** The page that the last test has left. */
let spare: SharedPage | null = null

export class SharedPage {
  readonly page: Page
  readonly #options: BrowserContextOptions
  readonly #session: CDPSession
  /** Of the running test. */
  readonly #origins = new Set<string>()
  readonly #scripts: ReturnType<Page['addInitScript']>[] = []
  readonly #listeners: Parameters<Page['off']>[] = []
  #isReusable = true

  static async take(browser: Browser, options: BrowserContextOptions): Promise<SharedPage> {
    const last = spare
    spare = null
    if (last !== null && JSON.stringify(last.#options) === JSON.stringify(options)) return last
    await last?.page.context().close()
    const context = await browser.newContext(options)
    const page = await context.newPage()
    return new SharedPage(page, options, await context.newCDPSession(page))
  }

  private constructor(page: Page, options: BrowserContextOptions, session: CDPSession) {
    this.page = page
    this.#options = options
    this.#session = session
    const retire = () => {
      this.#isReusable = false
    }
    page.on('close', retire).on('crash', retire)
    page.on('framenavigated', () => this.#origins.add(new URL(page.url()).origin))
    page.context().on('page', retire)
    observe(page, lastingMethods.page, retire)
    observe(page.context(), lastingMethods.context, retire)
    observe(page.context(), ['newCDPSession'], async (_, session) =>
      observe(await session, ['send'], ([method]) => {
        if (!textInput.includes(method)) retire()
      }),
    )
    observe(page.clock, lastingMethods.clock, retire)
    observe(page.keyboard, lastingMethods.keyboard, retire)
    observe(page, ['addInitScript'], (_, script) => this.#scripts.push(script))
    observe(page, ['on'], (args) => this.#listeners.push(args))
  }

  /** Unloads the window, and keeps the page for the next test if it can. */
  async release(hasPassed: boolean): Promise<void> {
    // The storage can be cleared only for the origin that is loaded. Fingers may still be down.
    const isKept =
      hasPassed && this.#isReusable && this.#origins.size === 1 && !this.#options.hasTouch
    if (isKept && (await this.#reset())) spare = this
    else await this.page.context().close()
  }

  /** Whether the window is loaded, and `resetLoaded` undoes all that the test has done to the browser. */
  get canStayLoaded(): boolean {
    return this.#isReusable && this.#origins.size === 1 && this.#scripts.length === 0
  }

  /** Undoes what can be undone while the window stays. */
  async resetLoaded(): Promise<void> {
    const { page } = this
    const { viewport, colorScheme, reducedMotion, forcedColors, contrast } = this.#options
    this.#removeListeners()
    await page.mouse.move(-1, -1)
    await page.mouse.up()
    await page.emulateMedia({ media: null, colorScheme, reducedMotion, forcedColors, contrast })
    if (viewport) await page.setViewportSize(viewport)
  }

  #removeListeners(): void {
    for (const [event, listener] of this.#listeners.splice(0)) this.page.off(event, listener)
  }

  /** False: it failed, as it does when the window is just reloading. */
  async #reset(): Promise<boolean> {
    try {
      for (const script of this.#scripts.splice(0)) await (await script).dispose()
      this.#removeListeners()
      await this.page.evaluate(clearStorage)
      await this.page.goto('about:blank')
      await this.#session.send('Page.resetNavigationHistory')
      await this.resetLoaded()
      this.#origins.clear()
      return true
    } catch {
      return false
    }
  }
}

/** Reports each call of these methods, with its arguments and its result. */
function observe<T>(target: T, methods: readonly (keyof T)[], report: (args, result) => void) {
  for (const name of methods) {
    const original = target[name] as (...args: unknown[]) => unknown
    const observed = (...args: unknown[]) => {
      const result = original.apply(target, args)
      report(args, result)
      return result
    }
    target[name] = observed as T[keyof T]
  }
}

/** Runs in the page. */
function clearStorage(): void {
  // The window would store its tabs and edits again as it unloads.
  Storage.prototype.setItem = () => undefined
  localStorage.clear()
  sessionStorage.clear()
}
