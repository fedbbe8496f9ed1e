/** A full or read-only disk and a busy file are temporary failures. All others are fatal. */
export type TransientFailure = 'full' | 'read-only' | 'busy'

/** Whether the operation may be retried. An error without a `failure` field is a bug, and so is fatal. */
export function isTransient(error: unknown): error is { readonly failure: TransientFailure } {
  const failure = (error as { readonly failure?: unknown } | null | undefined)?.failure
  return failure === 'full' || failure === 'read-only' || failure === 'busy'
}
