/** Compares a file with the note that it belongs to. */

import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import { importedText, type NoteTexts } from '../../../core/note-files/reading/known-note.ts'
import { mirrorSource } from '../../../logic/matching/mirror-twins.ts'
import type { KnownFile } from './known-files.ts'

export type SameNote = {
  readonly note: KnownNote
  /** The file is a copy that left Quire, and the note's origin still describes the file that it came from. */
  readonly keepsOrigin?: boolean
} & (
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
  const copy = await compareCopy(file, note, current, texts)
  if (copy !== null) return copy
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

/**
 * For a phone's unsent note, and for this group's export of an imported one; otherwise null. Recorded as the origin, such a copy would
 * make the next import of the original file take back every edit since the first.
 */
async function compareCopy(
  file: KnownFile,
  note: KnownNote,
  current: string,
  texts: NoteTexts,
): Promise<SameNote | null> {
  const { entry, text } = file
  if (entry?.id !== note.id) return null
  const isEditedImport =
    entry.origin !== null && note.origin !== null && !isAsImported(file, note.origin)
  const base = entry.base ?? (isEditedImport ? await exportedText(file, note, texts) : null)
  if (base === null) return null
  const isKnown = text === current || text === base || (await wasTakenIn(file, entry, texts))
  return isKnown
    ? { note, isChanged: false, isRecorded: true }
    : { note, isChanged: true, base, keepsOrigin: true }
}

/** Whether the note has had the file's text since it was exported. */
async function wasTakenIn(
  { text }: KnownFile,
  { id, rev }: ManifestEntry,
  texts: NoteTexts,
): Promise<boolean> {
  return rev > 0 && ((await texts.revisionOf?.(id, text)) ?? 0) > rev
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
