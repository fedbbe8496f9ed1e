import type { NoteId } from '../../../src-shared/base/ids.ts'
import { linkKey } from '../../../src-shared/links/name-table.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { ImportState, Origin } from '../../../src-shared/notes/replicated/note.ts'
import { misfit, splice } from '../../../src-shared/notes/replicated/splice.ts'
import type { ManifestEntry } from '../../export/manifest.ts'
import type { MarkdownText } from '../../export/markdown-file.ts'
import { resembles } from '../../matching/resemblance.ts'
import type { SourceFile } from '../importer.ts'

/** An existing note that an imported file may match. */
export interface KnownNote {
  readonly id: NoteId
  readonly origin: Origin | null
  /** The note's export path. */
  readonly path: string
}

export interface KnownFile extends MarkdownText, Pick<SourceFile, 'path' | 'modifiedAt'> {
  readonly source: string
  /** `textHash` of the text. */
  readonly hash: string
  /** The file's manifest entry, if it comes from a Quire export. */
  readonly entry: ManifestEntry | null
  /** The id that follows from the note's id in another app. No other note matches then. */
  readonly keyedId?: NoteId | undefined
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
      if (note.path !== note.origin?.path) this.#byCurrentPath.set(composed(note.path), note)
      if (note.origin === null) continue
      const { path, imported } = note.origin
      add(this.#byName, named(imported.source, path), note)
      add(this.#byPath, composed(path), note)
    }
  }

  has(id: NoteId): boolean {
    return this.#notes.has(id)
  }

  /** Whether a note in any notebook has this file's name, so that links by that name may mean it. */
  hasNameOf(path: string): boolean {
    return this.#linkKeys.has(linkKey(path))
  }

  /**
   * Some zips contain their top folder and some only its contents, so the folder name may be in the source or in the path. A
   * file without a source matches by path; if several sources have that path, the text must match too.
   */
  candidates({ source, path, hash, entry, keyedId }: KnownFile): ReadonlySet<KnownNote> {
    if (keyedId !== undefined) return new Set([this.#notes.get(keyedId) ?? []].flat())
    const name = named(source, path)
    const alone = composed(path)
    const exported = entry === null ? undefined : this.#notes.get(entry.id)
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
    return new Set([...(exported === undefined ? [] : [exported]), ...others])
  }
}

function named(source: string, path: string): string {
  return composed(source === '' ? path : `${source}/${path}`)
}

/** Some systems store names decomposed (NFD), so their zips spell the same name differently. */
function composed(path: string): string {
  return path.normalize('NFC')
}

function add(map: Map<string, KnownNote[]>, key: string, note: KnownNote): void {
  const notes = map.get(key)
  if (notes === undefined) map.set(key, [note])
  else notes.push(note)
}

interface Same {
  readonly id: NoteId
  /** The path at the first import; an export may have changed it to a portable name. */
  readonly path: string
}

export type SameNote =
  /** `isRecorded`: the note's origin needs no update. */
  | (Same & { readonly isChanged: false; readonly isRecorded: boolean })
  /** `base`: the file's text at its last import or export; null if no reachable device has it. */
  | (Same & { readonly isChanged: true; readonly base: string | null })

interface Texts {
  text(id: NoteId): Promise<string | null>
  version(id: NoteId, rev: number): Promise<string | null>
}

/** The existing note that corresponds to the file, or null. */
export async function sameNote(
  file: KnownFile,
  known: KnownFiles,
  texts: Texts,
): Promise<SameNote | null> {
  let changed: SameNote | null = null
  for (const note of known.candidates(file)) {
    const { id, origin } = note
    const path = note.path === file.path ? (origin?.path ?? file.path) : file.path
    const current = await texts.text(id)
    if (current === null) continue
    const isRecorded = origin === null || isAsImported(file, origin)
    if (current === file.text) return { id, path, isChanged: false, isRecorded }
    const isExported = file.entry?.id === id || file.keyedId === id
    // A note written in Quire matches only by title. With different text, the file is a different note.
    if (origin === null && !isExported) continue
    if (origin !== null && isAsImported(file, origin))
      return { id, path, isChanged: false, isRecorded }
    const base = await baseOf(file, note, texts)
    if (base === file.text) return { id, path, isChanged: false, isRecorded: true }
    if (changed === null && (isExported || resembles(base ?? current, file.text))) {
      changed = { id, path, isChanged: true, base }
    }
  }
  return changed
}

function isAsImported({ hash, bom }: KnownFile, origin: Origin): boolean {
  return origin.bom === bom && origin.imported.text === hash
}

/** The merge base: the note's text at export, or else the file's text at its last import. */
async function baseOf(file: KnownFile, note: KnownNote, texts: Texts): Promise<string | null> {
  const { id, origin } = note
  const { entry } = file
  if (entry?.id === id && entry.rev > 0) {
    const text = await texts.version(id, entry.rev)
    // Check the hash, because revision numbers differ between groups.
    if (text !== null && textHash(text) === entry.text) return text
  }
  const { rev, changes }: Pick<ImportState, 'rev' | 'changes'> = origin?.imported ?? { rev: 1 }
  const text = await texts.version(id, rev)
  if (text === null || (changes ?? null) === null) return text
  return misfit(changes ?? [], text) === null ? splice(text, changes ?? []) : text
}
