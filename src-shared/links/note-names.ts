/**
 * The names by which links find a note. What a rename has to remember is kept in note fields, which every release stores and
 * replicates without knowing them.
 */

import { type DataKind, dataKindIn, dataKindOf, splitDataEnding } from '../basics/data-kind.ts'
import type { NoteId } from '../basics/ids.ts'
import { isWallTime } from '../basics/json.ts'
import { fileNameOf } from '../basics/paths.ts'
import { sourceOf } from '../files/file.ts'
import { withSpaces } from '../markdown/wiki-spelling.ts'
import { fieldsWithDefaults } from '../notes/fields.ts'
import { notebookOfPath, splitNoteEnding } from '../notes/file-names.ts'
import { type FieldMap, type FieldSetting, withField } from '../notes/replicated/field-map.ts'
import { textHash } from '../notes/replicated/forgetting.ts'
import type { Note } from '../notes/replicated/note.ts'
import { foldName } from '../notes/scope.ts'
import { noTextNames, type TextNames } from './text-names.ts'

/** A notebook ("" for none) and a name without its ending. */
export interface NotePath {
  readonly folder: string
  readonly name: string
}

export interface FormerName extends NotePath {
  /** When the note got this path. */
  readonly since: string
}

export interface NoteNames extends NotePath, TextNames {
  readonly id: NoteId
  /** The import that the note came from; "" if it was written in Quire. */
  readonly source: string
  readonly ending: string
  readonly dataKind?: DataKind
  readonly title: string
  /** The note has the path that it was imported with, which an export leaves to it. */
  readonly isOriginal: boolean
  /** Since when the note has its path. Of two notes with one path, links find the earlier. */
  readonly since: string
  readonly formerNames: readonly FormerName[]
  /** The name comes from the text's first line. */
  readonly isDerived: boolean
}

/** True: an imported note is named by its title, no longer by its file. */
export const renamedField = 'renamed'
/**
 * Each path has a field of its own, so that concurrent renames do not overwrite each other's. A rename records the new path too:
 * it becomes a former one if a concurrent rename wins.
 */
const formerPrefix = 'former'
/** The oldest are dropped. */
export const formerNamesMax = 32

export type NamingInfo = Pick<Note, 'id' | 'origin' | 'fields' | 'createdAt'> & {
  /** As shown: explicit or derived. */
  readonly title: string
  /** Null: the title is derived. */
  readonly explicitTitle?: string | null
}

const none: readonly never[] = []

export function namesOf(
  note: NamingInfo,
  { aliases, shortNames }: TextNames = noTextNames,
): NoteNames {
  const { id, origin, fields, title, createdAt } = note
  const { name, ending, isFileNamed } = nameParts(note, title)
  const path = { folder: fieldsWithDefaults(fields).notebook ?? '', name }
  const formerNames = formerNamesIn(fields)
  const since = formerNames.find((former) => isPresentPath(path, former))?.since ?? createdAt
  return {
    id,
    source: sourceOf(origin?.imported.source ?? ''),
    folder: path.folder,
    name: path.name,
    ending,
    title,
    isOriginal: isFileNamed && (notebookOfPath(origin?.path ?? '') ?? '') === path.folder,
    since,
    formerNames,
    aliases,
    shortNames,
    isDerived: note.explicitTitle === null && !isFileNamed,
    ...dataKindIn(fields),
  }
}

/** The name that links use, with the file's ending. */
export function noteFileName(note: Pick<Note, 'origin' | 'fields'>, title: string): string {
  const { name, ending } = nameParts(note, title)
  return name + ending
}

function nameParts({ origin, fields }: Pick<Note, 'origin' | 'fields'>, title: string) {
  const kind = dataKindOf(fields)
  const split = kind === null ? splitNoteEnding : splitDataEnding
  const file = origin === null ? null : split(fileNameOf(origin.path))
  const isFileNamed = file !== null && fields[renamedField] !== true
  // The link index keeps these for every note, so equal strings are shared.
  const name = isFileNamed && file.stem !== title ? file.stem : title
  const usual = kind === null ? '.md' : `.${kind}`
  const ending = file === null || file.ending === '' || file.ending === usual ? usual : file.ending
  return { name, ending, isFileNamed }
}

export function pathOf({ folder, name }: NotePath): string {
  return folder === '' ? name : `${folder}/${name}`
}

export function isSamePath(one: NotePath, other: NotePath): boolean {
  return one.folder === other.folder && one.name === other.name
}

/** The name without the characters that a file name cannot hold, as in an export. */
export function fileSpelling(name: string): string {
  return withSpaces(name, /[/\\:*?"<>|]+/g).replace(/^[ .]+|[ .]+$/g, '')
}

/** The field settings that add these paths to a note's former names. */
export function remembering(
  fields: FieldMap,
  paths: readonly FormerName[],
): readonly FieldSetting[] {
  const added = new Map<string, string>()
  for (const path of paths) {
    if (path.name !== '')
      added.set(formerField(path), [path.since, path.folder, path.name].join('\n'))
  }
  const formerFields = Object.keys(fields).filter(
    (field) => isFormerField(field) && !added.has(field),
  )
  // A value starts with its time.
  formerFields.sort((a, b) => (String(fields[a]) < String(fields[b]) ? 1 : -1))
  const dropped = formerFields.slice(Math.max(0, formerNamesMax - added.size))
  return [
    ...dropped.map((field) => ({ field, value: null })),
    ...Array.from(added, ([field, value]) => ({ field, value })),
  ]
}

/** The field settings that take a name out of a note's former names, in whichever notebook it had it. */
export function droppingName(fields: FieldMap, name: string): readonly FieldSetting[] {
  return formerNamesIn(fields)
    .filter((former) => foldName(former.name) === foldName(name))
    .map(droppingPath)
}

export function droppingPath(former: NotePath): FieldSetting {
  return { field: formerField(former), value: null }
}

/** Whether this records the note's present path. Its time orders namesakes. */
export function isPresentPath(note: NotePath, record: NotePath): boolean {
  return foldName(pathOf(record)) === foldName(pathOf(note))
}

/** The fields of a note that is imported from `file`, with the record that it has its path only since then. */
export function recordNamedSince(fields: FieldMap, file: string, since: string): FieldMap {
  const path = {
    folder: fieldsWithDefaults(fields).notebook ?? '',
    name: splitNoteEnding(fileNameOf(file)).stem,
  }
  return remembering(fields, [{ ...path, since }]).reduce(withField, fields)
}

/** The fields that this module keeps, for an export's manifest. */
export function nameFieldsIn(fields: FieldMap): FieldMap {
  const isOurs = (field: string) => field === renamedField || isFormerField(field)
  return Object.fromEntries(Object.entries(fields).filter(([field]) => isOurs(field)))
}

/** Field names hold letters only, so the digits of the hash become capitals. */
function formerField(path: NotePath): string {
  const hash = textHash(foldName(pathOf(path))).slice(0, 16)
  return formerPrefix + hash.replace(/\d/g, (digit) => String.fromCharCode(65 + Number(digit)))
}

export function isFormerField(field: string): boolean {
  return /^former[a-fA-J]{16}$/.test(field)
}

export function formerNamesIn(fields: FieldMap): readonly FormerName[] {
  const names: FormerName[] = []
  for (const field in fields) {
    if (!isFormerField(field)) continue
    const [since = '', folder = '', name = ''] = String(fields[field]).split('\n')
    if (name !== '' && isWallTime(since)) names.push({ since, folder, name })
  }
  return names.length === 0 ? none : names
}
