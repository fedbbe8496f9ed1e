import { stat } from 'node:fs/promises'
import { expect, test, vi } from 'vitest'
import { pauseMsMax, systemClock } from '../../../src-main/storage/host/system-clock.ts'
import { sleep } from '../../../src-shared/basics/time-slices.ts'

test.each([0, pauseMsMax])('loops that pause for %i ms let a file be read', async (ms) => {
  const slicesMax = 100
  let slices = 0
  let isRead = false
  let reading: Promise<unknown> | undefined
  const loop = async (): Promise<void> => {
    while (!isRead && slices++ < slicesMax) {
      await sleep(systemClock, ms)
      reading ??= stat(import.meta.dirname).then(() => {
        isRead = true
      })
      for (const until = performance.now() + ms + 3; performance.now() < until;);
    }
  }
  await Promise.all([loop(), loop(), loop()])
  await reading
  expect(slices).toBeLessThan(slicesMax)
})

test('a short timer that is due can still be canceled', async () => {
  const call = vi.fn()
  const cancel = systemClock.after(1, call)
  await new Promise((resolve) => setTimeout(() => resolve(cancel()), 1))
  const calls = call.mock.calls.length
  await sleep(systemClock, 5)
  expect(call).toHaveBeenCalledTimes(calls)
})
