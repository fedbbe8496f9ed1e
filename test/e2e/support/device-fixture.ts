import { test as base } from './page-errors.ts'
import { TestDevice } from './test-device.ts'

interface Fixtures {
  /** A new, empty device named Laptop. */
  readonly device: TestDevice
  /** The errors in the page's console so far. */
  readonly consoleErrors: string[]
}

export const test = base.extend<Fixtures>({
  device: async ({ page }, use) => {
    const device = await TestDevice.start()
    await use(device)
    await page.close()
    await device.close()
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
