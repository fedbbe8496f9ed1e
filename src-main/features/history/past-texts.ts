/** Reconstructs a note's old texts by undoing its changes one by one, from the current text back to the oldest retained version. */

import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  removedTextOf,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { pendingChanges } from './current-text.ts'
import { composeChanges } from './replacements.ts'

/** A long walk through the history yields to the event loop this often. */
export const walkSliceMs = 8

export interface PastText {
  readonly rev: number
  readonly text: string
  /** The changes that turn the next newer text into this one. Null if versions between the two are missing. */
  readonly undoing: Changes | null
}

/** The oldest revision that may be shown. A pending "Delete older versions" is taken into account. */
export function oldestShownRev(note: Pick<Note, 'historyStart'>, document?: Document): number {
  const commands = document?.pending.commands ?? []
  const limits = commands.flatMap((each) => (each.kind === 'note.forget' ? each.before : []))
  return Math.max(oldestRetainedRev(note), ...limits)
}

/** Yields the committed texts, newest first. `document` supplies the pending edits, and must be at the history's revision. */
export function* pastTexts(history: NoteHistory, document?: Document): Iterable<PastText> {
  const { note, known, texts } = history
  const pending = composeChanges(note.body, document === undefined ? [] : pendingChanges(document))
  yield {
    rev: note.rev,
    text: note.body,
    undoing: invert(pending, removedTextOf(note.body, pending)),
  }
  let text: string | null = note.body
  for (let rev = note.rev - 1, oldest = oldestShownRev(note, document); rev >= oldest; rev--) {
    const step = known.get(rev + 1)
    const undoing: Changes | null =
      text !== null && step?.changes ? invert(step.changes, step.removed) : null
    text = text !== null && undoing !== null ? splice(text, undoing) : (texts.get(rev) ?? null)
    if (text !== null) yield { rev, text, undoing }
  }
}
