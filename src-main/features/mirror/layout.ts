/** Which file belongs where in the mirror: the layout of an export, kept current without holding any text. */

import { isDeepStrictEqual } from 'node:util'
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { asMarkdown } from '../../../src-shared/canvas/projection.ts'
import { isOfferedAsTemplate } from '../../../src-shared/daily/templates.ts'
import { addressOf, type FileRecord } from '../../../src-shared/files/file.ts'
import { noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { keysOf, linkKey } from '../../../src-shared/links/name-table.ts'
import { allLinksOf } from '../../../src-shared/markdown/links.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { portablePath } from '../../../src-shared/notes/file-names.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { type DataFile, isDataFile } from '../../core/attachments/data-notes/data-files.ts'
import { linkedText } from '../../core/link-keeping/anchors.ts'
import { canvasInFolder, canvasInQuire, withNoteLinks } from '../../core/note-files/canvas-links.ts'
import { type ExportedFile, exportFiles } from '../../core/note-files/export-files.ts'
import { ExportLinks } from '../../core/note-files/export-links.ts'
import { namesOfExported, type SavedFile } from '../../core/note-files/export-names.ts'
import {
  type ExportedNote,
  type ExportPath,
  preferredPath,
} from '../../core/note-files/export-paths.ts'
import { encodeMarkdown } from '../../core/note-files/markdown-file.ts'
import { outlineOf } from '../../core/note-files/note-outlines.ts'
import { linksWithViews } from '../../logic/evaluator/view-links.ts'
import { sha256 } from '../../storage/contents/content-file.ts'
import { readGroups } from '../../storage/disk/in-parallel.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { copiesAmong, mirrorPaths, type OwnedPath } from './note-paths.ts'
import type { Base } from './record-codec.ts'
import { Reimported } from './reimported.ts'
import { markdownInQuire } from './translated-links.ts'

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

export class Layout {
  readonly #notes: MirroredNotes
  readonly #outlines = new Map<NoteId, ExportedNote>()
  /** Notes with a `quire-note:` address, which is written as the other note's path. */
  readonly #linking = new Set<NoteId>()
  /** The `linkKey` of each of a note's links, one to a line. */
  readonly #targets = new Map<NoteId, string>()
  /** Notes that their first line names. */
  readonly #untitled = new Set<NoteId>()
  /** The hash of the file of each note without links, from the note's first reading. It spares a start a second one. */
  readonly #firstHashes = new Map<NoteId, string>()
  readonly #owners: Owners
  readonly #reimported: Reimported
  readonly #stale: Set<NoteId>
  #isPlanned = false
  #links = new ExportLinks([], [])
  /** The Markdown notes as `#links` has them. */
  #placed: ReadonlyMap<NoteId, ExportPath<ExportedNote>> = new Map()
  notePaths: ReadonlyMap<NoteId, string> = new Map()
  #copies: ReadonlyMap<NoteId, readonly string[]> = new Map()
  /** The attachments. */
  files: ReadonlyMap<string, FileRecord> = new Map()
  /** What a link to each path finds: an attachment's hash, or a data note's id. */
  #linked: ReadonlyMap<string, string> = new Map()
  #noteIds: ReadonlyMap<string, NoteId> = new Map()
  /** Notes whose file may be out of date. */
  readonly dirty = new Set<NoteId>()
  /** Notes in Trash or purged that may have changed. Whoever has dealt with one removes it. */
  readonly absent = new Set<NoteId>()
  /** The notes that would have each path if no other had it, by `foldName`. */
  #claims = new Map<string, ExportedNote[]>()
  /** For each note, those that claim its path, if there are several. */
  #namesakes: ReadonlyMap<NoteId, readonly ExportedNote[]> = new Map()

  constructor(notes: MirroredNotes, owners: Owners) {
    this.#owners = owners
    this.#notes = notes
    this.#reimported = new Reimported(notes)
    this.#stale = new Set(notes.ids())
  }

  noteChanged(id: NoteId): void {
    this.#stale.add(id)
    this.#reimported.noteChanged(id)
  }

  /** The attachments have changed, or the paths that notes own. */
  filesChanged(): void {
    this.#isPlanned = false
  }

  /** `pause` lets other work run. */
  async update(pause: () => Promise<void>): Promise<void> {
    for (const ids of readGroups([...this.#stale], this.#notes.lengthOf)) {
      for (const id of ids) this.#stale.delete(id)
      const notes = await Promise.all(ids.map((id) => this.#notes.read(id)))
      for (const [at, id] of ids.entries()) {
        this.#update(id, notes[at] ?? null)
        await pause()
      }
    }
    if (this.#isPlanned) return
    this.#isPlanned = true
    const files = [...this.#notes.files().records]
    // The files may tell of a conversion before the notes do.
    for (const { note, state } of files) {
      if (note !== undefined && state === 'active' && !this.#outlines.has(note))
        this.#update(note, await this.#notes.read(note))
    }
    await this.#reimported.update(this.#owners.notes(), this.#outlines.values())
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

  /** The outlines of the notes that would have this path if no other had it. */
  claimantsOf(path: string): readonly ExportedNote[] {
    return this.#claims.get(foldName(portablePath(path))) ?? []
  }

  /** The outlines of the note and of the others that claim its path; none if it is the only one. */
  namesakesOf(id: NoteId): readonly ExportedNote[] {
    return this.#namesakes.get(id) ?? []
  }

  /** Whether the note's first line names it, and gives this title. */
  isNamedBy(id: NoteId, title: string): boolean {
    return this.#untitled.has(id) && this.#outlines.get(id)?.title === title
  }

  /** Whether the note's first line names it, and has changed since its path was planned. */
  isRetitled({ id, body }: ExportedNote): boolean {
    return this.#untitled.has(id) && !this.isNamedBy(id, derivedTitle(body))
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

  /** Gives the hash that the note's file must have, once. Undefined: the note has to be read. */
  takeFirstHash(id: NoteId): string | undefined {
    const hash = this.#firstHashes.get(id)
    this.#firstHashes.delete(id)
    return hash
  }

  textOf(path: string, note: ExportedNote): Base {
    return note.dataKind === 'canvas'
      ? canvasInFolder(this.#links, { path, note })
      : this.#links.textOf({ path, note })
  }

  noteTextOf(text: string, saved: SavedFile, seen: Base): Base {
    const kind = dataKindOfPath(saved.path)
    if (kind === null) return markdownInQuire(this.#links, text, saved, seen)
    if (kind === 'base')
      return { text: withNoteLinks(saved.path, text, seen.links), links: seen.links }
    const outline = this.#outlines.get(saved.noteId ?? '')
    const { source } = outline === undefined ? saved : namesOfExported(outline)
    return canvasInQuire(this.#links, text, { ...saved, source }, seen)
  }

  #update(id: NoteId, note: ExportedNote | null): void {
    const before = this.#outlines.get(id)
    this.#linking.delete(id)
    this.#targets.delete(id)
    this.#untitled.delete(id)
    this.#firstHashes.delete(id)
    if (note === null) {
      this.absent.add(id)
      if (this.#outlines.delete(id)) this.#isPlanned = false
      return
    }
    const markdown = asMarkdown(note.dataKind ?? null, note.body)
    if (note.title === null && note.origin === null) this.#untitled.add(id)
    const parsedLinks = allLinksOf(markdown)
    const outline = {
      ...outlineOf({ ...note, parsedLinks }, true),
      rev: 0,
      updatedAt: '',
      tags: [],
    }
    if (markdown.toLowerCase().includes(noteScheme)) this.#linking.add(id)
    const kind = note.dataKind ?? null
    const links = linksWithViews(linkedText(kind, note.body), kind, parsedLinks)
    const internal = Iterator.from(links).filter((link) => !link.isExternal)
    const targets = [...new Set(internal.map((link) => linkKey(link.path)))]
    if (targets.length > 0) this.#targets.set(id, copyString(targets.join('\n')))
    if (before === undefined && targets.length === 0 && !this.#linking.has(id))
      this.#firstHashes.set(id, sha256(encodeMarkdown(note.body, note.origin?.bom ?? false)))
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
      noteId: presentId(this.#reimported.ownerOf(each), (id) => this.#outlines.has(id)),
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
    this.#findNamesakes()
    const markdown = notes.filter(isMarkdown)
    const placed = this.#placeFiles(markdown, files)
    this.#links = new ExportLinks(markdown, placed)
    this.files = new Map(
      placed.flatMap(({ path, file }) => (isDataFile(file) ? [] : [[path, file]])),
    )
    this.#linked = new Map(placed.map(({ path, file }) => [path, file.note ?? file.hash]))
    const areFilesSame = isDeepStrictEqual(linkedBefore, this.#linked)
    this.#markLinkingNotes(markdown)
    for (const { path, note } of notes) {
      const { id, fileLinks = [] } = note
      const linksMayDiffer = this.#linking.has(id) || (!areFilesSame && fileLinks.length > 0)
      if (linksMayDiffer || pathsBefore.get(id) !== path) this.dirty.add(id)
    }
  }

  #findNamesakes(): void {
    this.#claims = new Map()
    for (const note of this.#outlines.values())
      pushTo(this.#claims, foldName(preferredPath(note)), note)
    const groups = [...this.#claims.values()].filter((notes) => notes.length > 1)
    this.#namesakes = new Map(groups.flatMap((notes) => notes.map(({ id }) => [id, notes])))
  }

  /** [I18] How a link is written depends on all notes that have its name, in Quire or in the folder. */
  #markLinkingNotes(notes: readonly ExportPath<ExportedNote>[]): void {
    const before = this.#placed
    this.#placed = new Map(notes.map((each) => [each.note.id, each]))
    // All notes are still to be written.
    if (before.size === 0) return
    const changed = [
      ...notes.filter((each) => !isNamedAlike(each, before.get(each.note.id))),
      ...[...before.values()].filter((each) => !isNamedAlike(each, this.#placed.get(each.note.id))),
    ]
    const keys = new Set(
      changed.flatMap(({ path, note }) => [linkKey(path), ...keysOf(namesOfExported(note))]),
    )
    for (const [id, targets] of keys.size === 0 ? [] : this.#targets) {
      if (targets.split('\n').some((key) => keys.has(key))) this.dirty.add(id)
    }
  }
}

function isNamedAlike(one: ExportPath<ExportedNote>, other?: ExportPath<ExportedNote>): boolean {
  if (one.path !== other?.path) return false
  return (
    one.note === other.note ||
    isDeepStrictEqual(namesOfExported(one.note), namesOfExported(other.note))
  )
}

function isMarkdown({ note }: { readonly note: ExportedNote }): boolean {
  return note.dataKind === undefined
}
