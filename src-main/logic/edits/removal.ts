/**
 * A program that saves a whole text may have started from an outdated copy, and so remove newer words or bring deleted ones back by
 * accident. Such a change gets a special conflict record. This file makes that record, and finds the passages for its review.
 */

import { countsOf } from '../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { wordsOf } from '../../../src-shared/canvas/cards.ts'
import { isDrawing, layoutOf } from '../../../src-shared/drawings/layout.ts'
import { parseDrawing } from '../../../src-shared/drawings/stored.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { locateItems } from '../../../src-shared/merging/data-notes/located-items.ts'
import { diffLines } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { MergedFrom } from '../../../src-shared/notes/replicated/command.ts'

export interface RemovedPassage extends Span {
  /** `mine` is the passage as the change left it; `theirs` is the alternative that the review offers. */
  readonly mine: string
  readonly theirs: string
}

/**
 * The conflict record for a change to revision `rev`. It is an empty change of the empty text, which no real merge produces. With
 * `staleRev`, the disputed removal is an earlier one: the change brings back words that the note has lost since that revision.
 */
export function removalFrom(rev: number, staleRev = 0): MergedFrom {
  return { base: staleRev, changes: [], over: [rev, rev] }
}

export function isRemoval({ changes }: MergedFrom): boolean {
  return changes?.length === 0
}

/** The runs of lines in `after` that would differ, had its writer started from `stale` and not from `before`. */
export function returnedPassages(
  stale: string,
  before: string,
  after: string,
): readonly RemovedPassage[] {
  return differingPassages(after, merge(stale, before, after, null).text)
}

/** The runs of lines in `after` that differ in `text`. */
export function differingPassages(after: string, text: string): readonly RemovedPassage[] {
  return diffLines(after, text).map(({ from, to, otherFrom, otherTo }) => {
    return { from, to, mine: after.slice(from, to), theirs: text.slice(otherFrom, otherTo) }
  })
}

/** Whether the change removes a word. The ids and positions in a canvas do not count as words. */
export function removesWords(before: string, after: string, kind: DataKind | null): boolean {
  if (kind === 'canvas') return removedItems(before, after).length > 0
  return removedPassages(before, after).length > 0
}

/** The keys of the nodes and edges that are gone, or have lost a word. */
export function removedItems(before: string, after: string): readonly string[] {
  const left = locateItems(after)
  return [...locateItems(before)].flatMap(([key, { item }]) => {
    const now = left.get(key)?.item
    return now === undefined || removedLines(wordsOf(item), wordsOf(now)).length > 0 ? key : []
  })
}

/**
 * The runs of lines that lose a word, with their ranges in `after`. A drawing's valid scene is left out, because putting single lines
 * back would corrupt it.
 */
export function removedPassages(before: string, after: string): readonly RemovedPassage[] {
  if (!isDrawing(after) || !parseDrawing(after).ok || layoutOf(after).data.from === after.length)
    return removedLines(before, after)
  const markdownOf = (text: string) => text.slice(0, layoutOf(text).sections.from)
  return removedLines(markdownOf(before), markdownOf(after))
}

function removedLines(before: string, after: string): readonly RemovedPassage[] {
  const wordsIn = (text: string) => text.match(/[\p{L}\p{N}\p{Extended_Pictographic}]+/gu) ?? []
  return diffLines(before, after).flatMap(({ from, to, otherFrom, otherTo }) => {
    const theirs = before.slice(from, to)
    const mine = after.slice(otherFrom, otherTo)
    const left = countsOf(wordsIn(mine))
    const isLost = (word: string) => (left.set(word, (left.get(word) ?? 0) - 1).get(word) ?? 0) < 0
    return wordsIn(theirs).some(isLost) ? [{ from: otherFrom, to: otherTo, mine, theirs }] : []
  })
}
