/** Compares a file with the note that it belongs to. */
import type { NoteId } from '../../../../src-shared/base/ids.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { misfit, splice } from '../../../../src-shared/notes/replicated/splice.ts'
import { mirrorSource } from '../../matching/mirror-twins.ts'
import type { KnownFile, KnownNote } from './known-files.ts'

export interface NoteTexts {
  /** The text including pending edits; null if the note no longer exists. */
  text(id: NoteId): Promise<string | null>
  /** The text at a revision; null if no reachable device has it. */
  version(id: NoteId, rev: number): Promise<string | null>
  /** The newest revision that has this text; null: none is known here. */
  revisionOf?(id: NoteId, text: string): Promise<number | null>
}

export type SameNote = { readonly note: KnownNote } & (
  | /** `isRecorded`: the note's origin needs no update. */
  { readonly isChanged: false; readonly isRecorded: boolean }
  /** `base`: the file's text at its last import or export; null if no reachable device has it. */
  | { readonly isChanged: true; readonly base: string | null }
)

/** Null if the note no longer exists. */
export async function compare(
  file: KnownFile,
  note: KnownNote,
  texts: NoteTexts,
): Promise<SameNote | null> {
  const { id, origin } = note
  const current = await texts.text(id)
  if (current === null) return null
  const isRecorded = origin === null || isAsImported(file, origin)
  if (current === file.text || (origin !== null && isRecorded))
    return { note, isChanged: false, isRecorded }
  const base = (await exportedText(file, note, texts)) ?? (await importedText(note, texts))
  if (base === file.text) return { note, isChanged: false, isRecorded: true }
  // The mirror takes in a file's changes without recording them in the origin.
  if (origin?.imported.source === mirrorSource) {
    const rev = (await texts.revisionOf?.(id, file.text)) ?? 0
    if (rev > origin.imported.rev) return { note, isChanged: false, isRecorded: false }
  }
  // The first text of a note that was written in Quire is the base only of its own export.
  const isExported = file.entry?.id === id || file.keyedId === id
  const first = origin === null && isExported ? await texts.version(id, 1) : null
  if (base === null && first === file.text) return { note, isChanged: false, isRecorded: true }
  return { note, isChanged: true, base: base ?? first }
}

function isAsImported({ hash, bom }: KnownFile, origin: Origin): boolean {
  return origin.bom === bom && origin.imported.text === hash
}

async function exportedText({ entry }: KnownFile, { id }: KnownNote, texts: NoteTexts) {
  if (entry?.id !== id || entry.rev === 0) return null
  const text = await texts.version(id, entry.rev)
  // Check the hash, because revision numbers differ between groups.
  return text !== null && textHash(text) === entry.text ? text : null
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
