/** All that a guest has of one note and its host lacks, in order: lost versions, lost metadata and pending edits. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import {
  type Changed,
  detailsAt,
  lastCommonIndex,
  repeatedChanges,
  untracedChanges,
} from '../../../core/notes/diverged/merge-metadata.ts'
import {
  lastIndexInPurged,
  lastIndexUpTo,
  type NoteSide,
  newCommands,
  Stamps,
} from '../../../core/notes/diverged/note-side.ts'
import { metadataCommands } from '../../../core/notes/diverged/repeated-commands.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { sealQueue } from '../../../logic/edits/parcels/carrying.ts'
import type { ParcelList } from '../../../logic/edits/parcels/parcel.ts'
import { appendParcels, filterParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import { runEnd } from '../../../logic/edits/parcels/runs.ts'
import { conflictWithoutSides, raisesRev } from '../../../logic/edits/queue.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { lostClock, lostText, type Sides } from './lost-text.ts'

const none: ParcelList = { start: '', parcels: [] }

/** The parcels still need seqs. `hasLost`: some of them had been committed. */
export function lostParcels(
  document: Document,
  sides: Sides,
): { readonly list: ParcelList; readonly hasLost: boolean } {
  const { client } = document
  const stamps = new Stamps(sides.theirs)
  const { mine } = sides
  const committed =
    mine === null ? none : findLostCommits(mine, forNote(mine, sides), stamps, client)
  const { start, parcels } = followedBy(committed, lackingPending(document, sides, stamps))
  const fitted = parcels.map((parcel) => ({
    ...parcel,
    command: { ...withoutPositions(parcel.command), client },
  }))
  return { list: { start, parcels: fitted }, hasLost: committed.parcels.length > 0 }
}

function forNote(mine: NoteSide, sides: Sides): Sides {
  const { theirs, purged, shared, isSameGroup } = sides
  if (!isSameGroup) return { ...sides, shared: lastIndexInOtherGroup(mine, theirs, shared) }
  if (theirs !== null) return { ...sides, shared: lastIndexUpTo(theirs, shared) }
  return purged === null ? sides : { ...sides, shared: lastIndexInPurged(purged, mine, shared) }
}

/**
 * The host's log may have ended within a bundle, whose first commands have indices up to `shared` in the lost one. Another group's
 * indices cannot show that, but a join replays versions in order: if the host has some, those after the last one are lost.
 */
function lastIndexInOtherGroup(mine: NoteSide, theirs: NoteSide | null, shared: number): number {
  if (touchedAt(mine.note) <= shared) return shared
  const stamps = new Stamps(theirs)
  const versions = mine.steps.filter(({ index, command }) => index <= shared && raisesRev(command))
  const lastHad = versions.map(({ command }) => stamps.take(command)).lastIndexOf(true)
  const lost = lastHad < 0 ? undefined : versions[lastHad + 1]
  return lost === undefined ? shared : lost.index - 1
}

function findLostCommits(
  mine: NoteSide,
  sides: Sides,
  stamps: Stamps,
  client: DeviceId,
): ParcelList {
  if (sides.theirs === null && staysDeleted(mine, sides, client)) return none
  const text = lostText(mine, sides, stamps)
  const first = text.parcels[0]?.command
  const created = first?.kind === 'note.create' ? { ...first, trashed: false } : mine.note
  const commands = lostMetadata(mine, sides.theirs?.note ?? created, sides, stamps)
  const metadata = commands.map((command) => ({ command, clock: lostClock }))
  return { start: text.start, parcels: [...text.parcels, ...metadata] }
}

/** `present`: what the host's note has, or will be created with. */
function lostMetadata(
  mine: NoteSide,
  present: Changed['note'],
  { theirs, shared, isSameGroup }: Sides,
  stamps: Stamps,
): readonly NoteCommand[] {
  const { note } = mine
  const since = theirs === null ? 0 : Math.max(shared, lastCommonIndex(mine, theirs))
  if (note.index <= since) return []
  const commands = mine.steps.flatMap(({ index, command }) =>
    metadataCommands(command, () => false).filter((each) => !stamps.take(each) && index > since),
  )
  const ours = { note, commands }
  const host = { note: present, commands: newCommands(theirs, mine, isSameGroup ? since : 0) }
  const repeated = repeatedChanges(ours, host, detailsAt(mine, since))
  if (mine.knowsAllAfter(since)) return repeated
  const header = { noteId: note.id, client: '', seq: 0, at: note.updatedAt }
  return [...untracedChanges(ours, host, header), ...repeated]
}

/** Of a deleted note, only text that was typed on this phone and never reached the deleted one is rescued, as if it were pending. */
function staysDeleted({ note, history }: NoteSide, sides: Sides, client: DeviceId): boolean {
  const { purged, shared, isSameGroup } = sides
  // A join leaves the tombstones behind.
  if (purged === null) return !isSameGroup && touchedAt(note) <= shared
  return [...history.known.values()].every(
    ({ version }) => version.deviceId !== client || version.index <= shared,
  )
}

/** The host may have lost its own parcels too, so those of all authors count. */
function lackingPending({ pending }: Document, sides: Sides, stamps: Stamps): ParcelList {
  const carried = pending.commands.length === 0 ? none : (sealQueue(pending).carried ?? none)
  const lacking = new Set(
    carried.parcels.filter(
      ({ command }) =>
        command.kind !== 'note.resolve' && !stamps.take(command) && !sides.isBrought(command),
    ),
  )
  return filterParcels(carried, (parcel) => lacking.has(parcel))
}

/** The first pending run continues the lost versions, whatever its clock was: it may take one of them back [D13]. */
function followedBy(committed: ParcelList, pending: ParcelList): ParcelList {
  if (committed.parcels.length === 0) return pending
  const end = runEnd(pending.parcels, 0)
  const parcels = pending.parcels.map((parcel, at) =>
    at < end ? { ...parcel, clock: lostClock } : parcel,
  )
  return appendParcels(committed, { start: pending.start, parcels })
}

/** Indices and revisions of the lost log mean something else in the present one. */
function withoutPositions({
  seen: _seen,
  replaces: _replaces,
  ...command
}: NoteCommand): NoteCommand {
  if (command.kind !== 'note.change') return command
  const { resolves: _resolves, receipt, ...change } = command
  return receipt === undefined ? change : { ...change, receipt: conflictWithoutSides(1) }
}
