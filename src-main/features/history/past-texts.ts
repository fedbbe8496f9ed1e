/** Walks through a note's texts, from the one on the screen back to the oldest that is kept. */

import { oldestRetainedRev } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import {
  type Changes,
  invert,
  removedBy,
  splice,
} from '../../../src-shared/notes/replicated/splice.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { NoteHistory } from '../../storage/history-files/note-history.ts'
import { pendingChanges } from './current-text.ts'
import { composed } from './replacements.ts'

/** Other work gets a turn this often during a walk, in ms. */
export const walkSliceMs = 8

export interface PastText {
  readonly rev: number
  readonly text: string
  /** Leads here from the text before this one in the walk; null after a gap in the history. */
  readonly undoing: Changes | null
}

/** The oldest revision that may be shown. A pending "Delete older versions" is taken into account. */
export function oldestShownRev(note: Pick<Note, 'historyStart'>, document?: Document): number {
  const commands = document?.pending.commands ?? []
  const limits = commands.flatMap((each) => (each.kind === 'note.forget' ? each.before : []))
  return Math.max(oldestRetainedRev(note), ...limits)
}

/** `document` must have the history's note; without it, the screen shows that note's text. */
export function* pastTexts(history: NoteHistory, document?: Document): Iterable<PastText> {
  const { note, known, texts } = history
  const pending = composed(note.body, document === undefined ? [] : pendingChanges(document))
  yield { rev: note.rev, text: note.body, undoing: invert(pending, removedBy(note.body, pending)) }
  let text: string | null = note.body
  for (let rev = note.rev - 1, oldest = oldestShownRev(note, document); rev >= oldest; rev--) {
    const step = known.get(rev + 1)
    const undoing: Changes | null =
      text !== null && step?.changes ? invert(step.changes, step.removed) : null
    text = text !== null && undoing !== null ? splice(text, undoing) : (texts.get(rev) ?? null)
    if (text !== null) yield { rev, text, undoing }
  }
}
