/**
 * Rescues the text of parcels that can no longer be applied, as after a purge, into a new note. Several devices may hold the same
 * parcels, so they all derive the same id for that note.
 */

import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand, SetField } from '../../../../src-shared/notes/replicated/command.ts'
import { withField } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { Note, Purged } from '../../../../src-shared/notes/replicated/note.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import { isIdle, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import {
  type Document,
  dataKindOfDocument,
  isPurging,
  nextHeader,
  shownNoteOf,
  withSteps,
} from '../document.ts'
import { applyMetadataEdit, type MetadataEdit } from '../metadata-edits.ts'
import type { PendingNote } from '../pending.ts'
import {
  appendChanges,
  conflictWithoutSides,
  revAfter,
  unsealedOf,
  withCommands,
  writesText,
} from '../queue.ts'
import { rescueText } from '../rejected-commands.ts'
import { withoutRewrites } from '../rewrites/records.ts'
import { union } from '../union.ts'
import { coveringPurge } from './covering.ts'
import type { Parcel, Stamp } from './parcel.ts'
import { isEarlier, repeatsRescue, rescuedField, withMarks } from './rescue-marks.ts'
import { aliasOf, createStatusReader } from './slots.ts'

export function rescueIdOf(noteId: NoteId): NoteId {
  return sha256Hex(`rescued parcels ${noteId}`).slice(0, 32)
}

/** The text edits that are not known to have been applied to a note. */
export interface UnappliedEdits {
  readonly parcels: readonly NoteCommand[]
  /** The commands that have not become parcels, which only this device holds. */
  readonly unsealed: readonly NoteCommand[]
}

/**
 * The edits to rescue from a purged note with parcels. `document.note` is the newest known state before the purge, and `stamps` are
 * commands known to have been applied. Edits that this device's user has knowingly deleted need no rescue.
 */
export function findUnapplied(
  document: Document,
  purged: Purged,
  stamps: readonly Stamp[],
): UnappliedEdits {
  const { pending, client, note } = document
  if (coveringPurge(pending) !== null) return { parcels: [], unsealed: [] }
  const held = pending.carried?.parcels ?? []
  const wasApplied = createAppliedTest(purged, note, stamps, held)
  const isRepeat = repeatsRescue(pending.commands, purged.rescued)
  const isDeleting = isPurging(document)
  const needsRescue = (command: NoteCommand) =>
    writesText(command) &&
    !(isDeleting && command.client === client) &&
    !(isRepeat && command.kind === 'note.create')
  const left = held.filter((parcel) => !wasApplied(parcel)).map(({ command }) => command)
  const toRescue = (commands: readonly NoteCommand[]) =>
    withoutRewrites(commands, note?.fields).filter(needsRescue)
  return { parcels: toRescue(left), unsealed: toRescue(unsealedOf(pending)) }
}

/** Returns a test for whether a parcel was applied before the purge. */
function createAppliedTest(
  purged: Purged,
  note: Note | null,
  stamps: readonly Stamp[],
  held: readonly Parcel[],
): (parcel: Parcel) => boolean {
  const seqs = purged.seqs ?? note?.seqs ?? {}
  const statusOf = createStatusReader({ seqs, recent: note?.recent ?? [] }, stamps)
  const times = new Set(held.map(({ command }) => command.at))
  return (parcel) => {
    const { client, seq, at } = parcel.command
    const status = statusOf(parcel)
    if (status === 'applied') return true
    if (status === 'displaced' || parcel.isDisplaced) return false
    // A tombstone of an older format has only the seq of the purge itself.
    if (status === 'waiting') return client === purged.client && seq < purged.seq
    const last = seqs[aliasOf(client)] ?? seqs[client]
    return last !== undefined && isEarlier(at, last.at, times)
  }
}

/**
 * The new note, which records the edits that it contains [G13]. A creation with the whole text includes that record, for devices that
 * see it before the next entry. The separate field setting covers the case that another device's creation is applied first.
 */
export function rescueParcels(
  document: Document,
  id: NoteId,
  edits: readonly NoteCommand[],
): PendingNote {
  const pending = rescueText(document, id)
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
export function markRescued(
  document: Document,
  edits: readonly NoteCommand[],
  at: string,
): Document {
  if (edits.length === 0) return document
  const value = withMarks(shownNoteOf(document)?.fields[rescuedField], edits)
  return withEdit(document, { kind: 'set', field: rescuedField, value }, at)
}

/**
 * Adds the missing lines of `text` to a rescue note that another device has created. The texts have no known base, so this is a
 * conflict. The note leaves the trash, because whoever moved it there had not seen these lines.
 */
export function addRescuedText(document: Document, text: string, at: string): Document {
  const { fromTheirs: changes, needsReview } = union(
    document.text,
    text,
    dataKindOfDocument(document),
  )
  if (isIdle(changes)) return document
  const { pending, client } = document
  const header = { ...nextHeader(document), at }
  const record = needsReview ? conflictWithoutSides(revAfter(pending)) : undefined
  const added = {
    ...withSteps(document, [{ author: client, changes }]),
    pending: appendChanges(pending, header, changes, record),
    text: splice(document.text, changes),
  }
  return withEdit(added, { kind: 'restore' }, at)
}

function withEdit(document: Document, edit: MetadataEdit, at: string): Document {
  const edited = applyMetadataEdit(document, edit, at)
  return edited.ok ? edited.value : document
}
