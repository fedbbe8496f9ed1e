/** The `failure` field of an error from a port. Null if it has none, which means a bug. */
export function failureOf(error: unknown): unknown {
  return typeof error === 'object' && error !== null && 'failure' in error ? error.failure : null
}

/** A full or read-only disk is a temporary failure. All others are fatal. */
export function isTransient(error: unknown): boolean {
  const failure = failureOf(error)
  return failure === 'full' || failure === 'read-only'
}
