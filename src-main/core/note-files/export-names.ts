import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../src-shared/basics/paths.ts'
import type { Steps } from '../../../src-shared/basics/time-slices.ts'
import { homeOf } from '../../../src-shared/files/links.ts'
import { isPlainPath, pathLink, wikiLinkTo } from '../../../src-shared/links/link-spelling.ts'
import {
  type LinkLocation,
  type LinkName,
  NameTable,
} from '../../../src-shared/links/name-table.ts'
import { linkNameOf } from '../../../src-shared/links/note-links.ts'
import { type NoteNames, namesOf, pathOf } from '../../../src-shared/links/note-names.ts'
import { textNamesOf } from '../../../src-shared/links/text-names.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { exactPath, nameKey, PathIndex } from '../../../src-shared/markdown/paths.ts'
import { hasOddSpace, plainSigns } from '../../../src-shared/markdown/wiki-spelling.ts'
import { notebookOfPath, splitNoteEnding } from '../../../src-shared/notes/file-names.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { type ExportedNote, type ExportPath, originPath } from './export-paths.ts'

/** A file that another program has saved in a mirror. */
export interface SavedFile {
  readonly path: string
  /** Null: it becomes a note. */
  readonly noteId: NoteId | null
  /** The import that it belongs to if it becomes a note. */
  readonly source: string
  /** Whether the note's file is at this path now. It may have moved, or not be written yet. */
  isAt(id: NoteId, path: string): boolean
  /** Whether the link leads to a file that has arrived together with this one. */
  leadsToNew?(link: MarkdownLink): boolean
}

/**
 * Finds links that name a note otherwise than its file: "Plan: May" is exported as `Plan May.md`, a second "Plan" as `Plan (2).md`,
 * and an offline device may have linked to a note by a former name. In a mirror, `Plan.md` may even be the file of `[[Plan (2)]]`.
 */
export class ExportNames {
  readonly #inQuire = new NameTable()
  readonly #inExport = new PathIndex<NoteId>()
  readonly #paths = new Map<NoteId, string>()
  /** The notes whose export path differs from their path. */
  readonly #differing = new Set<NoteId>()
  #isAnyDiffering = false

  static *of(notes: readonly ExportPath<ExportedNote>[]): Steps<ExportNames> {
    const names = new ExportNames()
    for (const note of notes) {
      names.#add(note)
      yield
    }
    return names
  }

  #add({ path, note }: ExportPath<ExportedNote>): void {
    const names = namesOfExported(note)
    this.#inQuire.set(names)
    // In Quire a link prefers its own import, of which a folder knows nothing.
    const [namesake] = this.#inExport.findByName(fileNameOf(path))
    this.#isAnyDiffering ||=
      namesake !== undefined && this.#inQuire.get(namesake.item)?.source !== names.source
    this.#inExport.add({ source: '', path }, note.id)
    const isSame = nameKey(path) === nameKey(pathOf(names) + names.ending)
    if (!isSame && path !== originPath(note)) this.#differing.add(note.id)
    this.#paths.set(note.id, path)
    this.#isAnyDiffering ||= !isSame || names.formerNames.length > 0 || names.shortNames.length > 0
    // A link may have the other apostrophe, quotes or space.
    this.#isAnyDiffering ||= hasOddSpace(path + names.title)
    this.#isAnyDiffering ||= /['"]/.test(plainSigns(path + names.title))
  }

  /** False if every link to a note works as it is written. */
  get isAnyDiffering(): boolean {
    return this.#isAnyDiffering
  }

  /** The export path of the link's note, if another editor would not find it by the link. Otherwise null. */
  missedPath(link: MarkdownLink, { path, note }: ExportPath<ExportedNote>): string | null {
    const name = nameOf(link)
    if (name === null) return null
    // No link finds a canvas as a note, so the table lacks it.
    const from = this.#inQuire.get(note.id) ?? namesOfExported({ ...note, body: '' })
    const meant = this.#inQuire.resolve(from, name)
    if (meant === null) return null
    const { id } = meant.note
    const isPlain = isPlainPath(this.#inQuire, from, name, meant.note)
    // A relative link has to work as a plain path, and not only in editors that search for its name.
    const found = this.#find(isPlain ? { ...name, name: exactPath(name.name) } : name, path)
    if (link.inView?.isInSpec && this.#hasForeignNamesake(name, meant.note))
      return this.#paths.get(id) ?? null
    if (found === id) return null
    const isByPath = meant.by !== 'title' && meant.by !== 'alias'
    const isForQuireOnly = meant.by === 'former' || meant.by === 'number' || meant.by === 'id'
    const mustWork = isForQuireOnly || this.#differing.has(id) || (isPlain && isByPath)
    // A link that finds no file may stay as it was imported, but none may lead to another note.
    const isMisleading = (this.#find(name, path) ?? id) !== id
    return mustWork || isMisleading ? (this.#paths.get(id) ?? null) : null
  }

  /** The inverse of `missedPath`: Quire's path for the note of the linked file, if Quire would not find it by the link. Otherwise null. */
  missedName(link: MarkdownLink, saved: SavedFile): string | null {
    const name = nameOf(link)
    const id = name && this.#find(name, saved.path)
    const note = id === null ? undefined : this.#inQuire.get(id)
    if (name === null || note === undefined || saved.leadsToNew?.(link)) return null
    if (!saved.isAt(note.id, this.#paths.get(note.id) ?? '')) return null
    const from = this.#locationOf(saved)
    if (this.#inQuire.resolve(from, name)?.note.id === note.id) return null
    if (name.form === 'wiki' && !name.name.includes('/'))
      return wikiLinkTo(this.#inQuire, from, note)
    const { ending } = splitNoteEnding(name.name)
    return pathLink(this.#inQuire, from, note, { like: name, ending })
  }

  /** Whether a row of a view spec would find another import's note by this name, if its file lay beside that one. */
  #hasForeignNamesake(name: LinkName, { id, source }: NoteNames): boolean {
    return [...this.#inExport.findByName(fileNameOf(this.#paths.get(id) ?? ''))].some(
      ({ item }) =>
        this.#inQuire.get(item)?.source !== source &&
        this.#find(name, this.#paths.get(item) ?? '') !== id,
    )
  }

  #locationOf({ path, noteId, source }: SavedFile): LinkLocation {
    const known = this.#inQuire.get(noteId ?? '')
    if (known !== undefined && this.#paths.get(known.id) === path) return known
    return { id: noteId ?? '', source: known?.source ?? source, folder: notebookOfPath(path) ?? '' }
  }

  /** The note whose file another editor finds by a link in the file at `from`. */
  #find({ form, name }: LinkName, from: string): NoteId | null {
    const order = form === 'wiki' ? 'root-first' : 'folder-first'
    return this.#inExport.find([name, `${name}.md`], homeOf('', from), order)
  }
}

/** Without its aliases, which other editors know as well. */
export function namesOfExported(note: ExportedNote): NoteNames {
  const fields = withField(note.names ?? {}, { field: 'notebook', value: note.notebook })
  const title = note.title ?? derivedTitle(note.body, note.origin?.path)
  const { shortNames } = textNamesOf(note.body)
  return namesOf({ ...note, fields, title }, { aliases: [], shortNames })
}

function nameOf(link: MarkdownLink): LinkName | null {
  return link.path === '' ? null : linkNameOf(link)
}
