/**
 * Finds the merge base of a note that two devices have both created. If they import the same file, or restore the same note from a
 * backup, they choose the same id, and the text of that file or backup is the base.
 */
import type { CreateNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { invert, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { backupField, shortHash } from './restorations/records.ts'
import { spliceAll } from './text.ts'

export interface CommonStart {
  readonly text: string
  /** The revision at which the note held all of that text. */
  readonly rev: number
  /** The commands that were made after the creation. */
  readonly later: readonly NoteCommand[]
}

export type NoteBeginning = Pick<Note, 'origin' | 'fields'>

/** Whether the note comes from an imported file or from a backup. */
export function isFromFile({ origin, fields }: NoteBeginning): boolean {
  return origin !== null || backupField in fields
}

/** Whether the note was created with this text, from a file or a backup. */
export function beganWith({ origin, fields }: NoteBeginning, text: string): boolean {
  return origin?.imported.text === textHash(text) || fields[backupField] === shortHash(text)
}

/**
 * The text that both our creation and the existing note were made from, or null. An equal origin is not enough: a note that is
 * created again in another group keeps its origin, and its text may have words that the file never had.
 */
export function commonFile(
  create: CreateNote,
  rest: readonly NoteCommand[],
  note: Note,
): CommonStart | null {
  if (!isFromFile(create) || !isFromFile(note)) return null
  let text = create.body
  let chunks = 0
  // A long text is created in several commands (creation.ts).
  for (; !beganWith(create, text); chunks++) {
    const chunk = rest[chunks]
    if (chunk?.kind !== 'note.change' || chunk.at !== create.at) return null
    text = splice(text, chunk.changes)
  }
  const rev = chunks + 1
  // If the note has not received all its chunks yet, the missing ones would look like a deletion.
  if (note.rev < rev) return null
  const isCommon = beganWith(note, text) || recentText(note, rev) === text
  return isCommon ? { text, rev, later: rest.slice(chunks) } : null
}

/** The newest of the note's recent revisions that has this text. */
export function recentRevisionOf({ rev, body, recent }: Note, text: string): number | null {
  if (body === text) return rev
  let earlier = body
  for (const change of recent.toReversed()) {
    earlier = splice(earlier, invert(change.changes, change.removed))
    if (earlier === text) return change.rev - 1
  }
  return null
}

function recentText(note: Note, rev: number): string | null {
  const since = note.recent.filter((change) => change.rev > rev)
  if (since.length !== note.rev - rev) return null
  const undoing = since.map(({ changes, removed }) => invert(changes, removed))
  return spliceAll(note.body, undoing.reverse())
}
