/** A canvas or a view spec that is a note. */

import { Prec, StateEffect, type Text } from '@codemirror/state'
import { useEffect, useState } from 'react'
import type { DataKind } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { noMarkdown } from '../../editor/bounded-markdown.ts'
import type { NoteSession } from '../../session/session.ts'
import { replacingText } from '../../session/text-change.ts'
import { useWorkspace } from '../workspace.ts'
import { createDataText, type DataText } from './data-text.ts'

/** The steps of Undo last as long as the session. */
const texts = new WeakMap<NoteSession, DataText>()

/** The session must have its text. */
export function noteTextOf(session: NoteSession, kind: DataKind): DataText {
  let read: { readonly doc: Text; readonly text: string } | undefined
  let isParsed = true
  const text =
    texts.get(session) ??
    createDataText(kind, {
      get: () => {
        const { doc } = session.state
        if (read?.doc !== doc) read = { doc, text: doc.toString() }
        return read.text
      },
      subscribe: session.edits.subscribe,
      write: (next) => {
        // A session starts as Markdown, which each key would parse again.
        if (isParsed)
          session.change((state) =>
            state.update({ effects: StateEffect.appendConfig.of(Prec.highest(noMarkdown())) }),
          )
        isParsed = false
        session.change((state) => replacingText(state, next))
      },
    })
  texts.set(session, text)
  return text
}

/** Keeps the note open, though no tab shows it. Null until it has opened. */
export function useNoteText(id: NoteId | undefined, kind: DataKind): DataText | null {
  const { sessions } = useWorkspace()
  const [opened, setOpened] = useState<NoteSession | null>(null)
  useEffect(() => {
    if (id === undefined) return
    const { session, release } = sessions.hold(id)
    const check = (): void => {
      const { phase, isEarly } = session.status.get()
      setOpened(phase === 'open' && !isEarly ? session : null)
    }
    const unsubscribe = session.status.subscribe(check)
    check()
    return () => {
      unsubscribe()
      release()
    }
  }, [sessions, id])
  return opened !== null && opened.id === id ? noteTextOf(opened, kind) : null
}
