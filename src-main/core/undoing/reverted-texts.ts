/** Undoes changes by a three-way merge, for callers that know only the texts before and after each change, and not its edits. */

import { countsOf } from '../../../src-shared/basics/collections.ts'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import { isDrawing } from '../../../src-shared/drawings/layout.ts'
import { applyEdits, type Edit } from '../../../src-shared/markdown/edits.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { type TextChange, withConcurrentEdits } from '../../../src-shared/merging/undoing.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { editsOf } from '../../../src-shared/rebasing/edit-pairs.ts'
import { mergeEdit, mergeInputs } from '../../logic/edits/merge-edit.ts'
import type { Texts } from '../../logic/edits/rewrites/follow.ts'
import type { Rewrite } from '../../logic/edits/rewrites/records.ts'
import { keptSpans, shiftOf } from './kept-spans.ts'

export interface RevertedText {
  /** Applies to today's text. */
  readonly changes: Changes
  readonly hasConflict: boolean
}

/**
 * Undoes one change in the text `now`. `isShared` says that other devices have edited the note since, perhaps before they saw the
 * change. `winner` says whose value a property keeps if both have changed it.
 */
export function revertByMerge(
  change: TextChange,
  now: string,
  rewrites: readonly Rewrite[],
  isShared: boolean,
  kind: DataKind | null,
  winner: 'before' | 'now' = 'before',
): RevertedText {
  const edited = withConcurrentEdits(change, now, kind)
  const { before, after } = isShared ? edited : change
  const texts: Texts = winner === 'now' ? [after, before, now] : [after, now, before]
  const { text, conflicts } = mergeEdit(texts, { kind, rewrites })
  // A similar sentence from the same device may be a new one, so both stay.
  const isDoubtful = !isShared && edited !== change
  return { changes: diff(now, text), hasConflict: conflicts.length > 0 || isDoubtful }
}

/** Undoes changes, given oldest first, and keeps what was written between and after them. Without a conflict, nothing of them is left. */
export function revertInTurn(
  made: readonly TextChange[],
  now: string,
  rewrites: readonly Rewrite[],
  kind: DataKind | null,
): RevertedText {
  let text = now
  let hasConflict = false
  for (const change of made.toReversed()) {
    const { texts } = mergeInputs([change.after, change.before, text], { kind, rewrites })
    const [after, before, later] = texts
    const reverted = revertByMerge({ before, after }, later, [], true, kind, 'now')
    text = splice(later, reverted.changes)
    hasConflict ||= reverted.hasConflict || !hasBothChanges(texts, text)
  }
  return { changes: diff(now, text), hasConflict }
}

/**
 * Like `revertInTurn`, for changes of single words. Where that would leave the old sentence beside an edited one, each passage that is
 * still there goes back in its place. The others stay as they were edited, which is a conflict.
 */
export function revertInPlace(...args: Parameters<typeof revertInTurn>): RevertedText {
  const [made, now, , kind] = args
  const merged = revertInTurn(...args)
  if (!merged.hasConflict || kind !== null || isDrawing(now)) return merged
  let text = now
  let hasConflict = false
  for (const { before, after } of made.toReversed()) {
    const kept = keptSpans(text, after)
    const edits: Edit[] = []
    for (const { from, to, insert } of editsOf(diff(after, before))) {
      const shift = shiftOf(kept, { from, to })
      if (shift === null) hasConflict = true
      else edits.push({ from: from + shift, to: to + shift, insert })
    }
    text = applyEdits(text, edits)
  }
  return { changes: diff(now, text), hasConflict }
}

/**
 * In a merge, an edit silently wins over a deletion: a line that the undo would remove stays if somebody has reworded it. This finds
 * such cases by counting words. A word that both sides add, or remove, may be the same one.
 */
function hasBothChanges(texts: Texts, merged: string): boolean {
  if (new Set(texts).size < texts.length) return true
  const counts = [...texts, merged].map(wordCounts)
  return [...new Set(counts.flatMap((each) => [...each.keys()]))].every((word) => {
    const [base = 0, one = 0, other = 0, result = 0] = counts.map((each) => each.get(word))
    const ifDistinct = one + other - base
    const isSameDirection = (one - base) * (other - base) > 0
    const ifSame = one > base ? Math.max(one, other) : Math.min(one, other)
    return isSameDirection ? (result - ifDistinct) * (result - ifSame) <= 0 : result === ifDistinct
  })
}

/** Without the numbers of lists, which a merge may change. */
function wordCounts(text: string): ReadonlyMap<string, number> {
  const words = /[\p{Ideographic}\p{So}]|[^\s\p{P}\p{S}\p{Ideographic}]+/gu
  return countsOf(text.replace(/^[ \t>]*\d+[.)] /gm, '').match(words) ?? [])
}
