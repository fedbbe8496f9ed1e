import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Steps } from '../../../src-shared/basics/time-slices.ts'
import { homeOf } from '../../../src-shared/files/links.ts'
import { isPlainPath } from '../../../src-shared/links/link-spelling.ts'
import { NameTable } from '../../../src-shared/links/name-table.ts'
import { namesOf, pathOf } from '../../../src-shared/links/note-names.ts'
import { textNamesOf } from '../../../src-shared/links/text-names.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { exactPath, nameKey, PathIndex } from '../../../src-shared/markdown/paths.ts'
import { withField } from '../../../src-shared/notes/replicated/field-map.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import { type ExportedNote, type ExportPath, originPath } from './export-paths.ts'

/**
 * Finds links that name a note otherwise than its file: "Plan: May" is exported as `Plan May.md`, a second "Plan" as `Plan (2).md`,
 * and an offline device may have linked to a note by a former name.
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
    const fields = withField(note.names ?? {}, { field: 'notebook', value: note.notebook })
    const title = note.title ?? derivedTitle(note.body, note.origin?.path)
    const { shortNames } = textNamesOf(note.body)
    const names = namesOf({ ...note, fields, title }, { aliases: [], shortNames })
    this.#inQuire.set(names)
    this.#inExport.add({ source: '', path }, note.id)
    const isSame = nameKey(path) === nameKey(pathOf(names) + names.ending)
    if (!isSame && path !== originPath(note)) this.#differing.add(note.id)
    this.#paths.set(note.id, path)
    this.#isAnyDiffering ||= !isSame || names.formerNames.length > 0 || shortNames.length > 0
  }

  /** False if every link to a note works as it is written. */
  get isAnyDiffering(): boolean {
    return this.#isAnyDiffering
  }

  /** The export path of the link's note, if another editor would not find it by the link. Otherwise null. */
  missedPath(link: MarkdownLink, { path, note }: ExportPath<ExportedNote>): string | null {
    const from = this.#inQuire.get(note.id)
    if (from === undefined || link.isLoose || link.path === '') return null
    const isWiki = link.kind === 'wiki'
    const name = { form: isWiki ? 'wiki' : 'markdown', name: link.path } as const
    const meant = this.#inQuire.resolve(from, name)
    if (meant === null) return null
    const { id } = meant.note
    const isByPath = meant.by !== 'title' && meant.by !== 'alias'
    const isPlain = isPlainPath(this.#inQuire, from, name, meant.note)
    if (meant.by !== 'former' && !this.#differing.has(id) && !(isPlain && isByPath)) return null
    // A relative link has to work as a plain path, and not only in editors that search for its name.
    const written = isPlain ? exactPath(link.path) : link.path
    const order = isWiki ? 'root-first' : 'folder-first'
    const found = this.#inExport.find([written, `${written}.md`], homeOf('', path), order)
    return found === id ? null : (this.#paths.get(id) ?? null)
  }
}
