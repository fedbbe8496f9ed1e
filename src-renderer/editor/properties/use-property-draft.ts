import { Facet } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { DraftField } from '../../../src-shared/ipc/drafts.ts'
import {
  type FieldDraft,
  type FieldDrafts,
  useFieldDraft,
} from '../../session/drafts/field-draft.ts'
import { noteOf } from '../../session/note-of.ts'
import type { EditError } from './panel-actions.ts'

/** The panel has a React root of its own, which the window's services do not reach. */
export const panelDrafts = Facet.define<FieldDrafts>()

export function usePropertyDraft(
  view: EditorView,
  field: DraftField,
  original: string,
  save: (text: string) => EditError,
): FieldDraft {
  return useFieldDraft({
    target: () => ({ note: noteOf(view.state), shownIn: noteOf(view.state), field }),
    original,
    save: ({ text }) => save(text.trim()),
  })
}

/** The words that differ: how many stay at the start and at the end. */
function keptAround(base: readonly string[], changed: readonly string[]): [number, number] {
  const shorter = Math.min(base.length, changed.length)
  let start = 0
  while (start < shorter && base[start] === changed[start]) start++
  let end = 0
  while (start + end < shorter && base.at(-1 - end) === changed.at(-1 - end)) end++
  return [start, end]
}

/** Both changes of a value. Null unless an unchanged word or space stands between them. */
export function withBothChanges(base: string, one: string, other: string): string | null {
  if (one === other) return one
  const wordsOf = (text: string): string[] => text.match(/\s+|\S+/g) ?? []
  const old = wordsOf(base)
  const join = (first: readonly string[], second: readonly string[]): string | null => {
    const [, end] = keptAround(old, first)
    const [start] = keptAround(old, second)
    const firstEnd = old.length - end
    return firstEnd < start ? [...first.slice(0, -end), ...second.slice(firstEnd)].join('') : null
  }
  return join(wordsOf(one), wordsOf(other)) ?? join(wordsOf(other), wordsOf(one))
}
