/** Typing in a card of a canvas with 200 and with 2,000 cards: processor time for each key, of the window's main thread and of the device. */
import { chromium, type Locator, type Page } from '@playwright/test'
import { buildWindow } from '../e2e/support/build.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { TestDevice } from '../e2e/support/test-device.ts'
import { canvasText, card, edge } from '../support/canvases.ts'

const columns = 40
const typed = ' for the next meeting'

function canvasWith(count: number): string {
  const nodes = Array.from({ length: count }, (_, at) =>
    card(`c${at}`, {
      text: at === 0 ? 'Agenda' : `**Idea ${at}** for the garden`,
      x: 300 * (at % columns),
      y: 160 * Math.floor(at / columns),
      height: 120,
    }),
  )
  return canvasText(
    nodes,
    nodes.flatMap(({ id }, at) => (at % 2 === 0 ? edge(id, `c${at + 1}`) : [])),
  )
}

async function measure(page: Page, first: Locator, device: TestDevice): Promise<object> {
  await first.press('Enter')
  await first.getByLabel('Card text').fill('Agenda')
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const usedMs = async (): Promise<number> => {
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done, 100)))')
    const { metrics } = await devtools.send('Performance.getMetrics')
    return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
  }
  const totals = [await usedMs()]
  const start = process.cpuUsage()
  for (const key of typed) {
    await page.keyboard.type(key)
    totals.push(await usedMs())
  }
  const { user, system } = process.cpuUsage(start)
  if (!(await device.text()).includes(`Agenda${typed}`)) throw new Error('Keys are missing.')
  await page.keyboard.press('Escape')
  const costs = totals.slice(1).map((total, at) => Math.round(total - totals[at]))
  costs.sort((a, b) => a - b)
  return {
    medianCpuMs: costs[costs.length >> 1],
    maxCpuMs: costs.at(-1),
    // The device shares this process with Playwright.
    deviceMeanCpuMs: Math.round((user + system) / 1_000 / typed.length),
  }
}

async function zoomIn(page: Page, target: Locator): Promise<void> {
  await target.hover({ force: true })
  await page.keyboard.down('Control')
  while ((await target.boundingBox()).width < 150) {
    await page.mouse.wheel(0, -500)
    await page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done, 100)))')
  }
  await page.keyboard.up('Control')
}

export async function benchCanvas(print: (line: object) => void): Promise<void> {
  buildWindow()
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    for (const cards of [200, 2_000]) {
      const device = await TestDevice.start()
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
      try {
        await device.add({ title: 'Board', body: canvasWith(cards), dataKind: 'canvas' })
        page.setDefaultTimeout(600_000)
        await page.goto(device.open)
        const first = page.locator('.react-flow__node[data-id="c0"]')
        print({ cards, view: 'all cards', ...(await measure(page, first, device)) })
        await zoomIn(page, first)
        print({ cards, view: 'readable', ...(await measure(page, first, device)) })
      } finally {
        await page.close()
        await device.close()
      }
    }
  } finally {
    await browser.close()
  }
}
