/** [I6] Which path each note has in the mirror. */

import { pushTo } from '../../../src-shared/basics/collections.ts'
import { foldCase } from '../../../src-shared/basics/fold.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { fileNameOf, folderOf } from '../../../src-shared/basics/paths.ts'
import { notebookOfPath } from '../../../src-shared/notes/file-names.ts'
import {
  type ExportPath,
  exportPaths,
  fileStemOf,
  foldersOf,
  type NamedNote,
  portableFile,
  preferredPath,
  splitEnding,
} from '../../core/note-files/export-paths.ts'
import { mirrorSource } from '../../logic/matching/mirrored-files.ts'

/** A path that a note has or recently had. */
export interface OwnedPath {
  readonly path: string
  readonly noteId: NoteId
  /** The title that the file's own text gives; null: it is not known. */
  readonly title: string | null
  /** They come after the present paths, the latest first. */
  readonly isFormer?: boolean
  /** [I14] The note had this path as the attachment of this address. It keeps it, whatever its notebook. */
  readonly address?: string | undefined
}

/**
 * A note keeps its path until it is renamed or moved in Quire. The others are placed as in an export, around all owned paths.
 * `isNamedByText`: the note has neither a title nor an original file name, so its first line names it.
 */
export function mirrorPaths<N extends NamedNote>(
  notes: Iterable<N>,
  owned: readonly OwnedPath[],
  isNamedByText: (id: NoteId) => boolean,
  ofAttachments: readonly string[] = [],
): ExportPath<N>[] {
  const byNote = new Map<NoteId, OwnedPath[]>()
  const byFoldedPath = new Map<string, OwnedPath[]>()
  for (const each of owned) {
    pushTo(byFoldedPath, foldCase(each.path), each)
    // Two files may differ only in case, but a former path is not taken up again beside such a one.
    const owner = byFoldedPath.get(foldCase(each.path))?.[0]?.noteId
    if (!each.isFormer || owner === each.noteId) pushTo(byNote, each.noteId, each)
  }
  const kept: ExportPath<N>[] = []
  const others: N[] = []
  for (const note of notes) {
    const own = byNote.get(note.id) ?? []
    const path =
      keptPath(note, own, isNamedByText(note.id)) ?? respelledPath(note, own, byFoldedPath)
    if (path === null) others.push(note)
    else kept.push({ path, note })
  }
  // Another tool may be about to copy the file from the mirror that found it, so such a note needs the same path here.
  const wanted = new Set(others.flatMap((note) => (byNote.has(note.id) ? [] : foundPathOf(note))))
  for (const { path } of kept) wanted.delete(path)
  const placed = new Set([...kept.map(({ note }) => note.id), ...others.map(({ id }) => id)])
  const taken = [
    ...owned.flatMap(({ path, noteId, isFormer }) =>
      wanted.has(path) && (isFormer || placed.has(noteId)) ? [] : path,
    ),
    ...kept.flatMap(({ path }) => foldersOf(path)),
  ]
  return [...kept, ...exportPaths(others, [...taken, ...ofAttachments])]
}

/** The further paths of each canvas or view spec that was, as an attachment, in every folder that links to it. */
export function copiesAmong(
  owned: readonly OwnedPath[],
  paths: ReadonlyMap<NoteId, string>,
): ReadonlyMap<NoteId, readonly string[]> {
  const copies = new Map<NoteId, string[]>()
  for (const { noteId, path, address, isFormer } of owned) {
    if (address !== undefined && !isFormer && paths.get(noteId) !== path)
      pushTo(copies, noteId, path)
  }
  return copies
}

/** The path at which a mirror has found the note's file, if the note still has it. */
function foundPathOf(note: NamedNote): readonly string[] {
  const { origin } = note
  const isThere = origin?.imported.source === mirrorSource && origin.path === preferredPath(note)
  return isThere ? [origin.path] : []
}

function keptPath(
  note: NamedNote,
  owned: readonly OwnedPath[],
  isNamedByText: boolean,
): string | null {
  if (owned.length === 0) return null
  const preferred = preferredPath(note)
  const fitting = owned.find(
    ({ path, title, address }) =>
      address !== undefined ||
      ((folderOf(path) === folderOf(preferred) || notebookOfPath(path) === note.notebook) &&
        ((isNamedByText && title === note.title) || hasNameOf(path, preferred))),
  )
  if (fitting === undefined) return null
  // [I10] A note that has taken over its duplicate's file gives up a numbered one.
  const isNumbered = fitting.address === undefined && hasNameOf(fitting.path, preferred)
  const hasPreferred = owned.some(({ path, isFormer }) => path === preferred && !isFormer)
  return isNumbered && hasPreferred ? preferred : fitting.path
}

/** After a rename that changes only upper and lower case. Null also if another note has a file of that name, in any spelling. */
function respelledPath(
  note: NamedNote,
  own: readonly OwnedPath[],
  byFoldedPath: ReadonlyMap<string, readonly OwnedPath[]>,
): string | null {
  if (own.length === 0) return null
  const preferred = preferredPath(note)
  const alike = byFoldedPath.get(foldCase(preferred)) ?? []
  const isTaken = alike.some(
    ({ noteId, path, isFormer }) => noteId !== note.id && (!isFormer || path === preferred),
  )
  return !isTaken && alike.some((each) => own.includes(each)) ? preferred : null
}

/** Whether the name is the preferred one, but for a number or for characters that some systems reject. */
function hasNameOf(path: string, preferred: string): boolean {
  const stemOf = (name: string) => splitEnding(name).stem.normalize()
  const stem = stemOf(fileNameOf(path))
  return [
    stem.replace(/ \(\d+\)$/, ''),
    stemOf(portableFile(fileNameOf(path))),
    fileStemOf({ title: stem, body: '' }),
  ].includes(stemOf(fileNameOf(preferred)))
}
