/** Migrates one note to another group together with its versions. migrate-notes.ts decides which notes are migrated. */
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import { type DeviceId, isPhoneId, type NoteId } from '../../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import {
  detailsAt,
  lastCommonIndex,
  repeatedChanges,
  untracedChanges,
} from '../../../core/notes/diverged/merge-metadata.ts'
import {
  lastIndexUpTo,
  type NoteSide,
  newCommands,
  sideOf,
} from '../../../core/notes/diverged/note-side.ts'
import {
  deduplicationKey,
  metadataCommands,
} from '../../../core/notes/diverged/repeated-commands.ts'
import { isFromFile } from '../../../logic/edits/file-creation.ts'
import { authorIn } from '../../../logic/edits/parcels/authors.ts'
import { authoredCommands } from '../../../logic/edits/parcels/handover.ts'
import { restorationFields } from '../../../logic/edits/restorations/records.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import { type Author, authorField, broughtField } from '../../../storage/history-files/authors.ts'
import {
  type HistoryVersion,
  historyWith,
  type NoteHistory,
  textAt,
  versionsOf,
} from '../../../storage/history-files/note-history.ts'
import type { LastState } from './last-state.ts'
import { type LocalNote, localNote } from './local-versions.ts'
import { skipMergedVersions } from './merged-versions.ts'
import { restoringEdited } from './migrate-deletions.ts'
import type { MigratedNote, Migration, Sides } from './migration.ts'
import {
  commonFirstVersion,
  commonVersion,
  replaySince,
  replayWhole,
  versionAtRev,
} from './replay.ts'

/** The id of a note that comes to a group which has deleted it permanently. */
export function revivedId({ to }: Sides, id: NoteId, joiner: DeviceId = to.selfId): NoteId {
  return sha256Hex(`brought ${id} ${joiner}`).slice(0, 32)
}

/** Whether an earlier joiner has brought back this deleted note, with our text, title, tags and fields. */
export async function wasRevived(migration: Migration, migrated: MigratedNote): Promise<boolean> {
  const { to, known } = migration
  const { text, title, tags } = migrated
  const fields = Object.entries(migrated.fields).filter(
    ([field]) => field !== authorField && field !== broughtField,
  )
  for (const joiner of [...to.machine.state.members.keys()]) {
    const id = revivedId(migration, migrated.id, joiner)
    const note = await to.texts.note(id)
    if (note === undefined) continue
    const hasMetadata =
      note.title === title &&
      tags.every((tag) => note.tags.includes(tag)) &&
      fields.every(([field, value]) => note.fields[field] === value)
    if (hasMetadata && (note.body === text || (await known.hadText(id, text)))) return true
  }
  return false
}

/**
 * Creates a note that the group lacks; under a new id, if it was deleted there. Resolves when it is durable. False: a version is
 * too large, and nothing was migrated.
 */
export async function migrateWhole(
  sides: Sides,
  migrated: MigratedNote,
  id = migrated.id,
): Promise<boolean> {
  const { from, to } = sides
  const isPurged = to.machine.state.purged.has(id)
  const noteId = isPurged ? revivedId(sides, id) : id
  if (isPurged && to.documents.isIdTaken(noteId)) return true // An attempt before a crash has migrated it.
  const { local } = await readLocal(from, migrated)
  if (to.documents.isIdTaken(noteId)) return false
  const pending = replayWhole({ noteId, client: to.selfId }, local, migrated)
  if (pending !== null) await to.documents.enqueue(pending)
  return pending !== null
}

/**
 * Migrates a note that both groups have: merges our versions and metadata three-way, from the newest common version. `isOlder`: the
 * group has had our text. Resolves when that is durable. False: there is no common version, or a version is too large.
 */
export async function migrateDiverged(
  migration: Migration,
  migrated: MigratedNote,
  isOlder: boolean,
): Promise<boolean> {
  const { from, to, known, split } = migration
  const { id } = migrated
  const { local, mine } = await readLocal(from, migrated)
  const theirs = await known.side(id)
  await to.texts.load(id)
  const note = loadedNote(to.machine.state, id)
  if (theirs === null || note === undefined) return false
  const history = historyWith(theirs.history, note)
  const shared =
    split.isRelated && mine
      ? Math.max(lastIndexUpTo(theirs, split.index), lastCommonIndex(mine, theirs))
      : 0
  const sharedRev = split.isRelated && mine ? lastSharedRev(mine.history, history, shared) : 0
  const descended =
    commonVersion(local.versions, history) ?? versionAtRev(local.versions, sharedRev)
  const mayShareFile = isFromFile(migrated) && !isOlder
  const same = descended ?? (mayShareFile ? commonFirstVersion(local.versions, history) : null)
  if (same === null) return false
  const common = skipMergedVersions(local.versions, history, same)
  // Without a common version, the notes were created independently from one file. The exception is a canvas or a view spec that related
  // groups have each converted from their shared attachment: it counts as one note, which either may have deleted.
  const isIndependent =
    descended === null && !(split.isRelated && dataKindOf(migrated.fields) !== null)
  // In an unrelated group, the creation of their note stands for an unknown part of our commands.
  const since = split.isRelated || isIndependent ? shared : migration.parentIndex
  // Trashing our own note must not trash theirs.
  const commands = mergedMetadata(migration, migrated, { mine, theirs, since }).filter(
    ({ kind }) => !isIndependent || kind !== 'note.trash',
  )
  const versions = isOlder ? local.versions.slice(0, common.count) : local.versions
  const target = { noteId: id, client: to.selfId }
  const header = { ...target, seq: 0, at: migrated.updatedAt }
  const ours = { text: isOlder ? common.text : migrated.text, trashed: migrated.trashed, commands }
  // Had this device known that their independent note is in Trash, it would have made a new note of the file.
  const restoring = restoringEdited(ours, note, isIndependent ? null : common.text, header)
  // The merge needs the records of both groups' restorations.
  const withRecords = { ...note, fields: { ...note.fields, ...restorationFields(migrated.fields) } }
  const group = { note: withRecords, history, common }
  const pending = replaySince(target, versions, group, [...commands, ...restoring])
  if (pending !== null && pending.commands.length > 0) await to.documents.enqueue(pending)
  return pending !== null
}

/** For a history of theirs that lacks the version: our newest revision up to the log index, or with the same text there. 0: none. */
function lastSharedRev(mine: NoteHistory, theirs: NoteHistory, index: number): number {
  const isShared = (version: HistoryVersion): boolean => {
    if (theirs.known.has(version.rev)) return false
    const text = textAt(theirs, version.rev)
    return text === null ? version.index <= index : text === textAt(mine, version.rev)
  }
  // Without its history, a note that was never edited lists no version at all.
  const { rev, body } = mine.note
  if (mine.known.size === 0) return textAt(theirs, rev) === body ? rev : 0
  return versionsOf(mine).find(isShared)?.rev ?? 0
}

interface Diverged {
  /** Null: its creation is pending. */
  readonly mine: NoteSide | null
  readonly theirs: NoteSide
  /** The group has our commands up to this index of our log. */
  readonly since: number
}

function mergedMetadata(
  { from, to, split }: Migration,
  migrated: MigratedNote,
  { mine, theirs, since }: Diverged,
): readonly NoteCommand[] {
  const { seqs, conflicts } = theirs.note
  const theirSince = split.isRelated ? since : 0
  const isTraced = theirs.knowsAllAfter(theirSince)
  const isSeqFree = ({ client, seq }: NoteCommand): boolean => seq > (seqs[client]?.seq ?? 0)
  // A history is more reliable than the seqs: a copy uses them again, and a rename changes a note without consuming one.
  const applied = newCommands(mine, theirs, since).filter(
    (each) => isTraced || isSeqFree(each) || each.at > (seqs[each.client]?.at ?? ''),
  )
  const had = new Set(theirs.steps.map(({ command }) => deduplicationKey(command)))
  const queue = from.pending.get(migrated.id)
  const unsent = (queue && Number.isFinite(since) ? authoredCommands(queue) : []).filter(
    (each) => isSeqFree(each) && !had.has(deduplicationKey(each)),
  )
  const isOpenThere = (conflictIndex: number): boolean =>
    conflictIndex <= theirSince && conflicts.some(({ index }) => index === conflictIndex)
  // A rename's entry does not move a note that these commands have yet to give the old name, so it must not withdraw their moves.
  const commands = [...applied, ...unsent.map(withoutRenameId)].flatMap((each) =>
    metadataCommands(each, isOpenThere),
  )
  const ours = { note: migrated, commands }
  const group = {
    note: theirs.note,
    commands: newCommands(theirs, mine, theirSince),
    hasGaps: !isTraced,
  }
  const repeated = repeatedChanges(ours, group, mine && detailsAt(mine, since))
  if (mine === null || mine.knowsAllAfter(since) || !isTraced || !split.isRelated) return repeated
  const header = { noteId: migrated.id, client: to.selfId, seq: 0, at: migrated.updatedAt }
  return [...untracedChanges(ours, group, header), ...repeated]
}

function withoutRenameId({ renameId: _covering, ...command }: NoteCommand): NoteCommand {
  return command
}

async function readLocal(
  from: LastState,
  migrated: MigratedNote,
): Promise<{ readonly local: LocalNote; readonly mine: NoteSide | null }> {
  const { state, selfId } = from
  const localName = state.members.get(selfId)?.name
  // Phones are not members, so they have no name here. A placeholder is enough, because a window names a phone by its id.
  const nameOf = (id: DeviceId) =>
    state.members.get(id)?.name ?? (isPhoneId(id) ? 'Phone' : undefined)
  const nameAuthor = ({ deviceId, deviceName = nameOf(deviceId) }: Author) =>
    deviceName === undefined || deviceName === localName ? null : { deviceId, deviceName }
  const note = loadedNote(state, migrated.id) ?? null
  const frames = note === null ? [] : await from.frames(migrated.id)
  const pending = from.pending.get(migrated.id) ?? null
  const authorOf = authorIn(state.members)
  const local = localNote({ note, frames, pending, shown: migrated, nameAuthor, authorOf })
  return { local, mine: note && sideOf(note, frames) }
}
