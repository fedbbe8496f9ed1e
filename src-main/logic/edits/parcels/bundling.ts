/** Turns all of a note's parcels into the commands of one bundle, so that they take effect together [A9]. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { resultOf } from '../../replicated/apply.ts'
import { touchedAt } from '../../replicated/purging.ts'
import { raisesRev } from '../queue.ts'
import type { ParcelList, RunMerge } from './parcel.ts'
import { listFrom } from './parcel-list.ts'
import { assignSlot, proposalFor } from './proposal.ts'
import { continuesRun } from './runs.ts'

export interface HeldParcels {
  readonly note: Note | null
  readonly list: ParcelList
  /** The merge state of the run that the first parcel continues. */
  readonly run: RunMerge | null
  /** The authors that the group has removed. */
  readonly removed: readonly DeviceId[]
}

/** The commands already have their slots, so none is refused for its author or for a purge. */
const emptyGroup = { members: new Map(), purged: new Map() }

/**
 * Prepares each parcel for the note as the ones before it will leave it. The result ends before a command that the group would
 * reject, and with a change of the text.
 */
export function commandsOfParcels(held: HeldParcels): readonly NoteCommand[] {
  let { note, list, run } = held
  const commands: NoteCommand[] = []
  while (list.parcels.length > 0) {
    const next = proposalFor(note, list, run, true)
    if (next === null) break
    const { client } = next.parcel.command
    const command = assignSlot(next, note, held.removed.includes(client))
    const index = (note === null ? 0 : touchedAt(note)) + 1
    const applied = resultOf(emptyGroup, note, command, { index, term: 0 })
    if (applied.result.kind !== 'applied') break
    commands.push(command)
    note = applied.note
    // A late creation has extra commands, before the one that takes its seq.
    if (next.command.client !== client) continue
    run = continuesRun(next.parcel, list.parcels[1]) ? next.run : null
    list = listFrom(list, 1)
  }
  return commands.slice(0, commands.findLastIndex(raisesRev) + 1)
}
