/** Finds the conflicts of a data note's conflict record: nodes and edges of a canvas, or lines of a base. Any thread may run it. */

import type { DataKind } from '../../../../src-shared/base/data-kind.ts'
import {
  locateItems,
  withinBraces,
} from '../../../../src-shared/merging/data-notes/located-items.ts'
import { isReadableData } from '../../../../src-shared/merging/data-notes/readable.ts'
import { diff } from '../../../../src-shared/merging/diff.ts'
import { merge } from '../../../../src-shared/merging/merge.ts'
import { mapThree, type Three } from '../../../../src-shared/merging/three.ts'
import { mapRange } from '../../../logic/edits/map-range.ts'
import { differingPassages, removedItems, removedPassages } from '../../../logic/edits/removal.ts'
import { followingRewrites } from '../../../logic/edits/rewrites/follow.ts'
import type { Rewrite } from '../../../logic/edits/rewrites/records.ts'
import type { BaseConflict } from './base-review.ts'
import { type CardConflict, cardConflicts } from './card-review.ts'

export type DataConflicts =
  | { readonly kind: 'canvas'; readonly conflicts: readonly CardConflict[] }
  | { readonly kind: 'base'; readonly conflicts: readonly BaseConflict[]; readonly result: string }

/** `removal` and `return` are the records of `removalFrom`. Their own side is the result. */
export type RecordKind = 'merge' | 'removal' | 'return'

export function remergedData(
  kind: DataKind,
  record: RecordKind,
  given: Three<string>,
  result: string,
  rewrites: readonly Rewrite[],
): DataConflicts {
  const [, theirs, mine] = given
  if (record === 'removal') {
    if (kind === 'base') return { kind, result, conflicts: removedPassages(theirs, result) }
    return {
      kind,
      conflicts: cardConflicts(removedItems(theirs, result), ['', theirs, result], result),
    }
  }
  if (record === 'return') return differences(kind, result, merge(...given, kind).text, 'theirs')
  // What the result has saved of an unreadable side stands for that side.
  if (!isReadableData(kind, mine)) return differences(kind, result, theirs, 'theirs')
  if (!isReadableData(kind, theirs)) return differences(kind, result, mine, 'mine')
  return mergeConflicts(kind, followingRewrites(given, rewrites, kind), result)
}

function mergeConflicts(kind: DataKind, texts: Three<string>, result: string): DataConflicts {
  const { text, conflicts } = merge(...texts, kind)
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

/** `text` is the version of `side`, and the result is that of the other. */
function differences(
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
