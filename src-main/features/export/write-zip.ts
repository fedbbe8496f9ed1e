import { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { crc32, deflateRaw, deflateRawSync } from 'node:zlib'
import type { Slice } from '../../../src-shared/basics/time-slices.ts'
import type { ExportedFiles } from '../../core/attachments/exported-files.ts'
import type { ExportedNote } from '../../core/note-files/export-paths.ts'
import { type ExportEntry, type ExportInput, exportEntries } from './export-entries.ts'
import {
  directoryEnd,
  directoryRecord,
  fileHeader,
  fileTrailer,
  type PackedFile,
} from './zip-records.ts'

/** A longer text is packed in the thread pool. For a shorter one, the trip would cost more than the packing. */
export const packedHereBytesMax = 64 * 1024
/** Smaller parts are gathered, because each chunk costs its consumer a write. */
const chunkBytesMin = 64 * 1024
/** Those of eight notes, so that texts which pack well are not read far ahead of the consumer. */
const gatheredPartsMax = 24

const noFiles: ExportedFiles = {
  records: [],
  isHere: async () => false,
  stream: () => Readable.from([]),
}

/** Streams the notes and their attachments as a zip, with backpressure: only one text or chunk is in memory at a time. */
export async function* zipOfNotes(
  notes: Iterable<ExportedNote>,
  files: ExportedFiles = noFiles,
  whole: ExportInput['whole'] = async (note) => note,
  slice: Slice = () => null,
  options: Pick<ExportInput, 'settings' | 'isSelection'> = {},
): AsyncGenerator<Uint8Array> {
  const gathered: Uint8Array[] = []
  let gatheredBytes = 0
  for await (const part of zipParts(exportEntries({ notes, files, whole, slice, ...options }))) {
    gathered.push(part)
    gatheredBytes += part.length
    if (gatheredBytes < chunkBytesMin && gathered.length < gatheredPartsMax) continue
    yield Buffer.concat(gathered.splice(0))
    gatheredBytes = 0
    await slice()
  }
  if (gatheredBytes > 0) yield Buffer.concat(gathered)
}

async function* zipParts(entries: AsyncIterable<ExportEntry>): AsyncGenerator<Uint8Array> {
  const directory: Buffer[] = []
  let offset = 0
  for await (const { content, ...named } of entries) {
    const file = { ...named, offset, crc: 0, size: 0, packedSize: 0 } satisfies PackedFile
    const header = fileHeader(file)
    yield header
    const chunks = await content()
    for await (const chunk of file.compress ? [await joined(chunks)] : chunks) {
      const packed = file.compress ? await deflated(chunk) : chunk
      // zlib takes a chunk without memory for a request to begin anew.
      if (chunk.length > 0) file.crc = crc32(chunk, file.crc)
      file.size += chunk.length
      file.packedSize += packed.length
      yield packed
    }
    const trailer = fileTrailer(file)
    yield trailer
    directory.push(directoryRecord(file))
    offset += header.length + file.packedSize + trailer.length
  }
  yield* directory
  const end = directory.reduce((at, { length }) => at + length, offset)
  yield directoryEnd(directory.length, offset, end)
}

async function joined(chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<Buffer> {
  return Buffer.concat(await Array.fromAsync(chunks))
}

async function deflated(text: Uint8Array): Promise<Buffer> {
  return text.length <= packedHereBytesMax ? deflateRawSync(text) : promisify(deflateRaw)(text)
}
