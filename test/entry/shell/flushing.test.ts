import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Flushing, recheckMs } from '../../../src-main/entry/shell/flushing.ts'

const unsaved = { notes: 1, why: 'Waiting for this device’s disk.' }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function watch() {
  const flushing = new Flushing()
  const send = vi.fn()
  const webContents = {
    id: 1,
    send,
    isDestroyed: () => false,
    isCrashed: () => false,
    isLoadingMainFrame: () => false,
  }
  const windows = [{ webContents, isDestroyed: () => false }]
  const onSaved = vi.fn()
  const stop = flushing.whenSaved(windows, onSaved)
  return { flushing, send, windows, onSaved, stop }
}

test('a page is asked again until its edits are saved', async () => {
  const { flushing, send, onSaved } = watch()
  await vi.advanceTimersByTimeAsync(recheckMs - 1)
  expect(send).not.toHaveBeenCalled()
  await vi.advanceTimersByTimeAsync(1)
  flushing.left(1, unsaved)
  await vi.advanceTimersByTimeAsync(recheckMs)
  expect(onSaved).not.toHaveBeenCalled()
  flushing.left(1, null)
  await vi.advanceTimersByTimeAsync(10 * recheckMs)
  expect(onSaved).toHaveBeenCalledOnce()
  expect(send).toHaveBeenCalledTimes(2)
})

test('a page is not asked again after the user has chosen', async () => {
  const { send, stop } = watch()
  stop()
  await vi.advanceTimersByTimeAsync(10 * recheckMs)
  expect(send).not.toHaveBeenCalled()
})

test('the reply to a stopped check does not count for the next request', async () => {
  const { flushing, send, windows, onSaved, stop } = watch()
  await vi.advanceTimersByTimeAsync(recheckMs)
  stop()
  const next = flushing.of(windows)
  flushing.left(1, null)
  await vi.advanceTimersByTimeAsync(0)
  flushing.left(1, unsaved)
  expect(await next).toEqual(unsaved)
  expect(onSaved).not.toHaveBeenCalled()
  expect(send).toHaveBeenCalledTimes(2)
})

test('locking and quitting at once both get the page’s reply', async () => {
  const { flushing, windows, stop } = watch()
  stop()
  const both = Promise.all([flushing.of(windows), flushing.of(windows)])
  flushing.left(1, unsaved)
  expect(await both).toEqual([unsaved, unsaved])
})
