/** Packs an export in a browser. The browser keeps a blob outside the script's memory, and a large one on disk. */
import { crc32 } from 'node:zlib'
import { deflateSync, Zip, type ZipInputFile } from 'fflate'
import { TextError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { ExportEntry } from './export-entries.ts'

/** The script holds this much of the zip, and one more chunk or text. */
export const heldBytesMax = 4 * 1024 * 1024
/** The library writes no ZIP64, and the highest value of a field would announce it. */
export const zipFilesMax = 0xffff - 1
export const zipBytesMax = 0xffff_ffff - 1
const stored = 0
const deflated = 8

type Bytes = Uint8Array<ArrayBuffer>

const tooLarge = message(
  'export.too-large-for-phone',
  'Couldn’t save: a phone can pack at most {count, number} files and 4 GB. Your notes are still here, so keep Quire on this phone.',
  { count: zipFilesMax },
)

/** Rejects if it is beyond a limit, or the browser has no room for it. */
export async function blobZip(entries: AsyncIterable<ExportEntry>): Promise<Blob> {
  const parts: Blob[] = []
  const held: Bytes[] = []
  let heldBytes = 0
  let zipBytes = 0
  let zipFiles = 0
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    held.push(chunk as Bytes)
    heldBytes += chunk.length
  })
  const handOver = async (): Promise<void> => {
    zipBytes += heldBytes
    if (zipBytes > zipBytesMax) throw new TextError(tooLarge)
    const part = new Blob(held.splice(0))
    heldBytes = 0
    // A read waits until the browser has taken the bytes, and only a read tells that it could not.
    await part.slice(-1).arrayBuffer()
    parts.push(part)
  }
  for await (const { path, compress, content } of entries) {
    zipFiles += 1
    if (zipFiles > zipFilesMax) throw new TextError(tooLarge)
    // The library refuses a date that a zip cannot hold, and the manifest has the notes' dates. Its streams would keep their buffers.
    const compression = compress ? deflated : stored
    const file: ZipInputFile = { filename: path, size: 0, crc: 0, compression }
    zip.add(file)
    const text: Uint8Array[] = []
    for await (const chunk of await content()) {
      file.size += chunk.length
      file.crc = crc32(chunk, file.crc)
      if (compress) text.push(chunk)
      else file.ondata?.(null, chunk as Bytes, false)
      if (heldBytes >= heldBytesMax) await handOver()
    }
    const last = compress ? deflateSync(Buffer.concat(text)) : new Uint8Array(0)
    file.ondata?.(null, last as Bytes, true)
  }
  zip.end()
  await handOver()
  return new Blob(parts)
}
