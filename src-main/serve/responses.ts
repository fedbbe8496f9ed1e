import type { Outcome } from '../../src-shared/base/outcome.ts'
import type { Written } from '../notes/writes/write-requests.ts'
import type { ApiError } from '../requests/errors.ts'
import type { Wait } from '../requests/wait.ts'
import { waitMsDefault, waitMsMax } from '../requests/wait.ts'
import { problemResponse } from './problem.ts'

export function json(body: unknown, status = 200): Response {
  return new Response(JSON.stringify(body), {
    status,
    headers: { 'content-type': 'application/json', 'cache-control': 'no-store' },
  })
}

export function errorResponse(error: ApiError): Response {
  return problemResponse(error.kind, error.message)
}

export function outcome<T>(result: Outcome<T, ApiError>, status = 200): Response {
  return result.ok ? json(result.value, status) : errorResponse(result.error)
}

/** {id, rev, index} with 200 or 201 once it is committed and applied here; 202 when it is only in the outbox yet. */
export function written(result: Outcome<Written, ApiError>, status: 200 | 201): Response {
  if (!result.ok) return errorResponse(result.error)
  const { id, rev } = result.value
  if (result.value.state === 'saved') return json({ id, rev, state: 'saved' }, 202)
  return json({ id, rev, index: result.value.index }, result.value.isRepeat ? 200 : status)
}

/** `?wait=` in ms, `waitMsDefault` when not given; null: not a number from 0 to `waitMsMax`. */
export function waitOf(query: URLSearchParams): Wait | null {
  const text = query.get('wait')
  if (text === null) return { ms: waitMsDefault }
  const ms = wholeNumber(text)
  return ms === null || ms > waitMsMax ? null : { ms }
}

/** The path of a request target, given as "/path?query" or as an absolute URL; null if it is neither. */
export function pathOf(target: string): string | null {
  // Concatenate, because a relative URL that begins with two slashes would be parsed as a host.
  const address = target.startsWith('/') ? `http://127.0.0.1${target}` : target
  return URL.canParse(address) ? new URL(address).pathname : null
}

export function queryOf(url: string): URLSearchParams {
  const mark = url.indexOf('?')
  return new URLSearchParams(mark === -1 ? '' : url.slice(mark + 1))
}

export function badWait(): Response {
  return problemResponse('malformed', `wait: a number of milliseconds from 0 to ${waitMsMax}`)
}

export function wholeNumber(text: string): number | null {
  return /^[0-9]{1,15}$/.test(text) ? Number(text) : null
}

/** Parses a boolean query parameter; null if invalid. */
export function yesOrNo(text: string): boolean | null {
  if (text === 'true' || text === '1') return true
  return text === 'false' || text === '0' ? false : null
}
