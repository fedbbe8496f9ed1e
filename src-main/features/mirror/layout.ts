/** Which file belongs where in the mirror: the layout of an export, kept current without holding any text. */
import { isDeepStrictEqual } from 'node:util'
import type { NoteId } from '../../../src-shared/base/ids.ts'
import type { FileRecord } from '../../../src-shared/files/file.ts'
import { noteScheme } from '../../../src-shared/ipc/note-link.ts'
import { formerNamesIn } from '../../../src-shared/links/note-names.ts'
import { decodePercents } from '../../../src-shared/markdown/destination.ts'
import { nameKey } from '../../../src-shared/markdown/paths.ts'
import { copyString } from '../../../src-shared/notes/evicted-text.ts'
import { presentId } from '../../../src-shared/notes/restored-id.ts'
import { exportFiles } from '../../core/note-files/export-files.ts'
import { type ChangedLink, ExportLinks } from '../../core/note-files/export-links.ts'
import { type ExportedNote, preferredPath } from '../../core/note-files/export-paths.ts'
import { outlineOf } from '../../core/note-files/note-outlines.ts'
import type { MirroredNotes } from './mirrored-notes.ts'
import { mirrorPaths, type OwnedPath } from './note-paths.ts'

/** Which paths are in use. */
export interface Owners {
  notes(): readonly OwnedPath[]
  /** The address of the attachment that another program put at each path. */
  attachments(): ReadonlyMap<string, string>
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
  files: ReadonlyMap<string, FileRecord> = new Map()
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
    if (!this.#isPlanned) this.#plan()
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
    if (note.title === null && note.origin === null) this.#untitled.add(id)
    const outline = { ...outlineOf(note, true), rev: 0, updatedAt: '', tags: [] }
    if (note.body.toLowerCase().includes(noteScheme)) this.#linking.add(id)
    const targets = note.body.match(linkTargets)?.map(decodePercents).join('\n')
    if (targets !== undefined) this.#targets.set(id, copyString(nameKey(targets)))
    this.#outlines.set(id, outline)
    this.dirty.delete(id) // so that it becomes the latest
    this.dirty.add(id)
    if (!isDeepStrictEqual(before, outline)) this.#isPlanned = false
  }

  #plan(): void {
    this.#isPlanned = true
    // A note that was purged and restored has another id, and takes up its paths again.
    const owned = this.#owners
      .notes()
      .map((each) => ({ ...each, noteId: presentId(each.noteId, (id) => this.#outlines.has(id)) }))
    const notes = mirrorPaths(this.#outlines.values(), owned, (id) => this.#untitled.has(id))
    const placed = exportFiles(notes, this.#notes.files().records, this.#owners.attachments())
    const pathsBefore = this.notePaths
    const filesBefore = this.files
    this.#links = new ExportLinks(notes, placed)
    this.notePaths = new Map(notes.map(({ path, note }) => [note.id, path]))
    this.files = new Map(placed.map(({ path, file }) => [path, file]))
    this.#noteIds = new Map(notes.map(({ path, note }) => [path, note.id]))
    const areFilesSame =
      filesBefore.size === placed.length &&
      placed.every(({ path, file }) => filesBefore.get(path)?.hash === file.hash)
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
