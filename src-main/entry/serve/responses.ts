import type { z } from 'zod'
import { describeIssues } from '../../../src-shared/ipc/schemas.ts'
import type { Log } from '../../consensus/replica/ports.ts'

export function respondUncached(
  body: string | ReadableStream<Uint8Array>,
  type: string,
  { status = 200, headers = {} } = {},
): Response {
  return new Response(body, {
    status,
    headers: { 'content-type': type, ...headers, 'cache-control': 'no-store' },
  })
}

export function json(body: unknown, status = 200): Response {
  return respondUncached(JSON.stringify(body), 'application/json', { status })
}

/** Only the fields that the schema names. A value that does not fit is sent as it is: a finished write must not be reported as failed. */
export function publicFields(schema: z.ZodType, value: unknown, log: Pick<Log, 'error'>): unknown {
  const parsed = schema.safeParse(value)
  if (parsed.success) return parsed.data
  log.error(`serve: a response does not match its schema: ${describeIssues(parsed.error)}`)
  return value
}

/**
 * Wraps the bytes as a response body, with backpressure. Unlike `ReadableStream.from`, this reads the first chunk at once: a
 * generator that has not started skips its `finally` when it is canceled.
 */
export function toBodyStream(bytes: AsyncIterable<Uint8Array>): ReadableStream<Uint8Array> {
  const iterator = bytes[Symbol.asyncIterator]()
  return new ReadableStream({
    async pull(controller) {
      const next = await iterator.next()
      if (next.done) controller.close()
      else controller.enqueue(next.value)
    },
    async cancel() {
      await iterator.return?.()
    },
  })
}
