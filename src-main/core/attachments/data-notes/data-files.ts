/**
 * Presents each data note (a canvas or a view spec that is stored as a note) as a file with a path and a hash, so that links, views,
 * exports and scripts find it like an attachment. The files include pending edits, and their texts stay in memory.
 */

import { compareCodeUnits } from '../../../../src-shared/basics/compare.ts'
import { dataKindOf, splitDataEnding } from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { toUtf8, utf8Length } from '../../../../src-shared/basics/utf8.ts'
import { type FileRecord, fileKey } from '../../../../src-shared/files/file.ts'
import { kindBytes, typeOf } from '../../../../src-shared/files/media.ts'
import { type NoteNames, type NotePath, namesOf } from '../../../../src-shared/links/note-names.ts'
import { type EvictedNote, isLoaded } from '../../../../src-shared/notes/evicted-text.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import type { Note } from '../../../../src-shared/notes/replicated/note.ts'
import { shownNoteOf } from '../../../logic/edits/document.ts'
import type { NotesState } from '../../../logic/replicated/state.ts'
import type { Content } from '../../../storage/contents/contents.ts'
import { fileStemOf } from '../../note-files/export-paths.ts'
import type { Documents } from '../../notes/documents/documents.ts'
import type { NoteObserver } from '../../notes/note-observer.ts'

export interface DataFilesPorts {
  readonly documents: Pick<Documents, 'pending' | 'pendingCreations'>
  state(): Pick<NotesState, 'notes'>
  readEvicted(notes: readonly EvictedNote[]): AsyncIterable<Note>
  /** Whether an attachment has this `fileKey`. A trashed note with the same path then gets a numbered one. */
  isAttachment(key: string, note: Pick<Note, 'fields'>): boolean
  /** The former paths of the attachment that had this `fileKey`. */
  pathsBefore(key: string): readonly string[]
  /** Called when a note is purged, with all addresses that it has had. */
  onPurging(id: NoteId, addresses: readonly Pick<FileRecord, 'source' | 'path'>[]): void
  changed(): void
}

/** A data note as this device shows it. */
interface Entry
  extends Pick<Note, 'id' | 'title' | 'fields' | 'origin' | 'trashed' | 'createdAt' | 'updatedAt'> {
  readonly text: string
  content: Content | undefined
}

export interface DataFile extends FileRecord {
  readonly note: NoteId
}

/** The files of all data notes, each with a unique path. It is rebuilt lazily after a change. */
interface Layout {
  readonly byKey: ReadonlyMap<string, DataFile>
  readonly byFormerKey: ReadonlyMap<string, DataFile>
  readonly byId: ReadonlyMap<NoteId, DataFile>
}

/** Null: the note does not exist. */
type NoteStates = ReadonlyMap<
  NoteId,
  { readonly names: NoteNames; readonly trashed: boolean } | null
>

export function isDataFile(record: FileRecord | null): record is DataFile {
  return record?.note !== undefined
}

/** The total length, in UTF-16 units, of the former texts that stay readable by their hash. */
export const recentTextsLengthMax = 8_000_000

const detachedPorts: DataFilesPorts = {
  documents: { pending: () => null, pendingCreations: () => [] },
  state: () => ({ notes: new Map() }),
  readEvicted: async function* () {},
  isAttachment: () => false,
  pathsBefore: () => [],
  onPurging: () => undefined,
  changed: () => undefined,
}

export class DataFiles implements NoteObserver {
  readonly #ports: DataFilesPorts
  readonly #entries = new Map<NoteId, Entry>()
  readonly #texts = new WeakMap<FileRecord, string>()
  /** Former texts by hash, oldest first. A reader may be in the middle of one, and a writer may name one as its merge base. */
  readonly #recent = new Map<string, { readonly id: NoteId; readonly text: string }>()
  #recentLength = 0
  #layout: Layout | null = null

  constructor(ports: DataFilesPorts) {
    this.#ports = ports
  }

  /** Builds the files for notes outside a running membership, such as those of a backup. Markdown notes are left out. */
  static from(notes: Iterable<Omit<Entry, 'content'>>): DataFiles {
    const files = new DataFiles(detachedPorts)
    for (const note of notes) {
      if (dataKindOf(note.fields) !== null) files.#set(note.id, note, note.text)
    }
    return files
  }

  /** Call once the pending edits are resumed. */
  async open(): Promise<void> {
    const { state, readEvicted } = this.#ports
    this.reset()
    const evicted = [...state().notes.values()].flatMap((note) =>
      isLoaded(note) || dataKindOf(note.fields) === null ? [] : note,
    )
    if (evicted.length === 0) return
    for await (const note of readEvicted(evicted)) {
      if (state().notes.has(note.id) && !this.#entries.has(note.id))
        this.#set(note.id, note, note.body)
    }
  }

  reset(): void {
    const { state, documents } = this.#ports
    for (const id of [...this.#entries.keys(), ...state().notes.keys()]) this.changed(id)
    for (const { noteId } of documents.pendingCreations()) this.changed(noteId)
  }

  changed(id: NoteId): void {
    const note = this.#ports.state().notes.get(id)
    if (note !== undefined && dataKindOf(note.fields) === null) return
    const document = this.#ports.documents.pending(id)
    const shown = document && shownNoteOf(document)
    if (shown !== null && dataKindOf(shown.fields) !== null && !shown.purged)
      this.#set(id, shown, shown.text)
    else if (note === undefined || shown?.purged) this.purged(id)
    else if (isLoaded(note)) this.#set(id, note, note.body)
  }

  purged(id: NoteId): void {
    const file = this.of(id)
    if (file === null) return
    this.#ports.onPurging(id, [file, ...this.formerAddressesOf(id)])
    this.#entries.delete(id)
    for (const [hash, recent] of this.#recent) if (recent.id === id) this.#forget(hash)
    this.#layout = null
    this.#ports.changed()
  }

  /** Call after the attachments have changed. */
  invalidateLayout(): void {
    this.#layout = null
  }

  get size(): number {
    return this.#entries.size
  }

  records(): Iterable<DataFile> {
    return this.#currentLayout().byId.values()
  }

  /** The records as they would be with these notes in another state. */
  recordsAs(states: NoteStates): Iterable<DataFile> {
    return this.#buildLayout(states).byId.values()
  }

  of(id: NoteId): DataFile | null {
    return this.#entries.has(id) ? (this.#currentLayout().byId.get(id) ?? null) : null
  }

  /** Looks a file up by its `fileKey`. A former path finds it too, unless another note has that path now. */
  at(key: string): DataFile | null {
    if (this.size === 0) return null
    const { byKey, byFormerKey } = this.#currentLayout()
    return byKey.get(key) ?? byFormerKey.get(key) ?? null
  }

  /** The addresses that the note has had before its present one. */
  formerAddressesOf(id: NoteId): readonly Pick<FileRecord, 'source' | 'path'>[] {
    const entry = this.#entries.get(id)
    if (entry === undefined) return []
    const names = namesOfEntry(entry)
    return formerPathsOf(entry, names).map((path) => ({ source: names.source, path }))
  }

  /** The file's text at the time of this record. */
  textOf(file: FileRecord): string | null {
    return this.#texts.get(file) ?? null
  }

  /** Finds the present or a recent text of any data note. */
  textWithHash(hash: string): string | null {
    for (const file of this.records()) if (file.hash === hash) return this.textOf(file)
    return this.#recent.get(hash)?.text ?? null
  }

  /** Keeps a text readable by its hash for a while. */
  remember(id: NoteId, hash: string, text: string): void {
    this.#forget(hash)
    this.#recent.set(hash, { id, text })
    this.#recentLength += text.length
    for (const oldest of this.#recent.keys()) {
      if (this.#recentLength <= recentTextsLengthMax) break
      this.#forget(oldest)
    }
  }

  #forget(hash: string): void {
    this.#recentLength -= this.#recent.get(hash)?.text.length ?? 0
    this.#recent.delete(hash)
  }

  #set(id: NoteId, note: Omit<Entry, 'id' | 'text' | 'content'>, text: string): void {
    const { title, fields, origin, trashed, createdAt, updatedAt } = note
    const before = this.#entries.get(id)
    const content = before?.text === text ? before.content : undefined
    if (before?.content !== undefined && content === undefined)
      this.remember(id, before.content.hash, before.text)
    this.#entries.set(id, {
      id,
      title,
      fields,
      origin,
      trashed,
      createdAt,
      updatedAt,
      text,
      content,
    })
    this.#layout = null
    this.#ports.changed()
  }

  #currentLayout(): Layout {
    this.#layout ??= this.#buildLayout(new Map())
    return this.#layout
  }

  /** Of two notes with one path, the one that had it first keeps it, and the other gets a number, as in an export. */
  #buildLayout(states: NoteStates): Layout {
    const byKey = new Map<string, DataFile>()
    const byFormerKey = new Map<string, DataFile>()
    const byId = new Map<NoteId, DataFile>()
    const claims = [...this.#entries.values()].flatMap((entry) => {
      const state = states.get(entry.id)
      if (state === undefined) return { entry, names: namesOfEntry(entry) }
      return state === null
        ? []
        : { entry: { ...entry, trashed: state.trashed }, names: state.names }
    })
    claims.sort(
      (a, b) =>
        Number(a.entry.trashed) - Number(b.entry.trashed) ||
        compareCodeUnits(a.names.since + a.entry.id, b.names.since + b.entry.id),
    )
    for (const { entry, names } of claims) {
      const keyOf = (path: string): string => fileKey({ source: names.source, path })
      const isTaken = (path: string): boolean =>
        byKey.has(keyOf(path)) || (entry.trashed && this.#ports.isAttachment(keyOf(path), entry))
      const file = this.#recordOf(
        entry,
        names,
        findFreePath(preferredPathOf(entry, names), isTaken),
      )
      byKey.set(fileKey(file), file)
      byId.set(entry.id, file)
      for (const path of formerPathsOf(entry, names)) {
        if (!isTaken(path) && !byFormerKey.has(keyOf(path))) byFormerKey.set(keyOf(path), file)
      }
    }
    return { byKey, byFormerKey, byId }
  }

  #recordOf(entry: Entry, names: NoteNames, path: string): DataFile {
    const { source, isOriginal } = names
    const asAttachment =
      entry.origin === null
        ? []
        : this.#ports.pathsBefore(fileKey({ source, path: entry.origin.path }))
    const { id, text, trashed, updatedAt } = entry
    entry.content ??= {
      hash: textHash(text),
      size: utf8Length(text),
      type: typeOf(toUtf8(text.slice(0, kindBytes))),
    }
    const state = trashed ? 'trashed' : 'active'
    const file: DataFile = {
      source,
      path,
      ...entry.content,
      state,
      client: '',
      at: updatedAt,
      changedAt: 0,
      note: id,
      formerPaths: [...asAttachment, ...formerPathsOf(entry, names)].filter(
        (each) => each !== path,
      ),
      hasOwnPlace: !isOriginal,
    }
    this.#texts.set(file, text)
    return file
  }
}

function namesOfEntry(entry: Entry): NoteNames {
  return namesOf({ ...entry, title: entry.title ?? '' })
}

function preferredPathOf({ origin }: Entry, names: NoteNames): string {
  return names.isOriginal && origin !== null ? origin.path : filePathOf(names, names.ending)
}

function formerPathsOf({ origin }: Entry, { formerNames, ending }: NoteNames): readonly string[] {
  return [
    ...(origin === null ? [] : [origin.path]),
    ...formerNames.map((each) => filePathOf(each, ending)),
  ]
}

function filePathOf({ folder, name }: NotePath, ending: string): string {
  const titles = folder === '' ? [name] : [...folder.split('/'), name]
  return titles.map((title) => fileStemOf({ title, body: '' })).join('/') + ending
}

function findFreePath(preferred: string, isTaken: (path: string) => boolean): string {
  const { stem, ending } = splitDataEnding(preferred)
  let path = preferred
  for (let number = 2; isTaken(path); number++) path = `${stem} (${number})${ending}`
  return path
}
