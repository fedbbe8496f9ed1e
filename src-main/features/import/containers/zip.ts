import { pipeline, Readable } from 'node:stream'
import { constants, crc32, createInflateRaw, inflateRawSync } from 'node:zlib'
import {
  type Entry,
  fromRandomAccessReaderPromise,
  getFileNameLowLevel,
  RandomAccessReader,
} from 'yauzl'
import { fromUtf8 } from '../../../../src-shared/basics/utf8.ts'
import { causeOf, TextError } from '../../../../src-shared/i18n/fields.ts'
import { message } from '../../../../src-shared/i18n/message.ts'
import type { Reason } from '../../../core/note-files/reading/report-lines.ts'
import { asDamage, Unreadable } from '../importer.ts'
import { type ListedEntry, notAFile } from './listing.ts'
import { type ByteRange, chunksOf } from './scratch.ts'

export interface ZipEntry extends ListedEntry {
  /** The name's bytes, if it is not ASCII and the zip does not say that it is Unicode. `path` is then a first guess. */
  readonly rawName: Uint8Array | undefined
  readonly isUnix: boolean
}

/** Lists the central directory. Rejects with `Unreadable` if there is none. */
export async function* listZip(range: ByteRange): AsyncGenerator<ZipEntry> {
  const reader = new RangeReader(range)
  try {
    // We validate each name ourselves, because yauzl would reject the whole zip for one bad name.
    const options = { decodeStrings: false, autoClose: false }
    const zip = await fromRandomAccessReaderPromise(reader, range.size, options)
    for await (const entry of zip.eachEntry()) yield entryOf(range, entry)
  } catch (cause) {
    if (reader.failure !== null) throw reader.failure
    if (!(cause instanceof Error)) throw cause
    throw new Unreadable(
      message('import.not-zip', 'This is not a zip file, or it is damaged ({cause}).', {
        cause: causeOf(cause),
      }),
    )
  }
}

class RangeReader extends RandomAccessReader {
  /** Recorded so that a disk error is not reported as a damaged zip. */
  failure: Error | null = null
  readonly #range: ByteRange

  constructor(range: ByteRange) {
    super()
    this.#range = range
  }

  override read(
    target: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (failure: Error | null) => void,
  ): void {
    this.#range.read(position, position + length).then(
      (bytes) => {
        target.set(bytes, offset)
        done(
          bytes.length < length ? new TextError(message('zip.cut-off', 'it ends too early')) : null,
        )
      },
      (failure: Error) => {
        this.failure = failure
        done(failure)
      },
    )
  }
}

/** The little that is kept of yauzl's entry: a zip may have 100,000. */
interface Packed {
  readonly zip: ByteRange
  readonly offset: number
  readonly packedSize: number
  readonly size: number
  readonly checksum: number
  readonly isStored: boolean
}

const utf8Flag = 0x800
const unicodePathField = 0x7075
const unix = 3
const regularFile = 0o10

function entryOf(zip: ByteRange, entry: Entry): ZipEntry {
  const { generalPurposeBitFlag: flags, fileNameRaw, extraFields } = entry
  const isUnix = entry.versionMadeBy >>> 8 === unix
  const isUnicode =
    (flags & utf8Flag) !== 0 || extraFields.some((field) => field.id === unicodePathField)
  // Several tools write UTF-8 names without setting the flag.
  const name =
    (isUnicode ? null : fromUtf8(fileNameRaw)) ??
    getFileNameLowLevel(flags, fileNameRaw, extraFields, true)
  const isPlain = isUnicode || fileNameRaw.every((byte) => byte < 0x80)
  const time = entry.getLastModDate()
  const packed: Packed = {
    zip,
    offset: entry.relativeOffsetOfLocalHeader,
    packedSize: entry.compressedSize,
    size: entry.uncompressedSize,
    checksum: entry.crc32,
    isStored: entry.compressionMethod === 0,
  }
  return {
    path: withSlashes(name, isUnix),
    size: packed.size,
    checksum: packed.checksum,
    modifiedAt: Number.isNaN(time.getTime()) ? undefined : time.toISOString(),
    error: validateEntry(entry, name, isUnix),
    rawName: isPlain ? undefined : Uint8Array.from(fileNameRaw),
    isUnix,
    bytes: () => unpackWhole(packed).catch(asDamage),
    stream: () => unpackInChunks(packed),
  }
}

/** Backslashes from Windows tools become slashes; in a name from Unix they stay, and are refused later. */
export function withSlashes(name: string, isUnix: boolean): string {
  return isUnix ? name : name.replaceAll('\\', '/')
}

function validateEntry(entry: Entry, name: string, isUnix: boolean): Reason | undefined {
  if (name.includes('\ufffd')) return message('zip.name', 'Its name is not valid Unicode.')
  // Unix keeps the kind of a file in the upper half of the attributes; 0 where a packer left it out.
  const kind = entry.externalFileAttributes >>> 28
  if (isUnix && kind !== 0 && kind !== regularFile) return notAFile
  if (entry.isEncrypted())
    return message('zip.encrypted', 'It is encrypted. Extract the zip with its password first.')
  return entry.canDecodeFileData()
    ? undefined
    : message('zip.method', 'Its compression method is not supported.')
}

const localHeaderBytes = 30
/** Allowance for deflate's overhead on incompressible data. */
const packingBytesMax = 64 * 1024

async function dataOf({ zip, offset, packedSize }: Packed): Promise<ByteRange> {
  const header = Buffer.from(await zip.read(offset, offset + localHeaderBytes))
  if (header.length < localHeaderBytes || header.readUInt32LE(0) !== 0x04034b50)
    throw new TextError(message('zip.header', 'its header is missing'))
  const start = offset + localHeaderBytes + header.readUInt16LE(26) + header.readUInt16LE(28)
  return zip.slice(start, start + packedSize)
}

/**
 * Inflates synchronously: a zlib stream would queue in the thread pool behind the fsyncs of earlier notes. The declared size
 * bounds the work.
 */
async function unpackWhole(packed: Packed): Promise<Uint8Array> {
  const { size, packedSize } = packed
  if (packedSize > size + packingBytesMax) throw new TextError(wrongSize)
  const data = await (await dataOf(packed)).read(0, packedSize)
  // One buffer that fits, instead of 16 KiB for each small file.
  const options = { maxOutputLength: Math.max(1, size), chunkSize: size + constants.Z_MIN_CHUNK }
  const bytes = packed.isStored ? data : inflateRawSync(data, options)
  verify(packed, bytes.length, crc32(bytes))
  return bytes
}

async function* unpackInChunks(packed: Packed): AsyncGenerator<Uint8Array> {
  try {
    const data = chunksOf(await dataOf(packed))
    const inflate = () => createInflateRaw({ chunkSize: 128 * 1024 })
    const packedBytes = () => Readable.from(data, { objectMode: false })
    let size = 0
    let sum = 0
    for await (const chunk of packed.isStored
      ? data
      : pipeline(packedBytes(), inflate(), () => {})) {
      size += chunk.length
      if (size > packed.size) throw new TextError(wrongSize)
      sum = crc32(chunk, sum)
      yield chunk
    }
    verify(packed, size, sum)
  } catch (cause) {
    asDamage(cause)
  }
}

const wrongSize = message('zip.size', 'its size is wrong')

function verify(packed: Packed, size: number, sum: number): void {
  if (size !== packed.size) throw new TextError(wrongSize)
  if (sum !== packed.checksum) throw new TextError(message('zip.checksum', 'its checksum is wrong'))
}
