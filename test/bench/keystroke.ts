/** From a key in one browser to its letter in another, each before a device of its own. */
import { type Browser, chromium, type Page } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { type HeadlessDevice, startGroup, until } from '../support/headless-device.ts'
import { type Stats, statsOf } from './editing/stats.ts'

const keys = 200
/** The first ones find code that was never run. */
const keysLeftOut = 10
/** Between two keys, in ms: a quick typist. */
const pauseMs = 60

export async function benchKeystroke(print: (line: object) => void): Promise<void> {
  const group = await startGroup(['Laptop', 'Desktop', 'NAS'])
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    const stats = await keysAcross(browser, group.device(0), group.device(1))
    print({ what: 'a key in one browser to another', ...stats })
  } finally {
    await browser.close()
    await group.close()
  }
}

/** Types into a new note on the one device, and looks at it on the other. */
export async function keysAcross(
  browser: Browser,
  from: HeadlessDevice,
  to: HeadlessDevice,
): Promise<Stats> {
  const title = `Keys ${Date.now()}`
  const made = await from.call<{ id: string }>('POST', '/v1/notes', { body: `${title} ` })
  await until('the other to have it', async () => {
    return (await to.call('GET', `/v1/notes/${made.body.id}`)).status === 200
  })
  const context = await browser.newContext()
  try {
    const writer = await context.newPage()
    const reader = await context.newPage()
    await openNote(writer, from, title)
    await openNote(reader, to, title)
    await watchText(reader)
    await writer.locator('.cm-content').click()
    await writer.keyboard.press('Control+End')
    const pressed: number[] = []
    for (let n = 0; n < keys; n++) {
      pressed.push(Date.now())
      await writer.keyboard.press('x')
      await writer.waitForTimeout(pauseMs)
    }
    await until('the last letter', async () => (await seenBy(reader)).length >= keys)
    const times = (await seenBy(reader)).map((at, n) => at - (pressed[n] ?? at))
    return statsOf(times.slice(keysLeftOut))
  } finally {
    await context.close()
  }
}

async function openNote(page: Page, device: HeadlessDevice, title: string): Promise<void> {
  await page.goto(`${device.ready.api}/#token=${device.apiFile().token}`)
  await page.getByText(title).first().click()
  await page.locator('.cm-content').waitFor()
}

/** Notes the moment of every change of the text, by the wall clock that all processes here share. */
async function watchText(page: Page): Promise<void> {
  await page.evaluate(() => {
    const seen: number[] = []
    Object.assign(globalThis, { seen })
    const text = document.querySelector('.cm-content')
    if (text === null) return
    let length = text.textContent?.length ?? 0
    new MutationObserver(() => {
      const now = text.textContent?.length ?? 0
      for (; length < now; length++) seen.push(Date.now())
    }).observe(text, { childList: true, characterData: true, subtree: true })
  })
}

function seenBy(page: Page): Promise<number[]> {
  return page.evaluate(() => (globalThis as unknown as { seen: number[] }).seen)
}
