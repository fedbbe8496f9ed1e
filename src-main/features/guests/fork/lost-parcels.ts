/** All that a guest has of one note and its host lacks, in order: lost versions, lost metadata and pending edits. */
import type { DeviceId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { type Lacking, lacking } from '../../../core/notes/diverged/lacking.ts'
import {
  type Changed,
  detailsAt,
  lastCommonIndex,
  repeatedChanges,
  untracedChanges,
} from '../../../core/notes/diverged/merge-metadata.ts'
import type { NoteSide } from '../../../core/notes/diverged/note-side.ts'
import { metadataCommands } from '../../../core/notes/diverged/repeated-commands.ts'
import { lastSharedIndex } from '../../../core/notes/diverged/shared-index.ts'
import type { Document } from '../../../logic/edits/document.ts'
import { sealQueue } from '../../../logic/edits/parcels/carrying.ts'
import type { ParcelList } from '../../../logic/edits/parcels/parcel.ts'
import { appendParcels, filterParcels } from '../../../logic/edits/parcels/parcel-list.ts'
import { runEnd } from '../../../logic/edits/parcels/runs.ts'
import { conflictWithoutSides } from '../../../logic/edits/queue.ts'
import { touchedAt } from '../../../logic/replicated/purging.ts'
import { placesOf } from '../../../storage/history-files/took-effect.ts'
import { lostClock, lostText, type Sides } from './lost-text.ts'

/** `since`: the host's note has our commands up to this index. */
type Lost = Lacking & { readonly since: number }

const none: ParcelList = { start: '', parcels: [] }

/** The parcels still need seqs. `hasLost`: some of them had been committed. */
export function lostParcels(
  document: Document,
  sides: Sides,
): { readonly list: ParcelList; readonly hasLost: boolean } {
  const { client, pending } = document
  const { mine, theirs, purged, proven, isSameGroup: hasOurIndices, isBrought } = sides
  const other = { theirs, purged, proven, hasOurIndices }
  const shared = mine === null ? 0 : lastSharedIndex(mine, other, sides.shared)
  const since =
    mine === null || theirs === null ? 0 : Math.max(shared, lastCommonIndex(mine, theirs))
  // The host may have lost its own parcels too, so those of all authors count.
  const carried = pending.commands.length === 0 ? none : (sealQueue(pending).carried ?? none)
  const lost = lacking(
    { side: mine, since, pending: carried.parcels.map(({ command }) => command) },
    { side: theirs, hasTaken: (command) => command.kind === 'note.resolve' || isBrought(command) },
  )
  const committed =
    mine === null ? none : findLostCommits(mine, { ...sides, shared }, { ...lost, since }, client)
  const unsent = filterParcels(carried, ({ command }) => lost.pending.has(command))
  // Trashing our own note must not trash another that the host has created under its id.
  const isUnrelated = mine !== null && theirs !== null && areUnrelated(mine, theirs)
  const { start, parcels } = filterParcels(
    followedBy(committed, unsent),
    ({ command }) => !isUnrelated || command.kind !== 'note.trash',
  )
  const fitted = parcels.map((parcel) => ({
    ...parcel,
    command: { ...withoutPositions(parcel.command), client },
  }))
  return { list: { start, parcels: fitted }, hasLost: committed.parcels.length > 0 }
}

function areUnrelated(mine: NoteSide, theirs: NoteSide): boolean {
  return mine.note.createdAt !== theirs.note.createdAt && lastCommonIndex(mine, theirs) === 0
}

function findLostCommits(mine: NoteSide, sides: Sides, lost: Lost, client: DeviceId): ParcelList {
  if (sides.theirs === null && staysDeleted(mine, sides, client)) return none
  const text = lostText(mine, sides, lost.hadRevs)
  const first = text.parcels[0]?.command
  const created = first?.kind === 'note.create' ? { ...first, trashed: false } : mine.note
  const commands = lostMetadata(mine, sides.theirs?.note ?? created, sides, lost)
  const metadata = commands.map((command) => ({ command, clock: lostClock }))
  return { start: text.start, parcels: [...text.parcels, ...metadata] }
}

/** `present`: what the host's note has, or will be created with. */
function lostMetadata(
  mine: NoteSide,
  present: Changed['note'],
  { theirs, isSameGroup }: Sides,
  { committed, since }: Lost,
): readonly NoteCommand[] {
  const { note } = mine
  if (note.index <= since) return []
  const isOtherNote = theirs !== null && theirs.note.createdAt !== note.createdAt
  const ours = { note, commands: committed.flatMap((each) => metadataCommands(each, () => false)) }
  const onlyTheirs = lacking({ side: theirs, since: isSameGroup ? since : 0 }, { side: mine })
  const isReplayed = theirs !== null && !isOtherNote && lastCommonIndex(mine, theirs) === 0
  const began = isReplayed ? detailsAt(theirs, theirs.steps[0]?.index ?? 0) : null
  const host = { note: present, commands: onlyTheirs.committed, began }
  const repeated = repeatedChanges(ours, host, detailsAt(mine, since))
  const meetsOther = isOtherNote && committed.some(({ kind }) => kind === 'note.create')
  if (mine.knowsAllAfter(since) && !meetsOther) return repeated
  const header = { noteId: note.id, client: '', seq: 0, at: note.updatedAt }
  const wanted = isOtherNote ? filledIn(present, note) : note
  return [...untracedChanges({ ...ours, note: wanted }, host, header), ...repeated]
}

/** Two notes were created under one id. Theirs gains what only our creation has set, and loses nothing. */
function filledIn(theirs: Changed['note'], ours: Changed['note']): Changed['note'] {
  return {
    title: theirs.title ?? ours.title,
    tags: [...theirs.tags, ...ours.tags],
    fields: { ...ours.fields, ...theirs.fields },
    trashed: theirs.trashed,
  }
}

/** Of a deleted note, only text that was typed on this phone and never reached the deleted one is rescued, as if it were pending. */
function staysDeleted({ note, history, steps }: NoteSide, sides: Sides, client: DeviceId): boolean {
  const { purged, shared, isSameGroup, isBrought } = sides
  // A join leaves the tombstones behind.
  if (purged === null) return !isSameGroup && touchedAt(note) <= shared
  const brought = placesOf(note, steps).filter((each) => each.client === client && isBrought(each))
  const hadUpTo = brought.reduce((last, { index }) => Math.max(last, index), shared)
  return [...history.known.values()].every(
    ({ version }) => version.deviceId !== client || version.index <= hadUpTo,
  )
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
