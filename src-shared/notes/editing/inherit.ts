import type { DeviceId } from '../../base/ids.ts'
import type { Note } from '../replicated/note.ts'
import { openDocument } from './opening.ts'
import type { PendingNote } from './pending.ts'
import { withCommands } from './queue.ts'

/** The ids of a device before and after it was added to the same group again. */
export interface Names {
  readonly before: DeviceId
  readonly now: DeviceId
}

/**
 * Moves pending commands from a device's former id to its new id. Commands that were applied under the former id are dropped; the
 * others are rebased on the current note.
 */
export function inherited(left: PendingNote, note: Note, { before, now }: Names): PendingNote {
  const opening = { noteId: left.noteId, client: before, note, pending: left, version: 0 }
  const { pending } = openDocument(opening)
  const commands = pending.commands.map((command) => ({ ...command, client: now }))
  return withCommands({ ...pending, sentCount: 0 }, commands, (note.seqs[now]?.seq ?? 0) + 1)
}
