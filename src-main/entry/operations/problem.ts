import type { Outcome } from '../../../src-shared/basics/outcome.ts'
import { int, namedObject, type Public, string } from '../../../src-shared/ipc/public-schema.ts'
import type { ApiError, ApiErrorKind } from '../../core/requests/errors.ts'

/** RFC 9457. `type` is stable: scripts may switch on it. */
export type Problem = Public<typeof problemSchema>
export const problemSchema = namedObject('Problem', () => ({
  type: string,
  title: string,
  status: int,
  detail: string,
}))

/** The errors that only the HTTP layer has. */
type HttpErrorKind =
  | 'no-token'
  | 'foreign-origin'
  | 'foreign-host'
  | 'no-such-call'
  | 'wrong-method'
  | 'wrong-content-type'
  | 'busy'
  | 'broken'

export type ProblemKind = ApiErrorKind | HttpErrorKind

const rows: Readonly<Record<ProblemKind, Pick<Problem, 'status' | 'title'>>> = {
  malformed: { status: 400, title: 'Invalid request' },
  'no-token': { status: 401, title: 'A valid token is required' },
  'wrong-code': { status: 403, title: 'Wrong code' },
  'foreign-origin': { status: 403, title: 'Origin not allowed' },
  'foreign-host': { status: 403, title: 'Host not allowed' },
  'outside-notebooks': { status: 403, title: 'Outside the allowed notebooks' },
  'not-found': { status: 404, title: 'Note not found' },
  'no-such-file': { status: 404, title: 'File not found' },
  'unknown-device': { status: 404, title: 'Device not found' },
  'no-such-call': { status: 404, title: 'Route not found' },
  'wrong-method': { status: 405, title: 'Method not allowed' },
  'passphrase-needed': { status: 409, title: 'A passphrase is needed' },
  'wrong-passphrase': { status: 409, title: 'Wrong passphrase' },
  'not-now': { status: 409, title: 'Not possible right now' },
  'name-taken': { status: 409, title: 'That name is taken' },
  'changed-meanwhile': { status: 409, title: 'The note was changed on another device' },
  'to-confirm': { status: 409, title: 'Confirmation required' },
  'rev-too-old': { status: 409, title: 'That revision is no longer available' },
  'newcomer-has-notes': { status: 409, title: 'The new device already has notes' },
  'code-burnt': { status: 410, title: 'Too many wrong codes' },
  'code-expired': { status: 410, title: 'The code is no longer valid' },
  removed: { status: 410, title: 'This device was removed from its group' },
  'too-large': { status: 413, title: 'Too large' },
  'wrong-content-type': { status: 415, title: 'Unsupported content type' },
  'does-not-fit': { status: 422, title: 'The changes do not fit the text' },
  'invalid-view': { status: 422, title: 'The view can’t be evaluated' },
  'no-article': { status: 422, title: 'The page has no article' },
  locked: { status: 423, title: 'This device is locked' },
  broken: { status: 500, title: 'Something went wrong' },
  busy: { status: 503, title: 'Too many connections' },
  unreachable: { status: 503, title: 'The device is unreachable' },
  unavailable: { status: 503, title: 'Not enough devices are online' },
  stopped: { status: 503, title: 'This device can’t save changes' },
}

export function problem(kind: ProblemKind, detail: string): Problem {
  const { status, title } = rows[kind]
  return { type: `urn:quire:problem:${kind}`, title, status, detail }
}

export function problemResponse(kind: ProblemKind, detail: string): Response {
  const body = problem(kind, detail)
  return new Response(JSON.stringify(body), {
    status: body.status,
    headers: { 'content-type': 'application/problem+json' },
  })
}

/** Ends a route. The server responds with the problem, whose `detail` is the message. */
export class ProblemError extends Error {
  override readonly name = 'ProblemError'
  readonly kind: ProblemKind

  constructor(kind: ProblemKind, detail: string) {
    super(detail)
    this.kind = kind
  }
}

export function noSuchRoute(): ProblemError {
  return new ProblemError('no-such-call', 'see /v1/openapi.json for the routes')
}

/** The value of a device's result. An error ends the route with its problem. */
export function unwrap<T>(result: Outcome<T, ApiError>): T {
  if (result.ok) return result.value
  throw new ProblemError(result.error.kind, result.error.message)
}
