/** Recreates a note of a backup with its versions, as a join does. [K13] */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import { type FieldMap, withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { sideOf } from '../../core/notes/diverged/note-side.ts'
import { localNote } from '../../core/notes/replaying/local-versions.ts'
import { queueOf, replayVersions, type Target } from '../../core/notes/replaying/replay.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import {
  backupField,
  restorationFields,
  restorationRecord,
  shortHash,
} from '../../logic/edits/restorations/records.ts'
import type { ShownNote } from '../../logic/edits/shown-note.ts'
import { broughtField } from '../../storage/history-files/authors.ts'
import type { OpenedBackup } from './read.ts'

/** A note as it is to be restored. Its links and its name may differ from the backup's. */
export interface BackedUpVersion {
  /** Its id in the backup. */
  readonly from: NoteId
  readonly shown: ShownNote
  readonly pending: PendingNote | null
}

/** Null: a version is too large for one command. */
export async function replayFromBackup(
  backup: OpenedBackup,
  { from, shown, pending }: BackedUpVersion,
  target: Target,
  now: string,
): Promise<PendingNote | null> {
  const note = await backup.note(from)
  const committed = note && sideOf(note, await backup.history(from))
  const restored = { ...shown, fields: ownFields(shown.fields), trashed: false }
  const { client } = target
  const source = { selfId: client, members: backup.state.members, committed, pending }
  const local = localNote({ ...source, shown: restored })
  const [creation, ...later] = replayVersions(target, restored, local)
  // Another device may restore the note too. The first text is then the base of both, and the last is recognized as one [D7].
  const began = { field: backupField, value: shortHash(creation.body) }
  const commands: NoteCommand[] = [
    { ...creation, fields: withField(creation.fields, began) },
    ...later,
  ]
  const last = commands.findLastIndex(({ kind }) => kind === 'note.change')
  const at = commands[last]?.at
  if (at !== undefined) {
    const record = restorationRecord({}, client, shown.text, at)
    commands.splice(last, 0, { kind: 'note.set', ...target, seq: 0, at, merge: 'last', ...record })
  }
  if (later.length > 0)
    commands.push({ kind: 'note.dates', ...target, seq: 0, at: now, updatedAt: shown.updatedAt })
  return queueOf(target, null, commands)
}

/** Without the records of earlier restorations and joins, which would be read as this device's. */
export function ownFields(fields: FieldMap): FieldMap {
  const records = new Set([...Object.keys(restorationFields(fields)), broughtField])
  return Object.fromEntries(Object.entries(fields).filter(([field]) => !records.has(field)))
}
