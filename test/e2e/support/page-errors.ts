import { test as base, expect } from '@playwright/test'
import { actAfterKeys } from './after-keys.ts'

/** The `test` of all browser tests. It fails if any page of the browser throws, also one that several tests share. */
export const test = base.extend<{ noPageErrors: undefined }, { pageErrors: string[] }>({
  pageErrors: [
    async ({ browser }, use) => {
      const errors: string[] = []
      // `browser.newPage` and the `page` fixture come through here too.
      const newContext = browser.newContext.bind(browser)
      browser.newContext = async (options) =>
        (await newContext(options)).on('page', actAfterKeys).on('weberror', (thrown) => {
          errors.push(thrown.error().stack || String(thrown.error()))
        })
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
