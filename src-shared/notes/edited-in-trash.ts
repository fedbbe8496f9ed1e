/**
 * Tells whether a note in Trash has words that the device which moved it there had not seen. The log cannot tell if the edit came
 * first, so that device records a hash of what it saw in a note field, which every release replicates without knowing it.
 */
import type { NoteCommand } from './replicated/command.ts'
import type { FieldSetting } from './replicated/field-map.ts'
import { textHash } from './replicated/forgetting.ts'
import type { Note } from './replicated/note.ts'
import { isIdle } from './replicated/splice.ts'

export const trashedAsField = 'trashedAs'
const hashLength = 16

/** Goes before the command that moves the note to Trash. */
export function trashRecordOf({
  title,
  text,
}: {
  readonly title: string | null
  readonly text: string
}): FieldSetting {
  const value = textHash(JSON.stringify([title, text])).slice(0, hashLength)
  return { field: trashedAsField, value }
}

/** Goes before a restore: a device that is alone, which records nothing, may move the note to Trash next. */
export const noTrashRecord: FieldSetting = { field: trashedAsField, value: null }

/** True: the note is in Trash because it was moved to another collection. */
export const movedAwayField = 'movedAway'

/** Whether the command only describes a move to Trash, and so is no edit of its own. */
export function isTrashRecord(command: NoteCommand): boolean {
  return command.kind === 'note.set' && [trashedAsField, movedAwayField].includes(command.field)
}

export function isEditedInTrash(note: Note): boolean {
  if (!note.trashed || Object.keys(note.seqs).length < 2) return false
  const recorded = note.fields[trashedAsField]
  if (recorded === undefined) return endsWithEdit(note)
  return recorded !== trashRecordOf({ title: note.title, text: note.body }).value
}

/** Whether the note's last command changed its text. Without a record, only such an edit after the move to Trash can be detected. */
export function endsWithEdit({ recent, index }: Note): boolean {
  const last = recent.at(-1)
  return last?.index === index && !isIdle(last.changes)
}
