/**
 * A test types faster than a busy window delivers held keys, and then clicks within a millisecond, which would cut the rest off.
 * So whatever a locator does to move the focus first waits for those keys, as a person who watches the screen would.
 */
import type { Locator, Page } from '@playwright/test'

const actions = ['check', 'click', 'dblclick', 'fill', 'focus', 'press', 'tap', 'uncheck'] as const

let isInstalled = false

/** Holds for all pages of this process. Playwright exports no class of locators, so one page is needed to find it. */
export function actAfterKeys(page: Page): void {
  if (isInstalled) return
  isInstalled = true
  const prototype = Object.getPrototypeOf(page.locator('body'))
  for (const name of actions) {
    const act = prototype[name]
    prototype[name] = async function (this: Locator, ...args: unknown[]) {
      await this.page().locator('body[data-holds-keys]').waitFor({ state: 'detached' })
      return act.apply(this, args)
    }
  }
}
