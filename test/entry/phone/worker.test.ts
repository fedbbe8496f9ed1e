/** The built worker in a real Chromium, on the storage that each release has left. No host is in reach. */
import { readdirSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { Browser, Page } from '@playwright/test'
import { strFromU8, unzipSync } from 'fflate'
import type { Rolldown } from 'vite'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { until } from '../../app/support/devices.ts'
import type { WorkerPage } from '../../support/worker-page.ts'
import { bundle, launch, newPage, newSite, origin, startWorker } from './support/browser.ts'
import { type Dump, dump, restore } from './support/dump.ts'

const folder = new URL('fixtures/', import.meta.url)
const fixtures = readdirSync(folder)
const stored = (name = fixtures[0]): Dump =>
  JSON.parse(gunzipSync(readFileSync(new URL(name, folder))).toString())

let browser: Browser
let built: Rolldown.OutputChunk

beforeAll(async () => {
  browser = await launch()
  built = await bundle()
})
afterAll(() => browser.close())

async function pageWith(storage: Dump, versions?: Record<string, number>): Promise<Page> {
  const page = await newPage(await newSite(browser, built.code))
  await restore(page, storage, versions)
  return page
}

const signaled = (worker: WorkerPage, name: string) =>
  until(name, () => worker.posted.some((frame) => name in frame))

async function ready(page: Page): Promise<WorkerPage> {
  const worker = await startWorker(page)
  await signaled(worker, 'ready')
  return worker
}

test('the worker holds nothing of importing, backups, the mirror, PDFs or the members’ network', () => {
  const unwanted =
    /features\/(import|backup|mirror|pairing|activity)\/|network\/(mdns|certificates)\/|node_modules\/(pdfjs-dist|ws|hono|yazl|@noble\/curves)\//
  const held = Object.entries(built.modules).filter(([, { renderedLength }]) => renderedLength > 0)
  expect(held.length).toBeGreaterThan(100)
  expect(held.map(([id]) => id).filter((id) => unwanted.test(id))).toEqual([])
})

test.each(fixtures)(
  'the storage of %s opens with its pairing, its unsent edit and its picture',
  async (name) => {
    const worker = await ready(await pageWith(stored(name)))
    const [{ id }] = await worker.call('notes/list', null)
    expect(await worker.call('guest/status', null)).toMatchObject({
      kind: 'paired',
      hostName: 'Laptop',
      connection: 'offline',
      isFirstSync: false,
      badges: { [id]: 'only-here' },
    })
    expect(await worker.call('links/text', { id })).toMatch(
      /^# Groceries\n\n- tea\n- milk !\[\]\(cup-\w+\.gif\)\n$/,
    )
    const [{ hash, path }] = await worker.call('files/list', null)
    const { type, bytes } = await worker.call('guest/file', { hash })
    expect([type, strFromU8(bytes)]).toEqual(['image/gif', 'GIF89a cup'])
    const unsent = unzipSync((await worker.call('guest/unsent', null)).bytes)
    expect(Object.keys(unsent).sort()).toEqual(['Groceries.md', path, 'quire.json'])
  },
)

test.each(['quire', 'quire-bulk'])(
  'a newer database %s is refused, and nothing changes',
  async (name) => {
    const page = await pageWith(stored(), { [name]: 2 })
    const worker = await ready(page)
    expect(await worker.call('guest/status', null)).toMatchObject({
      kind: 'failed',
      error: { kind: 'newer' },
    })
    expect(await dump(page)).toEqual(stored())
  },
)

test('a second tab waits until the first is closed, and then has its edits [V15]', async () => {
  const page = await pageWith(stored())
  const first = await ready(page)
  const second = await startWorker(await newPage(page.context()))
  await signaled(second, 'waiting')
  const [{ id }] = await first.call('notes/list', null)
  await first.append(id, '- Äpfel 🍏\n')
  expect(second.posted).toEqual([{ waiting: true }])
  await page.close()
  await signaled(second, 'ready')
  expect(await second.call('links/text', { id })).toContain('- Äpfel 🍏\n')
})

test('a worker whose storage is evicted says so, and the next one is unpaired [V16]', async () => {
  const page = await pageWith(stored())
  const worker = await ready(page)
  await worker.call('notes/list', null)
  const session = await page.context().newCDPSession(page)
  await session.send('Storage.clearDataForOrigin', { origin, storageTypes: 'indexeddb' })
  await signaled(worker, 'crashed')
  await page.close()
  const next = await ready(await newPage(page.context()))
  expect(await next.call('guest/status', null)).toEqual({ kind: 'unpaired' })
})
