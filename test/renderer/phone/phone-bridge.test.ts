import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { LostConnection } from '../../../src-renderer/bridge/bridge.ts'
import type { EngineWorker } from '../../../src-renderer/bridge/engine-worker.ts'
import { phoneBridge, workerSilenceMsMax } from '../../../src-renderer/bridge/phone-bridge.ts'
import { beatMs, silenceMsMax } from '../../../src-renderer/bridge/process-check.ts'
import { firstRetryMs } from '../../../src-renderer/bridge/socket-bridge.ts'

/** Answers the heartbeat, unless it is frozen, and nothing else. */
class FakeWorker extends EventTarget {
  isEnded = false
  isFrozen = false
  crash: () => void = () => {}
  readonly #held: string[] = []

  postMessage(frame: string): void {
    const { id, call } = JSON.parse(frame)
    if (call === 'status/alive') this.#held.push(JSON.stringify({ id, answer: { install: 'x' } }))
    if (!this.isFrozen) queueMicrotask(() => this.thaw())
  }

  thaw(): void {
    this.isFrozen = false
    for (const data of this.#held.splice(0))
      this.dispatchEvent(new MessageEvent('message', { data }))
  }

  terminate(): void {
    this.isEnded = true
  }
}

async function start() {
  const workers: FakeWorker[] = []
  const bridge = phoneBridge((): EngineWorker => {
    const worker = new FakeWorker()
    workers.push(worker)
    const crashed = new Promise<void>((resolve) => {
      worker.crash = resolve
    })
    return { worker: worker as unknown as Worker, ready: Promise.resolve(), crashed }
  }, vi.fn())
  await vi.advanceTimersByTimeAsync(0)
  const state = () => [bridge.connection.get().kind, ...workers.map(({ isEnded }) => isEnded)]
  return { bridge, first: workers[0] as FakeWorker, state }
}

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('a crashed worker is ended and replaced, and its calls count as lost', async () => {
  const { bridge, first, state } = await start()
  const lost = expect(bridge.call('guest/status', null)).rejects.toThrow(LostConnection)
  first.crash()
  await lost
  await vi.advanceTimersByTimeAsync(firstRetryMs)
  expect(state()).toEqual(['open', true, false])
})

test('a silent worker is replaced at the limit', async () => {
  const { first, state } = await start()
  first.isFrozen = true
  await vi.advanceTimersByTimeAsync(beatMs + silenceMsMax + workerSilenceMsMax - 1)
  expect(state()).toEqual(['lost', false])
  await vi.advanceTimersByTimeAsync(1 + firstRetryMs)
  expect(state()).toEqual(['open', true, false])
})

test('a worker that was only busy stays', async () => {
  const { first, state } = await start()
  first.isFrozen = true
  await vi.advanceTimersByTimeAsync(workerSilenceMsMax)
  first.thaw()
  await vi.advanceTimersByTimeAsync(2 * workerSilenceMsMax)
  expect(state()).toEqual(['open', false])
})

test('a call to a busy worker waits for it, and fails only if the worker is replaced', async () => {
  const { bridge, first, state } = await start()
  first.isFrozen = true
  await vi.advanceTimersByTimeAsync(beatMs + silenceMsMax)
  expect(state()).toEqual(['lost', false])
  const answered = bridge.call('status/alive', null)
  first.thaw()
  expect(await answered).toEqual({ install: 'x' })

  first.isFrozen = true
  await vi.advanceTimersByTimeAsync(beatMs + silenceMsMax)
  const lost = expect(bridge.call('status/alive', null)).rejects.toThrow(LostConnection)
  await vi.advanceTimersByTimeAsync(workerSilenceMsMax)
  await lost
  await expect(bridge.call('status/alive', null)).rejects.toThrow(LostConnection)
})

test('“Try again” replaces a silent worker, and leaves one that answers', async () => {
  const { bridge, first, state } = await start()
  bridge.retryNow()
  expect(state()).toEqual(['open', false])
  first.isFrozen = true
  await vi.advanceTimersByTimeAsync(beatMs + silenceMsMax)
  bridge.retryNow()
  await vi.advanceTimersByTimeAsync(firstRetryMs)
  expect(state()).toEqual(['open', true, false])
})
