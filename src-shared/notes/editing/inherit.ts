import type { DeviceId } from '../../base/ids.ts'
import type { NoteCommand } from '../replicated/command.ts'
import type { LastSeq, Note } from '../replicated/note.ts'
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
  const last = note.seqs[before]
  const isUpToDate = last === undefined || left.commands.some((own) => became(own, last))
  const pending = isUpToDate ? rebased(left, note, before) : fromBackup(left, note, last, former)
  const commands = pending.commands.map((command) => ({ ...command, client: now }))
  return withCommands({ ...pending, sentCount: 0 }, commands, (note.seqs[now]?.seq ?? 0) + 1)
}

function rebased(pending: PendingNote, note: Note, client: DeviceId): PendingNote {
  return openDocument({ noteId: note.id, client, note, pending, version: 0 }).pending
}

/**
 * A queue from a backup is older than what its device sent afterwards. A note names only the last command of each device, so it
 * does not show that the queue's commands were applied. They are rebased as if another device had sent the later ones.
 */
function fromBackup(left: PendingNote, note: Note, last: LastSeq, former: Former): PendingNote {
  const { before, history = [] } = former
  const sent = [...note.recent, ...history].filter(({ client }) => client === before)
  const { seq, at } =
    left.commands.findLast((own) => sent.some((each) => became(own, each))) ?? last
  const seqs = { ...note.seqs, [before]: { ...last, seq, at } }
  const recent = note.recent.map((change) => {
    const isLater = change.client === before && !left.commands.some((own) => became(own, change))
    return isLater ? { ...change, client: unknownAuthor } : change
  })
  const pending = rebased(left, { ...note, recent, seqs }, before)
  // After a merge has folded two changes, what stood between them is still in the queue.
  const isNew = (own: NoteCommand): boolean =>
    own.kind === 'note.change' ||
    !history.some((each) => each.client === before && each.kind === own.kind && became(own, each))
  return { ...pending, commands: pending.commands.filter(isNew) }
}

type Stamp = Pick<NoteCommand, 'seq' | 'at'>

/** A merge may fold a command into an earlier one, which keeps its own seq and takes the later time. */
function became(pending: Stamp, sent: Stamp): boolean {
  return pending.at === sent.at && pending.seq >= sent.seq
}
