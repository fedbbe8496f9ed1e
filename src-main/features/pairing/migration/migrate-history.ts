/** Migrates single notes to another group with their versions. migrate-notes.ts decides which notes are brought. */
import { dataKindOf } from '../../../../src-shared/base/data-kind.ts'
import { type DeviceId, isPhoneId, type NoteId } from '../../../../src-shared/base/ids.ts'
import type { NoteCommand } from '../../../../src-shared/notes/replicated/command.ts'
import { sha256Hex } from '../../../../src-shared/notes/replicated/sha256.ts'
import { metadataCommands, withoutSender } from '../../../core/notes/repeated-commands.ts'
import type { NoteDraft } from '../../../logic/edits/draft.ts'
import { isFromFile } from '../../../logic/edits/file-creation.ts'
import { authorIn } from '../../../logic/edits/parcels/authors.ts'
import { restorationFields } from '../../../logic/edits/restorations/records.ts'
import { loadedNote } from '../../../logic/replicated/state.ts'
import type { Author } from '../../../storage/history-files/authors.ts'
import { historyWith } from '../../../storage/history-files/note-history.ts'
import type { KnownToGroup } from './known-to-group.ts'
import type { LastState } from './last-state.ts'
import { type LocalNote, localNote } from './local-versions.ts'
import type { NewGroup } from './new-group.ts'
import { commonFirstVersion, commonVersion, replaySince, replayWhole } from './replay.ts'

export interface Sides {
  readonly from: LastState
  readonly to: NewGroup
}

interface Divergence {
  readonly known: KnownToGroup
  readonly since: number
  /** Both groups have the same log up to `since`. */
  readonly isRelated: boolean
}

export type MigratedNote = NoteDraft & { readonly id: NoteId }

/**
 * Creates a note that the group lacks; under a new id, if it was deleted there. Resolves when it is durable. False: a version is
 * too large, and nothing was migrated.
 */
export async function migrateWhole({ from, to }: Sides, draft: MigratedNote): Promise<boolean> {
  const isPurged = to.machine.state.purged.has(draft.id)
  const noteId = isPurged ? sha256Hex(`brought ${draft.id} ${to.selfId}`).slice(0, 32) : draft.id
  if (isPurged && to.documents.isGiven(noteId)) return true // before a crash
  const local = await readLocal(from, draft)
  if (to.documents.isGiven(noteId)) return false
  const pending = replayWhole({ noteId, client: to.selfId }, local, draft)
  if (pending !== null) await to.documents.enqueue(pending)
  return pending !== null
}

/**
 * Adds to the group's note what happened here since the last common version, and the changes of its title, tags, fields and trash
 * after log index `since`. Resolves when it is durable. `text`: those changes are not all known. `nothing`: no common version is.
 */
export async function migrateDiverged(
  { from, to }: Sides,
  draft: MigratedNote,
  { known, since, isRelated }: Divergence,
): Promise<'all' | 'text' | 'nothing'> {
  const { id } = draft
  const local = await readLocal(from, draft)
  const history = await known.history(id)
  const theirs = new Set((await known.commands(id)).map(withoutSender))
  await to.texts.load(id)
  const note = loadedNote(to.machine.state, id)
  if (history === null || note === undefined) return 'nothing'
  const versions = historyWith(history, note)
  const descended = commonVersion(local.versions, versions)
  const common =
    descended ?? (isFromFile(draft) ? commonFirstVersion(local.versions, versions) : null)
  if (common === null) return 'nothing'
  // A whole history is the better witness: a note's share of a rename has no seq of its own.
  const isWhole = history.isComplete && note.historyStart === undefined
  const isMissing = (command: NoteCommand, index: number): boolean => {
    const isCounted = command.seq <= (note.seqs[command.client]?.seq ?? 0)
    return (
      !theirs.has(withoutSender(command)) && (!isCounted || (isWhole && Number.isFinite(index)))
    )
  }
  const isOpenThere = (receipt: number) =>
    receipt <= since && note.conflicts.some(({ index }) => index === receipt)
  // Related groups that have each converted their common canvas hold the same thing, which either may have deleted.
  const isMadeApart = descended === null && !(isRelated && dataKindOf(draft.fields) !== null)
  // Of a note that was made apart from the same file, every change is new. But deleting it here has not deleted the group's.
  const isNew = (command: NoteCommand, index: number) =>
    isMadeApart ? command.kind !== 'note.trash' : index > since
  const metadata = local.steps
    .filter(({ index, command }) => isNew(command, index) && isMissing(command, index))
    .flatMap(({ command }) => metadataCommands(command, isOpenThere))
  const target = { noteId: id, client: to.selfId }
  // The file would have become a new note, had this device known that the other is in the trash.
  if (isMadeApart && note.trashed && !draft.trashed)
    metadata.push({ kind: 'note.restore', ...target, seq: 0, at: draft.updatedAt })
  // The merge needs the records of both groups' restorations.
  const withRecords = { ...note, fields: { ...note.fields, ...restorationFields(draft.fields) } }
  const pending = replaySince(target, local.versions, { note: withRecords, common }, metadata)
  if (pending === null) return 'nothing'
  if (pending.commands.length > 0) await to.documents.enqueue(pending)
  return local.isComplete ? 'all' : 'text'
}

async function readLocal(from: LastState, draft: MigratedNote): Promise<LocalNote> {
  const { state, selfId } = from
  const localName = state.members.get(selfId)?.name
  // A window names a phone by its id.
  const nameOf = (id: DeviceId) =>
    state.members.get(id)?.name ?? (isPhoneId(id) ? 'Phone' : undefined)
  const named = ({ deviceId, deviceName = nameOf(deviceId) }: Author) =>
    deviceName === undefined || deviceName === localName ? null : { deviceId, deviceName }
  const note = loadedNote(state, draft.id) ?? null
  const frames = note === null ? [] : await from.frames(draft.id)
  const pending = from.pending.get(draft.id) ?? null
  return localNote({ note, frames, pending, draft, named, authorOf: authorIn(state.members) })
}
