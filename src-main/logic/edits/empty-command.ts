import type { EditTags, NoteCommand } from '../../../src-shared/notes/replicated/command.ts'

/** A no-op that takes the seq of a command that can never be applied, because the group may have seen that seq. */
export function emptyCommand({ noteId, client, seq, at }: NoteCommand): EditTags {
  return { kind: 'note.tags', noteId, client, seq, at, add: [], remove: [] }
}
