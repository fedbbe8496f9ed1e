/** Undoes changes of which only the texts are known. */

import type { DataKind } from '../../../src-shared/base/data-kind.ts'
import { diff } from '../../../src-shared/merging/diff.ts'
import { merge } from '../../../src-shared/merging/merge.ts'
import { type TextChange, withConcurrentEdits } from '../../../src-shared/merging/undoing.ts'
import type { Changes } from '../../../src-shared/notes/replicated/splice.ts'
import { followingRewrites } from '../../logic/edits/rewrites/follow.ts'
import type { Rewrite } from '../../logic/edits/rewrites/records.ts'

/** Undoes a change of which only the texts are known, by a merge. */
export function revertedByMerge(
  change: TextChange,
  now: string,
  rewrites: readonly Rewrite[],
  isShared: boolean,
  kind: DataKind | null,
): { readonly changes: Changes; readonly hasConflict: boolean } {
  const edited = withConcurrentEdits(change, now, kind)
  const { before, after } = isShared ? edited : change
  const { text, conflicts } = merge(
    ...followingRewrites([after, now, before], rewrites, kind),
    kind,
  )
  // A similar sentence from the same device may be a new one, so both stay.
  const isDoubtful = !isShared && edited !== change
  return { changes: diff(now, text), hasConflict: conflicts.length > 0 || isDoubtful }
}
