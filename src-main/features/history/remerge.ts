/**
 * Finds the conflicts of a past merge by merging again, because a conflict record holds only the merge's inputs.
 *
 * "Theirs" is the text that was committed first, and "mine" is the edit that was merged into it, whichever device is looking.
 */

import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { Span } from '../../../src-shared/markdown/span.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { knownListsIn } from '../../../src-shared/merging/fixed-numbers.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import type { MergedText } from '../../../src-shared/merging/merged-text.ts'
import { withSettledTasks } from '../../../src-shared/merging/repeating/merge-repeating.ts'
import type { Three } from '../../../src-shared/merging/three.ts'
import { type Changes, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { mayRepeat } from '../../../src-shared/tasks/fields.ts'
import { mapRange } from '../../logic/edits/map-range.ts'
import { mergeEdit, mergeInputs } from '../../logic/edits/merge-edit.ts'
import type { Rewrite } from '../../logic/edits/rewrites/records.ts'
import { type Dispute, disputesIn } from './choices/disputes.ts'
import { hullOf, passagesIn, splitText } from './choices/passages.ts'

/** A dispute, with the range that covers its slots. */
export interface Conflict extends Dispute, Span {
  /** It lies in a list whose numbers are content, even if the merge has made them count up. */
  readonly keepsNumbers?: boolean
}

export interface Remerged {
  /** The text that the merge produced, which the slots are in. */
  readonly result: string
  /** The text that was committed first, as it was merged. */
  readonly theirs: string
  readonly conflicts: readonly Conflict[]
}

/**
 * `changes` is my edit of `base`, and `result` is the text that the merge produced at the time. Another version of the app may have
 * merged differently, so the ranges that are found now are mapped into `result`.
 */
export function remerge(
  base: string,
  committedText: string,
  changes: Changes,
  result: string,
  rewrites: readonly Rewrite[],
): Remerged {
  const rules = { kind: null, rewrites, result }
  const given = mergeInputs([base, committedText, splice(base, changes)], rules)
  const settled = withSettledTasks(given.texts)
  const [, theirs] = settled
  const merged = merge(...settled, null)
  const conflicts = conflictsOf(settled, merged, result)
  if (settled.every((text, at) => text === given.texts[at])) return { result, theirs, conflicts }
  // Settling the repeating tasks may hide a conflict, such as a snooze that was dropped with its occurrence.
  const unsettled = merge(...given.texts, null)
  if (unsettled.conflicts.length <= merged.conflicts.length) return { result, theirs, conflicts }
  const toSettled = diff(given.texts[1], theirs)
  const hidden = conflictsOf(given.texts, unsettled, result)
    .filter(({ from, to }) => !conflicts.some((each) => each.from <= to && from <= each.to))
    .map((each) => ({
      ...keepingTasks(each, result),
      inTheirs: mapRange(each.inTheirs, toSettled),
    }))
  return { result, theirs, conflicts: [...conflicts, ...hidden].sort((a, b) => a.from - b.from) }
}

/**
 * Makes either choice keep the merged text, if the conflict is about the unsettled lines of a repeating task. Those lines do not pair up
 * with the merged ones, so a choice would remove the open line or a check, or bring back an old date.
 */
function keepingTasks(conflict: Conflict, result: string): Conflict {
  const { original, mine, theirs, from, to } = conflict
  if (!original || ![original, mine, theirs].some(mayRepeat)) return conflict
  const text = result.slice(from, to)
  const kept = { slot: { from, to, text }, result: text }
  return { ...conflict, placements: { mine: kept, theirs: kept } }
}

/** The conflicts of a merge of `texts`, with their slots in `result`. */
function conflictsOf(
  texts: Three<string>,
  { text, conflicts: positions }: MergedText,
  result: string,
): readonly Conflict[] {
  const [original, theirs, mine] = texts
  const toResult = diff(text, result)
  const fixed = knownListsIn(texts).flatMap((lists) => lists.filter(({ isFixed }) => isFixed))
  const fixedWords = new Set(fixed.flatMap(({ items }) => items.map(({ words }) => words)))
  const before = splitText(original, fixedWords)
  const after = splitText(result, fixedWords)
  const myText = splitText(mine, fixedWords)
  const theirText = splitText(theirs, fixedWords)
  const conflicts: Conflict[] = []
  for (const { base: old, committed, ours, merged } of positions) {
    const range = mapRange(merged, toResult)
    const parts = {
      base: { whole: before, range: old },
      merged: { whole: after, range },
      mine: { whole: myText, range: ours },
      theirs: { whole: theirText, range: committed },
    }
    for (const dispute of disputesIn(parts)) {
      const span = hullOf([dispute.placements.mine.slot, dispute.placements.theirs.slot])
      const keepsNumbers = passagesIn(after, span).some(({ hasFixedNumber }) => hasFixedNumber)
      conflicts.push({ ...dispute, ...span, keepsNumbers })
    }
  }
  return conflicts
}

/** The text that a pending version, made on `base`, will have once it is merged into `theirs`. */
export function mergeVersion(
  base: string,
  theirs: string,
  mine: string,
  kind: DataKind | null,
): string {
  return mergeEdit([base, theirs, mine], { kind, rewrites: [] }).text
}
