/** Decides which canvases and view specs can become data notes (notes whose text is the file), and which id and metadata such a note gets. */

import {
  type DataKind,
  dataKindField,
  dataKindOfPath,
  splitDataEnding,
} from '../../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../../src-shared/basics/ids.ts'
import { fileNameOf } from '../../../../src-shared/basics/paths.ts'
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import {
  canvasLengthMax,
  emptyCanvas,
  readCanvas,
  writeCanvas,
} from '../../../../src-shared/canvas/canvas.ts'
import { fileKey, type NamedFile, sourceOf } from '../../../../src-shared/files/file.ts'
import { baseLengthMax } from '../../../../src-shared/ipc/views.ts'
import {
  isReadableData,
  linesOfViewSpec,
} from '../../../../src-shared/merging/data-notes/readable.ts'
import { toStoredFields } from '../../../../src-shared/notes/fields.ts'
import { notebookOfPath } from '../../../../src-shared/notes/file-names.ts'
import { inOrder } from '../../../../src-shared/notes/replicated/field-map.ts'
import { textHash } from '../../../../src-shared/notes/replicated/forgetting.ts'
import { titleLengthMax } from '../../../../src-shared/notes/replicated/limits.ts'
import type { Origin } from '../../../../src-shared/notes/replicated/note.ts'
import { onOneLine } from '../../../../src-shared/notes/title.ts'
import type { Creation } from '../../../logic/edits/opening.ts'

type Address = Pick<NamedFile, 'source' | 'path'>

/** In UTF-16 units. A longer file stays an attachment. */
export const dataLengthMax: Record<DataKind, number> = {
  canvas: canvasLengthMax,
  base: baseLengthMax,
}

/** A UTF-16 unit takes at most three bytes. */
export function dataBytesMax(kind: DataKind): number {
  return 3 * dataLengthMax[kind]
}

/** Returns null if the bytes are not UTF-8, or the text is too long. A byte order mark stays in the text. */
export function decodeData(kind: DataKind, bytes: Uint8Array): string | null {
  const text = bytes.length > dataBytesMax(kind) ? null : fromUtf8(bytes)
  return text !== null && text.length <= dataLengthMax[kind] ? text : null
}

/** Whether the text is a valid canvas or view spec, according to the path's extension. */
export function isReadableFile(path: string, text: string | null): text is string {
  const kind = dataKindOfPath(path)
  return kind !== null && text !== null && isReadableData(kind, text)
}

/** The lines of a new view spec: one view, which lists the names of all files. */
const defaultViewSpecLine = /^(?:|views:(?: \[\])?|(?:- )?type: table|order:|- file\.name)$/
/** That view's name is in the user's language, so any counts as given. */
const viewNameLine = /^(?:- )?name: /

/** Whether nobody has written anything in this canvas or view spec. All new ones are alike, so such a text does not tell which one it is. */
export function isDefaultData(kind: DataKind, text: string): boolean {
  if (kind === 'canvas') return readCanvas(text)?.nodes.length === 0
  const lines = linesOfViewSpec(text).map((line) => line.trim())
  const others = lines.filter((line) => !defaultViewSpecLine.test(line))
  return others.length <= 1 && others.every((line) => viewNameLine.test(line))
}

/** What Quire and Obsidian write into a new file. */
const defaultTexts = [
  '',
  '{}',
  '{}\n',
  '{"nodes":[],"edges":[]}',
  writeCanvas(emptyCanvas),
  ...['Table', 'Sicht', '表格'].map((name) => `views:\n  - type: table\n    name: ${name}\n`),
]

/** Like `isDefaultData`, for a version whose text is gone. */
export function isDefaultHash(hash: string): boolean {
  return defaultTexts.some((text) => textHash(text) === hash)
}

/**
 * The ids that earlier notes of this file have used (`given`), and the first unused one. They depend only on the file's address, so devices
 * that convert it independently create the same note. The formula must never change.
 */
export function noteIdsOf(
  file: Address,
  isIdTaken: (id: NoteId) => boolean,
): { readonly given: readonly NoteId[]; readonly next: NoteId } {
  const given: NoteId[] = []
  for (;;) {
    const id = textHash(`data note\n${fileKey(file)}\n${given.length}`).slice(0, 32)
    if (!isIdTaken(id)) return { given, next: id }
    given.push(id)
  }
}

/** Whether this is the id of the first note that was made from a file at this address. */
export function isFirstAt(file: Address, id: NoteId): boolean {
  return noteIdsOf(file, () => false).next === id
}

/**
 * Like `noteIdsOf`, for a note that came from elsewhere and found its id or its path taken. These ids depend on how the note began, so a
 * repeated join, a backup and a phone find it again. The formula must never change.
 */
export function separateIdsOf(
  { origin, createdAt }: { readonly origin: Origin; readonly createdAt: string },
  isIdTaken: (id: NoteId) => boolean,
): ReturnType<typeof noteIdsOf> {
  const { source, path } = originalAddressOf(origin)
  return noteIdsOf({ source, path: `${path}\n${createdAt}\n${origin.imported.text}` }, isIdTaken)
}

/** The address of the file from which a note was made. */
export function originalAddressOf({ imported, path }: Origin): Address {
  return { source: sourceOf(imported.source), path }
}

/** The title, text and metadata with which the file's note is created. */
export function creationOf(
  kind: DataKind,
  { source, path }: Address,
  text: string,
): Omit<Creation, 'at'> {
  return {
    title: titleOfName(splitDataEnding(fileNameOf(path)).stem),
    body: text,
    tags: [],
    fields: inOrder({
      ...toStoredFields({ notebook: notebookOfPath(path) }),
      [dataKindField]: kind,
    }),
    origin: originOf({ source, path, hash: textHash(text) }),
  }
}

export function originOf({ source, path, hash }: Address & Pick<NamedFile, 'hash'>): Origin {
  return { path, bom: false, imported: { source, text: hash, rev: 1 } }
}

export function titleOfName(name: string): string | null {
  return onOneLine(name.slice(0, titleLengthMax).replace(/\p{Surrogate}/gu, '')) || null
}
