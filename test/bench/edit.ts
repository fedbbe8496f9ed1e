/** Editing as a person feels it: a key's way to the screen, to another screen, into the log; and a long time offline. */
import { chromium } from '@playwright/test'
import { buildWindow } from '../e2e/support/build.ts'
import { findChromium } from '../e2e/support/chromium.ts'
import { measureAcross } from './editing/cross-device.ts'
import { measureMerge } from './editing/merge.ts'
import { rounded } from './editing/stats.ts'
import { measureToScreen } from './editing/to-screen.ts'

/** What is promised. The rival's times are of the same run, on the same machine, with the same editor. */
const limits = {
  toScreenP99Ms: 16,
  acrossP50Ms: 40,
  acrossP99Ms: 120,
  timesOfRival: 3,
  entryBytes: 150,
  mergeMs: 1_000,
} as const

export async function benchEdit(print: (line: object) => void): Promise<void> {
  print({ figure: '10,000 offline edits merged', ...measureMerge(10_000), limitMs: limits.mergeMs })
  buildWindow()
  const browser = await chromium.launch({ executablePath: findChromium(), args: ['--no-sandbox'] })
  try {
    const limitP99Ms = limits.toScreenP99Ms
    const quiet = await measureToScreen(browser, { isQuiet: true })
    print({ figure: 'key to screen', in: 'quiet', ...quiet })
    const rush = await measureToScreen(browser, { isQuiet: false })
    print({ figure: 'key to screen', in: 'a rush of edits', ...rush, limitP99Ms })
    const { quire, rival, entryBytes } = await measureAcross(browser)
    const across = { limitP50Ms: limits.acrossP50Ms, limitP99Ms: limits.acrossP99Ms }
    print({ figure: 'key to another screen', of: 'quire', ...quire, ...across })
    print({ figure: 'key to another screen', of: 'y-websocket', ...rival })
    print({
      figure: 'times of y-websocket',
      p50: rounded(quire.p50Ms / rival.p50Ms),
      p99: rounded(quire.p99Ms / rival.p99Ms),
      limit: limits.timesOfRival,
    })
    const sorted = [...entryBytes].sort((a, b) => a - b)
    const median = sorted[Math.floor(sorted.length / 2)] ?? Number.NaN
    print({
      figure: 'log entry of typing',
      medianBytes: median,
      limit: limits.entryBytes,
      entries: sorted.length,
    })
  } finally {
    await browser.close()
  }
}
