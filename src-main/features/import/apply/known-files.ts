import { pushTo } from '../../../../src-shared/basics/collections.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { linkKey } from '../../../../src-shared/links/name-table.ts'
import type { ManifestEntry } from '../../../core/note-files/manifest.ts'
import type { MarkdownText } from '../../../core/note-files/markdown-file.ts'
import type { KnownNote } from '../../../core/note-files/reading/known-note.ts'
import type { Converted } from '../../../core/note-files/reading/note-metadata.ts'
import { mirrorSource } from '../../../logic/matching/mirrored-files.ts'
import type { InputFile } from '../importer.ts'

export interface FileName {
  readonly source: string
  readonly path: string
  /** `textHash` of the text. */
  readonly hash: string
}

export interface KnownFile extends FileName, MarkdownText, Pick<InputFile, 'modifiedAt'> {
  /** The file's manifest entry, if it comes from a Quire export. */
  readonly entry: ManifestEntry | null
  /** What the text says about itself, if the reader has found that out. */
  readonly metadata?: Converted | undefined
  /** The id that follows from the note's id in another app. No other note matches then. */
  readonly keyedId?: NoteId | undefined
  /** The path for that note's origin. A twin keeps its own, whatever its number in the export. */
  readonly keyedPath?: string
}

/** An index of the existing notes by source and path. */
export class KnownFiles {
  readonly #notes = new Map<NoteId, KnownNote>()
  readonly #byName = new Map<string, KnownNote[]>()
  readonly #byPath = new Map<string, KnownNote[]>()
  readonly #byCurrentPath = new Map<string, KnownNote>()
  readonly #linkKeys = new Set<string>()

  constructor(notes: Iterable<KnownNote>) {
    for (const note of notes) {
      this.#notes.set(note.id, note)
      this.#linkKeys.add(linkKey(note.path))
      if (note.path !== note.origin?.path) this.#byCurrentPath.set(composeUnicode(note.path), note)
      if (note.origin === null) continue
      const { path, imported } = note.origin
      pushTo(this.#byName, fullNameOf(imported.source, path), note)
      pushTo(this.#byPath, composeUnicode(path), note)
    }
  }

  get all(): Iterable<KnownNote> {
    return this.#notes.values()
  }

  get(id: NoteId | undefined): KnownNote | undefined {
    return id === undefined ? undefined : this.#notes.get(id)
  }

  /** Whether a note in any notebook has this file's name, so that links by that name may mean it. */
  hasNameOf(path: string): boolean {
    return this.#linkKeys.has(linkKey(path))
  }

  /**
   * Some zips contain their top folder and some only its contents, so the folder name may be in the source or in the path. A
   * file without a source matches by path; if several sources have that path, the text must match too.
   */
  at({ source, path, hash }: FileName): ReadonlySet<KnownNote> {
    const name = fullNameOf(source, path)
    const alone = composeUnicode(path)
    const below = this.#byPath.get(name) ?? []
    const isImported = ({ origin }: KnownNote) => origin?.imported.text === hash
    const others = [
      ...(this.#byName.get(name) ?? []),
      ...(this.#byName.get(alone) ?? []),
      ...(source === '' && below.length > 1 ? below.filter(isImported) : below),
      ...[this.#byCurrentPath.get(alone) ?? []].flat(),
    ]
    // If both Unicode forms of the path exist, prefer the exact match.
    const isExact = (note: KnownNote) => Number(note.origin?.path === path)
    others.sort((a, b) => isExact(b) - isExact(a))
    return new Set(others)
  }

  /** The notes that the mirror made from a file with this path. Its folder may have any name. */
  findMirrored({ path }: FileName): readonly KnownNote[] {
    return this.#byName.get(fullNameOf(mirrorSource, path)) ?? []
  }
}

/** [I20] An export numbers equal names anew. So its note can be one with another id only if both came from the same file. */
export function sharesOrigin(
  { origin: own }: KnownNote,
  { origin, imported }: ManifestEntry,
): boolean {
  if (own === null || origin === null) return false
  if (own.imported.text === imported) return true
  const sources = [own.imported.source, origin.source]
  const isUnnamed = sources.includes('') || sources.includes(mirrorSource)
  if (isUnnamed && composeUnicode(own.path) === composeUnicode(origin.path)) return true
  return fullNameOf(own.imported.source, own.path) === fullNameOf(origin.source, origin.path)
}

function fullNameOf(source: string, path: string): string {
  return composeUnicode(source === '' ? path : `${source}/${path}`)
}

/** Some systems store names decomposed (NFD), so their zips spell the same name differently. */
function composeUnicode(path: string): string {
  return path.normalize('NFC')
}
