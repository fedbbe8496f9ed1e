/** Which file belongs where in the mirror: the layout of an export, kept current without holding any text. */

import { isDeepStrictEqual } from 'node:util'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { isOfferedAsTemplate } from '../../../src-shared/daily/templates.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { formerNamesIn } from '../../../src-shared/links/note-names.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { type DataFile, isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import { type ExportedFile, exportFiles } from '../../core/note-files/export-files.ts'
import { type ChangedLink, ExportLinks } from '../../core/note-files/export-links.ts'
import {
  type ExportedNote,
  type ExportPath,
  preferredPath,
} from '../../core/note-files/export-paths.ts'
import { outlineOf } from '../../core/note-files/note-outlines.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { copiesAmong, mirrorPaths, type OwnedPath } from './note-paths.ts'

/** Which paths are in use. */
export interface Owners {
  notes(): readonly OwnedPath[]
  /** The address of the attachment that another program put at each path. */
  attachments(): ReadonlyMap<string, string>
  /** See `convertRecords`. */
  convert(
    files: readonly FileRecord[],
    placeAsAttachments: () => ReadonlyMap<string, FileRecord>,
  ): Promise<void>
}

/** Whatever may be the target of a link. It may match too much, and spares a second parse. */
const linkTargets = /\[\[[^\]\n]+|\][(:][^\n]{1,300}?(?=\)|$)/gm

export class Layout {
  readonly #notes: MirroredNotes
  readonly #outlines = new Map<NoteId, ExportedNote>()
  /** Notes with a `quire-note:` address, which is written as the other note's path. */
  readonly #linking = new Set<NoteId>()
  /** Each note's `linkTargets`, folded. */
  readonly #targets = new Map<NoteId, string>()
  /** Notes that their first line names. */
  readonly #untitled = new Set<NoteId>()
  readonly #owners: Owners
  readonly #stale: Set<NoteId>
  #isPlanned = false
  #links = new ExportLinks([], [])
  notePaths: ReadonlyMap<NoteId, string> = new Map()
  #copies: ReadonlyMap<NoteId, readonly string[]> = new Map()
  /** The attachments. */
  files: ReadonlyMap<string, FileRecord> = new Map()
  /** What a link to each path finds: an attachment's hash, or a data note's id. */
  #linked: ReadonlyMap<string, string> = new Map()
  #noteIds: ReadonlyMap<string, NoteId> = new Map()
  /** Notes whose file may be out of date. */
  readonly dirty = new Set<NoteId>()

  constructor(notes: MirroredNotes, owners: Owners) {
    this.#owners = owners
    this.#notes = notes
    this.#stale = new Set(notes.ids())
  }

  noteChanged(id: NoteId): void {
    this.#stale.add(id)
  }

  /** The attachments have changed, or the paths that notes own. */
  filesChanged(): void {
    this.#isPlanned = false
  }

  /** `pause` lets other work run. */
  async update(pause: () => Promise<void>): Promise<void> {
    for (const id of [...this.#stale]) {
      this.#stale.delete(id)
      this.#update(id, await this.#notes.read(id))
      await pause()
    }
    if (this.#isPlanned) return
    this.#isPlanned = true
    const files = [...this.#notes.files().records]
    // The files may tell of a conversion before the notes do.
    for (const { note, state } of files) {
      if (note !== undefined && state === 'active' && !this.#outlines.has(note))
        this.#update(note, await this.#notes.read(note))
    }
    await this.#owners.convert(files, () => this.#placeAsAttachments(files))
    this.#plan(files)
  }

  /** Its path, then those of its copies. */
  pathsOf(id: NoteId): readonly string[] {
    const path = this.notePaths.get(id)
    return path === undefined ? [] : [path, ...(this.#copies.get(id) ?? [])]
  }

  noteAt(path: string): NoteId | undefined {
    return this.#noteIds.get(path)
  }

  /** The path that the note would have if no other note had it. */
  contestedPath(id: NoteId): string | undefined {
    const outline = this.#outlines.get(id)
    const preferred = outline && preferredPath(outline)
    return preferred === this.notePaths.get(id) ? undefined : preferred
  }

  /** Whether the note's first line names it, and gives this title. */
  isNamedBy(id: NoteId, title: string): boolean {
    return this.#untitled.has(id) && this.#outlines.get(id)?.title === title
  }

  isTemplate(id: NoteId): boolean {
    const outline = this.#outlines.get(id)
    return outline !== undefined && isOfferedAsTemplate({ ...outline, trashed: false })
  }

  /** The import sources that have a file at one of these paths: the folder is probably that vault. */
  sourcesAmong(paths: ReadonlySet<string>): ReadonlySet<string> {
    const origins = [...this.#outlines.values()].flatMap(({ origin }) => origin ?? [])
    return new Set(
      origins.filter(({ path }) => paths.has(path)).map(({ imported }) => imported.source),
    )
  }

  has(path: string): boolean {
    return this.#noteIds.has(path) || this.files.has(path)
  }

  textOf(path: string, note: ExportedNote): { text: string; links: ChangedLink[] } {
    return this.#links.textOf({ path, note })
  }

  #update(id: NoteId, note: ExportedNote | null): void {
    const before = this.#outlines.get(id)
    this.#linking.delete(id)
    this.#targets.delete(id)
    this.#untitled.delete(id)
    if (note === null) {
      if (this.#outlines.delete(id)) this.#isPlanned = false
      return
    }
    const markdown = isMarkdown({ note }) ? note.body : ''
    if (note.title === null && note.origin === null) this.#untitled.add(id)
    const outline = { ...outlineOf(note, markdown !== ''), rev: 0, updatedAt: '', tags: [] }
    if (markdown.toLowerCase().includes(noteScheme)) this.#linking.add(id)
    const targets = markdown.match(linkTargets)?.map(decodePercents).join('\n')
    if (targets !== undefined) this.#targets.set(id, copyString(nameKey(targets)))
    this.#outlines.set(id, outline)
    this.dirty.delete(id) // so that it becomes the latest
    this.dirty.add(id)
    if (!isDeepStrictEqual(before, outline)) this.#isPlanned = false
  }

  #placeAsAttachments(files: readonly FileRecord[]): ReadonlyMap<string, FileRecord> {
    const notes = this.#placeNotes(this.#ownedPaths([])).filter(isMarkdown)
    const unmoved = files.filter(({ hasOwnPlace }) => !hasOwnPlace)
    const placed = exportFiles(notes, unmoved, this.#owners.attachments())
    return new Map(placed.map(({ path, file }) => [path, file]))
  }

  #ownedPaths(dataFiles: readonly DataFile[]): readonly OwnedPath[] {
    const addresses = new Map(dataFiles.map((file) => [file.note, addressOf(file)]))
    return this.#owners.notes().map((each) => ({
      ...each,
      // A note that was purged and restored has another id, and takes up its paths again.
      noteId: presentId(each.noteId, (id) => this.#outlines.has(id)),
      address: addresses.get(each.noteId) === each.address ? each.address : undefined,
    }))
  }

  #placeNotes(owned: readonly OwnedPath[]): readonly ExportPath<ExportedNote>[] {
    const taken = [...this.#owners.attachments().keys()].filter(dataKindOfPath)
    return mirrorPaths(this.#outlines.values(), owned, (id) => this.#untitled.has(id), taken)
  }

  /** Links find a data note as a file, so it is placed among the attachments too: at the note's paths, and nowhere else. */
  #placeFiles(
    notes: readonly ExportPath<ExportedNote>[],
    files: readonly FileRecord[],
  ): readonly ExportedFile[] {
    const ofNotes = files
      .filter(isDataFile)
      .flatMap((file) => this.pathsOf(file.note).map((path) => [path, addressOf(file)] as const))
    const records = files.map((file) => (isDataFile(file) ? { ...file, hasOwnPlace: true } : file))
    return exportFiles(notes, records, new Map([...ofNotes, ...this.#owners.attachments()]))
  }

  #plan(files: readonly FileRecord[]): void {
    const owned = this.#ownedPaths(files.filter(isDataFile))
    const notes = this.#placeNotes(owned)
    const pathsBefore = this.notePaths
    const linkedBefore = this.#linked
    this.notePaths = new Map(notes.map(({ path, note }) => [note.id, path]))
    this.#copies = copiesAmong(owned, this.notePaths)
    this.#noteIds = new Map(
      notes.flatMap(({ note: { id } }) => this.pathsOf(id).map((path) => [path, id])),
    )
    const markdown = notes.filter(isMarkdown)
    const placed = this.#placeFiles(markdown, files)
    this.#links = new ExportLinks(markdown, placed)
    this.files = new Map(
      placed.flatMap(({ path, file }) => (isDataFile(file) ? [] : [[path, file]])),
    )
    this.#linked = new Map(placed.map(({ path, file }) => [path, file.note ?? file.hash]))
    const areFilesSame = isDeepStrictEqual(linkedBefore, this.#linked)
    // A link by a former name is written as its note's path, so it changes with that path.
    const formerNames = notes
      .filter(({ path, note }) => (pathsBefore.get(note.id) ?? path) !== path)
      .flatMap(({ note }) => formerNamesIn(note.names ?? {}).map(({ name }) => nameKey(name)))
    for (const [id, targets] of this.#targets) {
      if (formerNames.some((name) => targets.includes(name))) this.dirty.add(id)
    }
    for (const { path, note } of notes) {
      const { id, fileLinks = [] } = note
      const linksMayDiffer = this.#linking.has(id) || (!areFilesSame && fileLinks.length > 0)
      if (linksMayDiffer || pathsBefore.get(id) !== path) this.dirty.add(id)
    }
  }
}

function isMarkdown({ note }: { readonly note: ExportedNote }): boolean {
  return note.dataKind === undefined
}
