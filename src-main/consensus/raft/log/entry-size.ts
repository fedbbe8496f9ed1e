import type { Entry } from '../entry.ts'
import { encodedEntrySize } from '../wire/entry.ts'

/** Encoded bytes, as counted by the limits on message size and on applying. */
export function encodedSize(entries: readonly Entry[]): number {
  return entries.reduce((size, entry) => size + encodedEntrySize(entry), 0)
}

/** Payload bytes, as counted by the limits on uncommitted and in-flight entries. */
export function payloadSize(entries: readonly Entry[]): number {
  return entries.reduce((size, { data }) => size + (data?.length ?? 0), 0)
}

/** The array range [from, to). */
export interface Stretch {
  readonly from: number
  readonly to: number
}

/**
 * How many leading entries of the range fit in `sizeMax` encoded bytes. At least one unless the range is empty, so that a large
 * entry cannot block progress.
 */
export function countWithin(
  entries: readonly Entry[],
  { from, to }: Stretch,
  sizeMax: number,
): number {
  if (sizeMax === Number.POSITIVE_INFINITY) return to - from
  let size = 0
  for (let position = from; position < to; position++) {
    const entry = entries[position]
    if (entry !== undefined) size += encodedEntrySize(entry)
    if (size > sizeMax) return Math.max(1, position - from)
  }
  return to - from
}
