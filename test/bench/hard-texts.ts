/** The longest turn of the window with texts just inside the editor's limits. No turn should take more than 50 ms. */
import { type Browser, chromium } from '@playwright/test'
import {
  coloredLinesMax,
  linesMax,
  nestingMax,
} from '../../src-renderer/editor/bounded-markdown.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { startGroup } from '../support/headless-device.ts'
import { inTurns } from './speed/turns.ts'

const lines = (line: string, count = linesMax - 1) => `${line}\n`.repeat(count)

const texts = {
  short: 'A few words.',
  oneLine: 'all on one line '.repeat(65_536),
  millionLines: lines('x', 1_000_000),
  prose: lines('Some *words* with a [link](to) and `code`, as people write them. '.repeat(3)),
  list: lines('- [ ] an *item*'),
  nestedList: lines(`${'- '.repeat(nestingMax / 2)}an item`, (2 * linesMax) / nestingMax - 1),
  quotes: lines(`${'> '.repeat(nestingMax - 1)}# a heading`, linesMax / nestingMax),
  table: `| a | b |\n|---|---|\n${lines('| one | *two* |', linesMax - 3)}`,
  fences: lines('```js\nconst a = [1, 2].map((b) => b)\n```', coloredLinesMax / 3 - 1),
}

export async function benchHardTexts(print: (line: object) => void): Promise<void> {
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    for (const [name, text] of Object.entries(texts)) {
      print(await inTurns({ [name]: text }, (body) => longestTurns(browser, body)))
    }
  } finally {
    await browser.close()
  }
}

/** In ms, for each act. The browser reports no turn under 50 ms, so that is 0. */
async function longestTurns(browser: Browser, body: string): Promise<Record<string, number>> {
  const { device, close } = await startGroup(['Laptop'])
  const page = await browser.newPage()
  try {
    await device(0).call('POST', '/v1/notes', { title: 'Hard', body })
    await device(0).call('POST', '/v1/notes', { body: 'Opened *first*' })
    await page.goto(device(0).ready.open)
    await page.locator('.cm-content').getByText('Opened').waitFor()
    await page.evaluate(`
      turns = []
      new PerformanceObserver((list) => turns.push(...list.getEntries())).observe({ type: 'longtask' })`)
    const actions = {
      openMs: () => page.getByRole('option', { name: 'Hard' }).click(),
      jumpMs: () => page.locator('.cm-content').press('Control+End'),
      typeMs: () => page.keyboard.type('more', { delay: 100 }),
    }
    const longest: Record<string, number> = {}
    for (const [name, action] of Object.entries(actions)) {
      await action()
      await page.waitForTimeout(name === 'jumpMs' ? 4_000 : 1_000)
      longest[name] = await page.evaluate('Math.max(0, ...turns.splice(0).map((t) => t.duration))')
    }
    return longest
  } finally {
    await page.close()
    await close()
  }
}
