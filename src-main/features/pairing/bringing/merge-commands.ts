/** Merges our versions and metadata three-way into a note that both groups have [E24]. */
import { dataKindOf } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { lacking } from '../../../core/notes/diverged/lacking.ts'
import {
  detailsAt,
  lastCommonIndex,
  renamesInCreation,
  repeatedChanges,
  untracedChanges,
} from '../../../core/notes/diverged/merge-metadata.ts'
import type { NoteSide } from '../../../core/notes/diverged/note-side.ts'
import { metadataCommands } from '../../../core/notes/diverged/repeated-commands.ts'
import { lastSharedIndex } from '../../../core/notes/diverged/shared-index.ts'
import { localNote } from '../../../core/notes/replaying/local-versions.ts'
import { isFromFile } from '../../../logic/edits/file-creation.ts'
import { authoredCommands } from '../../../logic/edits/parcels/handover.ts'
import type { PendingNote } from '../../../logic/edits/pending.ts'
import { restorationFields } from '../../../logic/edits/restorations/records.ts'
import { historyWith } from '../../../storage/history-files/note-history.ts'
import {
  commonFirstVersion,
  commonVersion,
  lastSharedRev,
  skipMergedVersions,
  versionAtRev,
} from './common-version.ts'
import { restoringEdited } from './deletions.ts'
import type { JoinFacts } from './facts.ts'
import { mayBeOutdated } from './outdated-versions.ts'
import { replaySince } from './replay.ts'

/** The commands of the merge. `isOlder`: the group has had our text. Null: there is no common version, or a version is too large. */
export function mergeCommands(facts: JoinFacts, note: Note, isOlder: boolean): PendingNote | null {
  const { split, theirSide: theirs } = facts
  const { shown, committed: mine } = facts.ours
  if (theirs === null) return null
  const local = localNote(facts.ours)
  const history = historyWith(theirs.history, note)
  const other = { theirs, purged: null, hasOurIndices: true }
  const shared =
    split.isRelated && mine
      ? Math.max(lastSharedIndex(mine, other, split.index), lastCommonIndex(mine, theirs))
      : 0
  const sharedRev = split.isRelated && mine ? lastSharedRev(mine.history, history, shared) : 0
  const descended =
    commonVersion(local.versions, history) ?? versionAtRev(local.versions, sharedRev)
  const mayShareFile = isFromFile(shown) && !isOlder
  const same = descended ?? (mayShareFile ? commonFirstVersion(local.versions, history) : null)
  if (same === null) return null
  const common = skipMergedVersions(local.versions, history, same)
  // Without a common version, the notes were created independently from one file. The exception is a canvas or a view spec that related
  // groups have each converted from their shared attachment: it counts as one note, which either may have deleted.
  const isIndependent =
    descended === null && !(split.isRelated && dataKindOf(shown.fields) !== null)
  // In an unrelated group, the creation of their note stands for an unknown part of our commands.
  const since = split.isRelated || isIndependent ? shared : facts.parentIndex
  // Trashing our own note must not trash theirs.
  const commands = mergedMetadata(facts, theirs, since).filter(
    ({ kind }) => !isIndependent || kind !== 'note.trash',
  )
  const versions = isOlder ? local.versions.slice(0, common.count) : local.versions
  const target = { noteId: shown.id, client: facts.theirs.selfId }
  const header = { ...target, seq: 0, at: shown.updatedAt }
  const ours = { text: isOlder ? common.text : shown.text, trashed: shown.trashed, commands }
  // Had this device known that their independent note is in Trash, it would have made a new note of the file.
  const restoring = restoringEdited(ours, note, isIndependent ? null : common.text, header)
  // The merge needs the records of both groups' restorations.
  const withRecords = { ...note, fields: { ...note.fields, ...restorationFields(shown.fields) } }
  const needsReview = mayBeOutdated(versions.slice(common.count), history, common, facts)
  const group = { note: withRecords, history, common, needsReview }
  return replaySince(target, versions, group, [...commands, ...restoring])
}

/** Our changes of the title, tags and fields that their note lacks. It has our commands up to index `since` of our log. */
function mergedMetadata(facts: JoinFacts, theirs: NoteSide, since: number): readonly NoteCommand[] {
  const { split } = facts
  const { shown, committed: mine, pending: queue } = facts.ours
  const { seqs, conflicts } = theirs.note
  const theirSince = split.isRelated ? since : 0
  const isTraced = theirs.knowsAllAfter(theirSince)
  const isSeqFree = ({ client, seq }: NoteCommand): boolean => seq > (seqs[client]?.seq ?? 0)
  const { committed, pending: unsent } = lacking(
    { side: mine, since, pending: queue && Number.isFinite(since) ? authoredCommands(queue) : [] },
    { side: theirs, hasTaken: (command) => !isSeqFree(command) },
  )
  // A history is more reliable than the seqs: a copy uses them again, and a rename changes a note without consuming one.
  const applied = committed.filter(
    (each) => isTraced || isSeqFree(each) || each.at > (seqs[each.client]?.at ?? ''),
  )
  const isOpenThere = (conflictIndex: number): boolean =>
    conflictIndex <= theirSince && conflicts.some(({ index }) => index === conflictIndex)
  const renamed = renamesInCreation(mine, theirs, facts.renames)
  // A rename's entry does not move a note that these commands have yet to give the old name, so it must not withdraw their moves.
  const commands = [...renamed, ...applied, ...Array.from(unsent, withoutRenameId)].flatMap(
    (each) => metadataCommands(each, isOpenThere),
  )
  const ours = { note: shown, commands }
  const group = {
    note: theirs.note,
    commands: lacking({ side: theirs, since: theirSince }, { side: mine }).committed,
    hasGaps: !isTraced,
  }
  const repeated = repeatedChanges(ours, group, mine && detailsAt(mine, since))
  if (mine === null || mine.knowsAllAfter(since) || !isTraced || !split.isRelated) return repeated
  const header = { noteId: shown.id, client: facts.theirs.selfId, seq: 0, at: shown.updatedAt }
  return [...untracedChanges(ours, group, header), ...repeated]
}

function withoutRenameId({ renameId: _covering, ...command }: NoteCommand): NoteCommand {
  return command
}
