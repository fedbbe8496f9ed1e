import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { streamed } from '../../../src-main/entry/serve/responses.ts'

test('cancelling a body that was never read releases its source', async () => {
  let isReleased = false
  async function* source() {
    try {
      for (;;) yield new Uint8Array(1)
    } finally {
      isReleased = true
    }
  }
  const body = streamed(source())
  await setImmediate()
  await body.cancel()
  expect(isReleased).toBe(true)
})
