/** Reconstructs a note's old texts by undoing its changes one by one, from the current text back to the oldest retained version. */

import type { Clock } from '../../../src-shared/basics/clock.ts'
import { type Slice, sleep, timeSlices } from '../../../src-shared/basics/time-slices.ts'
import {
  type Changes,
  invert,
  removedTextOf,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { changesAfter } from './current-text.ts'
import { oldestShownIn } from './forgotten-versions.ts'
import { composeChanges } from './replacements.ts'

/** A long walk through the history yields to the event loop this often. */
export const walkSliceMs = 8

export function walkSlices(clock: Pick<Clock, 'now' | 'after'>): Slice {
  return timeSlices(clock, walkSliceMs, () => sleep(clock))
}

export interface PastText {
  readonly rev: number
  readonly text: string
  /** The changes that turn the next newer text into this one. Null if versions between the two are missing. */
  readonly undoing: Changes | null
}

/** Yields the texts of the versions, newest first. `document` supplies the current text, and must be at the history's revision. */
export function* pastTexts(history: NoteHistory, document?: Document): Iterable<PastText> {
  const { note, known, texts } = history
  const pending = composeChanges(
    note.body,
    document === undefined ? [] : changesAfter(history, document),
  )
  yield {
    rev: note.rev,
    text: note.body,
    undoing: invert(pending, removedTextOf(note.body, pending)),
  }
  let text: string | null = note.body
  for (let rev = note.rev - 1, oldest = oldestShownIn(history, document); rev >= oldest; rev--) {
    const step = known.get(rev + 1)
    const undoing: Changes | null =
      text !== null && step?.changes ? invert(step.changes, step.removed) : null
    text = text !== null && undoing !== null ? splice(text, undoing) : (texts.get(rev) ?? null)
    if (text !== null) yield { rev, text, undoing }
  }
}
