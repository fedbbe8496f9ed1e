/** Edits of other devices that an assistant's change overwrote at a sync. No step shows them, because this device had not seen them. */

import {
  type FieldValues,
  fieldNames,
  fieldsWithDefaults,
} from '../../../src-shared/notes/fields.ts'
import type { NoteCommand } from '../../../src-shared/notes/replicated/command.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { HistoryFrame } from '../../storage/history-files/frames.ts'
import type { NoteRecord } from './note-record.ts'

/** An overwritten title or property is in a conflict record, until somebody reviews it. */
export function hasConflictSince(record: NoteRecord, { note, client }: Document): boolean {
  const conflicts = record.device === client ? (note?.conflicts ?? []) : []
  return conflicts.some(({ index }) => index > record.index)
}

export function setsFields({ steps }: NoteRecord): boolean {
  return steps.some(({ before, after }) => fieldNames.some((name) => before[name] !== after[name]))
}

/** An overwritten field, such as the notebook, is only in the note's history. Returns the values that the assistant's replaced. */
export function overwrittenFields(
  record: NoteRecord,
  document: Document,
  history: readonly HistoryFrame[],
): Partial<FieldValues> {
  if (record.device !== document.client) return {}
  const committed = history.flatMap((frame) =>
    frame.kind === 'step' && frame.index > record.index ? frame.command : [],
  )
  const settings = [...committed, ...document.pending.commands].filter(
    (command) => command.kind === 'note.set',
  )
  const isRecorded = (command: NoteCommand) => record.steps.some(({ at }) => at === command.at)
  const values = fieldNames.flatMap((name) => {
    const ofField = settings.filter(({ field }) => field === name)
    const other = ofField.findLast((command) => !isRecorded(command))
    if (other === undefined || other === ofField.at(-1) || other.client === record.device) return []
    return [[name, fieldsWithDefaults({ [name]: other.value })[name]]]
  })
  return Object.fromEntries(values)
}
