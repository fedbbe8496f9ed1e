import type { IncomingMessage } from 'node:http'
import { setImmediate as endOfTurn, setTimeout as pause } from 'node:timers/promises'
import type { z } from 'zod'
import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import { bodyBytesMax, describeIssues } from '../../../src-shared/ipc/schemas.ts'
import { offloadLengthMin } from '../../app/threads/threads.ts'
import { ProblemError } from '../operations/problem.ts'
import { jsonLimitError } from './json-limits.ts'

/**
 * Fits the largest single edit with every unit escaped as six bytes, plus some overhead. The largest note also fits if it is
 * ordinary text.
 */
export const jsonBytesMax = 6 * bodyBytesMax + 64 * 1024

/**
 * Reads and validates a JSON body; throws a `ProblemError`. Reads Node's stream directly, because constructing a web
 * Request costs more than most calls do.
 */
export async function readJson<T>(request: IncomingMessage, schema: z.ZodType<T>): Promise<T> {
  const type = request.headers['content-type'] ?? ''
  if (!/^application\/json\s*(;|$)/i.test(type)) {
    throw new ProblemError('wrong-content-type', 'the body must be application/json')
  }
  const bytes = await readBytes(request, jsonBytesMax)
  if (bytes === null) {
    throw new ProblemError('too-large', `a request body has at most ${jsonBytesMax} bytes`)
  }
  await waitForReadySockets()
  const value = await parseJson(bytes)
  if (!value.ok) throw new ProblemError('malformed', value.error)
  const result = schema.safeParse(value.value)
  if (!result.success) throw new ProblemError('malformed', describeIssues(result.error))
  return result.data
}

/** The whole body; null, without reading further, if it exceeds `max`. */
function readBytes(request: IncomingMessage, max: number): Promise<Uint8Array | null> {
  if (Number(request.headers['content-length'] ?? 0) > max) return Promise.resolve(null)
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = []
    let size = 0
    request.on('data', (part: Buffer) => {
      size += part.length
      if (size > max) {
        request.pause()
        return resolve(null)
      }
      parts.push(part)
    })
    request.once('end', () => resolve(Buffer.concat(parts)))
    request.once('error', reject)
  })
}

let gathering: Promise<void> | null = null

/**
 * Resolves when all sockets that are ready have been read. Requests that arrived together then go on together, and share one
 * write of the outbox and of the log. Otherwise the first would start a batch of its own.
 */
function waitForReadySockets(): Promise<void> {
  gathering ??= endOfTurn().then(() => {
    gathering = null
  })
  return gathering
}

const decoder = new TextDecoder('utf-8', { fatal: true })

/** Other calls get a turn between the steps of a long body. */
async function parseJson(bytes: Uint8Array): Promise<Outcome<unknown, string>> {
  const isLong = bytes.length >= offloadLengthMin
  try {
    if (isLong) await pause(1)
    const text = decoder.decode(bytes)
    if (isLong) await pause(1)
    const limitError = jsonLimitError(text)
    if (limitError !== null) return fail(`the body is too complex: ${limitError}`)
    const value: unknown = JSON.parse(text)
    if (isLong) await pause(1)
    return ok(value)
  } catch (error) {
    const reason = error instanceof SyntaxError ? error.message : 'it is not UTF-8'
    return fail(`the body is not JSON: ${reason}`)
  }
}
