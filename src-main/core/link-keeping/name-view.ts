/** Resolves links with the present names, or with some notes and files as they were before. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { FileNames } from '../../../src-shared/files/links.ts'
import { type LinkName, NameTable } from '../../../src-shared/links/name-table.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import type { IndexedNotes } from '../link-index/indexed-notes.ts'
import { homeOfNote } from '../notes/note-home.ts'
import { type LinkPlace, type Meaning, meaningOf, rivalInRows } from './meanings.ts'
import type { NamedNote } from './meanings-file.ts'
import { indexedNames } from './name-changes.ts'

type Ports = IndexedNotes & { readonly attachments: { readonly names: FileNames } }

export class NameView {
  /** The notes that are seen in another state than the link index has. Null: the note did not exist. */
  readonly notes = new Map<NoteId, NamedNote | null>()
  readonly files: FileNames
  readonly #ports: Ports
  readonly #names: NameTable
  readonly #trashedNames: NameTable

  constructor(ports: Ports, files: FileNames = ports.attachments.names) {
    this.files = files
    this.#ports = ports
    this.#names = new NameTable(ports.index.names)
    this.#trashedNames = new NameTable(ports.index.trashedNames)
    for (const id of ports.index.heldNames.keys()) this.set(id, indexedNames(ports.index, id))
  }

  set(id: NoteId, note: NamedNote | null): void {
    this.notes.set(id, note)
    this.#names.hide(id)
    this.#trashedNames.hide(id)
    if (note !== null) (note.trashed ? this.#trashedNames : this.#names).set(note.names)
  }

  /** Whether a note that this view has, also in Trash, has one of these names. */
  hasNamesakeOf(note: NamedNote | null): boolean {
    const { names, trashedNames } = this.#ports.index
    const isNew = (id: NoteId): boolean => this.notes.get(id) === null
    return note !== null && [names, trashedNames].some((it) => it.hasNamesakeOf(note.names, isNew))
  }

  /** `id`: the note that holds the link. */
  meaning(id: NoteId, link: MarkdownLink | LinkName): Meaning | undefined {
    return meaningOf(link, this.place(id))
  }

  rivalInRows(id: NoteId, link: MarkdownLink): NoteId | null {
    return link.inView === undefined ? null : rivalInRows(link, this.place(id))
  }

  dependsOnRow(id: NoteId, link: MarkdownLink): boolean {
    return this.rivalInRows(id, link) !== null
  }

  /** What the link opens, or else the note in Trash that it waits for. */
  meaningWithTrash(id: NoteId, link: MarkdownLink | LinkName): Meaning | undefined {
    const place = this.place(id)
    return meaningOf(link, place) ?? meaningOf(link, { ...place, names: this.#trashedNames })
  }

  /** The links of a note in Trash mean what they would if it returned. */
  place(id: NoteId): LinkPlace {
    const { index, notes } = this.#ports
    const own = this.notes.get(id) ?? index.get(id)
    return {
      names: own?.trashed ? this.#names.with([own.names]) : this.#names,
      files: this.files,
      location: own?.names ?? { id, source: '', folder: '' },
      home: homeOfNote(notes.note(id)?.origin ?? null),
    }
  }
}
