import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { WindowBridge } from '../../../../src-renderer/bridge.ts'
import { createBrowseStore, searchHits } from '../../../../src-renderer/notes/list/browse-store.ts'
import type { Calls } from '../../../../src-shared/ipc/calls.ts'

type Ask = Calls['notes/search']['ask']

beforeEach(() => {
  vi.useFakeTimers()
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
  const asks: string[] = []
  const call = async (_name: string, { query, limit, isCounted }: Ask) => {
    asks.push(isCounted ? `count ${query}` : query)
    await new Promise((resume) => setTimeout(resume, 10))
    const all = Math.floor(1_000 / query.length)
    const hits = Array.from({ length: Math.min(limit, all) }, () => ({ id: query, excerpt: '' }))
    return { hits, total: isCounted ? all : hits.length, elsewhere: 0, isComplete: isCounted }
  }
  const browse = createBrowseStore({ call, hear: () => undefined } as unknown as WindowBridge)
  return { asks, browse, found: () => browse.get().found }
}

test('a letter is searched for at once, those typed meanwhile together, and hits are counted in a pause', async () => {
  const { asks, browse, found } = browsing()
  for (const query of ['m', 'mi', 'mil', 'milk']) browse.search(query)
  await vi.advanceTimersByTimeAsync(20)
  expect([asks, found().hits[0]?.id]).toEqual([['m', 'milk'], 'milk'])
  await vi.runAllTimersAsync()
  expect([asks.slice(2), found().total]).toEqual([['count milk'], 250])
})

test('the number of hits changes once for a letter, not twice', async () => {
  const { browse, found } = browsing()
  const shown = new Set<string>()
  browse.search('m')
  await vi.runAllTimersAsync()
  browse.subscribe(() => shown.add(`${found().isComplete} ${found().total}`))
  browse.search('mi')
  await vi.runAllTimersAsync()
  expect([...shown]).toEqual(['true 1000', 'true 500'])
})

test('a letter that is typed and taken back does not lose the count', async () => {
  const { browse, found } = browsing()
  browse.search('m')
  await vi.advanceTimersByTimeAsync(10)
  browse.search('mi')
  browse.search('m')
  await vi.runAllTimersAsync()
  expect(found().total).toBe(1_000)
})

test('all hits, asked for before they were counted, are all and stay', async () => {
  const { browse, found } = browsing()
  browse.search('m')
  const whole = browse.whole()
  await vi.runAllTimersAsync()
  await whole
  expect(found().hits.length).toBe(1_000)
  expect(searchHits).toBeLessThan(1_000)
})
