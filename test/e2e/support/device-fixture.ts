import type { BrowserContextOptions } from '@playwright/test'
import { test as base } from './page-errors.ts'
import { SharedPage } from './shared-page.ts'
import {
  closeKeptWindow,
  closeWindow,
  keepWindow,
  type OpenWindow,
  takeKeptWindow,
} from './shared-window.ts'
import { TestDevice } from './test-device.ts'
import { refetchHeader } from './window-proxy.ts'

interface Fixtures {
  /** A new, empty device named Laptop. */
  readonly device: TestDevice
  /** The errors in the page's console so far. */
  readonly consoleErrors: string[]
  /** What `test.use` can choose. Tests share a page only if they agree on all of it. */
  readonly pageOptions: BrowserContextOptions
  readonly sharesWindow: boolean
  readonly openWindow: OpenWindow
}

/** In a file that shares its window, for a test that loads the window itself, or looks at what is loaded. */
export const ownWindow = { tag: '@own-window' }

export const test = base.extend<Fixtures>({
  sharesWindow: [false, { option: true }],
  pageOptions: (
    {
      viewport,
      deviceScaleFactor,
      hasTouch,
      isMobile,
      userAgent,
      locale,
      timezoneId,
      permissions,
      colorScheme,
      reducedMotion,
      forcedColors,
      contrast,
      extraHTTPHeaders,
    },
    use,
  ) =>
    use({
      viewport,
      deviceScaleFactor,
      hasTouch,
      isMobile,
      userAgent,
      locale,
      timezoneId,
      permissions,
      colorScheme,
      reducedMotion,
      forcedColors,
      contrast,
      extraHTTPHeaders,
    }),
  openWindow: async ({ browser, pageOptions, actionTimeout, sharesWindow }, use, info) => {
    const isShared = sharesWindow && !info.tags.includes(ownWindow.tag)
    if (!isShared) await closeKeptWindow()
    const window = takeKeptWindow() ?? {
      device: await TestDevice.start(),
      shared: await SharedPage.take(browser, pageOptions),
    }
    window.shared.page.setDefaultTimeout(actionTimeout)
    await use(window)
    const hasPassed = info.status === 'passed'
    if (isShared && hasPassed) await keepWindow(window)
    else await closeWindow(window, hasPassed)
  },
  device: ({ openWindow }, use) => use(openWindow.device),
  page: ({ openWindow }, use) => use(openWindow.shared.page),
  context: ({ page }, use) => use(page.context()),
  consoleErrors: [
    async ({ page }, use) => {
      const errors: string[] = []
      page.on('console', (message) => {
        if (message.type() === 'error') errors.push(message.text())
      })
      await use(errors)
    },
    { auto: true },
  ],
})

/** The tests of this file run in order, and share their device and window. See `shared-window.ts`. */
export function shareWindow(): void {
  test.describe.configure({ mode: 'default' })
  test.use({ sharesWindow: true })
  test.afterAll(closeKeptWindow)
}

/** The tests of this file fetch the code that loads late at each load of the window, so that they can delay it or cut it off. */
export function refetchLateCode(): void {
  test.use({ extraHTTPHeaders: { [refetchHeader]: 'yes' } })
}
