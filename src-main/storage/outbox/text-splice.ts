/** How an update stores a text: as one replacement in a text that the log has already. */
import { commonEnd, commonStart } from '../../../src-shared/merging/common-ends.ts'

/** Position and count are in UTF-16 units. */
export type Splice = readonly [at: number, deleted: number, inserted: string]

export const unchanged: Splice = [0, 0, '']

/** Replaces the text between the common prefix and the common suffix. */
export function spliceBetween(before: string, after: string): Splice {
  if (before === after) return unchanged
  const from = commonStart(before, after)
  const same = commonEnd(before, after, Math.min(before.length, after.length) - from)
  return [from, before.length - from - same, after.slice(from, after.length - same)]
}

export function applySplice(text: string, [at, deleted, inserted]: Splice): string {
  return text.slice(0, at) + inserted + text.slice(at + deleted)
}
