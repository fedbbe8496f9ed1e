import { useStore } from '../ui/store.ts'
import { useNotes } from './notes.ts'
import { Outline } from './outline/outline.tsx'
import type { NoteSession } from './session/session.ts'

/** The panels to the right of the editor. */
export function NoteSide(_props: { readonly session: NoteSession }) {
  const { editor, showsOutline } = useNotes()
  const view = useStore(editor)
  if (!useStore(showsOutline)) return null
  return <Outline view={view} onClose={() => showsOutline.set(false)} />
}
