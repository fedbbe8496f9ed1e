/**
 * From the start of the process until the list is drawn in a page of a browser that runs already: one that has had the page
 * before, and one that has not.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { HeadlessDevice } from '../support/headless-device.ts'
import { type BareBrowser, bareBrowser, type Tab } from './speed/bare-browser.ts'
import { builds, forEachOf, inTurns, noteCounts } from './speed/turns.ts'
import { quiet } from './speed/usage.ts'
import { importVault, stateStored, vaultFiles, vaultZip } from './speed/vault.ts'

const noteLength = 500

export async function benchStart(print: (line: object) => void): Promise<void> {
  const sizes = Object.fromEntries(
    noteCounts([10_000, 50_000]).map((notes) => [`${notes.toLocaleString('en')} notes`, notes]),
  )
  const browser = await bareBrowser()
  try {
    print({
      ...(await forEachOf(sizes, (notes) => startsWith(notes, browser))),
      ...(await inTurns({ floor }, (begin) => timed(begin, browser))),
    })
  } finally {
    await browser.close()
  }
}

async function startsWith(notes: number, browser: BareBrowser): Promise<object> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-start-'))
  try {
    const zip = vaultZip(vaultFiles(notes, noteLength))
    // Each build writes its own folder: an earlier one may not open what this one wrote.
    const devices = await forEachOf(builds(), async (build) => {
      const device = new HeadlessDevice('Bench', await mkdtemp(join(dir, 'data-')), [], build)
      await device.start()
      try {
        await importVault(device, zip, notes)
        await quiet([device.pid])
        await stateStored(device, notes)
        await quiet([device.pid])
      } finally {
        await device.end('SIGTERM')
      }
      // In the third release, an orderly end leaves the list that the next starts open with.
      await start(device, browser, 'SIGTERM')
      return device
    })
    return await inTurns(devices, (device) => start(device, browser, 'SIGKILL'))
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

function start(device: HeadlessDevice, browser: BareBrowser, end: NodeJS.Signals) {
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

async function timed(begin: () => Promise<Started>, browser: BareBrowser) {
  const { listMs: firstVisitMs } = await visit(begin, await browser.tab(true))
  return { ...(await visit(begin, await browser.tab(false))), firstVisitMs }
}

async function visit(begin: () => Promise<Started>, tab: Tab) {
  await wait(1_000) // A new tab keeps the browser busy for a while.
  const began = Date.now()
  const { url, end } = await begin()
  try {
    const deviceMs = Date.now() - began
    return { deviceMs, listMs: (await tab.drawn(url, '.note-row')) - began }
  } finally {
    await tab.close()
    await end()
  }
}
