/** Why decoding failed. `at` is the byte offset in the input. */
export type WireError =
  | { readonly kind: 'truncated'; readonly at: number }
  | { readonly kind: 'malformed'; readonly at: number; readonly claim: string }
  /** A term or index above 2^53 - 1. It is refused, never rounded. */
  | { readonly kind: 'out-of-range'; readonly at: number; readonly field: NumberField }
  /** A kind of entry, message or change that this version has no name for. */
  | { readonly kind: 'unknown-type'; readonly at: number; readonly number: number }
  | { readonly kind: 'too-deep'; readonly at: number }

/** The fields that hold numbers rather than ids. */
export type NumberField = 'term' | 'index' | 'logTerm' | 'commit' | 'rejectHint'

export function describeWireError(error: WireError): string {
  switch (error.kind) {
    case 'truncated':
      return `the bytes end inside of a field at ${error.at}`
    case 'malformed':
      return `${error.claim} at ${error.at}`
    case 'out-of-range':
      return `${error.field} is above 2^53-1 at ${error.at}`
    case 'unknown-type':
      return `type ${error.number} is unknown at ${error.at}`
    case 'too-deep':
      return `messages within messages go too deep at ${error.at}`
  }
}
