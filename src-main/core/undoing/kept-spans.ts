/** Finds a range of one text again in another, if no edit between the two has touched it. */

import { firstWhere } from '../../../src-shared/basics/collections.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { insertedLength } from '../../../src-shared/notes/replicated/splice.ts'

/** A range of a text that the other has too, `shift` units further on. */
export interface Kept extends Span {
  readonly shift: number
}

/** In order. */
export function keptSpans(other: string, text: string): readonly Kept[] {
  const kept: Kept[] = []
  let from = 0
  let shift = 0
  for (const section of diff(other, text)) {
    if (typeof section === 'number') {
      kept.push({ from, to: from + section, shift })
      from += section
    } else {
      from += insertedLength(section)
      shift += section[0] - insertedLength(section)
    }
  }
  return kept
}

/** Null: the other text does not have the whole range. */
export function shiftOf(kept: readonly Kept[], { from, to }: Span): number | null {
  const span = kept[firstWhere(kept, (each) => each.to >= to)]
  return span === undefined || span.from > from ? null : span.shift
}
