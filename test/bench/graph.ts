/**
 * The window with 10,000 notes and 100,000 links: processor time of its main thread for opening the graph, for each frame of
 * moving it, and for each letter in the quick switcher. `links` measures the device's share.
 */
import { chromium } from '@playwright/test'
import { buildWindow } from '../e2e/support/build.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { manyNotes } from '../e2e/support/sample-library.ts'
import { TestDevice } from '../e2e/support/test-device.ts'

const noteCount = 10_000
const linksPerNote = 10

export async function benchGraph(print: (line: object) => void): Promise<void> {
  buildWindow()
  const device = await TestDevice.start()
  const notes = manyNotes(noteCount)
  const titles = notes.map(({ body = '' }) => body.slice('# '.length, body.indexOf('\n')))
  // Most links stay among neighbors; one in ten goes far.
  const target = (from: number, nth: number) =>
    (nth === 0 ? from * 7_919 + 1 : from + nth * nth) % noteCount
  const linksOf = (from: number) =>
    Array.from({ length: linksPerNote }, (_, nth) => `[[${titles[target(from, nth)]}]]`).join(' ')
  await device.addAll(
    notes.map((note, at) => ({ ...note, body: `${note.body}\n\n${linksOf(at)}` })),
  )
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    page.setDefaultTimeout(600_000)
    const devtools = await page.context().newCDPSession(page)
    await page.goto(device.open)
    await page.locator('.cm-content').waitFor()
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
    const usedMs = async (): Promise<number> => {
      await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))')
      const { metrics } = await devtools.send('Performance.getMetrics')
      return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
    }
    const cost = async (action: () => Promise<unknown>): Promise<number> => {
      const before = await usedMs()
      await action()
      return Math.round((await usedMs()) - before)
    }
    const perKey = async (what: string, keys: readonly string[]): Promise<void> => {
      const costs: number[] = []
      for (const key of keys) costs.push(await cost(() => page.keyboard.press(key)))
      costs.sort((a, b) => a - b)
      print({ what, medianCpuMs: costs[costs.length >> 1], maxCpuMs: costs.at(-1) })
    }
    const pans = Array.from({ length: 10 }, (_, n) => (n % 2 === 0 ? 'ArrowLeft' : 'ArrowRight'))

    await page.keyboard.press('Control+p')
    await perKey('a letter in the switcher', [
      ...'meeting',
      'Space',
      ...'4012',
      'Backspace',
      'Backspace',
    ])
    await page.keyboard.press('Escape')
    const openCpuMs = await cost(async () => {
      await page.getByRole('button', { name: 'Graph', exact: true }).click()
      await page.locator('canvas[aria-busy="true"]').waitFor()
    })
    print({
      what: 'opening the graph',
      notes: noteCount,
      links: noteCount * linksPerNote,
      openCpuMs,
    })
    await page.locator('canvas[aria-busy="false"]').waitFor()
    await perKey('a frame of the whole graph', pans)
    await perKey('a frame while zooming in', [...'++++++++++'])
    await perKey('a frame close up', pans)
  } finally {
    await browser.close()
    await device.close()
  }
}
