import { fail, type Outcome, ok } from '../../../src-shared/basics/outcome.ts'
import type { WindowId } from '../../../src-shared/ipc/contract.ts'
import { describeIssues } from '../../../src-shared/ipc/schemas.ts'
import type { ApiError } from '../../core/requests/errors.ts'
import type { WindowCall } from './operation.ts'
import { isRefused, LockedOut, lockedError } from './while-locked.ts'

/** Thrown for a malformed request whose response type has no error. It means a bug in the window, or an attack. */
export class MalformedRequest extends Error {
  override readonly name = 'MalformedRequest'
}

/** Validates the request, then runs the operation. `device` must be of the kind that the row was declared for. */
export async function runCall(
  { name, input, mayFail, toWindow, run }: WindowCall,
  device: object,
  request: unknown,
  window: WindowId,
): Promise<unknown> {
  const parsed = input.safeParse(request)
  if (!parsed.success) {
    const message = describeIssues(parsed.error)
    if (mayFail) return fail<ApiError>({ kind: 'malformed', message })
    throw new MalformedRequest(`${name}: ${message}`)
  }
  const result = await run(parsed.data as never, device as never, { window, wait: { ms: 0 } })
  if (toWindow === undefined) return result ?? null
  const outcome = result as Outcome<never, unknown>
  return outcome.ok ? ok(toWindow(outcome.value)) : outcome
}

/** Run while the device still starts. */
const early: ReadonlySet<string> = new Set(['status/alive', 'lock/status', 'notes/first-text'])

/** Like `runCall`, on a device that may still be opening its notes [E18], or be locked [LK8]. */
export async function runWhenOpen(
  call: WindowCall,
  device: { whenOpen(): Promise<void> | null; readonly lock: { readonly isLocked: boolean } },
  request: unknown,
  window: WindowId,
): Promise<unknown> {
  const opening = early.has(call.name) ? null : device.whenOpen()
  if (opening !== null) await opening
  if (!isRefused(call.name, device.lock)) return runCall(call, device, request, window)
  if (call.mayFail) return fail(lockedError)
  throw new LockedOut()
}
