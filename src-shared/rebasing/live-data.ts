/** Merges two live changes that must not be mapped by characters. */

import type { DataKind } from '../basics/data-kind.ts'
import { applyEdits } from '../markdown/edits.ts'
import { editsExtraction } from '../merging/check/extractions.ts'
import { diff } from '../merging/diff.ts'
import { merge } from '../merging/merge.ts'
import type { MergedText } from '../merging/merged-text.ts'
import type { Three } from '../merging/three.ts'
import { type Changes, splice } from '../notes/replicated/splice.ts'
import { hasScene, needsMerge, wholeOf } from './decision.ts'
import { editsOf, type Sliceable, type TwoChanges } from './edit-pairs.ts'

/** Like `merge`, for people who see each other type: edits of different words in one sentence need no review, unless one extracts it. */
export function mergeLive(texts: Three<string>, kind: DataKind | null): MergedText {
  const [base, ...sides] = texts
  const merged = merge(...texts, kind)
  if (merged.conflicts.length === 0) return merged
  if (kind === null && editsExtraction(texts)) return merged
  const edits = sides.flatMap((side) => editsOf(diff(base, side))).sort((a, b) => a.from - b.from)
  const areApart = edits.every(({ from }, at) => from > (edits[at - 1]?.to ?? -1))
  return areApart && applyEdits(base, edits) === merged.text ? { ...merged, conflicts: [] } : merged
}

/** Each typed change as it applies after the other; null if they may be mapped by characters. Live drawing needs no review. */
export function mergeLiveData(
  text: Sliceable,
  local: Changes,
  foreign: Changes,
  kind: DataKind | null,
  first: TwoChanges['first'] = 'ours',
): { readonly local: Changes; readonly foreign: Changes; readonly hasConflict: boolean } | null {
  if (!needsMerge({ text, kind, ours: local, theirs: foreign, first, method: 'typing' }))
    return null
  const base = wholeOf(text)
  const ours = splice(base, local)
  const theirs = splice(base, foreign)
  const { text: merged, conflicts } = mergeLive([base, theirs, ours], kind)
  return {
    local: diff(theirs, merged),
    foreign: diff(ours, merged),
    hasConflict: conflicts.length > 0 && (Boolean(kind) || !hasScene(base)),
  }
}
