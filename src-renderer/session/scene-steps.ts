import { ChangeSet, type Text } from '@codemirror/state'
import { drawingStartLengthMax, isDrawing } from '../../src-shared/drawings/layout.ts'
import { mergeLiveScenes } from '../../src-shared/merging/drawings/live-scenes.ts'

/** Like `mapOnce`, for two concurrent changes of a drawing's scene, which merge by element. Null for all other changes. */
export function mergeOnce(
  text: Text,
  local: ChangeSet,
  remote: ChangeSet,
): { local: ChangeSet; remote: ChangeSet } | null {
  if (!isDrawing(text.sliceString(0, drawingStartLengthMax))) return null
  const merged = mergeLiveScenes(text.toString(), local.toJSON(), remote.toJSON())
  if (merged === null) return null
  return { local: ChangeSet.fromJSON(merged.local), remote: ChangeSet.fromJSON(merged.foreign) }
}
