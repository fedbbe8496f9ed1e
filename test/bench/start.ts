/** From the start of the process until the list is drawn in a page of a browser that runs already. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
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
    print({
      ...(await forEachOf(sizes, (notes) => startsWith(notes, browser))),
      ...(await inTurns({ floor }, (begin) => timed(begin, browser))),
    })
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

function start(device: HeadlessDevice, browser: Browser, end: NodeJS.Signals) {
  const begin = async () => {
    await device.start()
    return { url: device.ready.open, end: () => device.end(end) }
  }
  return timed(begin, browser)
}

interface Started {
  readonly url: string
  end(): unknown
}

/** The least that a start needs: Node serves a page with one row. */
async function floor(): Promise<Started> {
  const program = `require('node:http')
    .createServer((_, answer) => answer.end('<!doctype html><p class="note-row">A note'))
    .listen(0, '127.0.0.1', function () { console.log(String(this.address().port)) })`
  const child = spawn(process.execPath, ['--eval', program], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [port] = await once(child.stdout, 'data')
  return { url: `http://127.0.0.1:${Number(String(port))}/`, end: () => child.kill() }
}

async function timed(begin: () => Promise<Started>, browser: Browser) {
  const page = await browser.newPage()
  await page.waitForTimeout(1_000) // A new page keeps the browser busy for a while.
  const began = Date.now()
  const { url, end } = await begin()
  try {
    const deviceMs = Date.now() - began
    // A device that reads a long log meanwhile may take long to hand out its page.
    await page.goto(url, { timeout: 0, waitUntil: 'commit' })
    // Looked for in every frame: a locator looks ever more seldom, at last twice a second.
    const drawn = await page.waitForFunction(
      () => document.querySelector('.note-row') && Date.now(),
      null,
      { timeout: 0 },
    )
    return { deviceMs, listMs: Number(await drawn.jsonValue()) - began }
  } finally {
    await page.close()
    await end()
  }
}
