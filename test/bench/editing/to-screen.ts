import type { Browser } from '@playwright/test'
import { startFakeMain } from '../../e2e/support/fake-main.ts'
import { groups, manyNotes } from '../../e2e/support/worlds.ts'
import { type Figures, figuresOf } from './figures.ts'
import { pressedOn, shownOn, typeLetters, watchLetters } from './watch.ts'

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
): Promise<Figures & { told: number }> {
  const main = await startFakeMain(groups.allHere)
  const context = await browser.newContext()
  try {
    for (const note of manyNotes(500)) main.notes.add({ ...note, age: 10_000 })
    const id = main.notes.add({ body: `${paragraph.repeat(40)}Here: ` })
    const others = [...main.notes.all.keys()].filter((other) => other !== id)
    const page = await context.newPage()
    await page.goto(main.open)
    await page.locator('.cm-content').waitFor()
    await page.locator('.cm-content').click()
    await page.keyboard.press('Control+End')
    await watchLetters(page, 'q')
    const rates = isQuiet ? { elsewhere: 0, here: 0 } : { elsewhere: 1_000, here: 50 }
    const rush = startRush(
      rates,
      (n) => {
        const other = main.notes.all.get(others[n % others.length] ?? '')
        if (other !== undefined) main.notes.touched(other)
      },
      () => main.notes.changeElsewhere(id, '22', 0, 0, '.'),
    )
    await typeLetters(page, 'q', keys)
    const told = rush.stop()
    await page.waitForFunction((expected) => window.typing.shown.length >= expected, keys)
    const [pressed, shown] = [await pressedOn(page), await shownOn(page)]
    return { ...figuresOf(shown.map((at, n) => at - (pressed[n] ?? at))), told }
  } finally {
    await context.close()
    await main.close()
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
