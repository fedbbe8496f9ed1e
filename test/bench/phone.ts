/**
 * The phone app's start from its cache, until the list is drawn: with many notes, and with none. Each start is that of a new browser,
 * whose host is off.
 *
 * Chromium's own throttling slows only a page's thread. So the browser's processes are instead stopped for three of every four
 * milliseconds, which reaches the worker and IndexedDB too. `workerSlowdown` is what a loop in a worker then shows.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { type BrowserContext, chromium, devices, type Page } from '@playwright/test'
import { snapshotEntries } from '../../src-main/consensus/replica/snapshots.ts'
import { findTestBrowser } from '../e2e/support/chromium.ts'
import { HeadlessDevice } from '../support/headless-device.ts'
import { confirmPhone, invitePhone } from '../support/phones.ts'
import { rounded } from './editing/stats.ts'
import { inTurns, noteCounts, projects } from './speed/turns.ts'
import { cpuMsOf, peakMiB, quiet } from './speed/usage.ts'
import { importVault, vaultFiles, vaultZip } from './speed/vault.ts'

const slowdown = 4
const noteLength = 2_000
const patienceMs = 180_000

export interface Installed {
  readonly profile: string
  readonly origin: string
  readonly notes: number
  readonly firstSyncMs: number
}

export async function benchPhone(print: (line: object) => void): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'quire-bench-phone-'))
  try {
    const builds: [name: string, project: string][] = []
    for (const [build, project] of Object.entries(projects())) {
      if (existsSync(join(project, 'dist/renderer/phone.html'))) builds.push([build, project])
      else print({ build, skipped: 'it has no phone app' })
    }
    for (const notes of noteCounts([5_000])) {
      const phones: Record<string, Installed> = {}
      for (const [build, project] of builds) {
        phones[build] = await install(dir, notes, project)
        phones[`${build} empty`] = await install(dir, 0, project)
      }
      const medians = await inTurns(phones, start)
      const workerSlowdown = await slowdownInWorker(dir)
      for (const [build] of builds) {
        const full = medians[build]
        const empty = medians[`${build} empty`]
        print({
          build,
          notes,
          firstSyncMs: phones[build].firstSyncMs,
          workerSlowdown,
          [build]: full,
          empty,
          timesEmpty: rounded(full.listMs / empty.listMs),
          cpuTimesEmpty: rounded(full.cpuMs / empty.cpuMs),
          timesAgainst: build === 'quire' ? medians.timesAgainst : undefined,
        })
      }
    }
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

export function launch(profile: string): Promise<BrowserContext> {
  const { defaultBrowserType: _, ...pixel } = devices['Pixel 7']
  return chromium.launchPersistentContext(profile, {
    ...pixel,
    locale: 'en-GB',
    executablePath: findTestBrowser(),
    args: ['--no-sandbox', '--ignore-certificate-errors'],
  })
}

export async function processesOf(context: BrowserContext) {
  const session = await context.browser()?.newBrowserCDPSession()
  const { processInfo } = await session.send('SystemInfo.getProcessInfo')
  const renderers = processInfo.filter(({ type }) => type === 'renderer')
  return { all: processInfo.map(({ id }) => id), renderers: renderers.map(({ id }) => id) }
}

/** Pairs as a user does. Resolves with the app's address. */
export async function pair(page: Page, host: HeadlessDevice): Promise<string> {
  const { origin } = await invitePhone(host)
  page.setDefaultTimeout(patienceMs)
  await page.goto(origin)
  await page.getByRole('button', { name: 'Continue in the browser' }).tap()
  await page.getByLabel('Pairing code').fill((await invitePhone(host)).code)
  await page.getByRole('button', { name: 'Pair', exact: true }).tap()
  await confirmPhone(host)
  return origin
}

/** Pairs, and waits until the app is cached and its background work is done. */
export async function install(dir: string, notes: number, project: string): Promise<Installed> {
  const host = new HeadlessDevice('Laptop', await mkdtemp(join(dir, 'data-')))
  const profile = await mkdtemp(join(dir, 'profile-'))
  const context = await launch(profile)
  try {
    await host.use(join(project, 'dist/serve.js')).start()
    if (notes > 0) await importVault(host, vaultZip(vaultFiles(notes, noteLength)), notes)
    const [page] = context.pages()
    const origin = await pair(page, host)
    const began = performance.now()
    await page.locator(listOf(notes)).first().waitFor()
    const firstSyncMs = Math.round(performance.now() - began)
    await page.evaluate('navigator.serviceWorker.ready.then(() => null)')
    if (notes >= snapshotEntries) await stateStored(page, notes)
    await quiet((await processesOf(context)).all)
    return { profile, origin, notes, firstSyncMs }
  } finally {
    await context.close()
    await host.end('SIGTERM')
  }
}

/** Resolves when the stored state has a row for each note, and not their texts. A phone writes it in the background. */
async function stateStored(page: Page, notes: number): Promise<void> {
  const size = `new Promise((resolve) => {
    indexedDB.open('quire-bulk').onsuccess = ({ target: { result: database } }) => {
      const entries = database.transaction('entries').objectStore('entries')
      entries.get(['group-a/notes', 'state.db']).onsuccess = ({ target }) => resolve(target.result?.size ?? 0)
      database.close()
    }
  })`
  for (const began = performance.now(); performance.now() - began < patienceMs; await wait(1_000)) {
    const perNote = (await page.evaluate<number>(size)) / notes
    if (perNote > 32 && perNote < noteLength) return
  }
  throw new Error('the state was not stored')
}

/** What shows that the list is there. */
function listOf(notes: number): string {
  return notes > 0 ? '.note-row' : '.phone-sync'
}

async function start({ profile, origin, notes }: Installed) {
  const context = await launch(profile)
  try {
    const [page] = context.pages()
    await page.addInitScript(`globalThis.listed = new Promise((resolve) => {
      const look = () => (document.querySelector('${listOf(notes)}') ? requestAnimationFrame(() => resolve(performance.now())) : requestAnimationFrame(look))
      look()
    })`)
    const before = (await processesOf(context)).all
    await quiet(before, 100)
    const cpuBefore = cpuMsOf(before)
    const listMs = await slowed(before[0], async () => {
      await page.goto(origin, { waitUntil: 'commit', timeout: patienceMs })
      return page.evaluate<number>('listed')
    })
    const { all, renderers } = await processesOf(context)
    const cpuMs = cpuMsOf(all) - cpuBefore
    await quiet(all)
    return {
      listMs,
      cpuMs,
      /** Of the process that runs page and worker, until it is idle. */
      peakMiB: Math.max(...renderers.map(peakMiB)),
      /** The same process once idle, without what it shares with the browser. */
      privateMiB: Math.max(...renderers.map(privateMiB)),
    }
  } finally {
    await context.close()
  }
}

function privateMiB(pid: number): number {
  return Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
}

function groupOf(pid: number): number {
  return Number(/\) \S \d+ (\d+)/.exec(readFileSync(`/proc/${pid}/stat`, 'utf8'))?.[1])
}

/** Playwright starts a browser as the leader of a process group. */
async function slowed<T>(browserPid: number, work: () => Promise<T>): Promise<T> {
  const group = groupOf(browserPid)
  if (group === groupOf(process.pid)) throw new Error('the browser has no process group of its own')
  const brake = `
    const sleep = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)
    process.stdout.write('on')
    for (;;) {
      process.kill(-${group}, 'SIGCONT')
      const began = performance.now()
      sleep(1)
      process.kill(-${group}, 'SIGSTOP')
      sleep(${slowdown - 1} * (performance.now() - began))
    }`
  const child = spawn(process.execPath, ['--eval', brake], { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    await once(child.stdout, 'data')
    return await work()
  } finally {
    child.kill('SIGKILL')
    await once(child, 'exit')
    process.kill(-group, 'SIGCONT')
  }
}

async function slowdownInWorker(dir: string): Promise<number> {
  const context = await launch(await mkdtemp(join(dir, 'profile-')))
  try {
    const [page] = context.pages()
    const { all } = await processesOf(context)
    await quiet(all)
    const slowMs = await slowed(all[0], () => loopInWorker(page))
    return Math.round((10 * slowMs) / (await loopInWorker(page))) / 10
  } finally {
    await context.close()
  }
}

function loopInWorker(page: Page): Promise<number> {
  const loop = `const began = performance.now(); let x = 1
    for (let n = 0; n < 2e8; n++) x = Math.imul(x, 31) + n
    postMessage([performance.now() - began, x])`
  return page.evaluate(`new Promise((resolve) => {
    const worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(loop)}])))
    worker.onmessage = ({ data }) => resolve(data[0])
  })`)
}
