/** Transforms two concurrent changes of one text, so that each applies after the other. */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { isLineStart } from '../../../src-shared/merging/diff.ts'
import {
  type Changes,
  insertedLength,
  insertedTextOf,
  normalize,
  type Section,
} from '../../../src-shared/notes/replicated/splice.ts'
import { insertsFirst } from '../../../src-shared/rebasing/line-order.ts'
import { mergeLiveData } from '../../../src-shared/rebasing/live-data.ts'
import { map } from './text.ts'

export interface Mapped {
  /** The local change, transformed to apply after the remote one. */
  readonly local: Changes
  /** The remote change, transformed to apply after the local one. */
  readonly foreign: Changes
  /** Only if the changes were merged. */
  readonly hasConflict?: boolean
}

/** For typed changes. Those that mapping would garble are merged [D11]. */
export function mapBoth(
  text: string,
  local: Changes,
  foreign: Changes,
  kind: DataKind | null,
): Mapped {
  return mergeLiveData(text, local, foreign, kind) ?? mapByCharacters(text, local, foreign)
}

/**
 * If both insert at one position, the local insertion comes first, because it continues text typed here,
 * unless that would join a new line to the other's words.
 * Identical replacements are applied once: two users who tick the same box get one tick.
 */
export function mapByCharacters(text: string, local: Changes, foreign: Changes): Mapped {
  const equal = equalReplacements(text, local, foreign)
  const [mine, theirs] =
    equal.size === 0
      ? [moveBelowNewLines(text, local, foreign), moveBelowNewLines(text, foreign, local)]
      : [dropReplacements(text, local, equal), dropReplacements(text, foreign, equal)]
  const isMineFirst = insertsFirst(mine, theirs) ?? true
  return { local: map(mine, theirs, isMineFirst), foreign: map(theirs, mine, !isMineFirst) }
}

/** Whether two changes of one text touch the same place. */
export function collide(one: Changes, other: Changes): boolean {
  const ranges = changedRanges(other).reverse()
  return changedRanges(one).some(({ from, to }) => {
    while ((ranges.at(-1)?.to ?? from) < from) ranges.pop()
    return (ranges.at(-1)?.from ?? Number.POSITIVE_INFINITY) <= to
  })
}

export function changedRanges(changes: Changes): { from: number; to: number }[] {
  let to = 0
  return changes.flatMap((section) => {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    return typeof section === 'number' ? [] : { from, to }
  })
}

/**
 * If the other side inserts whole lines inside a replaced range, the new text would normally go before them, and its unfinished
 * last line would be joined to their first. So such a replacement is split, and its text goes below them.
 */
function moveBelowNewLines(text: string, changes: Changes, other: Changes): Changes {
  const positions = lineInsertions(other)
    .filter((at) => isLineStart(text, at))
    .reverse()
  if (positions.length === 0) return changes
  let to = 0
  return changes.flatMap((section): Section[] => {
    const from = to
    to += typeof section === 'number' ? section : section[0]
    let last = from
    while ((positions.at(-1) ?? to) < to) last = positions.pop() as number
    if (typeof section === 'number' || last === from || !isLineStart(text, from)) return [section]
    const [, ...lines] = section
    return lines.at(-1) ? [[last - from], [to - last, ...lines]] : [section]
  })
}

/** The positions of the insertions that end with a line break, in order. */
function lineInsertions(changes: Changes): readonly number[] {
  let at = 0
  return changes.flatMap((section) => {
    at += typeof section === 'number' ? section : section[0]
    return typeof section !== 'number' && section[0] === 0 && section.at(-1) === '' ? at : []
  })
}

/** The keys (see `replacementAt`) of the replacements that both change sets make. */
function equalReplacements(text: string, local: Changes, foreign: Changes): ReadonlySet<string> {
  const others = new Set(replacementsIn(text, foreign))
  if (others.size === 0) return others
  return new Set(replacementsIn(text, local).filter((each) => others.has(each)))
}

function replacementsIn(text: string, changes: Changes): readonly string[] {
  const found: string[] = []
  let at = 0
  for (const section of changes) {
    const replacement = replacementAt(text, at, section)
    if (replacement !== null) found.push(replacement)
    at += typeof section === 'number' ? section : section[0]
  }
  return found
}

/**
 * A key of range and new text; null if the section is not a replacement. The common prefix and suffix are left out, because a
 * user may retype a whole word to change one letter.
 */
function replacementAt(text: string, at: number, section: Section): string | null {
  if (typeof section === 'number' || section[0] === 0 || section.length === 1) return null
  const before = text.slice(at, at + section[0])
  const after = insertedTextOf(section)
  const shorter = Math.min(before.length, after.length)
  let start = 0
  while (start < shorter && before[start] === after[start]) start++
  let end = 0
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++
  const inserted = after.slice(start, after.length - end)
  return `${at + start} ${at + before.length - end} ${inserted}`
}

/** The same changes for a text in which the `equal` replacements are made already. */
function dropReplacements(text: string, changes: Changes, equal: ReadonlySet<string>): Changes {
  let at = 0
  const sections = changes.map((section): Section => {
    const replacement = replacementAt(text, at, section)
    at += typeof section === 'number' ? section : section[0]
    const isMade = replacement !== null && equal.has(replacement)
    return isMade && typeof section !== 'number' ? insertedLength(section) : section
  })
  return normalize(sections)
}
