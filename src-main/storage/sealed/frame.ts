/** The bytes of one frame of a sealed file. The README has the layout. */
import { crc32 } from 'node:zlib'
import type { Random } from '../../../src-shared/basics/random.ts'
import { decrypt, encrypt, keyFor, nonceBytes, tagBytes } from './cipher.ts'

/** Its last byte is the format's version. */
export const marker = Buffer.from('QSF\x01', 'latin1')
export const fileIdBytes = 12
const offsetBytes = 6
const fields = { from: 4, fileId: 10, length: 22, nonce: 26, checksum: 38 } as const
export const headerBytes = 42
/** A frame neither begins nor ends with a zero, so a lost sector shows however little of the frame it held. */
const lastByte = Buffer.of(0xa5)
export const overheadBytes = headerBytes + tagBytes + lastByte.length
export const frameContentBytesMax = 64 * 1024

/** Neither a header nor ciphertext has so many zeros in a row. */
export const lostRun = Buffer.alloc(16)

export interface FileKey {
  readonly fileId: Buffer
  readonly key: Buffer
}

export function fileKeyOf(dataKey: Uint8Array, fileId: Uint8Array): FileKey {
  return { fileId: Buffer.from(fileId), key: keyFor(dataKey, 'file', fileId) }
}

/** A range of the stored file, and the range of the content that it stands for. */
export interface Frame {
  readonly at: number
  readonly end: number
  readonly from: number
  readonly to: number
}

export interface Header extends Frame {
  readonly fileId: Buffer
}

export function frameAt(at: number, from: number, length: number): Frame {
  return { at, end: at + overheadBytes + length, from, to: from + length }
}

/** Includes the frame's position, so that a frame is valid nowhere else. */
function contextOf(header: Buffer, at: number): Buffer {
  const context = Buffer.alloc(fields.checksum + offsetBytes)
  header.copy(context, 0, 0, fields.checksum)
  context.writeUIntLE(at, fields.checksum, offsetBytes)
  return context
}

export function sealFrame(
  { fileId, key }: FileKey,
  { at, from }: Frame,
  content: Uint8Array,
  random: Random,
): Buffer {
  const nonce = random.bytes(nonceBytes)
  const header = Buffer.alloc(headerBytes)
  header.set(marker)
  header.writeUIntLE(from, fields.from, offsetBytes)
  header.set(fileId, fields.fileId)
  header.writeUInt32LE(content.length, fields.length)
  header.set(nonce, fields.nonce)
  const context = contextOf(header, at)
  header.writeUInt32LE(crc32(context), fields.checksum)
  return Buffer.concat([header, encrypt({ key, nonce, context }, content), lastByte])
}

/** `bytes` begin at `at`. The checksum only tells where frames are; `openFrame` authenticates them. */
export function readHeader(bytes: Buffer, at: number): Header | null {
  if (bytes.length < headerBytes || marker.compare(bytes, 0, marker.length) !== 0) return null
  if (bytes.readUInt32LE(fields.checksum) !== crc32(contextOf(bytes, at))) return null
  const length = bytes.readUInt32LE(fields.length)
  if (length > frameContentBytesMax) return null
  return {
    ...frameAt(at, bytes.readUIntLE(fields.from, offsetBytes), length),
    fileId: bytes.subarray(fields.fileId, fields.length),
  }
}

/** `bytes` are the stored ones of `frame`. Null: they are not what was written there. */
export function openFrame({ key }: FileKey, frame: Frame, bytes: Buffer): Buffer | null {
  const header = readHeader(bytes, frame.at)
  if (header?.from !== frame.from || header.end !== frame.end) return null
  if (bytes.length !== frame.end - frame.at || bytes.at(-1) !== lastByte[0]) return null
  const nonce = bytes.subarray(fields.nonce, fields.checksum)
  const sealed = bytes.subarray(headerBytes, -lastByte.length)
  return decrypt({ key, nonce, context: contextOf(bytes, frame.at) }, sealed)
}

/** What is read in place of content that cannot be opened [LK3]. Readers take zeros for a torn write, and all else for damage. */
export const fillers = { torn: 0x00, damaged: 0xff } as const
export type Filler = (typeof fillers)[keyof typeof fillers]

/** For stored bytes that begin and end where frames do. */
export function fillerFor(bytes: Buffer): Filler {
  const lacksSector = bytes[0] === 0 || bytes.at(-1) === 0 || bytes.includes(lostRun)
  return lacksSector ? fillers.torn : fillers.damaged
}
