/** For commands that are repeated in another log: by a device that changes its group, or by a phone after a fork. */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { resolvedConflictOf } from '../../logic/edits/resolving.ts'
import { authorField } from '../../storage/history-files/authors.ts'

/** The part of a command that needs no revision of the text. */
export function metadataCommands(
  command: NoteCommand,
  isOpenThere: (receipt: number) => boolean,
): NoteCommand[] {
  switch (command.kind) {
    case 'note.title':
    case 'note.tags':
    case 'note.trash':
    case 'note.restore':
      return [command]
    case 'note.set':
      return command.field === authorField ? [] : [command]
    default: {
      const receipt = resolvedConflictOf(command)
      if (receipt === null || !isOpenThere(receipt)) return []
      const { noteId, client, seq, at } = command
      const as = command.kind === 'note.resolve' ? command.as : 'done'
      return [{ kind: 'note.resolve', noteId, client, seq, at, receipt, as }]
    }
  }
}

/** Equal for a pending command that was sent under two ids of a device. */
export function withoutSender(command: NoteCommand): string {
  const { kind, at } = command
  if (kind === 'note.set') return `${kind} ${at} ${command.field} ${command.value}`
  return `${kind} ${at}`
}
