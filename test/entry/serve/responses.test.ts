import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { publicFields, toBodyStream } from '../../../src-main/entry/serve/responses.ts'

test('canceling a body that was never read releases its source', async () => {
  let isReleased = false
  async function* source() {
    try {
      for (;;) yield new Uint8Array(1)
    } finally {
      isReleased = true
    }
  }
  const body = toBodyStream(source())
  await setImmediate()
  await body.cancel()
  expect(isReleased).toBe(true)
})

test('a response has only the fields of its schema; one that does not fit is logged and still sent', () => {
  const errors: string[] = []
  const log = { error: (line: string) => void errors.push(line) }
  const schema = z.object({ id: z.string() })
  expect(publicFields(schema, { id: 'a', internal: 1 }, log)).toEqual({ id: 'a' })
  expect(errors).toEqual([])
  expect(publicFields(schema, { id: 1 }, log)).toEqual({ id: 1 })
  expect(errors).toEqual([expect.stringContaining('does not match its schema: id:')])
})
