import { ChangeSet, type Text } from '@codemirror/state'
import type { DataKind } from '../../src-shared/base/data-kind.ts'
import { drawingStartLengthMax, isDrawing } from '../../src-shared/drawings/layout.ts'
import { mergeLiveData } from '../../src-shared/merging/live-data.ts'
import { mayRepeat } from '../../src-shared/tasks/fields.ts'

/** Like `mapOnce`, for changes of a canvas, a base, a drawing or a repeating task, which merge as data. Null for all others. */
export function mergeOnce(
  text: Text,
  local: ChangeSet,
  remote: ChangeSet,
  kind: DataKind | null,
): { local: ChangeSet; remote: ChangeSet; needsReview: boolean } | null {
  const hasScene = !kind && isDrawing(text.sliceString(0, drawingStartLengthMax))
  if (!kind && !hasScene && !reachesRule(text, local)) return null
  const merged = mergeLiveData(text.toString(), local.toJSON(), remote.toJSON(), kind)
  if (merged === null) return null
  return {
    local: ChangeSet.fromJSON(merged.local),
    remote: ChangeSet.fromJSON(merged.foreign),
    needsReview: merged.hasConflict && !hasScene,
  }
}

/** Whether a changed line may hold a repeating task. Checking only those lines spares ordinary typing a copy of the whole text. */
function reachesRule(text: Text, changes: ChangeSet): boolean {
  let isReached = false
  changes.iterChangedRanges((from, to) => {
    isReached ||= mayRepeat(text.sliceString(text.lineAt(from).from, text.lineAt(to).to))
  })
  return isReached
}
