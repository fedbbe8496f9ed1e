/** Two devices that import the same file choose the same id for its note. The file's text is then the merge base of both notes. */
import type { CreateNote, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { invert, splice } from '../../../src-shared/notes/replicated/splice.ts'
import { spliceAll } from './text.ts'

export interface CommonStart {
  readonly text: string
  /** The revision at which the note held all of that text. */
  readonly rev: number
  /** The commands that were made after the creation. */
  readonly later: readonly NoteCommand[]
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
  const hash = create.origin?.imported.text
  if (hash === undefined || note.origin === null) return null
  let text = create.body
  let chunks = 0
  // A long text is created in several commands (creation.ts).
  for (; textHash(text) !== hash; chunks++) {
    const chunk = rest[chunks]
    if (chunk?.kind !== 'note.change' || chunk.at !== create.at) return null
    text = splice(text, chunk.changes)
  }
  const rev = chunks + 1
  // Chunks that are still on their way would look like a deletion.
  if (note.rev < rev) return null
  const isCommon = note.origin.imported.text === hash || recentText(note, rev) === text
  return isCommon ? { text, rev, later: rest.slice(chunks) } : null
}

function recentText(note: Note, rev: number): string | null {
  const since = note.recent.filter((change) => change.rev > rev)
  if (since.length !== note.rev - rev) return null
  const undoing = since.map(({ changes, removed }) => invert(changes, removed))
  return spliceAll(note.body, undoing.reverse())
}
