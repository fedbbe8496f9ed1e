/**
 * Moves a note's pending commands from a device's former id to its new one. A device gets a new id when it recovers its group or is
 * added again. The group may have applied some of the commands under the former id, and those must not be applied twice.
 */
import type { DeviceId } from '../../../src-shared/basics/ids.ts'
import { unknownAuthor } from '../../../src-shared/ipc/steps.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Note, Purged } from '../../../src-shared/notes/replicated/note.ts'
import { advance } from './advance.ts'
import { noneOffline } from './document.ts'
import { openDocument } from './opening.ts'
import { handOverParcels } from './parcels/handover.ts'
import type { PendingNote } from './pending.ts'
import { translatePurges } from './preconditions.ts'
import { raisesRev, withCommands } from './queue.ts'
import { hasUnappliedText } from './rejected-commands.ts'

/** The ids of a device before and after it was added to the same group again. */
export interface Former {
  readonly before: DeviceId
  readonly now: DeviceId
  /** The commands that the group has applied to the note. Needed if the queue is from a backup, and the former id sent more afterward. */
  readonly history?: readonly NoteCommand[]
}

/** Drops the commands that were applied under the former id, and rebases the others on the current note. */
export function inheritPending(queue: PendingNote, note: Note, former: Former): PendingNote {
  if (queue.carried !== undefined) return inheritParcels(queue, note, former)
  const { before, now } = former
  const applied = findApplied(queue, note, former)
  const opening = { noteId: note.id, client: before, pending: queue, version: 0 }
  const { pending } = openDocument({
    ...opening,
    note: hideLaterCommands(queue, note, { before, applied }),
  })
  // If a merge joined two text changes, the metadata commands between them are still in the queue, even if they were applied.
  const done = new Set(applied.filter(({ kind }) => kind !== 'note.change').map(withoutSeq))
  const overtaken = findOvertaken(queue, note.seqs[before], applied)
  for (const command of overtaken) done.add(withoutSeq(command))
  const rest = pending.commands.filter(
    (command) => command.kind === 'note.change' || !done.has(withoutSeq(command)),
  )
  const commands = [...overtaken, ...rest].map((command) => ({ ...command, client: now }))
  return withCommands({ ...pending, sentCount: 0 }, commands, (note.seqs[now]?.seq ?? 0) + 1)
}

/**
 * Like `inheritPending`, but also adjusts a pending purge to the log that the device has joined. Returns null if the group has no such
 * note, and may lack the text. Parcels are kept even then if they create the note, or if it was purged: all their holders then rescue the text into the same
 * new note.
 */
export function adoptPending(
  queue: PendingNote,
  note: Note | null,
  former: Former,
  purged: Purged | null,
): PendingNote | null {
  if (note !== null) return translatePurges(inheritPending(queue, note, former), note)
  const isKept = queue.carried !== undefined && (queue.base === 0 || purged !== null)
  if (isKept) return handOverParcels(former.now, queue, null)
  const hasArrived = purged !== null && !hasUnappliedText(queue, null, purged)
  return hasArrived ? { ...queue, commands: [], sentCount: 0 } : null
}

function inheritParcels(queue: PendingNote, note: Note, { now, history }: Former): PendingNote {
  const pending = handOverParcels(now, queue, note)
  const document = openDocument({ noteId: note.id, client: now, note: null, pending, version: 0 })
  return advance(document, note, [], noneOffline, history).pending
}

/** The pending commands that the group is known to have applied, in their order. */
function findApplied(
  queue: PendingNote,
  note: Note,
  { before, history = [] }: Former,
): NoteCommand[] {
  const clientChanges = [...note.recent, ...history].filter(({ client }) => client === before)
  const last = note.seqs[before]
  const stamps: readonly Stamp[] = last === undefined ? clientChanges : [...clientChanges, last]
  const applied = new Set(stamps.map((stamp) => findPending(queue, stamp)))
  return queue.commands.filter((command) => applied.has(command))
}

/**
 * The metadata commands that were never applied, although a later command of the queue was. This happens when a merge of a release up to 0.6.0 joins several
 * text changes: the result is sent with the seq of the first, ahead of the tags and titles that stood between them.
 */
function findOvertaken(
  queue: PendingNote,
  last: Stamp | undefined,
  applied: readonly NoteCommand[],
): NoteCommand[] {
  if (last === undefined || findPending(queue, last) === undefined) return []
  const from = Math.max(last.seq, applied.findLast((command) => !raisesRev(command))?.seq ?? 0)
  const to = applied.at(-1)?.seq ?? 0
  return queue.commands.filter((each) => !raisesRev(each) && each.seq > from && each.seq < to)
}

interface AppliedCommands {
  readonly before: DeviceId
  readonly applied: readonly Stamp[]
}

/**
 * A queue from a backup is older than what its device sent afterwards. A note names only the last command of each device, so it
 * does not show that the queue's commands were applied. This returns the note as if another device had sent the later ones.
 */
function hideLaterCommands(
  queue: PendingNote,
  note: Note,
  { before, applied }: AppliedCommands,
): Note {
  const last = note.seqs[before]
  if (last === undefined) return note
  const { seq, at } = applied.at(-1) ?? last
  const recent = note.recent.map((change) => {
    const isLater = change.client === before && findPending(queue, change) === undefined
    return isLater ? { ...change, client: unknownAuthor } : change
  })
  // A merge has dropped or joined commands since, so the changes cannot confirm them one by one. The last applied one confirms all.
  const isRenumbered = recent.some(
    (change) => change.client === before && findPending(queue, change)?.seq !== change.seq,
  )
  const seqs = { ...note.seqs, [before]: { ...last, seq, at } }
  return { ...note, recent: isRenumbered ? [] : recent, seqs }
}

type Stamp = Pick<NoteCommand, 'seq' | 'at'>

/**
 * The pending command that was sent with this seq and time. Its seq in the queue may be higher, if a merge dropped or joined earlier ones.
 */
function findPending({ commands }: PendingNote, { seq, at }: Stamp): NoteCommand | undefined {
  // An earlier command, which has left the queue, may have the same time: one write gives it to all its commands.
  if (seq < (commands[0]?.seq ?? 0)) return undefined
  return commands.find((command) => command.at === at && command.seq >= seq)
}

function withoutSeq(command: NoteCommand): string {
  return JSON.stringify({ ...command, seq: 0 })
}
