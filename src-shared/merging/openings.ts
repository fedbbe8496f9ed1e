/**
 * What a new segment opens: how large a unit of text begins with it. Where both sides add at one place, what opens less comes first,
 * or one side's sub-item would end up under the other's new heading.
 */

import {
  hasBlankLine,
  isBreakBefore,
  sharesLineWith,
  spaceBefore,
  type TextVersion,
} from './fragments.ts'
import { levelOf, type Segment } from './segments.ts'

/** In the order in which they are placed. */
const kinds = [
  // It continues a line.
  'sentence',
  // It continues a paragraph, a table, a code block or front matter.
  'line',
  // An item, or text that is indented like one.
  'item',
  // The first item of a list, or one after a blank line.
  'list',
  // A paragraph directly under a heading, list or table.
  'adjoining-paragraph',
  // A paragraph after a blank line, or the start of a table, a code block or front matter.
  'paragraph',
  'section',
  // A sentence that was put before an old one in its line. It comes last, to stay next to the rest of that line.
  // Only `additionsOf` gives this kind, since `openingAt` does not know what is old.
  'old-line',
] as const

export interface Opening {
  readonly kind: (typeof kinds)[number]
  /** The indentation of an item, or the level of a section's heading. The deeper one opens less. */
  readonly depth?: number
}

export function openingAt(version: TextVersion, at: number): Opening {
  const segment = version.segments[at] as Segment
  const item: Opening = { kind: 'item', depth: segment.indent }
  if (sharesLineWith(version, at, at - 1)) return { kind: 'sentence' }
  switch (segment.form) {
    case 'row':
    case 'code':
    case 'field':
      // Only the first line of a table, a code block or front matter has no parent, unless it stands in an item.
      return { kind: segment.head >= 0 ? 'line' : 'paragraph' }
    case 'item':
    case 'task':
      return isBreakBefore(version, at) ? { ...item, kind: 'list' } : item
    case 'heading':
      return { kind: 'section', depth: levelOf(segment) }
    case 'sentence':
    case 'line':
      if (segment.indent >= 2) return item
      if (!isBreakBefore(version, at)) return { kind: 'line' }
      if (at === 0 || hasBlankLine(spaceBefore(version, at))) return { kind: 'paragraph' }
      return { kind: 'adjoining-paragraph' }
  }
}

/** Negative if `one` opens less than `other`. */
export function compareOpenings(one: Opening, other: Opening): number {
  const byKind = kinds.indexOf(one.kind) - kinds.indexOf(other.kind)
  return byKind || (other.depth ?? 0) - (one.depth ?? 0)
}
