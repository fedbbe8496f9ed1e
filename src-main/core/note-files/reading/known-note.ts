/** A note that a file may belong to, and the texts that it has had. */
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import type { Outcome } from '../../../../src-shared/basics/outcome.ts'
import type { FieldMap } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { misfit, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import type { ApiError } from '../../requests/errors.ts'

/** An existing note that an imported file may match. */
export interface KnownNote {
  readonly id: NoteId
  readonly origin: Origin | null
  /** The note's export path. */
  readonly path: string
  readonly notebook?: string | null
  /** The fields that renames have left. */
  readonly names?: FieldMap
  readonly fields?: FieldMap
  readonly createdAt?: string
}

/** What reading files needs of the notes' history. */
export interface NoteVersions {
  version(id: NoteId, rev: number): Promise<Outcome<{ readonly text: string }, ApiError>>
  revisionOf(id: NoteId, text: string): Promise<number | null>
}

export interface NoteTexts {
  /** The text including pending edits; null if the note no longer exists. */
  text(id: NoteId): Promise<string | null>
  /** The text at a revision; null if no reachable device has it. */
  version(id: NoteId, rev: number): Promise<string | null>
  /** The newest revision that has this text; null: none is known here. */
  revisionOf?(id: NoteId, text: string): Promise<number | null>
}

/** The text of its last import, then the present one if that differs. */
export async function versionsOf(
  note: Pick<KnownNote, 'id' | 'origin'>,
  texts: NoteTexts,
): Promise<readonly string[]> {
  const both = [await importedText(note, texts), await texts.text(note.id)]
  return [...new Set(both)].filter((text) => text !== null)
}

/** The text that the note's file had at its last import. */
export async function importedText(
  { id, origin }: Pick<KnownNote, 'id' | 'origin'>,
  texts: NoteTexts,
): Promise<string | null> {
  if (origin === null) return null
  const { rev, changes, text: hash } = origin.imported
  const text = await texts.version(id, rev)
  if (text !== null && changes === null) return text
  const fits = text !== null && changes && misfit(changes, text) === null
  // A pending note has no revisions, and its numbers change if another device has made the same note.
  for (const each of [fits ? splice(text, changes) : text, await texts.text(id)])
    if (each !== null && textHash(each) === hash) return each
  return null
}
