/** A segment that one side put at a place of the base: new text, moved text, or its version of a conflicting segment. */

import {
  type Fragment,
  isBreakBefore,
  sharesLineWith,
  type TextVersion,
  textOfRange,
} from './fragments.ts'
import { type Opening, openingAt } from './openings.ts'
import { isListed, type Segment } from './segments.ts'
import type { Side } from './three.ts'
import { itemComparisonKey } from './tokens.ts'

type Kind =
  /** One side's version of a segment of the base. */
  | 'version'
  /** Part of a list or table that the base has. */
  | 'in-old-list'
  /** Anything else, such as a sentence, a heading, or an item of a new list. */
  | 'new-text'

export interface Addition {
  readonly kind: Kind
  /** As the side has it. For moved text, its first segment. */
  readonly segment: Segment
  /** What is written into the result. */
  readonly fragments: readonly Fragment[]
  readonly opening: Opening
  /** See `lineKeyAt`. Null for moved text. */
  readonly lineKey: string | null
  /** What a segment that says nothing by itself introduces: a fence its code block, a rule the next line. Compared with it. */
  readonly introduces: string
  /** The segment is the first, or the last, of its paragraph, list or table. */
  readonly hasBreakBefore: boolean
  readonly hasBreakAfter: boolean
  /** It was moved here, and both sides changed it. */
  readonly hasConflict: boolean
}

export interface PositionedAddition extends Addition {
  /** Twice the index of the following block, plus one if the addition is a version of that block. */
  readonly position: number
}

export function additionOf(side: Side, version: TextVersion, at: number, kind: Kind): Addition {
  const range = { from: at, to: at + 1 }
  const none = { base: null, committed: null, ours: null }
  const segment = version.segments[at] as Segment
  const fragment = { ...none, [side]: range, text: segment.text, isVersion: kind === 'version' }
  return {
    kind,
    segment,
    fragments: [fragment],
    opening: openingAt(version, at),
    lineKey: lineKeyAt(version, at),
    introduces: introducedTextAt(version, at),
    hasBreakBefore: isBreakBefore(version, at),
    hasBreakAfter: isBreakBefore(version, at + 1),
    hasConflict: false,
  }
}

/** The comparison key of an unindented item, which ignores tick and case, or of a line of one sentence. Otherwise null. */
export function lineKeyAt(version: TextVersion, at: number): string | null {
  const segment = version.segments[at] as Segment
  if (segment.indent > 0) return null
  if (isListed(segment)) return itemComparisonKey(segment.text).toLowerCase()
  const isAlone = !sharesLineWith(version, at, at + 1) && !sharesLineWith(version, at, at - 1)
  return segment.form === 'sentence' && isAlone ? itemComparisonKey(segment.text) : null
}

function introducedTextAt(version: TextVersion, from: number): string {
  const { form, head, text } = version.segments[from] as Segment
  if (form === 'line' && /^[-*_= ]+$/.test(text)) return version.segments[from + 1]?.text ?? ''
  if (form !== 'code' || head >= 0) return ''
  let to = from + 1
  while (version.segments[to]?.head === from) to++
  return textOfRange(version, { from, to })
}

export function isItemOrRow({ segment }: Addition): boolean {
  return isListed(segment) || segment.form === 'row'
}

/** Whether it is inside a table, a code block or an item. */
export function hasParent({ segment }: Addition): boolean {
  return segment.head >= 0
}

export function isIndented({ segment }: Addition): boolean {
  return segment.indent > 0
}

/** Whether it is a side's version of a segment, or moved text that is kept in both versions. */
export function holdsVersion({ fragments }: Addition): boolean {
  return fragments.some(({ isVersion }) => isVersion)
}
