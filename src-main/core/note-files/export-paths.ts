import { compareCodeUnits } from '../../../src-shared/basics/compare.ts'
import {
  type DataKind,
  dataKindIn,
  dataKindOfPath,
  splitDataEnding,
} from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { runSteps, type Steps } from '../../../src-shared/basics/time-slices.ts'
import { withinBytes } from '../../../src-shared/basics/utf8.ts'
import { nameFieldsIn, namesOf, renamedField } from '../../../src-shared/links/note-names.ts'
import type { MarkdownLink } from '../../../src-shared/markdown/links.ts'
import { type FieldValues, fieldsWithDefaults } from '../../../src-shared/notes/fields.ts'
import {
  avoidReservedName,
  manifestName,
  notebookOfPath,
  portableName,
  portablePath,
  splitNoteEnding,
} from '../../../src-shared/notes/file-names.ts'
import { normalizePath } from '../../../src-shared/notes/file-path.ts'
import { type FieldMap, withField } from '../../../src-shared/notes/replicated/field-map.ts'
import type { Note } from '../../../src-shared/notes/replicated/note.ts'
import { foldName } from '../../../src-shared/notes/scope.ts'
import { derivedTitle } from '../../../src-shared/notes/title.ts'
import type { PendingNote } from '../../logic/edits/pending.ts'
import { withPendingCommands } from '../../logic/edits/shown-note.ts'
import type { Lineage } from './copies/lineage.ts'
import { checkNotePath } from './markdown-file.ts'

/** The fields of a note needed for export. `body` may be the committed text or include pending edits. */
export type ExportedNote = Pick<
  Note,
  'id' | 'title' | 'body' | 'tags' | 'origin' | 'rev' | 'createdAt' | 'updatedAt'
> &
  FieldValues & {
    /** Set if `body` is a canvas or a view spec, and no Markdown. */
    readonly dataKind?: DataKind
    /** The fields that renames have left; see note-names.ts. */
    readonly names?: FieldMap
    /** Set if the export carries unsent edits: the text that they were made on. */
    readonly base?: string
    /** Set in a phone's zip, which also says whether the note is `trashed`. */
    readonly copy?: Lineage
    readonly trashed?: boolean
    /** In an outline, whose `body` is empty: the links that may name a file. See note-outlines.ts. */
    readonly fileLinks?: readonly string[]
    /** The links of a long `body`, which another thread has parsed. */
    readonly parsedLinks?: Iterable<MarkdownLink> | undefined
  }

/** The note with its pending edits; null if it is trashed or purged. */
export function exportedNote(
  id: NoteId,
  note: Note | null,
  pending: PendingNote | null,
): ExportedNote | null {
  const chosen = chosenNote(id, note, pending)
  return chosen?.trashed === true ? null : chosen
}

/** Like `exportedNote`, for a note that the user selected: it is exported even if trashed. */
export function chosenNote(
  id: NoteId,
  note: Note | null,
  pending: PendingNote | null,
): (ExportedNote & { readonly trashed: boolean }) | null {
  const shown = withPendingCommands(note, pending)
  if (shown === null || shown.purged) return null
  const { text: body, purged: _purged, fields, ...metadata } = shown
  // Only committed text has a revision.
  const rev = note !== null && note.body === body ? note.rev : 0
  return {
    id,
    body,
    rev,
    ...metadata,
    ...fieldsWithDefaults(fields),
    ...namesIn(fields),
    ...dataKindIn(fields),
  }
}

function namesIn(fields: FieldMap): Pick<ExportedNote, 'names'> {
  const names = nameFieldsIn(fields)
  return Object.keys(names).length === 0 ? {} : { names }
}

/** The fields that determine a note's export path. */
export type NamedNote = Pick<
  ExportedNote,
  'id' | 'title' | 'body' | 'origin' | 'notebook' | 'createdAt' | 'names' | 'dataKind'
>

export interface ExportPath<N> {
  readonly path: string
  readonly note: N
}

/** Limit for a file name made from a title, in UTF-8 bytes. Leaves space for a number and the extension within 255 bytes. */
export const titleBytesMax = 200

/**
 * Each note's export path, sorted by path. An imported note keeps its original path unless it was moved or renamed;
 * only names that some system rejects are changed. Other notes go into their notebook's folder, named after their original file
 * or their title. On a collision the note that had the path first wins and the other gets a number: `name (2).md`. Paths
 * are compared case-insensitively, as on most machines. No note is given one of the `taken` paths.
 */
export function exportPaths<N extends NamedNote>(
  notes: Iterable<N>,
  taken: Iterable<string> = [],
): ExportPath<N>[] {
  return runSteps(exportPathsInSteps(notes, taken))
}

export function* exportPathsInSteps<N extends NamedNote>(
  notes: Iterable<N>,
  taken: Iterable<string> = [],
): Steps<ExportPath<N>[]> {
  const claims: { note: N; since: string; preferred: string }[] = []
  const folders = new Set<string>()
  for (const note of notes) {
    const preferred = preferredPath(note)
    claims.push({ note, since: sinceOf(note), preferred })
    for (const folder of foldersOf(preferred)) folders.add(foldName(folder))
    yield
  }
  claims.sort(
    (a, b) => compareCodeUnits(a.since, b.since) || compareCodeUnits(a.note.id, b.note.id),
  )
  const used = new UsedPaths()
  for (const path of taken) used.add(path)
  const paths: ExportPath<N>[] = []
  const late: typeof claims = []
  for (const claim of claims) {
    const { note, preferred } = claim
    const isOriginal = preferred === originalPath(note) && !folders.has(foldName(preferred))
    if (isOriginal && used.add(preferred)) paths.push({ path: preferred, note })
    else late.push(claim)
    yield
  }
  for (const folder of folders) used.add(folder)
  for (const { preferred, note } of late) {
    paths.push({ path: used.addNumbered(preferred), note })
    yield
  }
  return paths.sort((a, b) => compareCodeUnits(a.path, b.path))
}

/** The original path; null if the note was not imported or has moved to another notebook. */
function originalPath(note: NamedNote): string | null {
  const path = originPath(note)
  return path !== null && notebookOfPath(path) === note.notebook ? path : null
}

export function preferredPath(note: NamedNote): string {
  const path = originPath(note)
  const importedName = path?.slice(path.lastIndexOf('/') + 1)
  const isTitled = importedName === undefined || note.names?.[renamedField] === true
  const name = isTitled
    ? fileStemOf(note) + (splitEnding(importedName ?? '').ending || `.${note.dataKind ?? 'md'}`)
    : portableFile(importedName)
  const original = originalPath(note)
  const folders =
    original?.split('/').slice(0, -1).map(portableName) ??
    note.notebook?.split('/').map((title) => fileStemOf({ title, body: '' })) ??
    []
  return [...folders.map(avoidManifestName), name].join('/')
}

/** For the file of any kind of note. */
export function splitEnding(path: string): { stem: string; ending: string } {
  return dataKindOfPath(path) === null ? splitNoteEnding(path) : splitDataEnding(path)
}

/** Like `portableName`, for the file of any kind of note. */
export function portableFile(name: string): string {
  return dataKindOfPath(name) === null ? portableName(name) : portablePath(name)
}

/** A folder at the top cannot have the name of the export's own file. */
function avoidManifestName(folder: string, depth: number): string {
  return depth === 0 && foldName(folder) === manifestName ? `${folder}_` : folder
}

/** Null if the note was written in Quire, or if its path (which may come from another device) fails validation. */
export function originPath({
  origin,
  dataKind,
}: Pick<ExportedNote, 'origin' | 'dataKind'>): string | null {
  if (origin === null) return null
  if (dataKindOfPath(origin.path) !== (dataKind ?? null)) return null
  const checked = dataKind === undefined ? checkNotePath(origin.path) : normalizePath(origin.path)
  return checked.ok && checked.value === origin.path ? origin.path : null
}

/** A portable file name made from the note's title, or "Untitled". Without extension. */
export function fileStemOf({ title, body }: Pick<Note, 'title' | 'body'>): string {
  const clean = (title ?? derivedTitle(body))
    .replace(/[/\\:*?"<>|\p{Cc}\u200b\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]+/gu, ' ')
    .replace(/\s+/gu, ' ')
  // Windows drops spaces and dots at the end, and a dot at the start hides a file elsewhere.
  const name = withinBytes(clean, titleBytesMax).replace(/^[ .]+|[ .]+$/g, '')
  return name === '' ? 'Untitled' : avoidReservedName(name)
}

function sinceOf(note: NamedNote): string {
  if (note.names === undefined) return note.createdAt
  const { names, notebook, title, body, origin } = note
  const fields = withField(names, { field: 'notebook', value: notebook })
  return namesOf({ ...note, fields, title: title ?? derivedTitle(body, origin?.path) }).since
}

export function foldersOf(path: string): string[] {
  const names = path.split('/').slice(0, -1)
  return names.map((_, at) => names.slice(0, at + 1).join('/'))
}

class UsedPaths {
  readonly #folded = new Set<string>()
  /** The next number to try for each name. Avoids quadratic work when many notes have the same title. */
  readonly #numbers = new Map<string, number>()

  /** False if the path was already taken. */
  add(path: string): boolean {
    const { size } = this.#folded
    return this.#folded.add(foldName(path)).size > size
  }

  addNumbered(preferred: string): string {
    const { stem, ending } = splitEnding(preferred)
    const key = foldName(preferred)
    for (let number = this.#numbers.get(key) ?? 1; ; number++) {
      const path = number === 1 ? preferred : `${stem} (${number})${ending}`
      if (!this.add(path)) continue
      this.#numbers.set(key, number + 1)
      return path
    }
  }
}
