import { useEffect, useRef } from 'react'
import { setWritable } from '../../editor/editor-setup.ts'
import { showEditor } from '../../editor/editor-view.ts'
import { markFound } from '../../editor/found-marks.ts'
import { shownHitOf } from '../../notes/browse.ts'
import { useBrowse } from '../../notes/browse-store.ts'
import { useNoteStore } from '../../notes/notes-store.ts'
import { useFieldDrafts } from '../../session/drafts/field-draft.ts'
import { usePresence } from '../../session/presence-store.ts'
import type { NoteSession } from '../../session/session.ts'
import { useSelected } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'
import '../../editor/editor.css'
import '../../editor/media/files.css'
import '../../editor/preview/blocks.css'
import '../../editor/preview/callouts.css'
import '../../editor/preview/lines.css'
import '../../markdown/markdown.css'
import '../../editor/other-cursors.css'

interface NoteEditorProps {
  readonly session: NoteSession
  readonly isWritable: boolean
}

export function NoteEditor({ session, isWritable }: NoteEditorProps) {
  const browse = useBrowse()
  const notes = useNoteStore()
  const drafts = useFieldDrafts()
  const presence = usePresence()
  const { editor } = usePane()
  const phase = useSelected(session.status, (status) => status.phase)
  const host = useRef<HTMLDivElement>(null)
  const isHere = phase === 'open' || phase === 'gone'
  useEffect(() => {
    if (!isHere || host.current === null) return
    const hide = showEditor(session, presence, host.current, editor.set)
    return () => {
      // The fields of the properties panel write through the editor.
      drafts.commitAll(session.id)
      hide()
    }
  }, [drafts, session, isHere, editor, presence])
  useEffect(() => {
    const view = isHere ? editor.get() : null
    if (view !== null) setWritable(view, isWritable && phase !== 'gone')
  }, [isHere, isWritable, phase, editor])
  const highlights = useSelected(browse, (state) => state.highlights)
  const marked = useRef<NoteSession | null>(null)
  useEffect(() => {
    const view = isHere ? editor.get() : null
    if (view === null) return
    const hit = shownHitOf(notes.get().byId, browse.get().found, session.id)
    // Scroll to the match only when the note opens, not while the user keeps typing the query.
    markFound(view, highlights, marked.current !== session, hit)
    marked.current = session
  }, [isHere, session, highlights, editor, notes, browse])
  return <div className="editor" ref={host} aria-busy={!isHere} />
}
