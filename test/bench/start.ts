/** From the start of the process until the list is drawn in a page of a browser that runs already. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium } from '@playwright/test'
import { findChromium } from '../e2e/support/chromium.ts'
import { fillDirectory } from '../support/filled-directory.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { builds, forEachOf, inTurns } from './speed/turns.ts'

const sizes = { '10,000 notes': 10_000, '50,000 notes': 50_000 }

export async function benchStart(print: (line: object) => void): Promise<void> {
  const browser = await chromium.launch({ executablePath: findChromium() })
  try {
    print(await forEachOf(sizes, (notes) => startsWith(notes, browser)))
  } finally {
    await browser.close()
  }
}

async function startsWith(notes: number, browser: Browser): Promise<object> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-start-'))
  try {
    await fillDirectory(dir, { notes, entries: notes * 1.1, unitsPerNote: 500 })
    // An orderly end leaves the list that the next starts open with.
    await start(new HeadlessDevice('Bench', dir), browser, 'SIGTERM')
    return await inTurns(builds(), (place) =>
      start(new HeadlessDevice('Bench', dir, [], place), browser, 'SIGKILL'),
    )
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

async function start(device: HeadlessDevice, browser: Browser, end: NodeJS.Signals) {
  const page = await browser.newPage()
  await page.waitForTimeout(1_000) // A new page keeps the browser busy for a while.
  const began = Date.now()
  try {
    await device.start()
    const deviceMs = Date.now() - began
    // A device that reads a long log meanwhile may take long to hand out its page.
    await page.goto(device.ready.open, { timeout: 0, waitUntil: 'commit' })
    // Looked for in every frame: a locator looks ever more seldom, at last twice a second.
    const drawn = await page.waitForFunction(
      () => document.querySelector('.note-row') && Date.now(),
      null,
      { timeout: 0 },
    )
    return { deviceMs, listMs: Number(await drawn.jsonValue()) - began }
  } finally {
    await page.close()
    await device.end(end)
  }
}
