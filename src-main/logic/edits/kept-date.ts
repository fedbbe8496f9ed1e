/** Organizing a note keeps its date with a command that sets the date back. That command must not hide another device's later edit. */
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'

/** Unsent commands that would set the date back to `before` set it to `after` instead. The same list if there is none. */
export function followingDate(
  commands: readonly NoteCommand[],
  sentCount: number,
  before: string,
  after: string,
): readonly NoteCommand[] {
  const keepsDate = (command: NoteCommand, at: number): boolean =>
    at >= sentCount &&
    command.kind === 'note.dates' &&
    command.createdAt === undefined &&
    command.updatedAt === before
  if (before === after || !commands.some(keepsDate)) return commands
  return commands.map((command, at) =>
    keepsDate(command, at) ? { ...command, updatedAt: after } : command,
  )
}
