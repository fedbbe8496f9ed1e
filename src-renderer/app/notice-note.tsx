import { useRef } from 'react'
import type { NoteId } from '../../src-shared/base/ids.ts'
import { useNoteStore } from '../notes/notes-store.ts'
import { useSelected } from '../ui/store.ts'
import { displayTitle } from '../workspace/open-button.tsx'

/** Names the note that a notice is about. The name stays as it was first shown, or a screen reader would repeat the notice. */
export function NoticeNote({ id }: { readonly id: NoteId }) {
  const current = useSelected(useNoteStore(), ({ byId }) => byId.get(id)?.title)
  const shown = useRef(current)
  shown.current ??= current
  if (shown.current === undefined) return null
  const name = displayTitle(shown.current)
  return (
    <>
      <strong className="notice-subject" title={name}>
        {name}
      </strong>{' '}
    </>
  )
}
