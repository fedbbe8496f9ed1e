import type { Outcome } from '../../../src-shared/base/outcome.ts'
import type { Written } from '../../core/notes/writes/write-requests.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import { ProblemError } from './problem.ts'

export function json(body: unknown, status = 200): Response {
  return new Response(JSON.stringify(body), {
    status,
    headers: { 'content-type': 'application/json', 'cache-control': 'no-store' },
  })
}

/** The value of a device's result. An error ends the route with its problem. */
export function unwrap<T>(result: Outcome<T, ApiError>): T {
  if (result.ok) return result.value
  throw new ProblemError(result.error.kind, result.error.message)
}

/** {id, rev, index} with 200 or 201 once it is committed and applied here; 202 while it is only in the outbox. */
export function written(result: Outcome<Written, ApiError>, status: 200 | 201 = 200): Response {
  const write = unwrap(result)
  const { id, rev } = write
  if (write.state === 'saved') return json({ id, rev, state: 'saved' }, 202)
  return json({ id, rev, index: write.index }, write.isRepeat ? 200 : status)
}

/**
 * Wraps the bytes as a response body, with backpressure. Unlike `ReadableStream.from`, this reads the first chunk at once: a
 * generator that has not started skips its `finally` when it is cancelled.
 */
export function streamed(bytes: AsyncIterable<Uint8Array>): ReadableStream<Uint8Array> {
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
