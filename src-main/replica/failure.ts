/** The `failure` field of an error from a port. Null if it has none, which means a bug. */
function failureOf(error: unknown): unknown {
  return typeof error === 'object' && error !== null && 'failure' in error ? error.failure : null
}

/** A full or read-only disk and a busy file are temporary failures. All others are fatal. */
export type TransientFailure = 'full' | 'read-only' | 'busy'

export function isTransient(error: unknown): error is { readonly failure: TransientFailure } {
  const failure = failureOf(error)
  return failure === 'full' || failure === 'read-only' || failure === 'busy'
}
