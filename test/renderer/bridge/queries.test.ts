import { onlineManager, QueryObserver } from '@tanstack/react-query'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { type Connection, LostConnection } from '../../../src-renderer/bridge/bridge.ts'
import { createLinkLookup } from '../../../src-renderer/bridge/link-lookup.ts'
import { type Following, queriesOf } from '../../../src-renderer/bridge/queries.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import { linksPerRequestMax } from '../../../src-shared/ipc/links.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => {
  vi.useRealTimers()
  onlineManager.setOnline(true)
})

const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms)

/** A device whose calls the test answers one by one. */
function setUp() {
  const calls: { resolve(text: string): void; reject(error: Error): void }[] = []
  const listeners = new Map<string, (event: unknown) => void>()
  const connection = createStore<Connection>({ kind: 'open', visit: 1 })
  const queries = queriesOf({
    connection,
    call: () => new Promise((resolve, reject) => calls.push({ resolve, reject })),
    subscribe: (name: string, listener: () => void) => listeners.set(name, listener),
  } as never)
  const read = (follows?: Following) => {
    const options = queries.options('links/text', { id: 'a' }, { follows })
    const observer = new QueryObserver(queries.client, options)
    return { stop: observer.subscribe(() => {}), text: () => observer.getCurrentResult().data }
  }
  const edit = (id: string) => listeners.get('links')?.({ names: false, notes: [id] })
  const respond = (text: string) => {
    calls.at(-1)?.resolve(text)
    return pass()
  }
  return { calls, connection, queries, read, edit, respond }
}

test('edits within the gap cause one request, and those of an ignored note none', async () => {
  const { calls, read, edit, respond } = setUp()
  read({ event: 'links', ignoring: 'a', gapMs: 300 })
  await respond('first')
  edit('a')
  await pass(1_000)
  for (const _ of [1, 2]) {
    edit('b')
    await pass(149)
  }
  expect(calls).toHaveLength(1)
  await pass(1_000)
  expect(calls).toHaveLength(2)
})

test('edits during a request, also the first, cause one more request after it', async () => {
  const { calls, read, edit, respond } = setUp()
  const { text } = read({ event: 'links', only: 'a' })
  for (const _ of [1, 2, 3]) edit('a')
  await pass()
  expect(calls).toHaveLength(1)
  await respond('old')
  await respond('new')
  edit('b')
  await pass()
  expect([calls.length, text()]).toEqual([2, 'new'])
})

test('a refresh ends only with a response that was requested after it', async () => {
  const { queries, read, respond } = setUp()
  const { text } = read()
  const refreshed = queries.refresh('links/text').then(text)
  await respond('old')
  await respond('new')
  expect(await refreshed).toBe('new')
})

test('without a network calls are made; a lost one is repeated only on reconnecting', async () => {
  onlineManager.setOnline(false)
  const { calls, connection, read, respond } = setUp()
  const { text } = read({ event: 'links', gapMs: 300 })
  calls[0]?.reject(new LostConnection('closed'))
  await pass(60_000)
  expect(calls).toHaveLength(1)
  connection.set({ kind: 'open', visit: 2 })
  await respond('back')
  expect(text()).toBe('back')
})

test('a later reader gets neither the response nor the pending call of an earlier one', async () => {
  const { calls, read, respond } = setUp()
  const first = read()
  await respond('old')
  first.stop()
  await pass()
  const second = read()
  expect(second.text()).toBeUndefined()
  second.stop()
  read()
  expect(calls).toHaveLength(3)
})

test('links are looked up in batches that a call allows, and stay while outdated', async () => {
  const batches: number[] = []
  let target = 'old'
  const lookup = createLinkLookup(5_000, String, async (_from: string, links: number[]) => {
    batches.push(links.length)
    return links.map(() => target)
  })
  for (let link = 0; link <= linksPerRequestMax; link++) lookup.target('a', link)
  await pass()
  target = 'new'
  lookup.outdate()
  expect(lookup.target('a', 0)).toBe('old')
  await pass()
  expect([lookup.target('a', 0), batches]).toEqual(['new', [linksPerRequestMax, 1, 1]])
})
