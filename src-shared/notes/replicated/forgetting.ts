/** What is kept of a note's past: everything, until a person has older versions forgotten. */
import type { ForgetPast } from './command.ts'
import type { Note } from './note.ts'
import { sha256Hex } from './sha256.ts'

/** Of the first version that is kept. */
export function keptFrom(note: Pick<Note, 'kept'> | null): number {
  return note?.kept?.rev ?? 1
}

export function textHash(text: string): string {
  return sha256Hex(text)
}

/** A merge can be reviewed only while the text is known that its edit was made at. */
export function isNeededByReview(note: Note, before: number): boolean {
  return note.receipts.some((receipt) => receipt.kind === 'text' && receipt.base < before)
}

/** What becomes of the note; nothing where as much was forgotten already. As a text: why it cannot be. */
export function forgetting(note: Note, { before, text }: ForgetPast): Partial<Note> | string {
  if (before > note.rev) return 'the note has no such version yet'
  if (before <= keptFrom(note)) return {}
  if (isNeededByReview(note, before))
    return 'a merge that waits for its review needs older versions'
  // The change that made the first kept version says what it took out of the one before.
  return { kept: { rev: before, text }, recent: note.recent.filter(({ rev }) => rev > before) }
}
