import type { NoteSession } from './session/session.ts'

/** The panels to the right of the editor. */
export function NoteSide(_props: { readonly session: NoteSession }) {
  return null
}
