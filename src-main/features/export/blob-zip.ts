/** Packs an export in a browser. The browser keeps a blob outside the script's memory, and a large one on disk. */
import { crc32 } from 'node:zlib'
import { deflateSync, Zip, type ZipInputFile } from 'fflate'
import type { ExportEntry } from './export-entries.ts'

/** The script holds this much of the zip, and one more chunk or text. */
export const heldBytesMax = 4 * 1024 * 1024
const stored = 0
const deflated = 8

type Bytes = Uint8Array<ArrayBuffer>

/** Rejects if the browser has no room for it. */
export async function blobZip(entries: AsyncIterable<ExportEntry>): Promise<Blob> {
  const parts: Blob[] = []
  const held: Bytes[] = []
  let heldBytes = 0
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    held.push(chunk as Bytes)
    heldBytes += chunk.length
  })
  const handOver = async (): Promise<void> => {
    const part = new Blob(held.splice(0))
    heldBytes = 0
    // A read waits until the browser has taken the bytes, and only a read tells that it could not.
    await part.slice(-1).arrayBuffer()
    parts.push(part)
  }
  for await (const { path, compress, content } of entries) {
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
