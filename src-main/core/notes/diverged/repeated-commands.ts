/**
 * Prepares commands for being repeated in another log: by a device that changes its group, or by a phone after a fork, when its host
 * has lost the log that the phone had copied.
 */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { resolvedConflictOf } from '../../../logic/edits/resolving.ts'
import { authorField } from '../../../storage/history-files/authors.ts'

/** The part of a command that needs no revision of the text. `isOpenThere`: whether a conflict is unresolved in the other log. */
export function metadataCommands(
  command: NoteCommand,
  isOpenThere: (conflictIndex: number) => boolean,
): NoteCommand[] {
  switch (command.kind) {
    case 'note.title':
    case 'note.tags':
    case 'note.trash':
    case 'note.restore':
      return [command]
    case 'note.set':
      // This field is no edit by the user: an earlier change of group set it, to say which device wrote the versions that follow.
      return command.field === authorField ? [] : [command]
    default: {
      const conflictIndex = resolvedConflictOf(command)
      if (conflictIndex === null || !isOpenThere(conflictIndex)) return []
      const { noteId, client, seq, at } = command
      const as = command.kind === 'note.resolve' ? command.as : 'done'
      return [{ kind: 'note.resolve', noteId, client, seq, at, receipt: conflictIndex, as }]
    }
  }
}
