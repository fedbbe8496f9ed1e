import type { DeviceId } from '../../base/ids.ts'
import type { NoteCommand } from '../replicated/command.ts'
import type { Note } from '../replicated/note.ts'
import { unknownAuthor } from './document.ts'
import { openDocument } from './opening.ts'
import type { PendingNote } from './pending.ts'
import { withCommands } from './queue.ts'

/** The ids of a device before and after it was added to the same group again. */
export interface Former {
  readonly before: DeviceId
  readonly now: DeviceId
  /** The commands that changed the note. Needed if the former id has sent commands that the pending ones know nothing of. */
  readonly history?: readonly NoteCommand[]
}

/**
 * Moves pending commands from a device's former id to its new id. Commands that were applied under the former id are dropped; the
 * others are rebased on the current note.
 */
export function inherited(left: PendingNote, note: Note, former: Former): PendingNote {
  const { before, now } = former
  const opening = { noteId: left.noteId, client: before, pending: left, version: 0 }
  const { pending } = openDocument({ ...opening, note: asKnownTo(left, note, former) })
  const commands = pending.commands.map((command) => ({ ...command, client: now }))
  return withCommands({ ...pending, sentCount: 0 }, commands, (note.seqs[now]?.seq ?? 0) + 1)
}

/**
 * A queue from a backup is older than what its device sent afterwards. A note names only the last command of each device, so it
 * does not show that the queue's commands were applied. This returns the note as if another device had sent the later commands.
 */
function asKnownTo(left: PendingNote, note: Note, { before, history = [] }: Former): Note {
  const last = note.seqs[before]
  const isLeft = (other: Pick<NoteCommand, 'seq' | 'at'>): boolean =>
    left.commands.some(({ seq, at }) => seq === other.seq && at === other.at)
  if (last === undefined || isLeft(last)) return note
  const found = [...note.recent, ...history].filter(
    (each) => each.client === before && isLeft(each),
  )
  const applied = left.commands.findLast(({ seq }) => found.some((each) => each.seq === seq))
  const recent = note.recent.map((change) =>
    change.client === before && !isLeft(change) ? { ...change, client: unknownAuthor } : change,
  )
  const { seq, at } = applied ?? last
  return { ...note, recent, seqs: { ...note.seqs, [before]: { ...last, seq, at } } }
}
