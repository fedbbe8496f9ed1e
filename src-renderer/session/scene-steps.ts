import { ChangeSet, type Text } from '@codemirror/state'
import type { DataKind } from '../../src-shared/base/data-kind.ts'
import { drawingStartLengthMax, isDrawing } from '../../src-shared/drawings/layout.ts'
import { mergeLiveData } from '../../src-shared/merging/live-data.ts'

/** Like `mapOnce`, for two concurrent changes of a data note or a drawing's scene, which merge as data. Null for all other changes. */
export function mergeOnce(
  text: Text,
  local: ChangeSet,
  remote: ChangeSet,
  kind: DataKind | null,
): { local: ChangeSet; remote: ChangeSet; hasConflict: boolean } | null {
  if (!kind && !isDrawing(text.sliceString(0, drawingStartLengthMax))) return null
  const merged = mergeLiveData(text.toString(), local.toJSON(), remote.toJSON(), kind)
  if (merged === null) return null
  return {
    local: ChangeSet.fromJSON(merged.local),
    remote: ChangeSet.fromJSON(merged.foreign),
    hasConflict: merged.hasConflict,
  }
}
