import { useEffect } from 'react'
import type { ConflictExcerpt, Review } from '../../../src-shared/ipc/history.ts'
import type { NoteSession } from '../../session/session.ts'
import { useStore } from '../../ui/store.ts'
import { usePane } from '../../workspace/workspace.ts'
import { type MarkedConflict, markedIn, marksFor, setMarked, unmarked } from './conflict-marks.ts'

/** Keeps the marks of the reviews in the pane's text while the component is shown. `open` must keep its identity. */
export function useConflictMarks(
  session: NoteSession | null,
  reviews: readonly Review[] | null,
  carried: readonly ConflictExcerpt[],
  open: (place: MarkedConflict) => void,
): void {
  // The editor appears when the text has arrived.
  const editor = useStore(usePane().editor)
  useEffect(() => {
    if (session === null || editor === null || reviews === null) return
    const marks = marksFor(session.state, reviews, carried)
    if (JSON.stringify(marks) === JSON.stringify(markedIn(session.state).marks)) return
    session.change((state) => state.update({ effects: setMarked.of({ marks, open }) }))
  }, [session, editor, reviews, carried, open])
  useEffect(
    () => () => session?.change((state) => state.update({ effects: setMarked.of(unmarked) })),
    [session],
  )
}
