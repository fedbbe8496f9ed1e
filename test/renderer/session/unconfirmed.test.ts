import { expect, onTestFinished, test, vi } from 'vitest'
import { followUnconfirmed, unsavedMs } from '../../../src-renderer/session/unconfirmed.ts'
import { createStore } from '../../../src-renderer/ui/store.ts'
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
    additions: new Map([[new Promise(() => {}), session]]),
  }).handOver()
  await vi.advanceTimersByTimeAsync(unsavedMs)
  expect(await left).toEqual({ notes: 1, why: 'A file is still being added.' })
})
