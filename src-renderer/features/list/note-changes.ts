/** Compares versions of the window's notes, for the pins and saved searches that follow them. */
import type { NoteSummary } from '../../../src-shared/ipc/contract.ts'
import { tagsOf } from '../../../src-shared/notes/scope.ts'
import { type NoteChange, NoteMap, type NotesById } from '../../notes/note-map.ts'

/** A restoration moves its notes in several steps. Moves that are further apart than this are unrelated. */
export const movePauseMs = 10_000

export function changesBetween(from: NotesById, to: NotesById): readonly NoteChange[] {
  return (
    NoteMap.changes(from, to) ??
    [...from.values()].map((before) => ({ before, after: to.get(before.id) }))
  )
}

export function namesOf(
  note: NoteSummary | undefined,
  kind: 'notebook' | 'tag',
): readonly string[] {
  if (note === undefined || note.trashed) return []
  if (kind === 'tag') return tagsOf(note)
  return note.notebook === null ? [] : [note.notebook]
}
