/** The processor time of the window's thread, and of a key. */
import type { Browser, Page } from '@playwright/test'
import type { HeadlessDevice } from '../../support/headless-device.ts'

const viewport = { width: 1440, height: 900 }
const typed = 'the loaf came out well and we ate half of it warm '
/** Between two keys, in ms: a quick typist. */
const pauseMs = 60

/** The window opens the newest note. */
export async function openNote(page: Page, device: HeadlessDevice, body: string): Promise<void> {
  await device.call('POST', '/v1/notes', { body })
  await page.goto(device.ready.open)
  await page.locator('.cm-line').first().waitFor()
}

/** The processor time that the page's thread has used, in ms. */
export type Meter = () => Promise<number>

export async function inPage<T>(
  browser: Browser,
  open: (page: Page) => Promise<void>,
  measure: (page: Page, usedMs: Meter) => Promise<T>,
): Promise<T> {
  const page = await browser.newPage({ viewport })
  try {
    await open(page)
    const session = await page.context().newCDPSession(page)
    await session.send('Performance.enable', { timeDomain: 'threadTicks' })
    return await measure(page, async () => {
      const { metrics } = await session.send('Performance.getMetrics')
      return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
    })
  } finally {
    await page.close()
  }
}

/** Until the parser has reached the cursor. */
export async function idle(page: Page, usedMs: Meter): Promise<void> {
  for (let before = Number.NEGATIVE_INFINITY; (await usedMs()) - before > 15;) {
    before = await usedMs()
    await page.waitForTimeout(1_000)
  }
}

export async function typing(page: Page, usedMs: Meter): Promise<{ keyMs: number }> {
  await page.locator('.cm-content').press('Control+End')
  await idle(page, usedMs)
  // The first keys find code that was never run.
  await page.keyboard.type(typed, { delay: pauseMs / 2 })
  const before = await usedMs()
  await page.keyboard.type(typed, { delay: pauseMs })
  return { keyMs: ((await usedMs()) - before) / typed.length }
}
