/** Tells an open note's `DateWatch` what was applied, and whether this device held it [D14]. */
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { DateWatch } from '../../../logic/edits/later-date.ts'
import type { Applied } from '../../../logic/replicated/apply-entry.ts'
import type { OpenNote } from './open-note.ts'

/** `isApart`: some pending commands were made out of contact with the group. `now` is the wall time. */
export function watchCommand(
  open: OpenNote,
  { command, result, note }: Extract<Applied, { kind: 'note' }>,
  isApart: boolean,
  now: string,
): void {
  if (note === null || result.kind !== 'applied') return
  const watch = watchOf(open)
  if (watch === null) return
  // Two people who type at once overtake each other by milliseconds, with every other key.
  const { client, pending } = open.document
  const isLive =
    command.kind === 'note.change' && command.client === client && !isApart && !pending.carried
  if (isLive) watch.accept(note, command.client)
  else watch.follow(command, note, isHeld(open, command), now)
}

/** A snapshot has no commands. But if it has the date of a held command that it has applied, that command was the last to set it. */
export function watchSnapshot(open: OpenNote, note: Note | null, now: string): void {
  if (note === null) return
  const { commands, carried } = open.document.pending
  const held = carried?.parcels.map(({ command }) => command) ?? commands
  const last = held.findLast(
    ({ client, seq, at }) => at === note.updatedAt && seq <= (note.seqs[client]?.seq ?? 0),
  )
  if (last === undefined) watchOf(open)?.accept(note)
  else watchOf(open)?.follow(last, note, true, now)
}

function watchOf(open: OpenNote): DateWatch | null {
  const { note, pending } = open.document
  if (pending.commands.length === 0) open.dateWatch = null
  else if (note !== null) open.dateWatch ??= new DateWatch(note)
  return open.dateWatch
}

/** A parcel may enter the log under an alias, but keeps its time. */
function isHeld({ document }: OpenNote, { client, at }: NoteCommand): boolean {
  const parcels = document.pending.carried?.parcels ?? []
  return client === document.client || parcels.some(({ command }) => command.at === at)
}
