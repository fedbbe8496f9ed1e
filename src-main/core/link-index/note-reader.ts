/** The notes as this device shows them, for the link index. Evicted texts stay evicted. */

import { dataKindOf } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { deepCopy, packLinks } from '../../../src-shared/links/note-links.ts'
import type { NamingInfo } from '../../../src-shared/links/note-names.ts'
import { noTextNames, type TextNames, textNamesOf } from '../../../src-shared/links/text-names.ts'
import { isLoaded } from '../../../src-shared/notes/evicted-text.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { displayTitleOf } from '../../../src-shared/notes/title.ts'
import { type Document, shownNoteOf } from '../../logic/edits/document.ts'
import { viewLinksIn } from '../../logic/evaluator/view-links.ts'
import type { NotesState } from '../../logic/replicated/state.ts'
import { slowLengthMin, type TextFacts } from '../derived/derive-text.ts'
import type { DerivedCache } from '../derived/derived-cache.ts'
import type { Documents } from '../notes/documents/documents.ts'

export interface ReadNote extends NamingInfo, Pick<Note, 'tags' | 'trashed' | 'updatedAt'> {
  /** Null: the title is derived. */
  readonly explicitTitle: string | null
  /** Null: not in memory. */
  readonly text: string | null
  /** Changes whenever the text does. */
  readonly stamp: number
}

export interface NoteReader {
  ids(): Iterable<NoteId>
  /** Null: there is no such note. */
  note(id: NoteId): ReadNote | null
  /** A promise only if the text has to be read from the disk. Null: there is no such note. */
  text(id: NoteId): string | null | Promise<string>
  /** Like `text`, but of a data note its cards. What is derived refers to this. */
  markdown(id: NoteId): Promise<string | null>
  /** Like `markdown`. Null: the text is not in memory. "": there is no such note. */
  heldText(id: NoteId): string | null
  /** What is derived from the text. A promise only if that takes a disk or a thread. Null: there is no such note. */
  facts(id: NoteId): TextFacts | null | Promise<TextFacts | null>
  /** Whether `facts` takes long, unless they are known. */
  isSlow(id: NoteId): boolean
  /** Resolves when the stored facts are known. Null: they are. */
  load(): Promise<void> | null
  /** Like `facts`, but parses no text. */
  textNames(id: NoteId): TextNames | Promise<TextNames>
}

export interface NoteReaderPorts {
  state(): NotesState
  readonly documents: Pick<Documents, 'pending' | 'pendingCreations'>
  readonly derived: DerivedCache
}

export function createNoteReader({ state, documents, derived }: NoteReaderPorts): NoteReader {
  const read = async (id: NoteId) => (await derived.texts.read(id))?.text ?? ''
  const markdown = async (id: NoteId): Promise<string | null> => {
    const found = await derived.texts.read(id)
    return found && asMarkdown(found.dataKind, found.text)
  }
  const textNames = (id: NoteId): TextNames | Promise<TextNames> => {
    const held = derived.texts.inMemory(id)
    if (held !== null) return held.dataKind === null ? textNamesOf(held.text) : noTextNames
    return (
      derived.load()?.then(() => textNames(id)) ??
      derived.peekFacts(id) ??
      markdown(id).then((text) => textNamesOf(text ?? ''))
    )
  }
  return {
    ids: () => [
      ...state().notes.keys(),
      ...Array.from(documents.pendingCreations(), (d) => d.noteId),
    ],
    note: (id) => {
      const document = documents.pending(id)
      if (document !== null) return readDocument(document)
      const note = state().notes.get(id)
      if (note === undefined) return null
      if (isLoaded(note)) return readLoaded(note)
      return readNote(id, { ...note, displayTitle: note.body.head.title }, null, note.rev)
    },
    text: (id) => {
      const document = documents.pending(id)
      if (document !== null) return document.text
      const note = state().notes.get(id)
      if (note === undefined) return null
      return isLoaded(note) ? note.body : read(id)
    },
    markdown,
    heldText: (id) => {
      const held = derived.texts.inMemory(id)
      if (held !== null) return asMarkdown(held.dataKind, held.text)
      return state().notes.has(id) ? null : ''
    },
    facts: (id) => derived.facts(id),
    isSlow: (id) =>
      ((documents.pending(id)?.text ?? state().notes.get(id)?.body)?.length ?? 0) >= slowLengthMin,
    load: () => derived.load(),
    textNames,
  }
}

/** Nothing is derived from a note that is a view spec, so the names in it are read from its text. */
export function factsToIndex(notes: NoteReader, id: NoteId): ReturnType<NoteReader['facts']> {
  if (dataKindOf(notes.note(id)?.fields) !== 'base') return notes.facts(id)
  return Promise.all([notes.facts(id), notes.text(id)]).then(
    ([facts, yaml]) =>
      facts && { ...facts, viewLinks: deepCopy(packLinks(viewLinksIn(yaml ?? '', 'base'))) },
  )
}

/** Views and renames read every note, and a title takes a parse of the front matter. A changed note is a new object. */
const readLoadedNotes = new WeakMap<Note, ReadNote>()

function readLoaded(note: Note): ReadNote {
  const read = readLoadedNotes.get(note) ?? readNote(note.id, note, note.body, note.rev)
  readLoadedNotes.set(note, read)
  return read
}

/** One edit reads its two documents several times, and each reading derives a title. */
const readDocuments = new WeakMap<Document, ReadNote | null>()

export function readDocument(document: Document): ReadNote | null {
  const note = readDocuments.get(document) ?? readAnew(document)
  readDocuments.set(document, note)
  return note
}

function readAnew(document: Document): ReadNote | null {
  const shown = shownNoteOf(document)
  if (shown === null || shown.purged) return null
  // Versions never repeat; they are negated so that none equals a revision.
  return readNote(document.noteId, shown, document.text, -1 - document.version)
}

type NoteInfo = Pick<
  Note,
  'title' | 'origin' | 'fields' | 'tags' | 'trashed' | 'createdAt' | 'updatedAt'
> & { readonly displayTitle?: string }

function readNote(id: NoteId, metadata: NoteInfo, text: string | null, stamp: number): ReadNote {
  const { title: explicitTitle, origin, fields, tags, trashed, createdAt, updatedAt } = metadata
  const title = explicitTitle ?? metadata.displayTitle ?? displayTitleOf(metadata, text ?? '')
  return {
    id,
    title,
    explicitTitle,
    origin,
    fields,
    tags,
    trashed,
    createdAt,
    updatedAt,
    text,
    stamp,
  }
}
