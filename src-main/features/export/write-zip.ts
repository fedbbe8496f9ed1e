import { Readable } from 'node:stream'
import { ZipFile } from 'yazl'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { type ExportInput, exportEntries } from './export-entries.ts'

const noFiles: ExportedFiles = {
  records: [],
  isHere: async () => false,
  stream: () => Readable.from([]),
}

/** Streams the notes and their attachments as a zip, with backpressure: only one chunk is in memory at a time. */
export async function* zipOfNotes(
  notes: Iterable<ExportedNote>,
  files: ExportedFiles = noFiles,
  whole: ExportInput['whole'] = async (note) => note,
  slice: Slice = () => null,
  options: Pick<ExportInput, 'settings' | 'isSelection' | 'canvas'> = {},
): AsyncGenerator<Uint8Array> {
  const zip = new ZipFile()
  const output = zip.outputStream as Readable
  zip.on('error', (cause: Error) => output.destroy(cause))
  const isOver = () => output.destroyed
  fill(zip, { notes, files, whole, slice, ...options }, isOver).catch((cause: Error) =>
    output.destroy(cause),
  )
  // The zip's directory comes at once, as a chunk for each file.
  for await (const chunk of output) {
    yield chunk
    await slice()
  }
}

/** `isOver`: the consumer has stopped reading. */
async function fill(zip: ZipFile, input: ExportInput, isOver: () => boolean): Promise<void> {
  const fail = (cause: unknown): void => void zip.emit('error', cause)
  for await (const { path, mtime, compress, content } of exportEntries(input)) {
    if (isOver()) return
    // The library throws on a time before 1970. The manifest has each note's own.
    const time = new Date(Math.max(0, mtime.getTime()))
    zip.addReadStreamLazy(path, { mtime: time, mode: 0o100644, compress }, (ready) => {
      // The library does not listen for a stream's errors.
      content().then((chunks) => ready(null, Readable.from(chunks).on('error', fail)), fail)
    })
  }
  zip.end()
}
