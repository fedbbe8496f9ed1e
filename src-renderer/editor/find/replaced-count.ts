/** How many matches "Replace all" has just replaced. */
import { getSearchQuery, replaceAll, setSearchQuery } from '@codemirror/search'
import { StateEffect, StateField } from '@codemirror/state'
import type { Command, EditorView } from '@codemirror/view'

const setReplaced = StateEffect.define<number>()

/** Null again after the next edit, move or search. */
export const replacedCount = StateField.define<number | null>({
  create: () => null,
  update: (count, { effects, docChanged, selection }) => {
    const isOver =
      docChanged || selection !== undefined || effects.some((e) => e.is(setSearchQuery))
    return effects.find((each) => each.is(setReplaced))?.value ?? (isOver ? null : count)
  },
})

/** Runs `replace`, and records the count unless a filter refused the edit. */
export function replaceCounted(view: EditorView, count: number, replace: () => void): void {
  const { doc } = view.state
  replace()
  if (view.state.doc !== doc) view.dispatch({ effects: setReplaced.of(count) })
}

export const replaceAllCounted: Command = (view) => {
  const query = getSearchQuery(view.state)
  if (!query.valid) return false
  let count = 0
  for (const cursor = query.getCursor(view.state); cursor.next().done !== true;) count += 1
  replaceCounted(view, count, () => replaceAll(view))
  return true
}
