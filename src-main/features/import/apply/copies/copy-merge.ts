/** What a phone's copy changes in its note besides the text. Where both sides have changed one thing, the note's stays. */
import { message } from '../../../../../src-shared/i18n/message.ts'
import { formerNamesIn, remembering } from '../../../../../src-shared/links/note-names.ts'
import { noTrashRecord } from '../../../../../src-shared/notes/edited-in-trash.ts'
import { markField } from '../../../../core/note-files/copies/copy-marks.ts'
import type { ManifestEntry } from '../../../../core/note-files/manifest.ts'
import type { Reason } from '../../../../core/note-files/reading/report-lines.ts'
import { detailsOf, differingKeys, editsTo } from '../../../../core/notes/diverged/details.ts'
import { settingEdit } from '../../../../core/notes/writes/metadata-edit.ts'
import type { MetadataEdit } from '../../../../logic/edits/metadata-edits.ts'
import type { ShownNote } from '../../../../logic/edits/shown-note.ts'
import type { Base, Copy } from './copy-base.ts'

export interface CopyMerge {
  readonly isChanged: boolean
  readonly edits: readonly MetadataEdit[]
  /** They take back the edits and the copy's mark. */
  readonly undo: readonly MetadataEdit[]
  readonly warnings: readonly Reason[]
}

export function mergeCopy(
  copy: Copy,
  entry: ManifestEntry,
  base: Base,
  note: ShownNote,
): CopyMerge {
  const { text, details } = copy.shown
  const here = detailsOf(note)
  const bringsText = text !== base.text && text !== note.text
  const isEditedHere = note.text !== base.text && note.text !== text
  const brought = differingKeys(base.details, details).filter((key) => details[key] !== here[key])
  const isDisputed = (key: string): boolean =>
    key === 'trashed' ? !note.trashed && isEditedHere : here[key] !== base.details[key]
  const taken = brought.filter((key) => !isDisputed(key))
  const warnings = brought.filter(isDisputed).map((key) => describeConflict(key, details[key]))
  if (bringsText && note.trashed && !taken.includes('trashed') && !details.trashed)
    warnings.push(message('import.copy-in-trash', 'Its edits were merged into the note in Trash.'))

  const isChanged = bringsText || taken.length > 0
  const lacking = Object.entries(entry.names ?? {}).filter(([field]) => !(field in note.fields))
  const names = remembering(note.fields, formerNamesIn(Object.fromEntries(lacking)))
  const updatedAt = entry.updatedAt > note.updatedAt ? entry.updatedAt : note.updatedAt
  const edits: MetadataEdit[] = [
    ...(taken.includes('trashed') ? [settingEdit(noTrashRecord)] : []),
    ...editsTo(details, taken),
    ...names.map(settingEdit),
    { kind: 'dates', updatedAt },
  ]
  const field = markField(copy.phone)
  const undo = [...editsTo(here, taken), settingEdit({ field, value: note.fields[field] ?? null })]
  return { isChanged, edits: isChanged ? edits : [], undo, warnings }
}

function describeConflict(key: string, value: unknown): Reason {
  if (key === 'trashed')
    return message(
      'import.copy-kept',
      'It is in Trash on the phone, but was edited here, so it stays.',
    )
  return message(
    'import.copy-disputed',
    'Its title, notebook or icon was changed here too, and stays. The phone has “{value}”.',
    { value: String(value ?? '') },
  )
}
