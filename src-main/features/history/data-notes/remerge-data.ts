/**
 * Finds the conflicts of a past merge of a canvas or a view spec, by merging its inputs again. They are nodes and edges in a canvas, and
 * lines in a view spec. The code is pure, so that a worker thread can run it.
 */

import type { DataKind } from '../../../../src-shared/basics/data-kind.ts'
import {
  locateItems,
  withinBraces,
} from '../../../../src-shared/merging/data-notes/located-items.ts'
import { isReadableData } from '../../../../src-shared/merging/data-notes/readable.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { mapThree, type Three } from '../../../../src-shared/merging/three.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { type MergedEdit, mergeEdit } from '../../../logic/edits/merge-edit.ts'
import { differingPassages, removedItems, removedPassages } from '../../../logic/edits/removal.ts'
import type { Rewrite } from '../../../logic/edits/rewrites/records.ts'
import { type CardConflict, cardConflicts } from './card-review.ts'
import type { ViewSpecConflict } from './view-spec-review.ts'

export type DataConflicts =
  | { readonly kind: 'canvas'; readonly conflicts: readonly CardConflict[] }
  | {
      readonly kind: 'base'
      readonly conflicts: readonly ViewSpecConflict[]
      readonly result: string
    }

/**
 * What a conflict record is about: a merge, or a save by another app that removed text (`removal`) or brought deleted text back
 * (`return`). For such a save, "mine" is the saved text. See `removalFrom`.
 */
export type RecordKind = 'merge' | 'removal' | 'return'

/** `inputs` are the original text, theirs and mine. `result` is the text that was committed. */
export function remergeData(
  kind: DataKind,
  record: RecordKind,
  inputs: Three<string>,
  result: string,
  rewrites: readonly Rewrite[],
): DataConflicts {
  const [, theirs, mine] = inputs
  if (record === 'removal') {
    if (kind === 'base') return { kind, result, conflicts: removedPassages(theirs, result) }
    return {
      kind,
      conflicts: cardConflicts(removedItems(theirs, result), ['', theirs, result], result),
    }
  }
  if (record === 'return')
    return differencesAsConflicts(kind, result, merge(...inputs, kind).text, 'theirs')
  // An unreadable side cannot be compared. The result holds what the merge could salvage of it, and is used in its place.
  if (!isReadableData(kind, mine)) return differencesAsConflicts(kind, result, theirs, 'theirs')
  if (!isReadableData(kind, theirs)) return differencesAsConflicts(kind, result, mine, 'mine')
  return mergeConflicts(kind, mergeEdit(inputs, { kind, rewrites }), result)
}

function mergeConflicts(
  kind: DataKind,
  { texts, text, conflicts }: MergedEdit,
  result: string,
): DataConflicts {
  if (kind === 'canvas') {
    const starts = new Set(conflicts.map(({ merged }) => merged.from))
    const keys = [...locateItems(text)].flatMap(([key, item]) =>
      starts.has(withinBraces(item).from) ? key : [],
    )
    return { kind, conflicts: cardConflicts(keys, texts, result) }
  }
  const toResult = diff(text, result)
  const passages = conflicts.map(({ base, committed, ours, merged }) => {
    const [original, theirs, mine] = mapThree([base, committed, ours], ({ from, to }, side) =>
      texts[side].slice(from, to),
    )
    return { ...mapRange(merged, toResult), original, theirs, mine }
  })
  return { kind, result, conflicts: passages }
}

/** Makes a conflict of each difference between `text`, which is shown as `side`, and `result`, which is shown as the other side. */
function differencesAsConflicts(
  kind: DataKind,
  result: string,
  text: string,
  side: 'mine' | 'theirs',
): DataConflicts {
  if (kind === 'base') {
    const conflicts = differingPassages(result, text).map((each) =>
      side === 'theirs' ? each : { ...each, mine: each.theirs, theirs: each.mine },
    )
    return { kind, result, conflicts }
  }
  const keys = new Set([...removedItems(result, text), ...removedItems(text, result)])
  const texts: Three<string> = side === 'theirs' ? ['', text, result] : ['', result, text]
  return { kind, conflicts: cardConflicts([...keys], texts, result) }
}
