import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { useCall } from '../../bridge/use-call.ts'
import type { DataNoteProps } from '../feature.tsx'
import { useRequest } from '../workspace.ts'
import type { DataText } from './data-text.ts'
import { noteTextOf } from './note-text.ts'

/** A former path still finds the note, so there is no hurry. In ms. */
const pathGapMs = 1_000

/** The path from which the note's links and `this` are resolved. Null until it is known; empty if the note is deleted. */
export function useNotePath(id: NoteId): string | null {
  const { data } = useCall(
    'files/of-note',
    { id },
    // Every key in a canvas is a change of the files, but only names decide the path.
    { follows: { event: 'links', ignoring: id, gapMs: pathGapMs } },
  )
  return data && (data.file?.path ?? '')
}

/** The text for a note's pane. It also carries out the commands Undo and Redo. */
export function usePaneText({ session, kind, isWritable }: DataNoteProps): DataText {
  const text = noteTextOf(session, kind)
  useRequest('edit.undo', () => isWritable && text.undo())
  useRequest('edit.redo', () => isWritable && text.redo())
  return text
}
