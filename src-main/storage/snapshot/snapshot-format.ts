import { crc32 } from 'node:zlib'
import { assert } from '../../../src-shared/basics/assert.ts'
import { headChecksum } from '../framing/head-checksum.ts'
import { snapshotKeyBytesMax, snapshotRecordBytesMax } from '../framing/limits.ts'
import { bufferOf } from '../framing/u64.ts'
import { decodeSnapshotSet, encodeSnapshotSet, type Pointer } from './snapshot-set.ts'

/**
 * A snapshot file is one part or several, newest first; a part is the preamble QUIRESNP and frames:
 *
 *    0  u32  length of the body
 *    4  u16  length of the key at the body's beginning
 *    6  u16  type
 *    8  u32  number in the part: 0, 1, 2 …
 *   12  u32  the closing checksum of the frame before (of the preamble, for the first)
 *   16  u32  checksum of the 16 bytes above
 *   20       body: key, then bytes
 *    …  u32  checksum of the body, seeded with the header's checksum
 *
 * First a `head` (the metadata, in raft's wire format), then records and deleted keys, then a `foot` (the part that
 * this one builds on, if any). Newer parts override older ones; the oldest part is a full snapshot.
 */
export const frameHeaderBytes = 20
export const frameTrailerBytes = 4

/** These numbers are stored on disk and sent to other members: never reuse one. */
export const frameTypes = { head: 1, record: 2, deleted: 3, foot: 4 } as const
export type FrameType = (typeof frameTypes)[keyof typeof frameTypes]

export interface FrameOrder {
  readonly ordinal: number
  readonly previous: number
}

export interface FrameHead extends FrameOrder {
  readonly type: FrameType
  readonly length: number
  readonly keyLength: number
  readonly checksum: number
}

export function encodeFrame(
  type: FrameType,
  order: FrameOrder,
  content: { key: string; bytes: Uint8Array },
): Buffer {
  const keyLength = Buffer.byteLength(content.key)
  const length = keyLength + content.bytes.length
  assert(keyLength <= snapshotKeyBytesMax, 'a key of a snapshot is within its limit')
  assert(length <= frameBodyBytesMax, 'a record of a snapshot is within its limit')
  const into = Buffer.allocUnsafe(frameHeaderBytes + length + frameTrailerBytes)
  into.writeUInt32LE(length, 0)
  into.writeUInt16LE(keyLength, 4)
  into.writeUInt16LE(type, 6)
  into.writeUInt32LE(order.ordinal, 8)
  into.writeUInt32LE(order.previous, 12)
  const head = crc32(into.subarray(0, 16))
  into.writeUInt32LE(head, 16)
  into.write(content.key, frameHeaderBytes, 'utf8')
  into.set(content.bytes, frameHeaderBytes + keyLength)
  const end = frameHeaderBytes + length
  into.writeUInt32LE(crc32(into.subarray(frameHeaderBytes, end), head), end)
  return into
}

const frameBodyBytesMax = snapshotRecordBytesMax + snapshotKeyBytesMax

/** Null if the header is invalid. */
export function readFrameHead(bytes: Buffer): FrameHead | null {
  if (bytes.length < frameHeaderBytes) return null
  const length = bytes.readUInt32LE(0)
  const keyLength = bytes.readUInt16LE(4)
  const type = bytes.readUInt16LE(6)
  const checksum = bytes.readUInt32LE(16)
  if (length > frameBodyBytesMax || keyLength > length) return null
  if (type < frameTypes.head || type > frameTypes.foot) return null
  if (headChecksum(bytes, 0, 16) !== checksum) return null
  return {
    type: type as FrameType,
    length,
    keyLength,
    ordinal: bytes.readUInt32LE(8),
    previous: bytes.readUInt32LE(12),
    checksum,
  }
}

/** u32 frames before this one, then the parent as a snapshot set of none or one */
export function encodeFoot(frames: number, parent: Pointer | null): Buffer {
  const count = Buffer.alloc(4)
  count.writeUInt32LE(frames)
  return Buffer.concat([count, encodeSnapshotSet(parent === null ? [] : [parent])])
}

/** Undefined when the bytes are no foot; null when it names no parent. */
export function decodeFootParent(body: Uint8Array): Pointer | null | undefined {
  const parents = decodeSnapshotSet(bufferOf(body).subarray(4))
  return parents === null || parents.length > 1 ? undefined : (parents[0] ?? null)
}
