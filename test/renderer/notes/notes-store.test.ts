import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import type { WindowBridge } from '../../../src-renderer/bridge/bridge.ts'
import {
  createNotesStore,
  listGapMs,
  manyNewNotesMin,
  typingGapMs,
} from '../../../src-renderer/notes/notes-store.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import {
  type Events,
  type NoteSummary,
  summariesPerRequestMax,
} from '../../../src-shared/ipc/contract.ts'
import { note } from './note-summary.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function storeWith(count: number, drawn = Promise.resolve()) {
  const parts: number[] = []
  let listener: (event: Events['notes']) => void = () => undefined
  const bridge = {
    connection: createStore({ kind: 'open' }),
    subscribe: (_name: string, given: typeof listener) => {
      listener = given
    },
    call: async (name: string, params: { ids: string[] }) => {
      if (name === 'notes/first') return []
      if (name === 'notes/ids') return Array.from({ length: count }, (_, n) => `${n}`)
      parts.push(params.ids.length)
      return params.ids.map((id) => note(id))
    },
  }
  const store = createNotesStore(
    bridge as unknown as WindowBridge,
    () => undefined,
    () => drawn,
  )
  const emit = (changed: NoteSummary[], gone: string[] = []) => listener({ changed, gone })
  return { store, parts, emit, reconnect: () => bridge.connection.set({ kind: 'open' }) }
}

test('the list loads in parts, and has the changes made meanwhile', async () => {
  const { store, parts, emit } = storeWith(summariesPerRequestMax + 1)
  emit([note('0', { title: 'Edited' }), note('new')], ['1'])
  await vi.runAllTimersAsync()
  const { phase, byId } = store.get()
  expect(parts).toEqual([summariesPerRequestMax, 1])
  expect([phase, byId.size]).toEqual(['ready', summariesPerRequestMax + 1])
  expect([byId.get('0')?.title, byId.has('1'), byId.has('new')]).toEqual(['Edited', false, true])
})

test('only a list of several parts waits for the first screen, and it loses no change', async () => {
  let draw = (): void => undefined
  const drawn = new Promise<void>((resolve) => {
    draw = resolve
  })
  const short = storeWith(summariesPerRequestMax, drawn)
  const long = storeWith(summariesPerRequestMax + 1, drawn)
  await vi.runAllTimersAsync()
  expect([short.store.get().phase, long.parts]).toEqual(['ready', []])
  long.emit([note('new')], ['1'])
  draw()
  await vi.runAllTimersAsync()
  const { phase, byId } = long.store.get()
  expect([phase, byId.has('1'), byId.has('new')]).toEqual(['ready', false, true])
})

test('a reconnection during the load loses no change', async () => {
  const { store, emit, reconnect } = storeWith(2)
  reconnect()
  emit([note('0', { title: 'Edited' })])
  await vi.runAllTimersAsync()
  expect(store.get().byId.get('0')?.title).toBe('Edited')
})

test.each([
  ['only a new revision', {}, typingGapMs],
  ['another preview', { preview: 'milk' }, listGapMs],
  ['an unknown count', { durability: { state: 'all', holders: null, members: 3 } }, listGapMs],
  ['a much later date', { updatedAt: '2026-01-02T00:00:00.000Z' }, listGapMs],
] as const)('a change with %s waits for its gap', async (_what, part, gapMs) => {
  const { store, emit } = storeWith(1)
  await vi.runAllTimersAsync()
  const rev = () => store.get().byId.get('0')?.rev
  emit([note('0', { rev: 2 })])
  emit([note('0', { rev: 3 })])
  emit([note('0', { rev: 4, ...part })])
  vi.advanceTimersByTime(gapMs - 1)
  expect(rev()).toBe(2)
  vi.advanceTimersByTime(1)
  expect(rev()).toBe(4)
})

test.each([
  [manyNewNotesMin - 1, {}, listGapMs],
  [manyNewNotesMin, { preview: 'milk' }, typingGapMs],
] as const)('%i new notes beside the change %j wait %i ms', async (count, part, gapMs) => {
  const { store, emit } = storeWith(1)
  await vi.runAllTimersAsync()
  emit([note('0', { rev: 2 })])
  emit([note('0', part), ...Array.from({ length: count }, (_, n) => note(`new ${n}`))])
  vi.advanceTimersByTime(gapMs - 1)
  expect(store.get().byId.size).toBe(1)
  vi.advanceTimersByTime(1)
  expect(store.get().byId.size).toBe(1 + count)
})

test.each([
  [0, { state: 'saved', holders: 1, members: 3 }],
  [0, { state: 'safe', holders: null, members: 3 }],
  [manyNewNotesMin, { state: 'unsaved', holders: 0, members: 3 }],
] as const)('beside %i new notes, a drop to %j waits for no gap', async (count, durability) => {
  const { store, emit } = storeWith(1)
  await vi.runAllTimersAsync()
  emit([note('0', { rev: 2 })])
  emit([note('0', { durability }), ...Array.from({ length: count }, (_, n) => note(`new ${n}`))])
  expect(store.get().byId.get('0')?.durability).toEqual(durability)
})
