/** A note's history is kept in full until the user asks to forget older revisions. */
import type { ForgetHistory } from './command.ts'
import type { Note } from './note.ts'
import { sha256Hex } from './sha256.ts'

/** The oldest kept revision. */
export function oldestRetainedRev(note: Pick<Note, 'historyStart'> | null): number {
  return note?.historyStart?.rev ?? 1
}

export function textHash(text: string): string {
  return sha256Hex(text)
}

/** A review needs the text at its conflict record's base revision. */
export function isNeededByReview(note: Note, before: number): boolean {
  return note.conflicts.some((conflict) => conflict.kind === 'text' && conflict.base < before)
}

/** Returns the patch for the note (empty if these revisions are forgotten already), or the reason for a rejection. */
export function forgetting(note: Note, { before, text }: ForgetHistory): Partial<Note> | string {
  if (before > note.rev) return 'the note has no such version yet'
  if (before <= oldestRetainedRev(note)) return {}
  if (isNeededByReview(note, before)) return 'an unreviewed merge needs older versions'
  // Also drop the change that made revision `before`: it contains text removed from the previous revision.
  return {
    historyStart: { rev: before, text },
    recent: note.recent.filter(({ rev }) => rev > before),
  }
}
