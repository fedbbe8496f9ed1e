import { Facet } from '@codemirror/state'
import type { EditorView } from '@codemirror/view'
import type { DraftField } from '../../../src-shared/ipc/drafts.ts'
import { mergeWords } from '../../../src-shared/merging/merge-words.ts'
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

/** The typed text with another device's change of the value. Null if they conflict, as they do in a single word or an emptied field. */
export function withBothChanges(base: string, changed: string, typed: string): string | null {
  if (changed === typed) return typed
  return typed !== '' && /\s/.test(base) ? mergeWords(base, changed, typed) : null
}
