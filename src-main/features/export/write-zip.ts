import { Readable } from 'node:stream'
import { ZipFile } from 'yazl'
import { runStepsInSlices, type Slice } from '../../../src-shared/base/time-slices.ts'
import { fieldsIn } from '../../../src-shared/notes/fields.ts'
import { manifestName } from '../../../src-shared/notes/file-names.ts'
import { textHash } from '../../../src-shared/notes/replicated/forgetting.ts'
import type { FilesOut } from '../../core/attachments/exported-files.ts'
import { exportFilesInSteps } from '../../core/note-files/export-files.ts'
import { ExportLinks } from '../../core/note-files/export-links.ts'
import { type ExportedNote, exportPathsInSteps } from '../../core/note-files/export-paths.ts'
import {
  type ManifestEntry,
  type ManifestFile,
  manifestOf,
} from '../../core/note-files/manifest.ts'
import { encodedMarkdown } from '../../core/note-files/markdown-file.ts'

/** The earliest time that the zip format can store. */
const earliestTime = '1980-01-01T00:00:00.000Z'

const noFiles: FilesOut = {
  records: [],
  isHere: async () => false,
  stream: () => Readable.from([]),
}

/** Streams the notes and their attachments as a zip, with backpressure: only one chunk is in memory at a time. */
export async function* zipOfNotes(
  notes: Iterable<ExportedNote>,
  files: FilesOut = noFiles,
  whole: Filling['whole'] = async (note) => note,
  slice: Slice = () => null,
): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile()
  const output = Readable.from(zip.outputStream)
  zip.on('error', (cause: Error) => output.destroy(cause))
  const isOver = () => output.destroyed
  fill(zip, { notes, files, whole, slice, isOver }).catch((cause: Error) => output.destroy(cause))
  // The zip's directory comes at once, as a chunk for each file.
  for await (const chunk of output) {
    yield chunk
    await slice()
  }
}

interface Filling {
  readonly notes: Iterable<ExportedNote>
  readonly files: FilesOut
  /** Loads the note that an outline stands for. */
  whole(note: ExportedNote): Promise<ExportedNote>
  readonly slice: Slice
  /** The consumer has stopped reading. */
  isOver(): boolean
}

async function fill(zip: ZipFile, { notes, files, whole, slice, isOver }: Filling): Promise<void> {
  const entries: ManifestEntry[] = []
  const paths = await runStepsInSlices(exportPathsInSteps(notes), slice)
  const placed = await runStepsInSlices(exportFilesInSteps(paths, files.records), slice)
  const linking = new ExportLinks(paths, placed)
  for (const { path, note: outline } of paths) {
    await slice()
    if (isOver()) return
    const mtime = timeOf(outline.updatedAt)
    const bytes = async (): Promise<Uint8Array> => {
      const note = await whole(outline)
      await runStepsInSlices(linking.prepareFor(note), slice)
      const { text, links } = linking.textOf({ path, note })
      entries.push({ ...entryOf(path, note), ...(links.length === 0 ? {} : { links }) })
      return encodedMarkdown(text, note.origin?.bom ?? false)
    }
    zip.addReadStreamLazy(path, { mtime, mode: 0o100644 }, (ready) => {
      bytes().then(
        (all) => ready(null, Readable.from([all])),
        (cause) => zip.emit('error', cause),
      )
    })
  }
  const manifestFiles: ManifestFile[] = []
  for (const { path, file } of placed) {
    await slice()
    if (isOver()) return
    const { source, path: name } = file
    const isHere = await files.isHere(file)
    manifestFiles.push({ path, source, name, ...(isHere ? {} : { isMissing: true }) })
    if (!isHere) continue
    // Pictures and videos are already compressed.
    const options = { mtime: timeOf(file.at), mode: 0o100644, compress: false }
    zip.addReadStreamLazy(path, options, (ready) => ready(null, Readable.from(files.stream(file))))
  }
  // The manifest comes last, because `entries` is filled while the texts are written.
  const times = paths.map(({ note }) => timeOf(note.updatedAt))
  const mtime = times.reduce((a, b) => (b > a ? b : a), new Date(earliestTime))
  zip.addReadStreamLazy(manifestName, { mtime, mode: 0o100644 }, (ready) => {
    ready(null, Readable.from([manifestOf(entries, manifestFiles)]))
  })
  zip.end()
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
    ...metadata,
    origin,
    ...(note.names && { names: note.names }),
  }
}

function timeOf(at: string): Date {
  const time = Date.parse(at)
  return new Date(Number.isNaN(time) ? earliestTime : time)
}
