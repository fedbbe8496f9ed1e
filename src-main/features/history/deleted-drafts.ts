/** Which drafts go with a note's older versions [H31]. */
import type { Draft } from '../../../src-shared/ipc/drafts.ts'
import { type NoteHistory, textsBefore } from '../../storage/history-files/note-history.ts'

/**
 * Whether the draft only repeats words of one version before the revision `before`, and one of them is in no later version. Only a
 * free text counts, such as that of a review: a title or a value may be an old word that the user wants back.
 */
export function isDraftOfDeletedText(draft: Draft, history: NoteHistory, before: number): boolean {
  if (draft.field.kind !== 'other' || !history.isComplete) return false
  const words = [...wordsOf(draft.text)]
  let unkept = words
  let rev = history.note.rev
  for (const text of textsOf(history)) {
    const has = wordsOf(text)
    if (rev-- >= before) unkept = unkept.filter((word) => !has.has(word))
    else if (unkept.length > 0 && words.every((word) => has.has(word))) return true
  }
  return false
}

/** Newest first. */
function* textsOf(history: NoteHistory): Iterable<string> {
  yield history.note.body
  yield* textsBefore(history)
}

function wordsOf(text: string): ReadonlySet<string> {
  return new Set(text.match(/\S+/g))
}
