/** Tells what a write changes in a note's names, and whether that may matter to a link. */
import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { entriesOf } from '../../../src-shared/links/name-entries.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import { type NoteNames, namesOf } from '../../../src-shared/links/note-names.ts'
import { noTextNames, textNamesOf } from '../../../src-shared/links/text-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { displayTitleOf } from '../../../src-shared/notes/title.ts'
import type { Document } from '../../logic/edits/document.ts'
import type { LinkIndex } from '../link-index/link-index.ts'
import { readDocument } from '../link-index/note-reader.ts'
import type { NameChange, NamedNote, NoteNameChange } from './meanings-file.ts'

type NamingState = Pick<Note, 'id' | 'title' | 'origin' | 'fields' | 'createdAt' | 'trashed'>

/** Null: the note does not exist. */
export function namedNoteOf(document: Document): NamedNote | null {
  const note = readDocument(document)
  if (note === null) return null
  const inText = dataKindOf(note.fields) === null ? textNamesOf(document.text) : noTextNames
  return { names: namesOf(note, inText), trashed: note.trashed }
}

/** Of a committed note that has this text. */
export function namedStateOf(state: NamingState, text: string): NamedNote {
  const title = displayTitleOf(state, text)
  const inText = dataKindOf(state.fields) === null ? textNamesOf(text) : noTextNames
  const names = namesOf({ ...state, title, explicitTitle: state.title }, inText)
  return { names, trashed: state.trashed }
}

/** The document as the group has it. */
export function withoutPending(document: Document): Document {
  const { pending } = document
  return { ...document, text: pending.baseText, pending: { ...pending, commands: [] } }
}

export function withoutNames(note: NoteNames): NoteNames {
  return { ...note, ...noTextNames, name: '', title: '', formerNames: [] }
}

export function hashOfNames(note: NamedNote | null): string {
  return textHash(JSON.stringify(note)).slice(0, 16)
}

/** A change that this device has not made, and only undoes to see what a link meant. */
export function inferredChange(
  id: NoteId,
  before: NamedNote | null,
  { step, index }: Pick<NameChange, 'step' | 'index'>,
): NoteNameChange {
  return { kind: 'note', id, before, after: '', step, index, at: '', seen: index ?? 0 }
}

/** A note in Trash has no names, but its own links start at its notebook. */
export function isNameChange(before: NamedNote | null, after: NamedNote | null): boolean {
  if (before === null || after === null) return isListed(before ?? after)
  if (!before.trashed || !after.trashed) return JSON.stringify(before) !== JSON.stringify(after)
  return before.names.folder !== after.names.folder
}

function isListed(note: NamedNote | null): note is NamedNote {
  return note?.trashed === false
}

/** Whether the note is no longer found under a path that it had, not even as a former one. */
export function losesName(before: NamedNote | null, after: NamedNote | null): boolean {
  if (!isListed(before) || !isListed(after)) return false
  const left = new Set(entriesOf(after.names).map(({ path }) => path))
  return entriesOf(before.names).some(({ path }) => !left.has(path))
}

/** Whether another note, also one in Trash, has one of these names. A canvas or a view spec may share its name with an attachment. */
export function sharesName(index: LinkIndex, ...notes: readonly (NamedNote | null)[]): boolean {
  return notes.some(
    (note) =>
      isListed(note) && (note.names.dataKind !== undefined || index.mayShareName(note.names)),
  )
}

/** The key that all spellings of a name share, for notes and files alike. */
export function nameKeyOf(path: string): string {
  return linkKey(path).replace(/ \(\d{1,6}\)(?=\.[^.]+$)/, '')
}

/** The keys of the links that the change may concern. */
export function keysOfChange(index: LinkIndex, change: NameChange): ReadonlySet<string> {
  if (change.kind === 'file') return new Set([nameKeyOf(change.name)])
  const both = [change.before?.names, index.get(change.id)?.names]
  return new Set(both.flatMap((names) => (names ? [...keysOf(names)].map(nameKeyOf) : [])))
}
