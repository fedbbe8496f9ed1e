/** A note's drawing in its pane. This module loads Excalidraw. */
import { useEffect, useState } from 'react'
import type { Drawing } from '../../../src-shared/drawings/read.ts'
import { followToFile } from '../../editor/media/embedded-files.ts'
import { asNoteLink } from '../../editor/preview/link-targets.ts'
import type { NoteSession } from '../../session/session.ts'
import { Contained } from '../../ui/contained.tsx'
import { useLinkActions } from '../../workspace/link-actions.ts'
import { Board } from './board.tsx'
import type { DrawingPorts } from './drawing-ports.ts'
import { followDrawing } from './open-drawing.ts'
import { readable } from './scene-sync.ts'
import { Unreadable } from './unreadable.tsx'

interface DrawingEditorProps {
  readonly session: NoteSession
  readonly isWritable: boolean
  readonly ports: DrawingPorts
}

interface Version {
  readonly text: string
  /** Null: the text is unreadable. */
  readonly drawing: Drawing | null
}

function versionOf(session: NoteSession): Version {
  const text = session.state.doc.toString()
  return { text, drawing: readable(text) }
}

export function DrawingEditor({ session, isWritable, ports }: DrawingEditorProps) {
  const links = useLinkActions()
  const [{ text, drawing }, setVersion] = useState(() => versionOf(session))
  const isUnreadable = drawing === null
  useEffect(() => {
    if (isUnreadable) return session.edits.subscribe(() => setVersion(versionOf(session)))
    return undefined
  }, [session, isUnreadable])
  const unreadable = <Unreadable session={session} isWritable={isWritable} />
  if (drawing === null) return unreadable
  return (
    <Contained fallback={unreadable}>
      <Board
        drawing={drawing}
        note={session.id}
        isWritable={isWritable}
        onLoaded={(api) => {
          const onShown = (text: string, drawing: Drawing | null) => setVersion({ text, drawing })
          return followDrawing(api, { session, text, drawing, onShown }, ports)
        }}
        onLink={(link, event) =>
          followToFile(session.state, link, event, () =>
            links.follow(session.id, asNoteLink(link), event),
          )
        }
      />
    </Contained>
  )
}
