/** The result of an operation whose failure is expected. The caller must check `ok` before it can use the value. */
export type Outcome<T, E> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: E }

export function ok<T>(value: T): { readonly ok: true; readonly value: T } {
  return { ok: true, value }
}

export function fail<E>(error: E): { readonly ok: false; readonly error: E } {
  return { ok: false, error }
}

/** The failure of a decoder. */
export function failMalformed(reason: string) {
  return fail({ kind: 'malformed' as const, reason })
}
