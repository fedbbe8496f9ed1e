import { constants, crc32, inflateRawSync } from 'node:zlib'
import { type Entry, fromRandomAccessReaderPromise, getFileNameLowLevel, type ZipFile } from 'yauzl'
import { fail, type Outcome, ok } from '../../../src-shared/base/outcome.ts'
import { fromUtf8 } from '../../../src-shared/base/utf8.ts'
import { fileBytesMax } from '../../../src-shared/files/file.ts'
import { isLeftOut, manifestName } from '../../../src-shared/notes/file-names.ts'
import { mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'
import { type Disk, DiskFailed } from '../../disk/disk.ts'
import { removeIfThere, writeAll } from '../../disk/durable.ts'
import type { SourceAttachment } from './attachment-intake.ts'
import { DiskReader } from './disk-reader.ts'
import { checkedName, kindOfFile, type Reason, type SourceFile, tooLong } from './markdown-file.ts'
import { type RefusedFile, refusal } from './refusal.ts'

/** Limit for the zip file itself. */
export const zipBytesMax = 512 * 1024 * 1024
/** Counts files and folders of every kind. */
export const zipEntriesMax = 100_000
/** Limit for all Markdown files together, unpacked. For a single file see `mergedBodyBytesMax`. */
export const zipTextBytesMax = 1024 * 1024 * 1024
/** Limit for all attachments together, unpacked. */
export const zipFilesBytesMax = fileBytesMax
/**
 * A zip that exceeds both this unpacked size and this compression ratio needs the user's confirmation. Ordinary text compresses
 * to about a quarter, rarely to a tenth.
 */
export const unaskedBytesMax = 64 * 1024 * 1024
export const unaskedGrowthMax = 20

/** Unpacked size. */
export const manifestBytesMax = 64 * 1024 * 1024

export interface NamedZip {
  /** Name of the temporary file. */
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
  /** If all entries are in one folder with this name, that folder is stripped from the paths. */
  readonly source?: string
  /** The user has accepted the unpacked size. */
  readonly isConfirmed?: boolean
}

export interface ZipRefused {
  readonly kind: 'too-large' | 'to-confirm' | 'not-a-zip'
  /** One or two sentences for the user. Nothing was imported. */
  readonly message: string
}

export type ZipMember =
  | { readonly kind: 'file'; readonly file: SourceFile }
  /** Read or skip its bytes before requesting the next member. */
  | { readonly kind: 'attachment'; readonly file: SourceAttachment }
  | RefusedFile

/**
 * Spools the zip to a temporary file, because a zip is read from its end, and passes its members to `use`: the manifest first,
 * then the rest in order. Declared sizes are summed first and enforced while unpacking, so a zip bomb is refused before anything
 * changes.
 */
export async function withZip<T>(
  disk: Disk,
  { name, bytes, source = '', isConfirmed = false }: NamedZip,
  use: (members: AsyncIterable<ZipMember>) => Promise<T>,
): Promise<Outcome<T, ZipRefused>> {
  try {
    const size = await spooled(disk, name, bytes)
    if (size === null) return fail(tooLarge(`The zip is larger than ${megabytes(zipBytesMax)}.`))
    const looked = await firstLook(new DiskReader(disk, name), size, source)
    if ('message' in looked) return fail(looked)
    const { unpackedBytes } = looked
    const isSurprising = unpackedBytes > Math.max(unaskedBytesMax, unaskedGrowthMax * size)
    if (isSurprising && !isConfirmed) return fail(toConfirm(size, unpackedBytes))
    // Two readers, so that the central directory and the file data each have their own read-ahead buffer.
    const list = await opened(new DiskReader(disk, name), size)
    const reader = new DiskReader(disk, name)
    const zip = { reader, file: await opened(reader, size) }
    return ok(await use(membersOf(list, zip, looked)))
  } finally {
    await removeIfThere(disk, name)
  }
}

/** Returns the size; null if it exceeds `zipBytesMax`. */
async function spooled(
  disk: Disk,
  name: string,
  bytes: AsyncIterable<Uint8Array>,
): Promise<number | null> {
  let size = 0 // A killed import may have left bytes beyond `size`; they are ignored.
  for await (const piece of bytes) {
    if (size + piece.length > zipBytesMax) return null
    await writeAll(disk, name, size, piece)
    size += piece.length
  }
  return size
}

interface FirstLook {
  readonly manifest: Entry | null
  /** The common top folder to strip from every path, or "". */
  readonly prefix: string
  /** Total size of the importable entries. */
  readonly unpackedBytes: number
}

/** Checks the limits from the central directory alone. */
async function firstLook(
  reader: DiskReader,
  size: number,
  source: string,
): Promise<FirstLook | ZipRefused> {
  try {
    const zip = await opened(reader, size)
    const folder = `${source}/`
    let [entries, isInFolder] = [0, source !== '']
    const bytes = { note: 0, attachment: 0 }
    let manifest: Entry | null = null
    for await (const entry of zip.eachEntry()) {
      entries += 1
      const path = pathOf(entry)
      if (!isLeftOut(path.startsWith(folder) ? path.slice(folder.length) : path)) {
        isInFolder &&= path.startsWith(folder)
        const kind = kindOfFile(path)
        if (faultOf(entry) === null && typeof kind === 'string')
          bytes[kind] += entry.uncompressedSize
        if (path === manifestName || path === folder + manifestName) manifest = entry
      }
      if (entries > zipEntriesMax) {
        return tooLarge(`The zip holds more than ${zipEntriesMax.toLocaleString('en')} files.`)
      }
      if (bytes.note > zipTextBytesMax) {
        return tooLarge(`The files in the zip come to more than ${megabytes(zipTextBytesMax)}.`)
      }
      if (bytes.attachment > zipFilesBytesMax) {
        return tooLarge(`The files in the zip come to more than ${megabytes(zipFilesBytesMax)}.`)
      }
    }
    return {
      manifest,
      prefix: isInFolder ? folder : '',
      unpackedBytes: bytes.note + bytes.attachment,
    }
  } catch (cause) {
    if (reader.failure !== null) throw reader.failure
    if (!(cause instanceof Error)) throw cause
    return { kind: 'not-a-zip', message: `This is not a zip, or a damaged one (${cause.message}).` }
  }
}

interface OpenZip {
  readonly file: ZipFile
  readonly reader: DiskReader
}

async function* membersOf(
  list: ZipFile,
  zip: OpenZip,
  { manifest, prefix }: FirstLook,
): AsyncGenerator<ZipMember> {
  const isReadable = manifest !== null && manifest.uncompressedSize <= manifestBytesMax
  if (isReadable) yield await memberOf(zip, manifest, manifestName)
  for await (const entry of list.eachEntry()) {
    const whole = pathOf(entry)
    if (!whole.startsWith(prefix)) continue // `firstLook` has left it out, and not counted it.
    const path = whole.slice(prefix.length)
    if (path === '' || path.endsWith('/')) continue // A folder is implied by what is in it.
    if (isLeftOut(path) || (isReadable && path === manifestName)) continue
    const fault = faultOf(entry)
    if (fault !== null) yield refusal(path, fault)
    else if (kindOfFile(path) === 'note') yield await memberOf(zip, entry, path)
    else yield { kind: 'attachment', file: { path, bytes: streamOf(zip.file, entry) } }
  }
}

/** The checksum is verified at the end, so the consumer must not trust the bytes before the stream ends. */
async function* streamOf(zip: ZipFile, entry: Entry): AsyncGenerator<Uint8Array> {
  let sum = 0
  for await (const piece of await zip.openReadStreamPromise(entry)) {
    sum = crc32(piece, sum)
    yield piece
  }
  if (sum !== entry.crc32) throw new Error('its checksum is wrong')
}

async function memberOf(zip: OpenZip, entry: Entry, path: string): Promise<ZipMember> {
  try {
    const bytes = await unpacked(zip, entry)
    if (crc32(bytes) !== entry.crc32) return refusal(path, 'It is damaged: its checksum is wrong.')
    return { kind: 'file', file: { path, bytes, modifiedAt: timeOf(entry) } }
  } catch (cause) {
    if (cause instanceof DiskFailed || !(cause instanceof Error)) throw cause
    return refusal(path, `It is damaged: ${cause.message}.`)
  }
}

/** Undefined for an invalid date. */
function timeOf(entry: Entry): string | undefined {
  const time = entry.getLastModDate()
  return Number.isNaN(time.getTime()) ? undefined : time.toISOString()
}

/**
 * Inflates synchronously: a zlib stream would queue in the thread pool behind the fsyncs of earlier notes. The declared size
 * bounds the work.
 */
async function unpacked({ file, reader }: OpenZip, entry: Entry): Promise<Uint8Array> {
  const { compressedSize, uncompressedSize, compressionMethod } = entry
  if (compressedSize > uncompressedSize + packingBytesMax)
    throw new Error('it is longer than it says')
  const { fileDataStart } = await file.readLocalFileHeaderPromise(entry, { minimal: true })
  const packed = await reader.bytes(fileDataStart, fileDataStart + compressedSize)
  const maxOutputLength = Math.max(1, uncompressedSize)
  // One buffer that fits, instead of 16 KiB for each small file.
  const chunkSize = uncompressedSize + constants.Z_MIN_CHUNK
  const bytes =
    compressionMethod === 0 ? packed : inflateRawSync(packed, { maxOutputLength, chunkSize })
  if (bytes.length !== uncompressedSize) throw new Error('it is not as long as it says')
  return bytes
}

/** Allowance for deflate's overhead on incompressible data: a few bytes per 16 KiB of the largest file. */
const packingBytesMax = 64 * 1024

/** The reason to refuse an entry, judged without unpacking it. Null for acceptable files and for folders. */
function faultOf(entry: Entry): Reason | null {
  const path = pathOf(entry)
  if (path.endsWith('/')) return null
  if (path.includes('\ufffd')) return 'Its name is not valid Unicode.'
  const checked = checkedName(path)
  if (!checked.ok) return checked.error
  const kind = kindOfFile(checked.value)
  if (typeof kind !== 'string') return kind.reason
  if (isSpecial(entry)) return 'It is not a file but a link or a device.'
  if (entry.isEncrypted()) return 'It is encrypted.'
  if (!entry.canDecodeFileData()) return 'It is packed in a way that is not supported.'
  const isTooLong = kind === 'note' && entry.uncompressedSize > mergedBodyBytesMax + bomBytes
  return isTooLong ? tooLong : null
}

const bomBytes = 3
const unix = 3

/** Unix keeps the kind of a file in the upper half of the attributes; 0 where a packer left it out. */
function isSpecial(entry: Entry): boolean {
  const kind = entry.externalFileAttributes >>> 28
  return isUnix(entry) && kind !== 0 && kind !== regularFile
}

const regularFile = 0o10

function isUnix(entry: Entry): boolean {
  return entry.versionMadeBy >>> 8 === unix
}

/**
 * Several zip tools write UTF-8 names without setting the flag, so valid UTF-8 is read as UTF-8 and anything else as the legacy
 * code page. Backslashes from Windows tools become slashes; in a name from Unix they stay, and are refused later.
 */
function pathOf(entry: Entry): string {
  const flagged = getFileNameLowLevel(
    entry.generalPurposeBitFlag,
    entry.fileNameRaw,
    entry.extraFields,
    true,
  )
  const isFlagged =
    (entry.generalPurposeBitFlag & utf8Flag) !== 0 ||
    entry.extraFields.some((field) => field.id === unicodePath)
  const path = isFlagged ? flagged : (fromUtf8(entry.fileNameRaw) ?? flagged)
  return isUnix(entry) ? path : path.replaceAll('\\', '/')
}

const utf8Flag = 0x800
const unicodePath = 0x7075

function opened(reader: DiskReader, size: number): Promise<ZipFile> {
  // We validate each name ourselves, because yauzl would reject the whole zip for one bad name.
  return fromRandomAccessReaderPromise(reader, size, { decodeStrings: false, autoClose: false })
}

function tooLarge(message: string): ZipRefused {
  return { kind: 'too-large', message }
}

function toConfirm(size: number, unpackedBytes: number): ZipRefused {
  const [packed, unpacked] = [Math.ceil(size / 1024), Math.round(unpackedBytes / 1024 / 1024)]
  const message = `This zip of ${packed.toLocaleString('en')} KiB unpacks to ${unpacked.toLocaleString('en')} MiB, which every device will hold.`
  return { kind: 'to-confirm', message }
}

function megabytes(bytes: number): string {
  return `${bytes / 1024 / 1024} MiB`
}
