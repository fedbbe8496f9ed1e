/**
 * [I70] The title and the tags of another app's note. A field records them as they were at the last import, so that the next one applies
 * only what has changed in that app, and keeps what was changed in Quire.
 */
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { renamedField } from '../../../../src-shared/links/note-names.ts'
import type { FieldMap, FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { tagsMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { hasName } from '../../../../src-shared/notes/scope.ts'
import { derivedTitle } from '../../../../src-shared/notes/title.ts'
import { validTags } from '../../../core/note-files/reading/front-matter-metadata.ts'
import type { Converted } from '../../../core/note-files/reading/note-metadata.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import { settingEdit } from '../../../core/notes/writes/metadata-edit.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { NotePaths } from '../text/note-paths.ts'
import { withoutCounter } from './twins.ts'

const field = 'importedDetails'
const version = '1'
/** The names of `tagsMax` tags would not fit into a field, and a former title is nothing to keep. */
const hashLength = 8

export type NoteDetails = Pick<Note, 'title' | 'tags' | 'fields' | 'origin' | 'updatedAt'>

type ExportedDetails = Pick<Converted, 'key' | 'title' | 'tags'>

/** Hashes. */
interface Recorded {
  readonly title: string
  readonly tags: readonly string[]
}

export interface DetailsUpdate {
  /** The title or the tags change, and not only the record. */
  readonly isChanged: boolean
  readonly edits: readonly MetadataEdit[]
  readonly warnings: readonly Reason[]
  /** Takes the edits back, given the title that the note has by then. */
  undo(title: string | null): readonly MetadataEdit[]
}

/** Without a key, a title may be its file's name with a twin's number, so only a move of the file renames the note. */
export function detailsRecord({ key, title, tags = [] }: ExportedDetails): FieldSetting {
  const hashes = [key === undefined ? null : title, ...tags].map(hashOf)
  return { field, value: [version, ...hashes].join(' ') }
}

/** A title that follows from the text or the file's name stays derived. */
export function explicitTitleOf(title: string | null, text: string, path: string): string | null {
  return title === null || title === derivedTitle(text, path) ? null : title
}

/** `file`: its `path` is the one that the note's origin has after the import. Null if there is nothing to write. */
export function updateDetails(
  note: NoteDetails,
  exported: ExportedDetails,
  file: { readonly path: string; readonly text: string },
): DetailsUpdate | null {
  const recorded = readRecord(note.fields)
  const warnings: Reason[] = []
  const { add, remove } = changedTags(note.tags, exported.tags ?? [], recorded, warnings)
  const isRetitled = recorded !== null && recorded.title !== hashOf(exported.title)
  const isFollowing =
    exported.key !== undefined &&
    (isRetitled || file.path !== note.origin?.path) &&
    !hasOwnTitle(note, recorded)
  const title = isFollowing ? explicitTitleOf(exported.title, file.text, file.path) : note.title
  const record = detailsRecord(exported)
  const isChanged = title !== note.title || add.length + remove.length > 0
  if (!isChanged && record.value === note.fields[field]) return null
  const titleEdits = (to: string | null): MetadataEdit[] =>
    title === note.title ? [] : [{ kind: 'title', title: to }]
  return {
    isChanged,
    edits: [...titleEdits(title), { kind: 'tags', add, remove }, settingEdit(record)],
    warnings,
    undo: (present) => [
      ...(present === title ? titleEdits(note.title) : []),
      { kind: 'tags', add: remove, remove: add },
      settingEdit({ field, value: note.fields[field] ?? null }),
    ],
  }
}

/** Without a record, a tag that the export lacks may have been given in Quire, so none is removed. */
function changedTags(
  present: readonly string[],
  exported: readonly string[],
  recorded: Recorded | null,
  warnings: Reason[],
): { readonly add: readonly string[]; readonly remove: readonly string[] } {
  const wasImported = (tag: string): boolean => recorded?.tags.includes(hashOf(tag)) ?? false
  const remove = present.filter((tag) => wasImported(tag) && !exported.includes(tag))
  const kept = present.filter((tag) => !remove.includes(tag))
  const added = exported.filter((tag) => !wasImported(tag) && !hasName(kept, tag))
  if (added.length === 0 || kept.length + added.length <= tagsMax) return { add: added, remove }
  const fitting = validTags([...kept, ...added], warnings)
  return { add: added.filter((tag) => fitting.includes(tag)), remove }
}

/** Whether the note got its title in Quire. Without a record, the imported title is the one that gave its file's name. */
function hasOwnTitle({ title, fields, origin }: NoteDetails, recorded: Recorded | null): boolean {
  if (fields[renamedField] === true) return true
  if (title === null) return false
  if (recorded !== null) return recorded.title !== hashOf(title)
  const name = withoutCounter(new NotePaths().add('', title))
  return name !== withoutCounter(fileNameOf(origin?.path ?? ''))
}

function readRecord(fields: FieldMap): Recorded | null {
  const [first, title, ...tags] = String(fields[field] ?? '').split(' ')
  return first === version && title !== undefined ? { title, tags } : null
}

function hashOf(name: string | null): string {
  return textHash(name ?? '').slice(0, hashLength)
}
