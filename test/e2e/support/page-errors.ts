import { test as base, expect } from '@playwright/test'
import { actAfterKeys } from './after-keys.ts'
import { stopBlinking } from './stop-blinking.ts'

/** The `test` of all browser tests. It fails if any page of the browser throws, also one that several tests share. */
export const test = base.extend<{ noPageErrors: undefined }, { pageErrors: string[] }>({
  pageErrors: [
    async ({ browser }, use) => {
      const errors: string[] = []
      // `browser.newPage` and the `page` fixture come through here too.
      const newContext = browser.newContext.bind(browser)
      browser.newContext = async (options) => {
        const context = await newContext(options)
        await context.addInitScript(stopBlinking)
        return context.on('page', actAfterKeys).on('weberror', (thrown) => {
          errors.push(thrown.error().stack || String(thrown.error()))
        })
      }
      await use(errors)
    },
    { scope: 'worker', auto: true },
  ],
  noPageErrors: [
    async ({ pageErrors }, use) => {
      await use(undefined)
      expect(pageErrors.splice(0), 'uncaught errors in the page').toEqual([])
    },
    { auto: true },
  ],
})
