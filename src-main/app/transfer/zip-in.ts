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

/** Of the zip itself. */
export const zipBytesMax = 512 * 1024 * 1024
/** Files and folders in it, of whatever kind. */
export const zipEntriesMax = 100_000
/** Of all Markdown files in it together, unpacked. A single one: `mergedBodyBytesMax`. */
export const zipTextBytesMax = 1024 * 1024 * 1024
/** And of all other files in it. */
export const zipFilesBytesMax = fileBytesMax
/**
 * What unpacks to more than this, and to more than so many times the size of the zip, is taken in only once the person has
 * said so: text that people wrote shrinks to a quarter, hardly ever to a tenth.
 */
export const unaskedBytesMax = 64 * 1024 * 1024
export const unaskedGrowthMax = 20

/** Of what an export says of its notes, unpacked. */
export const manifestBytesMax = 64 * 1024 * 1024

export interface NamedZip {
  /** Of the file that it is laid down in. */
  readonly name: string
  readonly bytes: AsyncIterable<Uint8Array>
  /** Where all that is in it lies in one folder of this name, paths begin below that. */
  readonly source?: string
  /** The person knows how much there is in it. */
  readonly isConfirmed?: boolean
}

export interface ZipRefused {
  readonly kind: 'too-large' | 'to-confirm' | 'not-a-zip'
  /** For a person: one or two sentences. Nothing was taken in. */
  readonly message: string
}

export type ZipMember =
  | { readonly kind: 'file'; readonly file: SourceFile }
  /** To be read, or left, before the next one is asked for. */
  | { readonly kind: 'attachment'; readonly file: SourceAttachment }
  | RefusedFile

/**
 * Lays the zip down in a file, for it is read from its end, and hands what is in it to `use`, one file at a time. What
 * it claims to hold is counted before the first is unpacked, and no file gives more than it claims, so that a bomb is
 * refused before anything has changed. The file is gone afterwards. A manifest comes first, the rest in the zip's order.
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
    // Each reads ahead in a place of its own: the list is at the end, and the files are before it.
    const list = await opened(new DiskReader(disk, name), size)
    const reader = new DiskReader(disk, name)
    const zip = { reader, file: await opened(reader, size) }
    return ok(await use(membersOf(list, zip, looked)))
  } finally {
    await removeIfThere(disk, name)
  }
}

/** Null: it is larger than a zip may be. */
async function spooled(
  disk: Disk,
  name: string,
  bytes: AsyncIterable<Uint8Array>,
): Promise<number | null> {
  let size = 0 // What an import that was killed left behind this is not looked at.
  for await (const piece of bytes) {
    if (size + piece.length > zipBytesMax) return null
    await writeAll(disk, name, size, piece)
    size += piece.length
  }
  return size
}

interface FirstLook {
  readonly manifest: Entry | null
  /** Of every path, and no part of any. */
  readonly prefix: string
  /** Of all that may be taken, unpacked. */
  readonly unpackedBytes: number
}

/** At the zip's list alone. */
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
      if (!isLeftOut(path)) {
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
    const path = pathOf(entry).slice(prefix.length)
    if (path === '' || path.endsWith('/')) continue // A folder is implied by what is in it.
    if (isLeftOut(path) || (isReadable && path === manifestName)) continue
    const fault = faultOf(entry)
    if (fault !== null) yield refusal(path, fault)
    else if (kindOfFile(path) === 'note') yield await memberOf(zip, entry, path)
    else yield { kind: 'attachment', file: { path, bytes: streamOf(zip.file, entry) } }
  }
}

/** Checked as it goes by: whoever takes it believes none of it before its end. */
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

/** Undefined: nobody can have meant it. */
function timeOf(entry: Entry): string | undefined {
  const time = entry.getLastModDate()
  return Number.isNaN(time.getTime()) ? undefined : time.toISOString()
}

/**
 * Here and now: an unpacking stream would wait for its turn behind every sync of the notes that came before, and a file is
 * small, for it may give no more than it claims.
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

/** What packing may add to a file that cannot be packed: a few bytes for each 16 KiB of the largest. */
const packingBytesMax = 64 * 1024

/** What can be said against an entry without unpacking it; folders have none. */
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
 * The name as a path. The flag for UTF-8 is missing in what several systems pack, though it is UTF-8: so what reads as
 * UTF-8 is taken for it, and anything else for the code page of old. Packers of Windows that wrote backslashes meant
 * slashes; in a name from Unix a backslash is a letter, which is refused later.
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
  // Names are ours to judge, one by one: the reader would refuse the whole zip for one of them.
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
