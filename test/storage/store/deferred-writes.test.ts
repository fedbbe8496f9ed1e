import { expect, test, vi } from 'vitest'
import { NoteStore, putOffMsMax } from '../../../src-main/storage/store/note-store.ts'
import { settleMs, waitingLengthMax } from '../../../src-main/storage/store/waiting-notes.ts'
import { ManualClock } from '../../network/transport/manual-clock.ts'
import { LyingDisk } from '../../support/lying-disk.ts'
import { note } from './examples.ts'

const keyMs = 100

/** When the disk is first asked for anything while somebody types for so long, in ms, and how many timers that took. */
async function firstWrite(typingMs: number, prepare = (_store: NoteStore): void => undefined) {
  const clock = new ManualClock()
  const disk = new LyingDisk()
  const timers = vi.spyOn(clock, 'after')
  const fault = vi.fn(() => null)
  disk.fault = fault
  const store = new NoteStore(disk, { clock, dir: 'notes' })
  prepare(store)
  let ms = 0
  for (; fault.mock.calls.length === 0; ms += keyMs) {
    if (ms <= typingMs) store.reflect(note(1, 1 + ms))
    clock.advance(keyMs)
    await new Promise((resume) => setImmediate(resume))
  }
  return { ms, timers: timers.mock.calls.length }
}

test('files wait for a pause in the typing, without a timer for each key', async () => {
  const { ms, timers } = await firstWrite(5_000)
  expect(ms).toBe(5_000 + settleMs)
  expect(timers).toBeLessThan(10)
})

test('files are written without a pause after the maximum delay', async () => {
  expect((await firstWrite(2 * putOffMsMax)).ms).toBe(settleMs + putOffMsMax)
})

test('postponed files wait for a pause, however late it comes and however long they are', async () => {
  const { ms } = await firstWrite(2 * putOffMsMax, (store) => {
    store.postpone()
    store.reflect({ ...note(2, 1), body: 'x'.repeat(waitingLengthMax + 1) })
  })
  expect(ms).toBe(2 * putOffMsMax + settleMs)
})

test.each<[string, (store: NoteStore, resume: () => void) => void]>([
  ['resuming', (_, resume) => resume()],
  ['a purge', (store) => store.onPurged(note(2, 1).id, 1)],
  ['forgetting', (store) => store.reflect({ ...note(2, 1), historyStart: { rev: 1, text: '' } })],
])('%s ends a postponement', async (_, end) => {
  const { ms } = await firstWrite(2 * putOffMsMax, (store) => end(store, store.postpone()))
  expect(ms).toBe(settleMs + putOffMsMax)
})
