/**
 * Moves a queue with parcels to a device's new id. The parcels keep their authors and seqs [G4], so they are still applied once if
 * another holder brings them too.
 */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import type { PendingNote } from '../pending.ts'
import { withCommands } from '../queue.ts'
import { sealQueue } from './carrying.ts'
import type { Carried } from './parcel.ts'
import { aliasOf, slotOf } from './slots.ts'
import { withoutParcels } from './unsealing.ts'

/**
 * Returns the queue for the new id `now`; `note` is the note in that id's group. The unsealed commands are first sealed under the
 * former id: if the data folder is an old copy, other devices may already hold them as parcels of that id. If the group lacks something
 * that the parcels need [G5], their effect becomes an ordinary edit of the new id.
 */
export function handOverParcels(
  now: DeviceId,
  former: PendingNote,
  note: Note | null,
): PendingNote {
  const lastSeq = note?.seqs[now]?.seq ?? 0
  const { commands, carried } = sealQueue(former)
  if (carried === undefined || !fits(carried, former.base, note)) {
    const plain = withoutParcels(former, note)
    const own = plain.commands.map((command) => ({ ...command, client: now }))
    return withCommands(plain, own, lastSeq + 1)
  }
  const moved = commands.map((command) => ({ ...command, client: now, seq: lastSeq }))
  const queue = { ...former, sentCount: carried.shownCount, carried: { ...carried, holders: [] } }
  return withCommands(queue, moved)
}

/**
 * The commands as their authors made them: those of the parcels, then the unsealed ones. Their text changes cannot be applied in
 * sequence.
 */
export function authoredCommands({ carried, commands }: PendingNote): readonly NoteCommand[] {
  if (carried === undefined) return commands
  return [...carried.parcels.map(({ command }) => command), ...commands.slice(carried.shownCount)]
}

/** False if a parcel would wait for a revision or a seq that will never come. */
function fits({ parcels }: Carried, base: number, note: Note | null): boolean {
  if (note === null) return true
  const firsts = parcels.filter(({ isDisplaced }) => !isDisplaced).toReversed()
  const byAuthor = new Map(firsts.map((parcel) => [parcel.command.client, parcel]))
  const isNext = [...byAuthor].every(([author, parcel]) => {
    const { client, seq } = slotOf(parcel, note, aliasOf(author) in note.seqs)
    return seq <= (note.seqs[client]?.seq ?? 0) + 1
  })
  return isNext && note.rev >= base
}
