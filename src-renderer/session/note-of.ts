/** Lets an editor extension find out which note its state belongs to, and whether that is a canvas or a view spec. */
import { type EditorState, Facet } from '@codemirror/state'
import type { DataKind } from '../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../src-shared/basics/ids.ts'
import { fileOfOrigin } from '../../src-shared/ipc/link-origin.ts'

/** The value is a function, because a tentative note gets its id while its editor is open. */
export const sessionNote = Facet.define<() => NoteId | null>()

/** The note that an editor shows; null for a tentative note. Two panes share one set of extensions, so they must ask the state. */
export function noteOf(state: EditorState): NoteId | null {
  return state.facet(sessionNote)[0]?.() ?? null
}

/** The editor of a canvas's card has no note. Its `noteOf` is the canvas as a `LinkOrigin`. */
export function isInCard(state: EditorState): boolean {
  return fileOfOrigin(noteOf(state)) !== null
}

/** The value is a function, because a session learns the kind only when the note opens. */
export const sessionDataKind = Facet.define<() => DataKind | null>()

export function dataKindOfState(state: EditorState): DataKind | null {
  return state.facet(sessionDataKind)[0]?.() ?? null
}
