/** Keeps the text of parcels that can no longer be applied. Several devices may hold them, and they all make the same note. */

import type { NoteId } from '../../../../src-shared/base/ids.ts'
import type { NoteCommand, SetField } from '../../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Note, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import { isIdle, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import {
  type Document,
  dataKindOfDocument,
  draftOfDocument,
  isPurging,
  nextHeader,
  withSteps,
} from '../document.ts'
import { applyMetadataEdit, type MetadataEdit } from '../metadata-edits.ts'
import type { PendingNote } from '../pending.ts'
import {
  addChanges,
  revAfter,
  unsealedOf,
  withCommands,
  withoutSides,
  writesText,
} from '../queue.ts'
import { rescuedFrom } from '../rejected-commands.ts'
import { union } from '../union.ts'
import { coveringPurge } from './covering.ts'
import type { Parcel, Stamp } from './parcel.ts'
import { isEarlier, repeatsRescue, rescuedField, withMarks } from './rescue-marks.ts'
import { aliasOf, standingIn } from './slots.ts'

export function rescueIdOf(noteId: NoteId): NoteId {
  return sha256Hex(`rescued parcels ${noteId}`).slice(0, 32)
}

/** The text edits that are not known to have been applied to a note. */
export interface Unreached {
  readonly parcels: readonly NoteCommand[]
  /** Only this device holds them. */
  readonly unsealed: readonly NoteCommand[]
}

/**
 * For a document with parcels, whose `note` is the newest known state before the purge. What this device has deleted itself needs
 * no rescue. `stamps`: commands that are known to have been applied.
 */
export function unreachedOf(
  document: Document,
  purged: Purged,
  stamps: readonly Stamp[],
): Unreached {
  const { pending, client, note } = document
  if (coveringPurge(pending) !== null) return { parcels: [], unsealed: [] }
  const held = pending.carried?.parcels ?? []
  const hasReached = reachedIn(purged, note, stamps, held)
  const isRepeat = repeatsRescue(pending.commands, purged.rescued)
  const isDeleting = isPurging(document)
  const needsRescue = (command: NoteCommand) =>
    writesText(command) &&
    !(isDeleting && command.client === client) &&
    !(isRepeat && command.kind === 'note.create')
  const left = held.filter((parcel) => !hasReached(parcel)).map(({ command }) => command)
  return { parcels: left.filter(needsRescue), unsealed: unsealedOf(pending).filter(needsRescue) }
}

function reachedIn(
  purged: Purged,
  note: Note | null,
  stamps: readonly Stamp[],
  held: readonly Parcel[],
): (parcel: Parcel) => boolean {
  const seqs = purged.seqs ?? note?.seqs ?? {}
  const standingOf = standingIn({ seqs, recent: note?.recent ?? [] }, stamps)
  const times = new Set(held.map(({ command }) => command.at))
  return (parcel) => {
    const { client, seq, at } = parcel.command
    const standing = standingOf(parcel)
    if (standing === 'applied') return true
    if (standing === 'displaced' || parcel.isDisplaced) return false
    // A tombstone of an older format has only the seq of the purge itself.
    if (standing === 'waiting') return client === purged.client && seq < purged.seq
    const last = seqs[aliasOf(client)] ?? seqs[client]
    return last !== undefined && isEarlier(at, last.at, times)
  }
}

/**
 * The new note, which records the edits that it contains [G13]. A creation with the whole text includes that record, for devices that
 * see it before the next entry. The separate field setting covers the case that another device's creation is applied first.
 */
export function rescuedParcels(
  document: Document,
  id: NoteId,
  edits: readonly NoteCommand[],
): PendingNote {
  const pending = rescuedFrom(document, id)
  const [create, ...rest] = pending.commands
  if (edits.length === 0 || create?.kind !== 'note.create') return pending
  const setting = { field: rescuedField, value: withMarks(undefined, edits) }
  const fields = rest.length === 0 ? withField(create.fields, setting) : create.fields
  const { client, at } = create
  const set: SetField = {
    kind: 'note.set',
    noteId: id,
    client,
    seq: 0,
    at,
    merge: 'last',
    ...setting,
  }
  return withCommands(pending, [{ ...create, fields }, ...rest, set])
}

/** Records, in a note that another device has created, that it contains these edits too. */
export function withRescueMarked(
  document: Document,
  edits: readonly NoteCommand[],
  at: string,
): Document {
  if (edits.length === 0) return document
  const value = withMarks(draftOfDocument(document)?.fields[rescuedField], edits)
  return withEdit(document, { kind: 'set', field: rescuedField, value }, at)
}

/**
 * For a rescue note that another device has created already. Adds the lines that it lacks; the texts have no known base, so that is a
 * conflict. The note leaves the trash, because whoever moved it there had not seen them.
 */
export function withRescued(document: Document, text: string, at: string): Document {
  const { fromTheirs: changes, needsReview } = union(
    document.text,
    text,
    dataKindOfDocument(document),
  )
  if (isIdle(changes)) return document
  const { pending, client } = document
  const header = { ...nextHeader(document), at }
  const record = needsReview ? withoutSides(revAfter(pending)) : undefined
  const added = {
    ...withSteps(document, [{ author: client, changes }]),
    pending: addChanges(pending, header, changes, record),
    text: splice(document.text, changes),
  }
  return withEdit(added, { kind: 'restore' }, at)
}

function withEdit(document: Document, edit: MetadataEdit, at: string): Document {
  const edited = applyMetadataEdit(document, edit, at)
  return edited.ok ? edited.value : document
}
