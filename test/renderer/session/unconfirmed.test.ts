import { expect, onTestFinished, test, vi } from 'vitest'
import { createAdditions } from '../../../src-renderer/session/additions.ts'
import { followUnconfirmed, unsavedMs } from '../../../src-renderer/session/unconfirmed.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
import { settledMs } from '../../../src-renderer/ui/use-settled.ts'
import { DraftScene } from './draft-scene.ts'
import { Authority, openView } from './session-scene.ts'

test('handing over reports a file that is still being added after a second', async () => {
  const { session } = await openView(new Authority(''))
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const left = followUnconfirmed({
    bridge: { connection: createStore({ kind: 'open', visit: 1 } as const) },
    sessions: { unsent: createStore(0), unconfirmed: () => [] },
    drafts: new DraftScene().openPage(),
    status: createStore(null),
    additions: createStore([{ note: session, done: new Promise(() => {}) }]),
  }).handOver()
  await vi.advanceTimersByTimeAsync(unsavedMs)
  expect(await left).toEqual({ notes: 1, why: 'A file is still being added.' })
})

test('a note is not saved from the moment that a file is being added to it', async () => {
  const additions = createAdditions()
  const { notSaved } = followUnconfirmed({
    bridge: { connection: createStore({ kind: 'open', visit: 1 } as const) },
    sessions: { unsent: createStore(0), unconfirmed: () => [] },
    drafts: new DraftScene().openPage(),
    status: createStore(null),
    additions,
  })
  const adding = additions.track({ id: 'trip' }, Promise.resolve())
  expect(notSaved.get()).toMatchObject({
    notes: new Set(['trip']),
    reason: 'A file is still being added.',
  })
  await adding
  expect(notSaved.get()).toBeNull()
})

test('handing over commits a field only once the held keys have reached it', async () => {
  const drafts = new DraftScene().openPage()
  const unconfirmed = followUnconfirmed({
    bridge: { connection: createStore({ kind: 'open', visit: 1 } as const) },
    sessions: { unsent: createStore(0), unconfirmed: () => [] },
    drafts,
    status: createStore(null),
    additions: createAdditions(),
  })
  const committed: string[] = []
  const type = (text: string) =>
    drafts.type('tag', { note: null, field: { kind: 'tag' } }, text, () => committed.push(text))
  type('ur')
  unconfirmed.addFile({
    isTyping: true,
    isUnsaved: () => drafts.get().get('tag')?.text === 'ur',
    problem: () => null,
    flush: () => Promise.resolve().then(() => type('urgent')),
    subscribe: () => undefined,
  })
  await unconfirmed.handOver()
  expect(committed).toEqual(['urgent'])
})

test('closing asks about a new edit for as long as the note is shown as not saved', async () => {
  const { session } = await openView(new Authority(''))
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const unsent = createStore(0)
  const unconfirmed = followUnconfirmed({
    bridge: { connection: createStore({ kind: 'open', visit: 1 } as const) },
    sessions: { unsent, unconfirmed: () => (unsent.get() > 0 ? [session] : []) },
    drafts: new DraftScene().openPage(),
    status: createStore(null),
    additions: createAdditions(),
  })
  const setUnsent = (count: number) => {
    session.status.merge({ unsent: count, since: count > 0 ? performance.now() : null })
    unsent.set(count)
  }
  setUnsent(1)
  expect(unconfirmed.isAtRisk()).toBe(false)
  await vi.advanceTimersByTimeAsync(unsavedMs)
  expect(unconfirmed.isAtRisk()).toBe(true)

  setUnsent(0)
  expect(unconfirmed.isAtRisk()).toBe(false)
  setUnsent(1)
  expect(unconfirmed.notSaved.get()?.notes).toEqual(new Set([session.id]))
  expect(unconfirmed.isAtRisk()).toBe(true)

  setUnsent(0)
  await vi.advanceTimersByTimeAsync(settledMs)
  setUnsent(1)
  expect(unconfirmed.notSaved.get()).toBeNull()
  expect(unconfirmed.isAtRisk()).toBe(false)
})
