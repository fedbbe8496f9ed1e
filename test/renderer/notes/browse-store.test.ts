import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { LostConnection, type WindowBridge } from '../../../src-renderer/bridge/bridge.ts'
import {
  createBrowseStore,
  recountMs,
  searchHits,
} from '../../../src-renderer/notes/browse-store.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import type { Calls } from '../../../src-shared/ipc/calls.ts'

type Params = Calls['notes/search']['params']
type Browsing = ReturnType<typeof browsing>

/** Longer than every delay of the store. */
const settledMs = 2_000

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const storage = { getItem: () => null, removeItem: () => undefined }
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, storage)
  vi.stubGlobal('addEventListener', () => undefined)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** A device that answers after 10 ms, and finds 1,000 notes divided by the query's length. */
function browsing() {
  const requests: string[] = []
  const device = { isDisconnected: false, allMs: 10, changed: (_notes: object): void => undefined }
  const call = async (_name: string, { query, limit, isCounted }: Params) => {
    requests.push(isCounted ? `count ${query}` : query)
    await new Promise((resume) => setTimeout(resume, limit > searchHits ? device.allMs : 10))
    if (device.isDisconnected) throw new LostConnection()
    const all = Math.floor(1_000 / query.length)
    const hits = Array.from({ length: Math.min(limit, all) }, () => ({ id: query, excerpt: '' }))
    return {
      hits,
      total: isCounted ? all : hits.length,
      elsewhere: 0,
      unreadFiles: device.unreadFiles,
      isComplete: isCounted && !device.isSlow,
    }
  }
  const subscribe = (name: string, changed: typeof device.changed) =>
    Object.assign(device, name === 'files' ? { filesChanged: changed } : { changed })
  const connection = createStore({ kind: 'open' })
  const browse = createBrowseStore({ call, subscribe, connection } as unknown as WindowBridge)
  return { requests, browse, device, found: () => browse.get().found }
}

test('the first letter is searched at once, letters typed meanwhile are batched, and hits are counted in a pause', async () => {
  const { requests, browse, found } = browsing()
  for (const query of ['m', 'mi', 'mil', 'milk']) browse.search(query)
  await vi.advanceTimersByTimeAsync(20)
  expect([requests, found().hits[0]?.id]).toEqual([['m', 'milk'], 'milk'])
  await vi.advanceTimersByTimeAsync(settledMs)
  expect([requests.slice(2), found().total]).toEqual([['count milk'], 250])
})

test('a count that ran out of time is made again until it is complete', async () => {
  const { requests, browse, device, found } = browsing()
  device.isSlow = true
  browse.search('milk')
  await vi.advanceTimersByTimeAsync(settledMs)
  expect(found().isComplete).toBe(false)
  device.isSlow = false
  await vi.advanceTimersByTimeAsync(3 * recountMs)
  expect([requests, found().isComplete]).toEqual([['milk', 'count milk', 'count milk'], true])
})

test('the page size is never shown as the total, and the count changes once for a further letter', async () => {
  const { browse } = browsing()
  const visible = new Set<string>()
  browse.subscribe(() => {
    const { resultQuery, counted } = browse.get()
    if (resultQuery !== '') visible.add(`${counted.isComplete ? '' : 'at least '}${counted.total}`)
  })
  for (const query of ['m', 'mi']) {
    browse.search(query)
    await vi.advanceTimersByTimeAsync(settledMs)
  }
  expect([...visible]).toEqual(['at least 50', '1000', '500'])
})

test('if the count fails, the previous query’s count is not shown', async () => {
  const { browse, device } = browsing()
  browse.search('m')
  await vi.advanceTimersByTimeAsync(settledMs)
  browse.search('mi')
  await vi.advanceTimersByTimeAsync(10)
  device.isDisconnected = true
  await vi.advanceTimersByTimeAsync(settledMs)
  expect(browse.get().counted).toMatchObject({ total: searchHits, isComplete: false })
})

test('typing and deleting a letter does not lose the count', async () => {
  const { browse, found } = browsing()
  browse.search('m')
  await vi.advanceTimersByTimeAsync(10)
  browse.search('mi')
  browse.search('m')
  await vi.advanceTimersByTimeAsync(settledMs)
  expect(found().total).toBe(1_000)
})

test('all hits stay loaded, also if they were requested before the count and a note changes meanwhile', async () => {
  const { browse, device, found } = browsing()
  browse.search('m')
  const whole = browse.whole()
  await vi.advanceTimersByTimeAsync(15)
  device.changed({ changed: [{ id: 'other' }], gone: [] })
  await vi.advanceTimersByTimeAsync(settledMs)
  expect([await whole, found().hits.length]).toEqual([true, 1_000])
})

test.each([
  [
    'the device disconnects',
    ({ device }: Browsing) => Object.assign(device, { isDisconnected: true }),
  ],
  ['the query is cleared', ({ browse }: Browsing) => browse.search('')],
  ['another view is opened', ({ browse }: Browsing) => browse.show({ kind: 'trash' })],
])('the list is not reported as complete if meanwhile %s', async (_what, happen) => {
  const scene = browsing()
  scene.browse.search('m')
  await vi.advanceTimersByTimeAsync(10)
  const whole = scene.browse.whole()
  await vi.advanceTimersByTimeAsync(5)
  happen(scene)
  await vi.advanceTimersByTimeAsync(settledMs)
  expect(await whole).toBe(false)
})

test('a search that restarts while all hits load requests all hits too', async () => {
  const { browse, device, found } = browsing()
  device.allMs = 1_005
  browse.search('m')
  await vi.advanceTimersByTimeAsync(10)
  const whole = browse.whole()
  await vi.advanceTimersByTimeAsync(0)
  device.changed({ changed: [{ id: 'other' }], gone: [] })
  await vi.advanceTimersByTimeAsync(2 * settledMs)
  expect([await whole, found().hits.length]).toEqual([true, 1_000])
})

test.each([
  ['other', ['count milk']],
  ['milk', []],
])('typing in the open note %j renews the search once, unless it is a hit', async (id, renewed) => {
  const { requests, browse, device } = browsing()
  browse.follow({ current: id, tentative: 0 })
  browse.search('milk')
  await vi.advanceTimersByTimeAsync(settledMs)
  requests.length = 0
  for (let key = 0; key < 20; key++) {
    device.changed({ changed: [{ id }], gone: [] })
    await vi.advanceTimersByTimeAsync(200)
  }
  await vi.advanceTimersByTimeAsync(settledMs)
  expect(requests).toEqual(renewed)
})

test.each([
  [1, ['count milk']],
  [undefined, []],
])(
  'a change of the files renews a search only if there are PDFs (unread: %s)',
  async (unreadFiles, renewed) => {
    const { requests, browse, device } = browsing()
    Object.assign(device, { unreadFiles })
    browse.search('milk')
    await vi.advanceTimersByTimeAsync(settledMs)
    requests.length = 0
    device.filesChanged()
    await vi.advanceTimersByTimeAsync(settledMs)
    expect(requests).toEqual(renewed)
  },
)
