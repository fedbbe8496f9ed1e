import type { DeviceId } from '../../../src-shared/base/ids.ts'
import { unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { advance, noneOffline } from './advance.ts'
import { openDocument } from './opening.ts'
import { withParcelsUnder } from './parcels/handover.ts'
import type { PendingNote } from './pending.ts'
import { inOtherLog } from './preconditions.ts'
import { raisesRev, withCommands } from './queue.ts'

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
  if (left.carried !== undefined) return inheritedParcels(left, note, former)
  const { before, now } = former
  const sent = sentOf(left, note, former)
  const opening = { noteId: note.id, client: before, pending: left, version: 0 }
  const { pending } = openDocument({ ...opening, note: asKnownTo(left, note, { before, sent }) })
  // After a merge has folded two changes, what stood between them is still in the queue.
  const done = new Set(sent.filter(({ kind }) => kind !== 'note.change').map(withoutSeq))
  const overtaken = overtakenOf(left, note.seqs[before], sent)
  for (const command of overtaken) done.add(withoutSeq(command))
  const rest = pending.commands.filter(
    (command) => command.kind === 'note.change' || !done.has(withoutSeq(command)),
  )
  const commands = [...overtaken, ...rest].map((command) => ({ ...command, client: now }))
  return withCommands({ ...pending, sentCount: 0 }, commands, (note.seqs[now]?.seq ?? 0) + 1)
}

/**
 * `inherited`, for the log that the device has joined. Null: the group has no such note. Parcels need no note if they create it, or if
 * it was purged: all their carriers then rescue the text into the same note.
 */
export function adopted(
  left: PendingNote,
  note: Note | null,
  former: Former,
  isPurged: boolean,
): PendingNote | null {
  if (note !== null) return inOtherLog(inherited(left, note, former), note)
  const isKept = left.carried !== undefined && (left.base === 0 || isPurged)
  return isKept ? withParcelsUnder(former.now, left, null) : null
}

function inheritedParcels(left: PendingNote, note: Note, { now, history }: Former): PendingNote {
  const pending = withParcelsUnder(now, left, note)
  const document = openDocument({ noteId: note.id, client: now, note: null, pending, version: 0 })
  return advance(document, note, [], noneOffline, history).pending
}

/** The pending commands that the group is known to have applied, in their order. */
function sentOf(left: PendingNote, note: Note, { before, history = [] }: Former): NoteCommand[] {
  const clientChanges = [...note.recent, ...history].filter(({ client }) => client === before)
  const last = note.seqs[before]
  const stamps: readonly Stamp[] = last === undefined ? clientChanges : [...clientChanges, last]
  const sent = new Set(stamps.map((stamp) => pendingAs(left, stamp)))
  return left.commands.filter((command) => sent.has(command))
}

/**
 * A folded change goes out in the place of its first part, ahead of the tags and titles between its parts. These are the ones that
 * the former id did not get to: they stand before an applied command, and behind the last seq that the group counted.
 */
function overtakenOf(
  left: PendingNote,
  last: Stamp | undefined,
  sent: readonly NoteCommand[],
): NoteCommand[] {
  if (last === undefined || pendingAs(left, last) === undefined) return []
  const from = Math.max(last.seq, sent.findLast((command) => !raisesRev(command))?.seq ?? 0)
  const to = sent.at(-1)?.seq ?? 0
  return left.commands.filter((each) => !raisesRev(each) && each.seq > from && each.seq < to)
}

interface Sent {
  readonly before: DeviceId
  readonly sent: readonly Stamp[]
}

/**
 * A queue from a backup is older than what its device sent afterwards. A note names only the last command of each device, so it
 * does not show that the queue's commands were applied. This returns the note as if another device had sent the later ones.
 */
function asKnownTo(left: PendingNote, note: Note, { before, sent }: Sent): Note {
  const last = note.seqs[before]
  if (last === undefined) return note
  const { seq, at } = sent.at(-1) ?? last
  const recent = note.recent.map((change) => {
    const isLater = change.client === before && pendingAs(left, change) === undefined
    return isLater ? { ...change, client: unknownAuthor } : change
  })
  return { ...note, recent, seqs: { ...note.seqs, [before]: { ...last, seq, at } } }
}

type Stamp = Pick<NoteCommand, 'seq' | 'at'>

/** The pending command that was sent with this stamp. A merge may have folded it into an earlier one, whose seq it then has. */
function pendingAs({ commands }: PendingNote, { seq, at }: Stamp): NoteCommand | undefined {
  // An earlier command, which has left the queue, may have the same time: one write gives it to all its commands.
  if (seq < (commands[0]?.seq ?? 0)) return undefined
  return commands.find((command) => command.at === at && command.seq >= seq)
}

function withoutSeq(command: NoteCommand): string {
  return JSON.stringify({ ...command, seq: 0 })
}
