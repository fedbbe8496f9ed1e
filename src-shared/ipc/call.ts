import type { Translatable } from '../i18n/fields.ts'

/** An error for the user: what happened, what was kept, what to do. */
export interface CallError extends Translatable<'message' | 'warning'> {
  readonly kind: string
  readonly message: string
  /** The part of the message that the user must read before trying again. */
  readonly warning?: string
}
