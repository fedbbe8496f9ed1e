import { test as base, expect } from '@playwright/test'
import { TestDevice } from './test-device.ts'

interface Fixtures {
  /** A new, empty device named Laptop. The test fails if its page throws. */
  readonly device: TestDevice
  /** The errors in the page's console so far. */
  readonly consoleErrors: string[]
}

export const test = base.extend<Fixtures>({
  device: async ({ page }, use) => {
    const device = await TestDevice.start()
    const thrown: string[] = []
    page.on('pageerror', (error) => thrown.push(String(error)))
    await use(device)
    await page.close()
    await device.close()
    expect(thrown).toEqual([])
  },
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
