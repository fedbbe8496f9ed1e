/** Compares a file with the note that it belongs to. */

import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import {
  markedText,
  markField,
  markOf,
  marksIn,
} from '../../../core/note-files/copies/copy-marks.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import {
  importedText,
  type KnownNote,
  type NoteTexts,
} from '../../../core/note-files/reading/known-note.ts'
import type { ImportedFile } from '../../../core/notes/writes/imported-file.ts'
import { settingEdit } from '../../../core/notes/writes/metadata-edit.ts'
import type { MetadataEdit } from '../../../logic/edits/metadata-edits.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'
import type { KnownFile } from './known-files.ts'
import { isUndone } from './undone-exports.ts'

export type SameNote = {
  readonly note: KnownNote
  /** The file is a copy that left Quire, and the note's origin still describes the file that it came from. */
  readonly keepsOrigin?: boolean
  /** The note has taken in a later export. */
  readonly isOutdated?: boolean
  /** Record such a copy in the note, and take that record back. */
  readonly edits?: ImportedFile['edits']
  readonly undo?: readonly MetadataEdit[]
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
  if (current === file.text) return { note, isChanged: false, isRecorded }
  if (origin !== null && isRecorded) {
    // A note that came in an export knows only the hash of its file. From now on it can rebuild the text.
    const isLacking = origin.imported.rev === 1 && (await importedText(note, texts)) === null
    return { note, isChanged: false, isRecorded: !isLacking }
  }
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
 * For an export of an imported note; otherwise null. Recorded as the origin, such a copy would
 * make the next import of the original file take back every edit since the first.
 */
async function compareCopy(
  file: KnownFile,
  note: KnownNote,
  current: string,
  texts: NoteTexts,
): Promise<SameNote | null> {
  const { entry, text } = file
  if (!entry?.origin || note.origin === null) return null
  const known = { note, isChanged: false, isRecorded: true } as const
  if (text === current || isAsImported(file, note.origin)) return known
  const base = await exportedText(file, note, texts)
  if (base === null) return compareForeign(file, entry, note, texts)
  const isKnown = text === base || (await wasTakenIn(file, entry, note, texts))
  return isKnown ? known : { note, isChanged: true, base, keepsOrigin: true }
}

/** An export does not name its group, so those of all other groups share one mark. */
const otherGroups = 'export'

/** Another group's export is merged from the one before it, or else from the vault's file. */
async function compareForeign(
  { text, hash }: KnownFile,
  entry: ManifestEntry,
  note: KnownNote,
  texts: NoteTexts,
): Promise<SameNote> {
  const { id, origin, fields = {} } = note
  const mark = marksIn(fields).find(({ phone }) => phone === otherGroups)
  const known = { note, isChanged: false, isRecorded: true } as const
  if (mark && hash.startsWith(mark.shown.hash)) return known
  if (mark && hash === entry.text && entry.updatedAt < mark.savedAt)
    return { ...known, isOutdated: true }
  const base =
    (mark && (await markedText(id, mark.rev, mark.shown, texts))) ??
    (entry.imported === origin?.imported.text ? await importedText(note, texts) : null) ??
    (await texts.version(id, 1))
  if (base === text) return known
  const field = markField(otherGroups)
  return {
    note,
    isChanged: true,
    base,
    keepsOrigin: true,
    edits: (merged) => [settingEdit(exportMark(entry, text, merged))],
    undo: [settingEdit({ field, value: fields[field] ?? null })],
  }
}

/** The record of an export that a note has taken in. */
export function exportMark(
  { updatedAt }: ManifestEntry,
  text: string,
  merged = { rev: 1, text },
): FieldSetting {
  const shown = { text, details: {} }
  return markOf({ phone: otherGroups, savedAt: updatedAt, log: '', index: 0, shown }, merged)
}

/** Whether the note has had the file's text since it was exported, and no undo has taken that back. */
async function wasTakenIn(
  { text, hash }: KnownFile,
  { id, rev }: ManifestEntry,
  { fields = {} }: KnownNote,
  texts: NoteTexts,
): Promise<boolean> {
  if (isUndone(fields, { rev, hash })) return false
  return rev > 0 && ((await texts.revisionOf?.(id, text)) ?? 0) > rev
}

function isAsImported({ hash, bom }: KnownFile, origin: Origin): boolean {
  return origin.bom === bom && origin.imported.text === hash
}

async function exportedText(
  { entry }: KnownFile,
  { id, fields = {} }: KnownNote,
  texts: NoteTexts,
) {
  if (entry?.id !== id || entry.rev === 0) return null
  // The import of another group's export can give its text the same revision here.
  if (isUndone(fields, { rev: entry.rev, hash: entry.text })) return null
  const text = await texts.version(id, entry.rev)
  // Check the hash, because revision numbers differ between groups.
  return text !== null && textHash(text) === entry.text ? text : null
}
