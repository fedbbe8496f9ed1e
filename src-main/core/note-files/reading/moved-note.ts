/** Decides a note's notebook after its file has moved. */
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { formerNamesIn, namesOf, remembering } from '../../../../src-shared/links/note-names.ts'
import { validateNotebook } from '../../../../src-shared/notes/fields.ts'
import { notebookOfPath, splitNoteEnding } from '../../../../src-shared/notes/file-names.ts'
import type { FieldSetting } from '../../../../src-shared/notes/replicated/field-map.ts'
import type { KnownNote } from './known-note.ts'

export interface Move {
  readonly settings: readonly FieldSetting[]
  readonly undo: readonly FieldSetting[]
}

export function inNotebook(outer: string | null, inner: string | null): string | null {
  return [outer, inner].filter(Boolean).join('/') || null
}

/**
 * The note follows its file unless it was moved in Quire. No link is rewritten, because the other files bring their own changes;
 * links written in Quire find the note by its former name.
 */
export function followingMove(
  note: KnownNote,
  path: string,
  destination: string | null,
  now: string,
): Move {
  const { id, origin, notebook = null, names = {}, createdAt = now } = note
  const root = rootOf(note, destination)
  const wanted = root === undefined ? notebook : inNotebook(root, notebookOfPath(path))
  const target = validateNotebook(wanted) === null ? wanted : notebook
  const title = splitNoteEnding(fileNameOf(note.path)).stem
  const fields = notebook === null ? names : { ...names, notebook }
  const namesAt = (at: typeof origin) => namesOf({ id, origin: at, fields, title, createdAt })
  const before = namesAt(origin)
  const after = namesAt(origin && { ...origin, path })
  if (target === notebook && before.name === after.name) return { settings: [], undo: [] }
  const paths = [before, { folder: target ?? '', name: after.name, since: now }]
  return {
    settings: [...remembering(names, paths), { field: 'notebook', value: target }],
    undo: target === notebook ? [] : [{ field: 'notebook', value: notebook }],
  }
}

/** The notebook that the note's import went into. Undefined if the note was moved in Quire since. */
export function rootOf(
  {
    origin,
    notebook = null,
    names = {},
  }: Pick<KnownNote, 'notebook' | 'names'> & { readonly origin: { readonly path: string } | null },
  destination: string | null,
): string | null | undefined {
  const folder = notebookOfPath(origin?.path ?? '')
  if (notebook === folder) return null
  if (notebook === inNotebook(destination, folder)) return destination
  if (notebook === null || (folder !== null && !notebook.endsWith(`/${folder}`))) return undefined
  const root = folder === null ? notebook : notebook.slice(0, -folder.length - 1)
  const wasOutside = formerNamesIn(names).some((each) => !`${each.folder}/`.startsWith(`${root}/`))
  return wasOutside ? undefined : root
}
