import { dataKindOfPath } from '../../../src-shared/basics/data-kind.ts'
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import { runStepsInSlices, type Slice } from '../../../src-shared/basics/time-slices.ts'
import { toUtf8 } from '../../../src-shared/basics/utf8.ts'
import { type FileRecord, fileKey } from '../../../src-shared/files/file.ts'
import { FileNames } from '../../../src-shared/files/links.ts'
import { fieldsIn } from '../../../src-shared/notes/fields.ts'
import { manifestName } from '../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import { canvasInFolder } from '../../core/note-files/canvas-links.ts'
import { exportFilesInSteps, formerlyLinkedInSteps } from '../../core/note-files/export-files.ts'
import { ExportLinks } from '../../core/note-files/export-links.ts'
import { type ExportedNote, exportPathsInSteps } from '../../core/note-files/export-paths.ts'
import {
  type FileLineage,
  type ManifestEntry,
  type ManifestFile,
  manifestOf,
} from '../../core/note-files/manifest.ts'
import { encodeMarkdown } from '../../core/note-files/markdown-file.ts'
import { canvasesAmong, textOfFile, withDataNotes } from './data-notes.ts'
import { presentOriginPath } from './former-names.ts'

/** The earliest time that the zip format can store. */
const earliestTime = '1980-01-01T00:00:00.000Z'

export interface ExportInput {
  readonly notes: Iterable<ExportedNote>
  readonly files: ExportedFiles
  /** Loads the note that an outline stands for. */
  whole(note: ExportedNote): Promise<ExportedNote>
  /** Loads a canvas or a view spec that is among the files, but not among the notes. */
  readonly canvas?: (id: NoteId) => Promise<ExportedNote | null>
  readonly slice: Slice
  /** The texts of further files, by their paths. */
  readonly settings?: ReadonlyMap<string, string>
  /** It is not the whole collection, so nothing has to find the files that the notes were imported from. */
  readonly isSelection?: boolean
  /** Given for a phone's zip. */
  readonly lineageOf?: (file: FileRecord) => FileLineage
}

export interface ExportEntry {
  readonly path: string
  readonly mtime: Date
  readonly compress: boolean
  /** Call once for each entry, in their order. */
  content(): Promise<Iterable<Uint8Array> | AsyncIterable<Uint8Array>>
}

/** The files of an export: notes, attachments and the manifest. */
export async function* exportEntries(input: ExportInput): AsyncGenerator<ExportEntry> {
  const { whole, slice, lineageOf } = input
  const all = [...input.notes]
  const notes = all.filter(({ dataKind }) => dataKind === undefined)
  const files = withDataNotes(input.files, all)
  const entries: ManifestEntry[] = []
  const paths = await runStepsInSlices(exportPathsInSteps(notes), slice)
  const placed = await runStepsInSlices(exportFilesInSteps(paths, files.records), slice)
  const linking = new ExportLinks(paths, placed)
  const selected = input.isSelection ? new FileNames(files.records) : null
  const listedNote = (path: string, note: ExportedNote): ExportedNote => {
    const { origin } = note
    if (selected === null || origin === null) return note
    return {
      ...note,
      origin: { ...origin, path: presentOriginPath({ path, note }, origin, selected) },
    }
  }
  for (const { path, note: outline } of paths) {
    await slice()
    const content = async (): Promise<Uint8Array[]> => {
      const note = await whole(outline)
      await runStepsInSlices(linking.prepareFor(note), slice)
      const { text, links } = linking.textOf({ path, note })
      entries.push({
        ...entryOf(path, listedNote(path, note)),
        ...(links.length === 0 ? {} : { links }),
      })
      return [encodeMarkdown(text, note.origin?.bom ?? false)]
    }
    yield { path, mtime: timeOf(outline.updatedAt), compress: true, content }
  }
  const dataNotes = new Map(all.filter(({ dataKind }) => dataKind).map((note) => [note.id, note]))
  /** Records the changed links in `listed`. A canvas or a view spec that is still an attachment stays as it is. */
  const contentOf = async (file: FileRecord, listed: ManifestFile) => {
    const id = dataKindOfPath(file.path) === null ? undefined : file.note
    const dataNote = id && (dataNotes.get(id) ?? (await input.canvas?.(id)))
    if (!dataNote) return files.stream(file)
    const note = { ...dataNote, body: await textOfFile(files, file) }
    await runStepsInSlices(linking.prepareFor(note), slice)
    const exported = { path: listed.path, note }
    const { text, links } =
      note.dataKind === 'base' ? linking.textOf(exported) : canvasInFolder(linking, exported)
    if (links.length > 0) listed.links = [...links]
    return [toUtf8(text)]
  }
  const manifestFiles: ManifestFile[] = []
  const formerPaths = await findLinkedFormerPaths(notes, files, slice)
  for (const { path, file } of placed) {
    await slice()
    const { source, path: name } = file
    const isHere = await files.isHere(file)
    const note = dataNotes.get(file.note ?? '')
    if (note?.copy) entries.push(entryOf(path, note))
    const listed: ManifestFile = {
      path,
      source,
      name,
      ...(formerPaths.has(file) && { formerPaths: formerPaths.get(file) }),
      ...(note?.copy && note.base !== undefined && { base: note.base }),
      ...(lineageOf && { copy: lineageOf(file) }),
      ...(isHere ? {} : { isMissing: true }),
    }
    manifestFiles.push(listed)
    if (!isHere) continue
    // Pictures and videos are already compressed.
    yield { path, mtime: timeOf(file.at), compress: false, content: () => contentOf(file, listed) }
  }
  // The manifest comes last, because its entries are filled while the texts are written.
  const times = paths.map(({ note }) => timeOf(note.updatedAt))
  const mtime = times.reduce((a, b) => (b > a ? b : a), new Date(earliestTime))
  for (const [path, text] of input.settings ?? [])
    yield { path, mtime, compress: true, content: async () => [encodeMarkdown(text, false)] }
  const content = async () => [manifestOf(entries, manifestFiles)]
  yield { path: manifestName, mtime, compress: true, content }
}

/** A rename leaves the links in Trash as they are, and such a note may have been restored since. */
async function findLinkedFormerPaths(
  notes: readonly ExportedNote[],
  files: ExportedFiles,
  slice: Slice,
): Promise<ReadonlyMap<FileRecord, string[]>> {
  const records = [...files.records]
  if (!records.some(({ formerPaths }) => formerPaths?.length)) return new Map()
  const linking = [...notes, ...(await canvasesAmong(files))]
  const linked = await runStepsInSlices(formerlyLinkedInSteps(linking, records), slice)
  const taken = new Set(records.map(fileKey))
  const pathsOf = ({ source, formerPaths = [] }: FileRecord, used: ReadonlySet<string>): string[] =>
    formerPaths.filter((path) => used.has(path) && !taken.has(fileKey({ source, path })))
  return new Map(Array.from(linked, ([file, used]) => [file, pathsOf(file, used)]))
}

function entryOf(path: string, note: ExportedNote): ManifestEntry {
  const { id, rev, body, title, tags, createdAt, updatedAt } = note
  const metadata = { title, tags: [...tags], ...fieldsIn(note), createdAt, updatedAt }
  const origin =
    note.origin === null ? null : { source: note.origin.imported.source, path: note.origin.path }
  return {
    path,
    id,
    rev,
    text: textHash(body),
    ...(note.base !== undefined && { base: note.base }),
    ...(note.copy && { copy: note.copy, trashed: note.trashed }),
    ...metadata,
    origin,
    ...(note.origin && { imported: note.origin.imported.text }),
    ...(note.names && { names: note.names }),
  }
}

function timeOf(at: string): Date {
  const time = Date.parse(at)
  return new Date(Number.isNaN(time) ? earliestTime : time)
}
