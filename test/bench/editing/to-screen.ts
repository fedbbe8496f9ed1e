import type { Browser } from '@playwright/test'
import { manyNotes } from '../../e2e/support/sample-library.ts'
import { minutesAgo, TestDevice } from '../../e2e/support/test-device.ts'
import { type Stats, statsOf } from './stats.ts'
import { appearedOn, pressedOn, typeLetters, watchLetters } from './watch.ts'

const keys = 200
/** The editor reads a paragraph anew at each change in it. */
const paragraph = `${'Words of somebody else.\n'.repeat(5)}\n`
/** How often the rush is caught up with, in ms. */
const stepMs = 4

/**
 * From a key to its letter in the same window, while a rush of other devices' edits comes over the window's bridge, or in
 * quiet: what the machine itself takes.
 */
export async function measureToScreen(
  browser: Browser,
  { isQuiet }: { readonly isQuiet: boolean },
): Promise<Stats & { told: number }> {
  const device = await TestDevice.start()
  const context = await browser.newContext()
  try {
    await device.addAll(manyNotes(500).map((note) => ({ ...note, age: 10_000 })))
    const others = await device.notes()
    const id = await device.add({ body: `${paragraph.repeat(40)}Here: ` })
    const page = await context.newPage()
    await page.goto(device.open)
    await page.locator('.cm-content').waitFor()
    await page.locator('.cm-content').click()
    await page.keyboard.press('Control+End')
    await watchLetters(page, 'q')
    const rates = isQuiet ? { elsewhere: 0, here: 0 } : { elsewhere: 1_000, here: 50 }
    const edits: Promise<void>[] = []
    const rush = startRush(
      rates,
      (n) => {
        // Only the event is sent: the work of a thousand edits a second would take the processor from the window.
        const changed = [{ ...others[n % others.length]!, updatedAt: minutesAgo(0) }]
        device.proxy.emit('notes', { changed, gone: [] })
      },
      () => edits.push(device.changeElsewhere(id, 0, 0, '.')),
    )
    await typeLetters(page, 'q', keys)
    const reported = rush.stop()
    await Promise.all(edits)
    await page.waitForFunction((expected) => window.typing.shown.length >= expected, keys)
    const pressed = await pressedOn(page)
    const appeared = await appearedOn(page)
    return { ...statsOf(appeared.map((at, n) => at - (pressed[n] ?? at))), told: reported }
  } finally {
    await context.close()
    await device.close()
  }
}

/** Catches up with the wanted rate however late its timer is. The answer says how many were told in a second. */
function startRush(
  perSecond: { readonly elsewhere: number; readonly here: number },
  elsewhere: (n: number) => void,
  here: () => void,
): { stop(): number } {
  const began = performance.now()
  let done = 0
  let doneHere = 0
  const timer = setInterval(() => {
    const seconds = (performance.now() - began) / 1_000
    for (; done < seconds * perSecond.elsewhere; done++) elsewhere(done)
    for (; doneHere < seconds * perSecond.here; doneHere++) here()
  }, stepMs)
  return {
    stop: () => {
      clearInterval(timer)
      return Math.round(((done + doneHere) * 1_000) / (performance.now() - began))
    },
  }
}
