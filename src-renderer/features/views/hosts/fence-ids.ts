/** Gives each fence of a note an id that survives edits, so that its view keeps its DOM and finds its YAML again. */
import { type EditorState, MapMode, StateField } from '@codemirror/state'

let lastId = 0

/** The id of the fence that begins at each offset. Entries are added when a fence is first drawn. */
export const fenceIds = StateField.define<Map<number, number>>({
  create: () => new Map(),
  update: (before, { changes, docChanged }) => {
    if (!docChanged) return before
    const after = new Map<number, number>()
    for (const [from, id] of before) {
      const at = changes.mapPos(from, 1, MapMode.TrackAfter)
      if (at !== null) after.set(at, id)
    }
    return after
  },
})

export function fenceIdAt(state: EditorState, from: number): number {
  const ids = state.field(fenceIds)
  const id = ids.get(from) ?? ++lastId
  ids.set(from, id)
  return id
}

/** Null if it was deleted. */
export function fenceStart(state: EditorState, fence: number): number | null {
  for (const [from, id] of state.field(fenceIds)) if (id === fence) return from
  return null
}
