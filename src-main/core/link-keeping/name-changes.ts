/** Tells what a write changes in a note's names, and whether that may matter to a link. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isSameValue } from '../../../src-shared/basics/json.ts'
import { entriesOf } from '../../../src-shared/links/name-entries.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import { namesOf } from '../../../src-shared/links/note-names.ts'
import { noTextNames, textNamesOf } from '../../../src-shared/links/text-names.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { LinkIndex } from '../link-index/link-index.ts'
import { readDocument } from '../link-index/note-reader.ts'
import type { NamedNote } from './meanings-file.ts'

/** Null: the note does not exist. */
export function namedNoteOf(document: Document): NamedNote | null {
  const note = readDocument(document)
  if (note === null) return null
  const inText = dataKindOf(note.fields) === null ? textNamesOf(document.text) : noTextNames
  return { names: namesOf(note, inText), trashed: note.trashed }
}

/** As the group has them. */
export function committedNames(document: Document): NamedNote | null {
  const { pending } = document
  return namedNoteOf({ ...document, text: pending.baseText, pending: { ...pending, commands: [] } })
}

/** Null: the link index does not have the note. A half-typed first line is no name yet. */
export function indexedNames(index: LinkIndex, id: NoteId): NamedNote | null {
  const { names, trashed = false } = index.get(id) ?? {}
  if (names === undefined) return null
  return { names: index.heldNames.has(id) ? { ...names, title: names.name } : names, trashed }
}

/** A note in Trash has no names, but its own links start at its notebook. */
export function isNameChange(before: NamedNote | null, after: NamedNote | null): boolean {
  if (before === null || after === null) return isListed(before ?? after)
  if (before.trashed !== after.trashed) return true
  return after.trashed ? isMove(before, after) : !isSameValue(before.names, after.names)
}

function isListed(note: NamedNote | null): note is NamedNote {
  return note?.trashed === false
}

/**
 * Whether the change may give a link another meaning: the note has moved, or it has lost or shares a name that links use, also with a
 * note in Trash. A canvas or a view spec may share its name with an attachment. Answers at once, and errs towards true.
 */
export function mayRedirect(
  index: LinkIndex,
  before: NamedNote | null,
  after: NamedNote | null,
): boolean {
  const names = [before, after].flatMap((note) => note?.names ?? [])
  if (isMove(before, after) || names.some(({ dataKind }) => dataKind !== undefined)) return true
  if (!index.mayBeLinked(names)) return false
  return losesName(before, after) || names.some((each) => index.mayShareName(each))
}

export function isMove(before: NamedNote | null, after: NamedNote | null): boolean {
  return before !== null && after !== null && before.names.folder !== after.names.folder
}

/** Whether the note is no longer found under a path that it had, not even as a former one. Trash takes no path away, since links wait for it. */
export function losesName(before: NamedNote | null, after: NamedNote | null): boolean {
  if (!isListed(before) || !isListed(after)) return false
  const left = new Set(entriesOf(after.names).map(({ path }) => path))
  return entriesOf(before.names).some(({ path }) => !left.has(path))
}

/** The key that all spellings of a name share, for notes and files alike. */
export function nameKeyOf(path: string): string {
  return linkKey(path).replace(/ \(\d{1,6}\)(?=\.[^.]+$)/, '')
}

/** The keys of the links that may mean one of these. */
export function keysOfNotes(...notes: readonly (NamedNote | null)[]): readonly string[] {
  return notes.flatMap((note) => (note === null ? [] : [...keysOf(note.names)].map(nameKeyOf)))
}
