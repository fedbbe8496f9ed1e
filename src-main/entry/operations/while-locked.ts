/** What a locked device still answers [LK8]. Any other call or route is refused, so a new one is too. */
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'

const answered: ReadonlySet<string> = new Set([
  'status/alive',
  'lock/status',
  'lock/lock',
  'lock/unlock',
  'GET /v1/lock',
  'POST /v1/lock',
  'POST /v1/unlock',
  'GET /v1/metrics',
  'GET /v1/openapi.json',
  'POST /v1/notes',
])

export const lockedError = userError(
  'locked',
  message('lock.locked', 'Quire is locked. Unlock it in its window, or with “quire unlock”.'),
)

/** `name` is that of a window call or of a route. */
export function isRefused(name: string, lock: { readonly isLocked: boolean }): boolean {
  return lock.isLocked && !answered.has(name)
}

/** Thrown for a window call whose response type has no error. */
export class LockedOut extends Error {
  override readonly name = 'LockedOut'

  constructor() {
    super(lockedError.message)
  }
}
