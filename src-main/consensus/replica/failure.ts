/** A full or read-only disk and a busy file are temporary failures. All others are fatal. */
export type TransientFailure = 'full' | 'read-only' | 'busy'

/** An error from a port without a `failure` field is a bug. */
export function isTransient(error: unknown): error is { readonly failure: TransientFailure } {
  const failure = (error as { readonly failure?: unknown } | null | undefined)?.failure
  return failure === 'full' || failure === 'read-only' || failure === 'busy'
}
