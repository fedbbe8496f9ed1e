/** Chromium with a script that is built as the worker is. Its pages come from the test, and it resolves no name. */
import { join } from 'node:path'
import { type Browser, type BrowserContext, chromium, type Page } from '@playwright/test'
import { build, mergeConfig, type Rolldown } from 'vite'
import { phoneWorkerConfig } from '../../../../src-main/entry/launch/phone-worker.ts'
import { type Disk, DiskFailed } from '../../../../src-main/storage/disk/disk.ts'
import { findTestBrowser } from '../../../e2e/support/chromium.ts'
import { WorkerPage } from '../../../support/worker-page.ts'

export const origin = 'https://quire.invalid'

export function launch(): Promise<Browser> {
  const args = ['--no-sandbox', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
  return chromium.launch({ executablePath: findTestBrowser(), args })
}

/** As one classic script. Without an entry: the worker, with the parts that it loads late. */
export async function bundle(entry?: string): Promise<Rolldown.OutputChunk> {
  const config = phoneWorkerConfig('unwritten', entry && join(import.meta.dirname, entry))
  const rolldownOptions = { output: { format: 'iife', codeSplitting: false } }
  const built = await build(
    mergeConfig(config, { build: { write: false, minify: false, rolldownOptions } }),
  )
  return built.output[0]
}

/** A profile of its own, whose site has one script. */
export async function newSite(
  browser: Browser,
  script: string,
  at = origin,
): Promise<BrowserContext> {
  const context = await browser.newContext({ ignoreHTTPSErrors: true })
  await context.route(`${at}/`, (route) => route.fulfill({ contentType: 'text/html', body: '' }))
  await context.route(`${at}/script.js`, (route) =>
    route.fulfill({ contentType: 'text/javascript; charset=utf-8', body: script }),
  )
  return context
}

export async function newPage(context: BrowserContext, at = origin): Promise<Page> {
  const page = await context.newPage()
  await page.goto(at)
  return page
}

/** The page must run `disk-in-page.ts`. */
export function diskIn(page: Page, name: string, stalledMs?: number): Disk {
  const forward =
    (verb: string) =>
    async (...values: unknown[]) => {
      const { value, error } = await page.evaluate(
        (call) => globalThis.callDisk(...call),
        [name, verb, values, stalledMs],
      )
      if (error !== undefined) throw new DiskFailed(error.failure, error.file, error.message)
      return value
    }
  const verbs = [
    'read',
    'write',
    'sync',
    'rename',
    'truncate',
    'remove',
    'names',
    'list',
    'makeDir',
    'syncDir',
  ]
  return Object.fromEntries(verbs.map((verb) => [verb, forward(verb)]))
}

/** Starts the site's script as the page's worker. */
export async function startWorker(page: Page): Promise<WorkerPage> {
  const worker = new WorkerPage(
    (text) => void page.evaluate((each) => globalThis.worker.postMessage(each), text),
  )
  await page.exposeFunction('receive', (data: unknown) =>
    worker.receive(typeof data === 'string' ? JSON.parse(data) : data),
  )
  await page.evaluate(
    `globalThis.worker = new Worker('script.js'); worker.onmessage = ({ data }) => receive(data)`,
  )
  return worker
}
